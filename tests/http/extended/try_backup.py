"""Backs up each kind of database under load, and restores the file into each kind. Run by tests/extended.sh."""
import contextlib
import itertools
import os
import pathlib
import subprocess
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from cluster import own_database_server
from node import Node
from ports import wait_until

KINDS = ["sqlite", "postgres", "mysql"]
WRITERS, LARGE_DASHBOARDS, MAX_EXTRA_MIB = 3, 60, 64


@pytest.fixture(scope="module")
def new_database() -> Iterator[Callable[[str], dict]]:
    with own_database_server("postgres") as postgres, own_database_server("mysql") as mysql:
        servers = {"postgres": postgres, "mysql": mysql}
        yield lambda kind: {"database.url": servers[kind].url(servers[kind].make_database()) if kind in servers else ""}


def peak_mib(node: Node, *words: object) -> int:
    done = subprocess.run(["/usr/bin/time", "-f", "%e s %M", *node.command(*words)], capture_output=True, text=True, timeout=600)
    assert done.returncode == 0, done.stderr
    print(done.stdout.splitlines()[-1], done.stderr.splitlines()[-1], "KiB")
    return int(done.stderr.split()[-1]) // 1024


def save(node: Node, uid: str, text: str = "") -> int:
    saved = node.api()("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid, "text": text}, "overwrite": True})
    assert saved.ok, saved.text
    return saved.json()["version"]


@contextlib.contextmanager
def load(nodes: list[Node]) -> Iterator[list[int]]:
    """Each writer alternately saves a dashboard and creates a team. Yields the rounds that each has completed."""
    rounds, stop = [0] * WRITERS, threading.Event()

    def write(writer: int, node: Node) -> None:
        while not stop.wait(0.02):
            version = save(node, f"writer-{writer}", str(rounds[writer]))
            assert node.api()("POST", "/api/teams", json={"name": f"writer-{writer}-{version}"}).ok
            rounds[writer] = version

    with ThreadPoolExecutor(WRITERS) as pool:
        writers = pool.map(write, range(WRITERS), itertools.cycle(nodes))
        try:
            yield rounds
        finally:
            stop.set()
            list(writers)  # raises their failures


@pytest.mark.parametrize("kind", KINDS)
def test_a_backup_under_load_is_one_snapshot(kind: str, new_database: Callable, make_node: Callable, tmp_path: pathlib.Path) -> None:
    database, file, large = new_database(kind), tmp_path / "backup", os.urandom(1 << 19).hex() + "ü📈\\'"
    nodes = [make_node(**database).start(120) for _ in range(1 if kind == "sqlite" else 3)]
    limit = peak_mib(nodes[0], "backup", file) + MAX_EXTRA_MIB
    with load(nodes) as rounds:
        wait_until(lambda: min(rounds) >= 5, 120, "the writers run")
        for number in range(LARGE_DASHBOARDS):
            save(nodes[0], f"large-{number}", large)
        before = list(rounds)
        assert peak_mib(nodes[0], "backup", file) <= limit
        assert sum(rounds) > sum(before) + WRITERS, "writes go on"
    for node in nodes:
        node.remove()

    for target_kind in KINDS:
        target = make_node(**new_database(target_kind))
        assert peak_mib(target, "restore", file) <= limit
        api = target.start(120).api()
        for writer in range(WRITERS):
            version = api("GET", f"/api/dashboards/uid/writer-{writer}").json()["dashboard"]["version"]
            teams = api("GET", f"/api/teams/search?query=writer-{writer}-").json()["totalCount"]
            assert version >= before[writer] and version - teams in (0, 1)
            assert save(target, f"writer-{writer}") == version + 1
        assert api("GET", "/api/dashboards/uid/large-0").json()["dashboard"]["text"] == large
        assert save(target, "new") == 1
        target.remove()
