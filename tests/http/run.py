#!/usr/bin/env python3
"""Runs the named test files, or else all of tests/support and of this directory. HTTP tests run against real nodes on SQLite, and on each
server that MD_TEST_POSTGRES and MD_TEST_MYSQL name, as matrix.py describes. The node is MDASH_SERVER, by default that of the release
preset. Last line: "N passed, N failed, N skipped"."""
import argparse
import concurrent.futures
import os
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
KIT = HERE.parent / "support"
NOTHING_SELECTED = 5  # pytest's exit status


def run(name, paths, database="", options=()):
    """The output of some tests under a heading, and how many passed, failed and were skipped."""
    done = subprocess.run([sys.executable, "-m", "pytest", "-q", "-rf", "-p", "no:cacheprovider", *paths, *options],
                          env={**os.environ, "MD_HTTP_TEST_DATABASE": database}, capture_output=True, text=True, timeout=10_000)
    last = done.stdout.strip().splitlines()[-1] if done.stdout.strip() else ""
    found = {word: int(number) for number, word in re.findall(r"(\d+) (passed|failed|skipped|error)", last)}
    failed = found.get("failed", 0) + found.get("error", 0) or (0 if done.returncode in (0, NOTHING_SELECTED) else 1)
    return f"== {name}\n{done.stdout} {done.stderr}", (found.get("passed", 0), failed, found.get("skipped", 0))


def run_on(database, paths, is_serial):
    """The tests of a file share nodes, so they stay together. A server has the clusters' tests too, which wait the longest."""
    workers = 1 if is_serial else min(3 if database else 2, 3 if paths == [HERE] else len(paths))
    return run(database.split(":")[0] or "sqlite", paths, database, ["-n", str(workers), "--dist", "loadfile"] if workers > 1 else [])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--serial", action="store_true", help="one test at a time")
    parser.add_argument("files", nargs="*", type=lambda name: pathlib.Path(name).resolve(), default=[KIT, HERE])
    options = parser.parse_args()
    of_kit, of_nodes = ([path for path in options.files if path.is_relative_to(top)] for top in (KIT, HERE))
    databases = ["", *filter(None, map(os.environ.get, ("MD_TEST_POSTGRES", "MD_TEST_MYSQL")))] if of_nodes else []
    results = [run("kit", of_kit)] if of_kit else []
    with concurrent.futures.ThreadPoolExecutor(1 if options.serial else 3) as side_by_side:  # they wait far more than they compute
        results += side_by_side.map(lambda database: run_on(database, of_nodes, options.serial), databases)
    for output, _ in results:
        print(output)
    passed, failed, skipped = map(sum, zip(*(counts for _, counts in results)))
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    return 1 if failed or not passed + skipped else 0


if __name__ == "__main__":
    sys.exit(main())
