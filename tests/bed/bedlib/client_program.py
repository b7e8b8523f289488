# The program that bedlib/client.py sends to a host, behind s3client.py.
# ruff: noqa: F821  its imports and functions are those of s3client.py
import itertools
import json
import ssl
import sys
import threading
import urllib.parse
import urllib.request
from pathlib import Path

KINDS = ("api", "minio", "database")
PATIENCE = 3
STARTED = "started"


def database(job, path, body=None):
    with urllib.request.urlopen(f"http://{job['address']['database']}:8428{path}", data=body, timeout=PATIENCE) as answer:
        return answer.read()


def once(job, kind, number):
    """Write and read once. Raises an exception if that fails."""
    if kind == "api":
        connection = http.client.HTTPSConnection(job["address"]["api"], 6443, timeout=PATIENCE, context=ssl._create_unverified_context())
        connection.request("GET", "/readyz")
        # K3s answers nobody without a certificate, but it answers.
        if connection.getresponse().status not in (200, 401):
            raise OSError("not ready")
    elif kind == "minio":
        path, data = f"/client/{number}", content(str(number), 20000)
        for method, body in (("PUT", data), ("GET", b"")):
            status, read = request({**job, "timeout": PATIENCE}, job["address"]["minio"], method, path, body)
            if status != 200:
                raise OSError(f"HTTP {status}")
        if read != data:
            raise OSError("other bytes")
    else:
        database(job, "/api/v1/import/prometheus", f'client_row{{number="{number}"}} {number}\n'.encode())
        # A new row becomes visible seconds later, so only the final check compares.
        database(job, "/api/v1/export?match[]=" + urllib.parse.quote(f'client_row{{number="{number}"}}'))


def loop(job, kind):
    with open(kind + ".log", "a+", encoding="utf-8") as log:
        log.seek(0)
        number = len(log.readlines())
        log.write(f"{time.time():.2f} {time.time():.2f} - {STARTED}\n")
        while True:
            number, begun = number + 1, time.time()
            try:
                once(job, kind, number)
                said = "ok"
            except Exception as exc:  # noqa: BLE001  whatever happens, the next second comes
                said = f"{type(exc).__name__} {exc}".replace("\n", " ")
            log.write(f"{begun:.2f} {time.time():.2f} {number} {said}\n")
            log.flush()
            time.sleep(max(0.0, begun + 1 - time.time()))


def check_all(job):
    """What each server confirmed and does not have, and the longest time without an answer."""
    found = {}
    for kind in KINDS:
        lines = [line.split(" ", 3) for line in Path(kind + ".log").read_text(encoding="utf-8").splitlines()]
        good = [(float(line[0]), float(line[1]), line[2]) for line in lines if line[3] == "ok"]
        # The time between two clients does not count; a silence that lasts until the end does.
        marks = [line for line in lines if line[3] in ("ok", STARTED) or line is lines[-1]]
        gaps = [float(after[1]) - float(before[1]) for before, after in itertools.pairwise(marks) if after[3] != STARTED]
        lines = [line for line in lines if line[3] != STARTED]
        lost = []
        if kind == "minio":
            lost = [item[2] for item in good if request(job, job["address"]["minio"], "GET", f"/client/{item[2]}")[1] != content(item[2], 20000)]
        if kind == "database":
            rows = database(job, "/api/v1/export?match[]=" + urllib.parse.quote("client_row")).decode().splitlines()
            there = {row["metric"]["number"]: set(row["values"]) for row in map(json.loads, rows)}
            lost = [item[2] for item in good if there.get(item[2]) != {int(item[2])}]
        errors = sorted({line[3] for line in lines if line[3] != "ok"})[:3]
        found[kind] = {"asked": len(lines), "answered": len(good), "longest_gap": round(max(gaps, default=0), 1), "lost": lost[:20], "errors": errors}
    return found


def main():
    job = json.loads(Path("job.json").read_text(encoding="utf-8"))
    if sys.argv[1:] == ["check"]:
        print(json.dumps(check_all(job)))
        return
    insist(job, job["address"]["minio"], "PUT", "/client", good=(200, 409))
    threads = [threading.Thread(target=loop, args=(job, kind)) for kind in KINDS]
    for thread in threads:
        thread.start()


if __name__ == "__main__":
    main()
