"""Failover of an open window when nodes die."""
import os
import pathlib
import re
import subprocess
import time

from cluster import Cluster, own_database_server
from conftest import CONSOLE
from ports import time_limit, wait_until


def peers_of(pid):
    """The remote ports that a process is connected to."""
    sockets = set()
    for link in pathlib.Path(f"/proc/{pid}/fd").iterdir():
        try:
            sockets |= set(re.findall(r"^socket:\[(\d+)\]$", os.readlink(link)))
        except FileNotFoundError:  # closed meanwhile
            continue
    rows = [line.split() for line in pathlib.Path("/proc/net/tcp").read_text().splitlines()[1:]]
    return {int(row[2].split(":")[1], 16) for row in rows if row[9] in sockets and row[3] == "01"}


def test_the_window_fails_over_to_another_node_within_3_s(tmp_path):
    (tmp_path / "password").write_text("a-password-for-tests\n")
    environment = {**os.environ, "QT_QPA_PLATFORM": "offscreen", "HOME": str(tmp_path), "XDG_CONFIG_HOME": str(tmp_path)}
    with own_database_server("postgres") as server, Cluster(server, balancer=None) as cluster:
        first, *others = cluster.nodes
        window = subprocess.Popen([CONSOLE, "--connect", first.url, "--user", "admin", "--password-file", str(tmp_path / "password")],
                                  env=environment, stderr=subprocess.DEVNULL)
        try:
            wait_until(lambda: first.port in peers_of(window.pid), 20, "connected")
            time.sleep(6)  # the console discovers the other nodes with its first requests, and polls every 5 s
            first.kill()
            killed = time.monotonic()
            wait_until(lambda: peers_of(window.pid) & {node.port for node in others}, 10, "connected to another node")
            assert time.monotonic() - killed < time_limit(3)
            assert window.poll() is None
        finally:
            window.terminate()
            window.wait(60)
