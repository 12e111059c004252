"""The survival checks against real standbys."""
import os

import databases
from cluster import Cluster, own_database_server
from apiclients.maintenance import wait_for_check
from ports import free_port, wait_until
from processes import Process
from standbys import standby_of


def saves(node, title):
    return node.api()("POST", "/api/folders", json={"title": title}).ok


def test_a_postgres_standby_that_appears_hangs_and_leaves():
    with own_database_server("postgres") as primary, Cluster(primary, 1, None) as cluster, standby_of(primary) as standby:
        node = cluster.nodes[0]
        wait_for_check(node, "synchronous-commits", "bad")
        primary.sql(wait_for_check(node, "replication-lag", "unknown", "privilege")["advice"].split(": ")[1])
        wait_for_check(node, "replication-lag", "good")
        standby.freeze()
        wait_for_check(node, "replication-lag", "bad")
        standby.kill()
        wait_for_check(node, "standbys", "bad")


def test_writes_survive_the_loss_of_a_synchronous_standby_only_if_the_check_is_good():
    with (own_database_server("postgres") as primary, Cluster(primary, 1, None) as cluster, standby_of(primary) as first,
          standby_of(primary) as second):
        node = cluster.nodes[0]
        primary.sql(f"GRANT pg_monitor TO {cluster.database}")
        for names, state in (("*", "good"), ("ANY 2 (*)", "bad"), ("FIRST 1 (*)", "good"), ("2 (*)", "bad"), ("any 1 (*)", "good")):
            primary.sql(f"ALTER SYSTEM SET synchronous_standby_names = '{names}'")
            primary.sql("SELECT pg_reload_conf()")
            wait_for_check(node, "synchronous-commits", state)
        first.kill()
        assert saves(node, "With one standby")
        wait_for_check(node, "synchronous-commits", "bad", "stops all writes")
        second.kill()
        assert not saves(node, "With none")
        primary.kill()


def test_only_a_node_that_knows_the_standby_follows_its_promotion():
    with own_database_server("postgres") as primary, Cluster(primary, 3, None, start=False) as cluster, standby_of(primary) as standby:
        primary.sql(f"GRANT pg_monitor TO {cluster.database}")
        cases = [([standby.port], "good", "One standby"), ([], "unknown", "address moves"),
                 ([free_port()], "bad", "cannot reach the database server")]
        for node, (ports, state, evidence) in zip(cluster.nodes, cases, strict=True):
            hosts = ",".join(f"127.0.0.1:{port}" for port in [primary.port, *ports])
            node.settings["database.url"] = primary.url(cluster.database).replace(f"127.0.0.1:{primary.port}", hosts)
            wait_for_check(node.start(), "standbys", state, evidence)
        primary.stop()
        standby.sql("SELECT pg_promote()")
        wait_until(lambda: saves(cluster.nodes[0], "After the failover"), 60, "the first node follows", 0.5)
        assert not any(saves(node, node.name) for node in cluster.nodes[1:])


def test_neither_an_archiver_in_the_quorum_nor_a_second_name_nor_a_paused_standby_counts(tmp_path):
    with own_database_server("postgres") as primary, Cluster(primary, 1, None, start=False) as cluster, standby_of(primary) as standby:
        node = cluster.nodes[0]
        primary.sql(f"GRANT pg_monitor TO {cluster.database}")
        node.settings["database.url"] = primary.url(cluster.database).replace("@", f"@localhost:{primary.port},127.0.0.1:{standby.port},")
        wait_for_check(node.start(), "standbys", "bad", "accepts writes")
        standby.sql("SELECT pg_wal_replay_pause()")
        wait_for_check(node, "standbys", "bad", "s behind", 90)
        primary.sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'")
        primary.sql("SELECT pg_reload_conf()")
        wait_for_check(node, "synchronous-commits", "bad", "stops all writes")
        source = f"host=127.0.0.1 port={primary.port} user=postgres"
        archiver = Process(["pg_receivewal", "--synchronous", "-D", tmp_path, "-d", source], tmp_path / "log").start()
        wait_for_check(node, "synchronous-commits", "bad", "do not wait for a standby")
        standby.kill()
        assert saves(node, "On no standby")
        archiver.kill()
        primary.kill()


def test_a_mariadb_replica_that_appears_and_becomes_semi_synchronous():
    with (own_database_server("mysql", ["--log-bin=changes", "--server-id=1"]) as primary,
          own_database_server("mysql", ["--server-id=2", "--rpl-semi-sync-slave-enabled"]) as replica,
          Cluster(primary, 1, None) as cluster):
        node = cluster.nodes[0]
        primary.sql("SET GLOBAL rpl_semi_sync_master_wait_no_slave = OFF, GLOBAL rpl_semi_sync_master_enabled = ON")
        wait_for_check(node, "standbys", "bad")
        wait_for_check(node, "synchronous-commits", "bad")
        replica.sql(f"CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = {primary.port}, MASTER_USER = 'root'; START SLAVE")
        wait_for_check(node, "standbys", "unknown", "One standby is connected")
        wait_for_check(node, "synchronous-commits", "good")
        wait_for_check(node, "replication-lag", "unknown", "does not report")
        node.stop()
        node.settings["database.url"] = primary.url(cluster.database).replace("@", f"@127.0.0.1:{replica.port},")
        replica.sql("SET GLOBAL read_only = ON")
        wait_for_check(node.start(), "standbys", "good")
        primary.sql("SET GLOBAL rpl_semi_sync_master_timeout = 3600000")
        wait_for_check(node, "synchronous-commits", "bad", "stops all writes")
        replica.freeze()
        assert not saves(node, "Without the replica")
        for server in (replica, primary):
            server.kill()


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
        wait_for_check(node, "standbys", "unknown", "One standby is connected")
