"""Provisioning files on several nodes: applied once, rolled out node by node, and nothing deleted because a node lacks them."""
import json

import pytest

from ports import wait_until
from provisioned import V1, reload, rule, write_files

PROVIDER = """
providers:
  - name: files
    options: {path: ../boards}
"""


def write(node, boards):
    """The node's dashboard files: title -> JSON."""
    folder = node.folder / "provisioning/boards"
    folder.mkdir(parents=True, exist_ok=True)
    (node.folder / "provisioning/dashboards").mkdir(exist_ok=True)
    (node.folder / "provisioning/dashboards/files.yaml").write_text(PROVIDER)
    for old in folder.glob("*.json"):
        old.unlink()
    for title in boards:
        (folder / f"{title}.json").write_text(json.dumps({"uid": title, "title": title, "panels": []}))


def titles(node):
    return {hit["title"] for hit in node.api()("GET", "/api/search?type=dash-db&limit=100").json()}


def version(node, uid):
    return node.api()("GET", f"/api/dashboards/uid/{uid}").json()["dashboard"]["version"]


def findings(node):
    return {each["kind"]: each["nodes"] for each in node.api()("GET", "/api/cluster").json()["findings"]}


@pytest.fixture
def nodes(make_cluster):
    """Three nodes with equal files, ready."""
    cluster = make_cluster(balancer=None, start=False, settings={"dashboards.missing_file_grace_period": "0s"})
    for node in cluster.nodes:
        write(node, ["alpha", "beta"])
    return cluster.start().nodes


def test_equal_files_are_applied_once(nodes):
    for node in nodes:
        assert titles(node) == {"alpha", "beta"}
        assert version(node, "alpha") == 1
    wait_until(lambda: findings(nodes[0]) == {}, 10, "no finding")


def test_a_new_set_is_rolled_out_node_by_node(nodes):
    one, two, three = nodes
    write(one, ["alpha", "gamma"])
    wait_until(lambda: findings(three) == {"provisioning-differs": ["node-1"]}, 20, "named")
    assert titles(one) == {"alpha", "beta"}, "one of three does not decide"

    write(two, ["alpha", "gamma"])
    wait_until(lambda: "gamma" in titles(three), 30, "two of three do")
    assert "beta" in titles(three), "nothing is deleted while a node still has it"

    write(three, ["alpha", "gamma"])
    wait_until(lambda: titles(one) == {"alpha", "gamma"}, 30, "all agree")
    wait_until(lambda: findings(one) == {}, 10, "the finding is over")
    assert version(two, "alpha") == 1, "what did not change was not saved again"


def test_a_node_without_files_deletes_nothing(nodes):
    one, two, three = nodes
    three.stop()
    write(three, [])
    three.start()
    wait_until(lambda: findings(one) == {"provisioning-differs": ["node-3"]}, 20, "named")
    refused = three.api()("POST", "/api/admin/provisioning/dashboards/reload")
    assert refused.status_code == 409 and refused.json()["messageId"] == "provisioning.outvoted"
    assert one.api()("POST", "/api/admin/provisioning/dashboards/reload").status_code == 200
    assert titles(one) == {"alpha", "beta"}

    one.stop(), two.stop()
    wait_until(lambda: findings(three) == {}, 20, "alone")
    assert three.api()("POST", "/api/admin/provisioning/dashboards/reload").status_code == 200
    assert titles(three) == {"alpha", "beta"}, "an empty folder is rather one that was not mounted"


@pytest.mark.once_on("postgres")
def test_a_reload_waits_for_the_turn_that_is_applying_the_files(make_cluster):
    cluster = make_cluster(1, balancer=None)
    [node] = cluster.nodes
    cluster.sql("UPDATE cluster_lease SET epoch = epoch + 1, owner = '', lease_until = EXTRACT(EPOCH FROM now()) * 1000 + 2000"
                " WHERE name = 'provisioning'")
    write(node, ["alpha"])
    assert node.api()("POST", "/api/admin/provisioning/dashboards/reload").status_code == 200
    assert titles(node) == {"alpha"}


@pytest.mark.once_on("postgres")
def test_a_node_releases_no_rule_that_another_node_has_applied_from_a_file(make_cluster):
    def give(node, **groups):
        files = {f"alerting/{name}.yaml": {"groups": [{"name": name, "folder": "Rules", "rules": [rule(uid) for uid in uids]}]}
                 for name, uids in groups.items()}
        provider = {"name": "files", "updateIntervalSeconds": 1, "options": {"path": "../boards"}}
        files |= {"dashboards/files.yaml": {"providers": [provider]}, "boards/home.json": {"uid": "home", "title": "Home"}}
        write_files(node.folder / "provisioning", files)

    def provenances():
        return [each.get("provenance") for each in one.api()("GET", f"{V1}/alert-rules").json()]

    cluster = make_cluster(2, balancer=None, start=False, settings={"dashboards.missing_file_grace_period": "0s"})
    for node in cluster.nodes:
        give(node, a=["a1"], b=["b1"])
    one, two = cluster.start().nodes
    cluster.sql("UPDATE schema_state SET contracted = expanded")  # during an upgrade, each node reads all files after a change
    assert reload(one) == []
    give(one, a=["a1", "a2"], b=["b1"])
    wait_until(lambda: "provisioning-differs" in findings(two), 30, "the first node waits for the second")
    give(two, a=["a1", "a2"], b=["b1"])
    wait_until(lambda: len(provenances()) == 3 and "provisioning-differs" not in findings(one), 30, "the second node applies the files")
    two.stop()
    give(one, a=["a1", "a2"], b=["b1", "b2"])
    assert reload(one) == [] and provenances() == ["file"] * 4
