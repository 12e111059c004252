#!/usr/bin/env python3
"""Migrates a filled database while four users save as fast as they can. Reports the duration, the longest time without an acknowledged
save, and how many acknowledged saves were lost."""
import argparse
import concurrent.futures
import contextlib
import itertools
import pathlib
import sys
import threading
import time

import requests

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from cluster import own_database_server  # noqa: E402
from node import PASSWORD, Node  # noqa: E402
from ports import wait_until  # noqa: E402

PANELS = [{"id": n, "type": "timeseries", "title": f"Panel {n}", "description": f"{n} " * 150} for n in range(40)]  # 19 kB


def save_while(node, cookies, uids):
    """Returns (uid, time of acknowledgement) for each acknowledged save."""
    saved = []
    with requests.Session() as session:
        for uid in uids:
            with contextlib.suppress(requests.ConnectionError):
                body = {"dashboard": {"uid": uid, "title": uid, "panels": PANELS}}
                if session.post(node.url + "/api/dashboards/db", json=body, cookies=cookies, timeout=30).ok:
                    saved.append((uid, time.monotonic()))
                    continue
            time.sleep(0.02)
    return saved


def measure(node, target, dashboards):
    cookies = requests.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, timeout=30).cookies
    save_while(node, cookies, (f"old-{n}" for n in range(dashboards)))
    is_over = threading.Event()

    def write(writer):
        return save_while(node, cookies, (f"w{writer}-{n}" for n in itertools.takewhile(lambda _: not is_over.is_set(), itertools.count())))

    with concurrent.futures.ThreadPoolExecutor() as pool:
        writers = pool.map(write, range(4))
        began = time.monotonic()
        migration = node.run("migrate-database", "--to", target)
        took = time.monotonic() - began
        time.sleep(5)
        is_over.set()
        saved = [save for saves in writers for save in saves]
    assert migration.returncode == 0, migration.stderr
    wait_until(lambda: node.status_of("/readyz") == 200, 30, "the node")
    pages = (node.api()("GET", f"/api/search?limit=5000&page={page}").json() for page in itertools.count(1))
    stored = {hit["uid"] for page in itertools.takewhile(bool, pages) for hit in page}
    pause = max(b - a for a, b in itertools.pairwise(sorted([*(at for _, at in saved), began + took + 5])))
    print(next(line for line in migration.stdout.splitlines() if line.startswith("migrated")))
    print(f"{took:.1f} s; {len(saved)} saves meanwhile, {sum(uid not in stored for uid, _ in saved)} lost; longest pause {pause:.2f} s")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("source", choices=["sqlite", "postgres", "mysql"])
    parser.add_argument("target", choices=["postgres", "mysql"])
    parser.add_argument("--dashboards", type=int, default=1000)
    options = parser.parse_args()
    with contextlib.ExitStack() as stack:
        def database(kind):
            server = stack.enter_context(own_database_server(kind))
            return server.url(server.make_database())

        node = Node("" if options.source == "sqlite" else database(options.source))
        stack.callback(node.remove)
        measure(node.start(), database(options.target), options.dashboards)


if __name__ == "__main__":
    main()
