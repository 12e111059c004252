"""The guard against former primaries accepts healthy systems, and holds in the rarer setups. Run by tests/extended.sh."""
import os
import shutil
import subprocess
import time

import pytest

import databases
from apiclients.maintenance import chain_of, wait_for_check, warnings_of
from apiclients.person import Person
from cluster import own_database_server
from failovers import FailoverCluster, address, forget_everything, readiness, try_to_save, wait_for_refusal
from migrated import client_of, with_database
from node import PASSWORD, Node
from ports import wait_until
from proxies.faultproxy import FaultProxy
from proxies.pooler import pgbouncer
from standbys import data_directory, promote, replicating_server, run_as_postgres, set_read_only, wait_for_row


@pytest.fixture(params=["postgres", "mariadb", "mysql"])
def kind(request, monkeypatch):
    if request.param == "mysql":
        monkeypatch.setenv("MD_TEST_MYSQL_BIN", f"{os.environ['MDASH_EXTENDED']}/mysql-server/bin")
        monkeypatch.setitem(databases.SERVERS, "mysql", databases.OracleMysql)
    return "postgres" if request.param == "postgres" else "mysql"


def site_on(kind, **options):
    return FailoverCluster(kind, migrated=False, **options)


def cut_off(standby):
    if standby.kind == "mysql":
        standby.sql("STOP REPLICA")
    else:
        standby.sql("ALTER SYSTEM SET primary_conninfo = ''")
        standby.sql("SELECT pg_reload_conf()")


def dump(server, database):
    url = with_database(server._server.url, database)
    command = [databases.postgres_program("pg_dump"), url] if server.kind == "postgres" else client_of(url, "mariadb-dump")
    return subprocess.run(command, capture_output=True, check=True).stdout


def load(server, database, text, name=None):
    name = name or database
    is_postgres = server.kind == "postgres"
    server.sql(f"DROP DATABASE IF EXISTS {name}" + " WITH (FORCE)" * is_postgres)
    server.sql(f"CREATE DATABASE {name}" + f" OWNER {database}" * is_postgres)
    subprocess.run(client_of(with_database(server._server.url, name)), input=text, capture_output=True, check=True)


def test_two_failovers_in_a_row_to_standbys_that_lag(kind):
    with site_on(kind, standbys=2).start() as site:
        first, second, third = site.servers
        cut_off(third)
        site.fail_over(first, second, "lost")
        site.fail_over(second, third, "kept")
        site.save(site.nodes[1], "by-the-other", third)
        assert site.dashboards(third) == {"before", "kept", "by-the-other"}

        third.stop()
        untouched = [site.last_write(server.start()) for server in (first, second)]
        for node in site.nodes:
            wait_for_refusal(node)
        assert [site.last_write(server) for server in (first, second)] == untouched


def test_a_failback_after_pg_rewind():
    with site_on("postgres").start() as site:
        first, second = site.servers
        site.fail_over(first, second)
        second.sql("CHECKPOINT")
        run_as_postgres("pg_rewind", "-R", "-D", data_directory(first), f"--source-server=host=127.0.0.1 port={second.port} user=postgres",
                        folder=first.process.folder)
        site.save(site.nodes[0], "rejoined", first.start())
        wait_until(lambda: "Standby" in str(chain_of(site.nodes[0]).get(f"database:{address(first)}")), 60, "a standby", 0.5)
        site.fail_over(second, first, "back")
        assert site.dashboards(first) == {"before", "after", "rejoined", "back"}


def test_a_switchover_and_back_on_mariadb_and_then_an_old_dump():
    with site_on("mysql").start() as site:
        first, second = site.servers
        old = dump(first, site.database)
        for primary, standby, uid in ((first, second, "there"), (second, first, "back")):
            set_read_only(primary, "ON")
            [[position]] = primary.sql("SELECT @@gtid_binlog_pos")
            standby.sql(f"SELECT MASTER_GTID_WAIT('{position}', 5)")
            promote(standby)
            site.save(site.nodes[0], uid, standby)
            primary.sql(f"SET GLOBAL gtid_slave_pos = '{position}'; CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_USER = 'root',"
                        f" MASTER_PORT = {standby.port}, MASTER_USE_GTID = slave_pos; START SLAVE")
            site.save(site.nodes[1], uid + "-again", primary, standby)
        assert "database-two-primaries" not in warnings_of(site.nodes[0])

        for node in site.nodes:
            node.stop()
        load(first, site.database, old)
        site.save(site.nodes[0].start(), "restored", first)


def test_a_standby_that_is_made_writable_without_a_promotion():
    with site_on("postgres", nodes=1).start() as site:
        first, second = site.servers
        first.stop()
        second.stop()
        (data_directory(second) / "standby.signal").unlink()
        site.save(site.nodes[0], "after", second.start())
        second.stop()
        first.start()
        wait_for_refusal(site.nodes[0])


def test_a_standby_that_is_promoted_by_mistake_is_named_and_not_used(kind):
    with site_on(kind, nodes=1) as site:
        (primary, standby), [node] = site.servers, site.nodes
        site.list_hosts(node, standby, primary)
        site.start()
        promote(standby)
        wait_until(lambda: f"Stop {address(standby)}," in node.api()("GET", "/api/cluster").text, 60, "the warning", 0.5)
        forget_everything(node)
        site.save(node.start(), "later", primary)
        primary.stop()
        assert node.run("admin", "sign-in-code").returncode == 1
        site.save(node, "after-a-restart", primary.start())
        assert site.dashboards(standby) == {"before"}

        standby.sql("UPDATE cluster_node SET heartbeat_at = heartbeat_at - 60000", site.database)
        node.stop()
        node.start().stop()
        primary.stop()
        node.launch()
        wait_for_refusal(node)
        assert "Lost: all changes" in node.run("admin", "accept-database-server", address(standby)).stdout
        site.save(node.wait_ready(), "accepted", standby)


def test_a_standby_that_is_promoted_just_before_the_primary_stops_takes_over():
    with site_on("postgres", nodes=1).start() as site:
        (primary, standby), [node] = site.servers, site.nodes
        promote(standby)
        wait_until(lambda: "database-two-primaries" in warnings_of(node), 60, "the warning", 0.5)
        primary.stop()
        site.save(node, "after", standby)


def test_of_two_failovers_that_missed_each_other_the_later_one_wins():
    with site_on("postgres", standbys=2).start() as site:
        (primary, earlier, later), (first, second) = site.servers, site.nodes
        second.kill()
        site.fail_over(primary, earlier)
        first.kill()
        promote(later)
        site.list_hosts(second, later)
        site.save(second.start(), "elsewhere", later)
        site.list_hosts(first, earlier)
        first.launch()
        wait_for_refusal(first)
        site.save(second, "goes-on", later)


def test_a_read_only_primary_serves_reads_beside_a_silent_standby_until_that_is_promoted():
    with site_on("postgres", settings={"database.serve_stale": "false"}).start() as site:
        (primary, standby), node = site.servers, site.nodes[0]
        person = Person(node.url).sign_in("admin", PASSWORD)
        standby.freeze()
        set_read_only(primary, "on")
        wait_until(lambda: readiness(node)["reason"] == "database-read-only", 30, "the node notices", 0.2)
        for _ in range(30):
            assert person.request("GET", "/api/dashboards/uid/before").status == 200
            time.sleep(0.5)
        assert "health check timed out" not in node.process.text()
        standby.thaw()
        promote(standby)
        site.save(node, "after", standby)


def test_reads_use_no_standby_and_no_read_only_former_primary(kind):
    with site_on(kind, nodes=1, settings={"database.serve_stale": "false"}).start() as site:
        (former, successor), [node] = site.servers, site.nodes
        former.stop()
        wait_until(lambda: readiness(node)["reason"] == "database-unreachable", 30, "a standby is no read-only database", 0.2)
        assert node.api()("GET", "/api/dashboards/uid/before").status_code == 503
        promote(successor)
        site.save(node, "after", successor)
        set_read_only(former.start(), "on")
        successor.stop()
        wait_for_refusal(node)
        assert node.api()("GET", "/api/dashboards/uid/before").status_code == 503
        assert "make it writable" in node.run("admin", "accept-database-server", address(former)).stderr


@pytest.mark.parametrize("mode", ["session", "transaction"])
def test_pgbouncer_follows_a_failover_and_cannot_lead_back(mode):
    with (site_on("postgres", nodes=1) as site, FaultProxy(site.servers[0].port) as moving,
          pgbouncer(moving.port, site.database, mode=mode, settings="server_login_retry = 1\n") as port):
        (former, successor), [node] = site.servers, site.nodes
        node.settings["database.url"] = former.url(site.database, port)
        site.start()
        moving.target_port = successor.port
        site.fail_over(former, successor)
        former.start()
        moving.target_port = former.port
        moving.reset()
        assert not any(try_to_save(node, f"flipped-{number}").ok for number in range(3))
        wait_for_refusal(node)
        assert site.dashboards(former) == {"before"}


def test_a_major_upgrade_by_pg_upgrade(monkeypatch):
    with site_on("postgres", nodes=1).start() as site:
        (former, old), [node] = site.servers, site.nodes
        site.fail_over(former, old)
        old_programs = os.path.dirname(databases.postgres_program("postgres"))
        monkeypatch.setenv("MD_TEST_POSTGRES_BIN", f"{os.environ['MDASH_EXTENDED']}/postgresql/bin")
        with own_database_server("postgres") as new:
            for server in (old, new):
                server.stop()
            run_as_postgres("pg_checksums", "--disable", "-D", data_directory(new), folder=new.process.folder)
            run_as_postgres("pg_upgrade", "-b", old_programs, "-d", data_directory(old), "-D", data_directory(new), "-U", "postgres", "-N",
                            folder=new.process.folder)
            node.stop()
            site.list_hosts(node, former, old, new.start())
            site.save(node.start(), "upgraded", new)
            assert site.dashboards(new) == {"before", "after", "upgraded"}


@pytest.mark.parametrize("database", ["postgres", "mysql"])
def test_logical_restores_from_before_a_failover(database, tmp_path):
    with site_on(database, nodes=1).start() as site:
        (former, successor), [node] = site.servers, site.nodes
        old = dump(former, site.database)
        assert node.run("backup", tmp_path / "backup").returncode == 0
        site.fail_over(former, successor)
        node.stop()
        load(successor, site.database, old)
        site.save(node.start(), "from-the-dump", successor)

        successor.stop()
        load(former.start(), site.database, b"")
        restored = node.run("restore", tmp_path / "backup")
        assert restored.returncode == 0, restored.stderr
        site.save(node, "from-the-backup", former)
        former.stop()
        successor.start()
        wait_for_refusal(node)


def test_a_physical_restore_needs_the_command_only_from_before_a_failover():
    with site_on("postgres", nodes=1).start() as site:
        (former, server), [node] = site.servers, site.nodes

        def back_up(source, name):
            run_as_postgres("pg_basebackup", "-h", "127.0.0.1", "-p", source.port, "-U", "postgres", "-c", "fast", "-D", name,
                            folder=server.process.folder)

        def restore(name):
            server.stop()
            shutil.rmtree(data_directory(server))
            (server.process.folder / name).rename(data_directory(server))
            server.start()

        back_up(former, "before")
        site.fail_over(former, server)
        back_up(server, "after")
        site.save(node, "lost")
        restore("after")
        site.save(node, "merely-older", server)
        restore("before")
        wait_for_refusal(node)
        assert "another server at that address" in node.run("admin", "accept-database-server", address(server)).stdout
        site.save(node, "accepted", server)


def test_a_trial_restore_and_its_cluster_ignore_each_other():
    with site_on("postgres").start() as site:
        (former, successor), node = site.servers, site.nodes[0]
        old = dump(former, site.database)
        with replicating_server("postgres") as elsewhere:
            elsewhere.sql(f"CREATE ROLE {site.database} LOGIN")
            load(elsewhere, site.database, old)
            trial = Node(elsewhere.url(site.database), {"unified_alerting.execute_alerts": "false"})
            site.callback(trial.remove)
            site.save(trial.start(), "trial", elsewhere)
            site.save(node, "real", successor)
            node.settings, settings = node.settings | {"database.url": elsewhere.url(site.database)}, node.settings
            assert node.run("admin", "sign-in-code").returncode == 0
            node.settings = settings
            node.stop()
            site.save(node.start(), "restarted", former)
            site.fail_over(former, successor)
            forget_everything(trial)
            site.save(trial.start(), "still-a-trial", elsewhere)


def test_silent_hosts_and_peers_delay_a_start_by_one_timeout():
    with site_on("postgres", nodes=3, standbys=2) as site:
        node = site.nodes[0]
        site.list_hosts(node, *reversed(site.servers))
        site.start()

        def seconds_to_connect():
            begun = time.monotonic()
            assert node.run("migrate", "--dry-run").returncode == 0
            return time.monotonic() - begun

        usual = seconds_to_connect()
        for silent in (*site.servers[1:], *site.nodes[1:]):
            silent.freeze()
        print(f"{usual:.2f} s, and {seconds_to_connect():.2f} s with two silent hosts and two silent peers")
        forget_everything(node)
        site.save(node.start(), "alone", site.servers[0])


def test_a_server_that_hides_its_identity_is_used_as_before_and_shown_as_unknown():
    with site_on("postgres", nodes=1) as site:
        (primary, standby), [node] = site.servers, site.nodes
        primary.sql("REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC", site.database)
        primary.sql(f"GRANT pg_monitor TO {site.database}")
        site.start()
        wait_for_check(node, "standbys", "unknown", "does not reveal its identity")
        assert "It is unknown whether" in chain_of(node)[f"database:{address(primary)}"]["status"]
        site.fail_over(primary, standby)
        wait_for_row(standby, site.database, "SELECT 1 FROM schema_state WHERE succession IS NULL")


def test_a_node_with_the_old_address_follows_an_online_migration_after_a_failover():
    with site_on("postgres").start() as site, own_database_server("mysql") as target:
        (former, successor), (first, second) = site.servers, site.nodes
        site.fail_over(former, successor)
        former.start()
        name = target.make_database()
        moved = first.run("migrate-database", "--to", target.url(name))
        assert moved.returncode == 0, moved.stderr
        site.save(first, "moved")
        second.stop()
        site.save(second.start(), "restarted")
        forget_everything(second)
        site.save(second.start(), "new")
        assert {uid for [uid] in target.sql("SELECT uid FROM dashboard", name)} == {"before", "after", "moved", "restarted", "new"}
