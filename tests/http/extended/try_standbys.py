"""The survival checks against real standbys."""
import os
import pathlib
import subprocess

import databases
from cluster import Cluster, own_database_server
from maintenance import wait_for_check


def test_a_postgres_standby_that_appears_becomes_synchronous_hangs_and_leaves():
    with own_database_server("postgres") as primary, own_database_server("postgres") as standby, Cluster(primary, 1, None) as cluster:
        node, data = cluster.nodes[0], pathlib.Path(standby.sql("SHOW data_directory")[0][0])
        standby.stop()
        data.rename(data.with_name("unused"))
        subprocess.run(["pg_basebackup", "-h", "127.0.0.1", "-p", str(primary.port), "-U", "postgres", "-R", "-c", "fast", "-D", data],
                       user=databases.account_of(databases.Postgres), cwd=data.parent, check=True)
        standby.start()
        wait_for_check(node, "standbys", "good", "1")
        wait_for_check(node, "synchronous-commits", "bad")
        primary.sql(wait_for_check(node, "replication-lag", "unknown")["advice"].split(": ")[1])
        wait_for_check(node, "replication-lag", "good")
        for names, state in (("*", "good"), ("", "bad")):
            primary.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{names}'")
            primary.sql("SELECT pg_reload_conf()")
            wait_for_check(node, "synchronous-commits", state)
        standby.freeze()
        wait_for_check(node, "replication-lag", "bad")
        standby.kill()
        wait_for_check(node, "standbys", "bad")


def test_a_mariadb_replica_that_appears_and_becomes_semi_synchronous():
    with (own_database_server("mysql", ["--log-bin=changes", "--server-id=1"]) as primary,
          own_database_server("mysql", ["--server-id=2", "--rpl-semi-sync-slave-enabled"]) as replica,
          Cluster(primary, 1, None) as cluster):
        node = cluster.nodes[0]
        primary.sql("SET GLOBAL rpl_semi_sync_master_wait_no_slave = OFF, GLOBAL rpl_semi_sync_master_enabled = ON")
        wait_for_check(node, "standbys", "bad")
        wait_for_check(node, "synchronous-commits", "bad")
        replica.sql(f"CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = {primary.port}, MASTER_USER = 'root'; START SLAVE")
        wait_for_check(node, "standbys", "good", "1")
        wait_for_check(node, "synchronous-commits", "good")
        wait_for_check(node, "replication-lag", "unknown", "does not report")


def test_a_mysql_replica_is_counted_after_the_named_grant(monkeypatch):
    monkeypatch.setenv("MD_TEST_MYSQL_BIN", f"{os.environ['MDASH_EXTENDED']}/mysql-server/bin")
    monkeypatch.setitem(databases.SERVERS, "mysql", databases.OracleMysql)
    with (own_database_server("mysql", ["--log-bin=changes", "--server-id=1"]) as primary,
          own_database_server("mysql", ["--server-id=2"]) as replica, Cluster(primary, 1, None) as cluster):
        node = cluster.nodes[0]
        primary.sql(wait_for_check(node, "standbys", "unknown", "privilege")["advice"].split(": ")[1])
        wait_for_check(node, "standbys", "unknown", "new connections")
        node.stop()
        node.start()
        wait_for_check(node, "standbys", "bad")
        replica.sql(f"CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = {primary.port}, SOURCE_USER = 'root';"
                    " START REPLICA")
        wait_for_check(node, "standbys", "good", "1")
