#!/usr/bin/python3
"""Measures the console for docs/reference/performance.md. Starts a node with some content and runs bench_console against it. Runs
headless unless QT_QPA_PLATFORM is set."""
import argparse
import os
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from node import PASSWORD, ROOT, Node  # noqa: E402

PROGRAM = ROOT / "build/release/tests/performance/bench_console"


def fill(node, count):
    api = node.api()
    account = api("POST", "/api/serviceaccounts", json={"name": "filling", "role": "Admin"}).json()
    token = api("POST", f"/api/serviceaccounts/{account['id']}/tokens", json={"name": "filling"}).json()["key"]

    def sign(request):  # avoids hashing a password for each request
        request.headers["Authorization"] = f"Bearer {token}"
        return request

    for number in range(count):
        api("POST", "/api/teams", json={"name": f"Team {number}"}, auth=sign).raise_for_status()
        api("POST", "/api/dashboards/db", json={"dashboard": {"title": f"Dashboard {number}"}}, auth=sign).raise_for_status()


def run_benchmark(node, idle, walk, program=PROGRAM, **options):
    with tempfile.TemporaryDirectory() as home:
        environment = {"QT_QPA_PLATFORM": "offscreen", **os.environ, "XDG_CONFIG_HOME": home,
                       "DBUS_SESSION_BUS_ADDRESS": f"unix:path={home}/no-bus"}
        return subprocess.run([program, node.url, PASSWORD, str(idle), str(walk)], env=environment, check=True, **options)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--idle", default="60", help="seconds")
    parser.add_argument("--walk", default="600", help="seconds; at least one round over all pages")
    parser.add_argument("--count", default=300, type=int, help="of teams, and of dashboards")
    parser.add_argument("--program", default=PROGRAM)
    options = parser.parse_args()
    node = Node().start()
    try:
        fill(node, options.count)
        run_benchmark(node, options.idle, options.walk, options.program)
    finally:
        node.remove()


if __name__ == "__main__":
    main()
