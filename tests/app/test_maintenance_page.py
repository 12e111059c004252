"""The steps of tst_maintenance.cpp."""
import os

from cluster import Cluster, own_database_server
from conftest import begin_step, finish
from node import Node


def test_an_administrator_checks_backs_up_and_restarts_the_cluster(tmp_path):
    settings = {"database.backup_api_enabled": "true", "server.drain_delay": "0s"}
    with own_database_server("postgres") as server, Cluster(server, 3, None, settings) as cluster:
        cluster.nodes[2].stop()
        finish(begin_step("maintenance", "", cluster.nodes[0], tmp_path, MDASH_BACKUP=str(tmp_path / "one.backup")))
    assert os.stat(tmp_path / "one.backup").st_mode & 0o777 == 0o600
    assert Node(folder=tmp_path / "restored").run("restore", str(tmp_path / "one.backup")).returncode == 0
