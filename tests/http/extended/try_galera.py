"""Nodes on three Galera servers behind a proxy that selects one writer. Run by tests/extended.sh."""
import contextlib
import pathlib
from collections.abc import Callable, Iterator

import pytest

from cluster import own_database_server
from databaseserver import DatabaseServer
from ports import accepts, free_port, wait_until
from processes import Process


@pytest.fixture
def servers() -> Iterator[list[DatabaseServer]]:
    ports, started = [free_port() for _ in range(3)], []
    with contextlib.ExitStack() as stack:
        for port in ports:
            started.append(stack.enter_context(own_database_server("mysql", [
                "--wsrep-on=ON", "--wsrep-provider=/usr/lib/galera/libgalera_smm.so", "--binlog-format=ROW", "--wsrep-sst-method=rsync",
                f"--wsrep-cluster-address=gcomm://{f'127.0.0.1:{ports[0]}' if started else ''}", f"--wsrep-node-address=127.0.0.1:{port}",
                f"--wsrep-node-name=galera-{port}", f"--wsrep-sst-receive-address=127.0.0.1:{free_port()}",
                f"--wsrep-provider-options=gmcast.listen_addr=tcp://127.0.0.1:{port};ist.recv_addr=127.0.0.1:{free_port()};gcache.size=16M"])))
        wait_until(lambda: all(each.sql("SHOW STATUS LIKE 'wsrep_ready'")[0][1] == "ON" for each in started), 60, "the servers are ready")
        yield sorted(started, key=lambda each: each.sql("SELECT @@auto_increment_offset"), reverse=True)  # the writer's ids start at 3


@pytest.fixture
def proxy_port(servers: list[DatabaseServer], tmp_path: pathlib.Path) -> Iterator[int]:
    port = free_port()
    lines = ["listen galera", f"bind 127.0.0.1:{port}", "timeout connect 2s", "timeout client 1h", "timeout server 1h",
             "default-server check inter 500ms on-marked-down shutdown-sessions",
             *(f"server galera-{n} 127.0.0.1:{each.port} {'backup' if n else ''}" for n, each in enumerate(servers))]
    (tmp_path / "haproxy.cfg").write_text("\n".join(lines) + "\n")
    proxy = Process(["haproxy", "-n", "200", "-f", tmp_path / "haproxy.cfg"], tmp_path / "haproxy.log").start()
    wait_until(lambda: accepts(port), 10, "the proxy listens")
    yield port
    proxy.kill()


def test_nodes_survive_the_failover_of_the_writer(servers: list[DatabaseServer], proxy_port: int, make_node: Callable) -> None:
    settings = {"database.url": servers[0].url(servers[0].make_database(), proxy_port)}
    assert "galera_single_writer" in make_node(**settings).run("serve").stderr

    settings["database.galera_single_writer"] = "true"
    nodes = [make_node(**settings, instance_name=name) for name in "ab"]
    for node in nodes:
        node.launch()
    first, second = (node.wait_ready(120).api() for node in nodes)
    assert first("GET", "/api/org").json()["id"] == 1
    assert first("POST", "/api/folders", json={"uid": "before", "title": "Before"}).ok

    servers[0].kill()

    wait_until(lambda: second("POST", "/api/folders", json={"uid": "after", "title": "After"}).ok, 90, "writes succeed again")
    wait_until(lambda: all(first("GET", f"/api/folders/{uid}").ok for uid in ("before", "after")), 30, "nothing is lost")

    file = nodes[0].folder / "backup"
    target = make_node(**settings | {"database.url": servers[1].url(servers[1].make_database(), proxy_port)})
    for done in (nodes[0].run("backup", file), target.run("restore", file)):
        assert done.returncode == 0, done.stderr
