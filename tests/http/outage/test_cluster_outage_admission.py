"""Which database the nodes join after they have lost theirs. extended/try_outage_restores.py has the waits in real time."""
import shutil
import time

import pytest

from databasefaults import copy_rows, late_rows
from apiclients.metrics import metric
from outagecluster import outage_of, view
from ports import wait_until


def migrate_elsewhere(node, folder, **settings):
    """As a deployment's job does: with the node's configuration, but not its data directory."""
    own = node.settings
    node.settings = own | {"paths.data": str(folder), **settings}
    done = node.run("migrate")
    node.settings = own
    assert done.returncode == 0, done.stderr


def test_nodes_wait_for_the_rules_of_a_restore_and_resolve_nothing(make_outage):
    outage = make_outage(count=2, rules=("lasting", "new"))
    running, restarted = outage.nodes
    outage.source.set(lasting=9)
    outage.statuses("lasting", 1)
    with late_rows(outage, "alert_rule"):
        restarted.kill()
        restarted.launch()
        outage.wait_for_reason("The table alert_rule is still empty")
        outage.source.set(new=9)
        outage.statuses("new", 1)
        assert [(node.status_of("/readyz"), view(node, outage.token)) for node in outage.nodes] == [(503, 200)] * 2
    outage.wait_for_reason("A restore may still be loading rows")
    assert running.run("migrate").returncode == 0  # ends the wait
    outage.end_outage()
    outage.source.set(new=0)
    assert (outage.statuses("new", 2), outage.statuses("lasting")) == (["firing", "resolved"], ["firing"])


@pytest.mark.once_on("postgres")
def test_a_node_that_returns_while_data_sources_are_being_restored_waits_for_them(make_outage):
    outage = make_outage(count=1, rules=("new",))
    node, sql = outage.nodes[0], outage.cluster.sql
    outage.wait_for_copies()
    outage.begin_outage()
    sql("CREATE TABLE late_rows AS SELECT * FROM data_source; DELETE FROM data_source")
    outage.links[node].restore()
    outage.wait_for_reason("The table data_source is still empty")
    outage.source.set(new=9)
    assert outage.statuses("new", 1) == ["firing"]


def test_rules_that_vanish_under_a_running_node_are_awaited(make_outage):
    outage = make_outage(count=1, rules=("lasting",), has_links=False)
    node, sql = outage.nodes[0], outage.cluster.sql
    outage.source.set(lasting=9)
    outage.statuses("lasting", 1)
    outage.wait_for_copies()
    sql("CREATE TABLE late_rows AS SELECT * FROM alert_rule; DELETE FROM alert_rule")
    outage.wait_for_reason("The table alert_rule is still empty")
    sql(f"{copy_rows(outage, 'late_rows', 'alert_rule')}; DROP TABLE late_rows")
    assert node.run("migrate").returncode == 0  # ends the wait
    outage.end_outage()
    outage.settle(node)
    assert outage.statuses("lasting") == ["firing"]


@pytest.mark.once_on("postgres")
def test_a_node_that_stops_just_after_its_last_rule_was_deleted_does_not_wait_for_a_restore(make_outage, tmp_path):
    outage = make_outage(count=1, rules=("last",), has_links=False)
    node, sql = outage.nodes[0], outage.cluster.sql
    outage.wait_for_states(1)
    outage.wait_for_copies()
    node.stop()
    shutil.copytree(node.folder / "data/outage", tmp_path / "outage")
    sql("CREATE TABLE states AS SELECT * FROM alert_rule_state")
    node.start()
    outage.call("DELETE", "/api/v1/provisioning/alert-rules/last")
    node.stop()
    sql("DELETE FROM alert_rule_state; INSERT INTO alert_rule_state SELECT * FROM states")  # neither has followed the deletion
    shutil.rmtree(node.folder / "data/outage")
    shutil.copytree(tmp_path / "outage", node.folder / "data/outage")
    assert node.start().status_of("/readyz") == 200


@pytest.mark.once_on("postgres")
def test_a_node_without_a_copy_does_not_lead_the_others_into_an_unfinished_restore(make_outage):
    outage = make_outage(count=2, balancer="haproxy", rules=("lasting",))
    survivor, replaced = outage.nodes
    outage.source.set(lasting=9)
    outage.statuses("lasting", 1)
    replaced.stop()
    shutil.rmtree(replaced.folder / "data")
    with late_rows(outage, "alert_rule"):
        outage.wait_for(reads=True)
        wait_until(lambda: outage.through_balancer("GET", "/readyz?allow=outage").ok, 20, "the balancer has a node")
        outage.cluster.sql("UPDATE cluster_node SET heartbeat_at = heartbeat_at - 3600000")  # the backup's age
        replaced.launch()
        outage.wait_for_reason("restore")
        outage.settle(survivor)
        assert [node.status_of("/readyz") for node in outage.nodes] == [503, 503]
    assert survivor.run("migrate").returncode == 0
    outage.end_outage()
    outage.settle(replaced)
    assert outage.statuses("lasting") == ["firing"]


@pytest.mark.only_on("postgres")
def test_nodes_follow_only_their_own_migrate_and_resolve_the_database_alert_first(make_outage, make_cluster, database_server, tmp_path):
    other = make_cluster(1, None)  # with the same secret key
    outage, stranger = make_outage(count=2, rules=("new",)), other.nodes[0]
    name = outage.cluster.database
    assert stranger.api()("POST", "/api/folders", json={"title": "Theirs"}).ok
    outage.wait_for_copies([stranger, *outage.nodes])
    stranger.stop()
    database_server.sql(f"DROP DATABASE {name} WITH (FORCE)")
    database_server.sql(f"GRANT {other.database} TO {name}")
    database_server.sql(f"ALTER DATABASE {other.database} RENAME TO {name}")
    stranger.settings["database.url"] = database_server.url(name)
    outage.wait_for_reason("another cluster")

    assert stranger.run("migrate").returncode == 0
    migrate_elsewhere(stranger, tmp_path / "job")
    outage.source.set(new=9)
    assert (outage.statuses("new", 1), outage.statuses("DatabaseUnavailable", 1)) == (["firing"], ["firing"])
    assert [(node.status_of("/readyz"), view(node, outage.token)) for node in outage.nodes] == [(503, 200)] * 2

    assert outage.nodes[0].run("migrate").returncode == 0
    outage.end_outage()
    assert [[each["title"] for each in node.api()("GET", "/api/folders").json()] for node in outage.nodes] == [["Theirs"]] * 2
    assert outage.statuses("DatabaseUnavailable") == ["firing", "resolved"]


@pytest.mark.once_on("postgres")
@pytest.mark.parametrize("command", ["current", "earlier release"])
def test_without_a_data_directory_migrate_needs_a_new_database_and_the_secret_key(make_outage, tmp_path, command):
    outage = make_outage(count=1, has_links=False)
    node, sql = outage.nodes[0], outage.cluster.sql
    outage.wait_for_copies()
    outage.empty_database()
    migrate_elsewhere(node, tmp_path / "job", **{"security.secret_key": "key-of-another-cluster-0123456789"})
    outage.sender()
    outage.settle(node)
    assert (node.status_of("/readyz"), view(node, outage.token)) == (503, 200)

    if command == "current":
        migrate_elsewhere(node, tmp_path / "job")
    else:  # which names nobody, so the key is known only when one of its nodes has joined
        node.freeze()
        migrate_elsewhere(node, tmp_path / "job")
        sql("UPDATE schema_state SET key_check = (SELECT SUBSTR(detail, 5) FROM cluster_history ORDER BY id DESC LIMIT 1)")
        sql("UPDATE cluster_history SET detail = '' WHERE kind = 'migrate-run'")
        node.thaw()
    outage.end_outage()
    assert node.api()("GET", "/api/search").json() == []


@pytest.mark.once_on("postgres")
def test_a_copy_that_is_too_old_for_paging_still_keeps_the_database_empty(make_outage):
    outage = make_outage(count=1, settings={"database.outage_paging_limit": "10s"}, has_links=False)
    node = outage.nodes[0]
    outage.wait_for_copies()
    expires_at = metric(node, "md_outage_copy_timestamp_seconds") + 16
    node.stop()
    outage.empty_database()
    time.sleep(max(0, expires_at - time.time()))
    node.launch()
    outage.wait_for_reason("restore FILE")
    assert (outage_of(node), outage.cluster.sql("SELECT 1 FROM information_schema.tables WHERE table_name = 'alert_rule'"
                                                f" AND '{outage.cluster.database}' IN (table_catalog, table_schema)")) == ({}, [])
    assert f"stop the node and delete {node.folder}/data/outage" in node.text()

    node.kill()
    shutil.rmtree(node.folder / "data/outage")
    assert node.start().api()("GET", "/api/search").json() == []


@pytest.mark.once_on("postgres")
def test_a_running_node_does_not_join_its_cluster_if_that_needs_another_secret_key(make_outage):
    outage = make_outage(count=1)
    node, sql = outage.nodes[0], outage.cluster.sql
    outage.begin_outage()
    sql("UPDATE schema_state SET key_check = 'of-an-earlier-key'")
    outage.links[node].restore()
    outage.wait_for_reason("needs another secret key")
    assert (node.status_of("/readyz"), view(node, outage.token)) == (503, 200)
