"""Nodes of two releases on one database. The next release is made up: the same program with another number and more migrations."""
import pytest

from apiclients.crowd import Crowd
from node import BINARY
from ports import wait_until

pytestmark = pytest.mark.starts_empty

NEXT = BINARY + "-next"
BACKFILL, CONTRACT = "schema-backfill-6", "schema-contract-6"


def overview(node):
    return node.api()("GET", "/api/cluster").json()


def job(node, name):
    return next((each for each in overview(node)["jobs"] if each["name"] == name), None)


def history(node):
    events = node.api()("GET", "/api/cluster/events").json()["events"]
    return [event["text"] for event in events if event["kind"].startswith("schema-")]


def order(node, name):
    """Or it runs already, or is done: one that failed is tried again each minute."""
    assert node.api()("POST", f"/api/cluster/jobs/{name}/run").status_code in (202, 404, 409)


def readiness(node):
    return node.api()("GET", "/readyz").json()


def upgrade(node):
    assert node.stop() == 0
    node.binary = NEXT
    node.start()


def ended(node):
    wait_until(lambda: not node.is_running, 30, "the node ends")
    return node.process.exit_code


def save(person, number):
    uid = f"of-{id(person)}"
    if number % 5 == 0:
        person.request("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid}, "overwrite": True})
    else:
        person.request("GET", "/api/search?limit=10")


def test_an_upgrade_node_by_node_is_not_noticed(make_cluster):
    cluster = make_cluster(3)
    one, two, three = cluster.nodes
    with Crowd([cluster.person() for _ in range(4)], save) as crowd:
        for node in cluster.nodes:
            crowd.wait_for(50)
            upgrade(node)
            cluster.balancer.wait_ready()
            if node is one:     # releases 5 and 6 side by side
                wait_until(lambda: job(two, BACKFILL) is None, 10, "the new column is filled, once")
                assert cluster.sql("SELECT new_text FROM made_up_note") == [["ADMIN"]]
                order(two, CONTRACT)
                wait_until(lambda: job(one, CONTRACT)["result"] == "failed", 10, "nothing is taken away from release 5")
                assert job(one, CONTRACT)["message"].startswith("node-2 (release 5), node-3 (release 5) is still running")
                assert {each["release"] for each in overview(two)["nodes"]} == {5, 6}
        crowd.wait_for(50)
        order(three, CONTRACT)
        wait_until(lambda: job(one, CONTRACT) is None, 10, "what release 5 needed is gone")
        crowd.wait_for(50)
    assert not crowd.failures()
    made, *others = history(two)
    assert "created schema version 5" in made
    assert [each.split(" ", 1)[1] for each in others] == [
        "migrated the schema from version 5 to 6.", "is removing the parts of the schema that only releases before 6 need."]

    assert three.stop() == 0
    three.binary = BINARY
    three.launch()
    assert ended(three) == 1
    assert "migrated to release 6, which release 5 cannot use" in three.text()
    assert one.status_of("/readyz") == two.status_of("/readyz") == 200


def test_a_node_that_missed_the_upgrade_leaves_the_rotation(make_cluster):
    one, two = make_cluster(2, balancer=None).nodes
    upgrade(two)
    one.freeze()
    wait_until(lambda: {each["name"]: each["state"] for each in overview(two)["nodes"]}["node-1"] == "gone", 20, "node-1 is given up")
    order(two, CONTRACT)
    wait_until(lambda: job(two, CONTRACT) is None, 10, "the schema goes on without it")
    one.thaw()
    wait_until(lambda: readiness(one)["state"] == "draining", 5, "node-1 notices")
    assert one.status_of("/readyz") == 503 and "requires release 6 or later" in readiness(one)["waitingFor"]
    assert one.api()("GET", "/api/org").status_code == 503
    wait_until(lambda: any(each["kind"] == "schema-outgrown" for each in overview(two)["findings"]), 12, "the cluster page says so")
    (finding,) = [each for each in overview(two)["findings"] if each["kind"] == "schema-outgrown"]
    assert finding["nodes"] == ["node-1"] and finding["level"] == "red" and "Upgrade the node to release 6 or later" in finding["advice"]
    assert two.api()("GET", "/api/org").status_code == 200
    upgrade(one)
    assert one.api()("GET", "/api/org").status_code == 200


def test_no_release_is_skipped_while_its_nodes_live(make_cluster):
    cluster = make_cluster(2, balancer=None)
    one, two = cluster.nodes
    cluster.sql("UPDATE schema_state SET contracted = 4")
    cluster.sql("UPDATE cluster_node SET release_no = 4 WHERE name = 'node-1'")     # as if it were of the release before the last
    assert two.stop() == 0
    two.binary = NEXT
    two.launch()
    wait_until(lambda: two.status_of("/livez") == 200 and "older release" in readiness(two)["waitingFor"], 10, "it says whom it waits for")
    assert readiness(two)["waitingFor"].startswith("nodes of an older release are still running"), "without host names"
    assert ended(two) == 1 and "node-1 (release 4) is still running; upgrade it to the last version of release 5" in two.text()
    assert one.status_of("/readyz") == 200


@pytest.mark.parametrize("point", range(1, 8))
def test_a_kill_in_the_middle_costs_nothing(make_cluster, point):
    """At each statement: two that expand, two that fill, and three in the last phase, which looks again whether all is filled."""
    cluster = make_cluster(1, balancer=None)
    (node,) = cluster.nodes
    assert node.stop() == 0
    node.binary = NEXT
    node.environment["MD_FAILPOINT"] = f"migration.statement:exit@{point}"
    node.launch()
    if point > 4:       # the last phase waits for a day, or for an order
        node.wait_ready()
        wait_until(lambda: job(node, BACKFILL) is None, 10, "the backfill")
        order(node, CONTRACT)
    wait_until(lambda: not node.is_running, 20, "it dies of its fail point")
    del node.environment["MD_FAILPOINT"]
    node.start()
    wait_until(lambda: job(node, BACKFILL) is None, 10, "the backfill")
    if job(node, CONTRACT):
        order(node, CONTRACT)
    wait_until(lambda: job(node, CONTRACT) is None, 10, "the rest")
    assert cluster.sql("SELECT * FROM made_up_note") == [["1", "ADMIN"]]


def test_migrate_tells_all_phases(make_cluster):
    cluster = make_cluster(1, balancer=None)
    (node,) = cluster.nodes
    assert "up to date" in node.run("migrate", "--dry-run").stdout
    node.binary = NEXT
    later = ["6_002_note.backfill.sql (run by the nodes while they serve requests)",
             "6_003_note.contract.sql (run by the nodes a day after the upgrade)"]
    assert node.run("migrate", "--dry-run").stdout.splitlines() == ["6_001_note.expand.sql", *later]
    assert node.run("migrate").stdout.splitlines()[-3:] == ["nodes of this release can start; remaining steps:", *later]
    assert node.status_of("/readyz") == 200, "the node of release 5 goes on"
