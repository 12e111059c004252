#!/usr/bin/env python3
"""Runs the tests of the kit in tests/support, then the tests of this folder against real nodes on SQLite, and on each server
that MD_TEST_POSTGRES and MD_TEST_MYSQL name. Last line: "N passed, N failed, N skipped". The node is MDASH_SERVER, by default
that of the release preset."""
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
KIT = HERE.parent / "support"


def run(name, folder, database="", options=()):
    """The output of the tests of a folder under a heading, and how many passed, failed and were skipped."""
    done = subprocess.run([sys.executable, "-m", "pytest", "-q", "-rf", "-p", "no:cacheprovider", str(folder), *options],
                          env={**os.environ, "MD_HTTP_TEST_DATABASE": database}, capture_output=True, text=True, timeout=4500)
    last = done.stdout.strip().splitlines()[-1] if done.stdout.strip() else ""
    found = {word: int(number) for number, word in re.findall(r"(\d+) (passed|failed|skipped|error)", last)}
    failed = found.get("failed", 0) + found.get("error", 0) or (1 if done.returncode else 0)
    return f"== {name}\n{done.stdout} {done.stderr}", (found.get("passed", 0), failed, found.get("skipped", 0))


def run_on(database, options):
    """The tests of a file share nodes, so they stay together. A server has the clusters' tests too, which wait the longest."""
    streams = ["-n", "3", "--dist", "loadfile"] if database else []
    return run(database.split(":")[0] or "sqlite", HERE, database, [*streams, *options])


def main():
    options = sys.argv[1:]
    servers = [os.environ.get(name, "") for name in ("MD_TEST_POSTGRES", "MD_TEST_MYSQL")]
    results = [run("kit", KIT)]
    with concurrent.futures.ThreadPoolExecutor() as side_by_side:  # they wait far more than they compute
        results += side_by_side.map(lambda database: run_on(database, options), ["", *filter(None, servers)])
    for output, _ in results:
        print(output)
    passed, failed, skipped = map(sum, zip(*(counts for _, counts in results)))
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
