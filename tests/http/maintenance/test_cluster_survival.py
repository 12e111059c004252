"""The checks that say whether a cluster would survive. extended/try_standbys.py has real standbys."""
import datetime

import pytest
from apiclients.maintenance import checks_of, wait_for_check, warnings_of
from apiclients.metrics import metric
from ports import wait_until


def age_stopped_nodes(cluster, seconds):
    shift = ", ".join(f"{column} = {column} - {seconds * 1000}" for column in ("started_at", "joined_at"))
    cluster.sql(f"UPDATE cluster_node SET {shift}")
    cluster.sql(f"UPDATE cluster_node SET heartbeat_at = heartbeat_at - {seconds * 1000} WHERE state = 'gone'")


def test_the_api_the_metrics_and_the_command_agree(cluster, tmp_path):
    node, api = cluster.nodes[0], cluster.nodes[0].api()
    wait_for_check(node, "outage-mode", "good")  # each node has then reported a probe
    wait_for_check(node, "public-url", "good", "node-1, node-2, node-3")
    checks = checks_of(node)
    assert {name: check["state"] for name, check in checks.items() if check["state"] != "good"} == {
        "standbys": "bad", "failover": "unknown", "synchronous-commits": "bad", "replication-lag": "unknown", "backup": "unknown"}
    assert all(check["advice"] for check in checks.values() if check["state"] != "good")
    assert 29 <= (datetime.date.fromisoformat(checks["certificate"]["evidence"][-11:-1]) - datetime.date.today()).days <= 31
    assert metric(node, "md_cluster_check", check="standbys", state="bad") == 1
    assert (node.run("check-cluster").returncode, node.status_of("/readyz"), node.status_of("/api/health")) == (2, 200, 200)
    for name in ("standbys", "failover", "synchronous-commits", "replication-lag"):
        assert api("PUT", f"/api/cluster/checks/{name}/handled", json={"note": "Managed"}).ok
    assert checks_of(cluster.nodes[1])["standbys"]["handled"] == {"by": "admin", "note": "Managed"}
    assert node.run("check-cluster").returncode == 3
    assert node.run("backup", str(tmp_path / "backup")).returncode == 0
    assert node.run("check-cluster").returncode == 0
    cluster.sql("UPDATE cluster_task SET started_at = started_at - 49 * 3600000")
    wait_for_check(node, "backup", "bad", "49 h")


@pytest.mark.parametrize("path, body, status", [("checks/none/handled", {}, 404), ("expected-nodes", {"count": -1}, 400)])
def test_invalid_input_is_refused(cluster, path, body, status):
    response = cluster.nodes[0].api()("PUT", f"/api/cluster/{path}", json=body)
    assert response.status_code == status and "expected" in response.json()["message"]


def test_a_dead_load_balancer_is_a_warning_until_it_returns(cluster):
    node = cluster.nodes[0]
    cluster.balancer.stop()
    wait_for_check(node, "public-url", "bad", "leads to no node")
    wait_until(lambda: "public-url-unreachable" in warnings_of(node), 30, "the warning", 0.3)
    assert (node.api()("GET", "/api/cluster").json()["health"], node.status_of("/readyz")) == ("degraded", 200)
    cluster.balancer.start().wait_ready()
    wait_until(lambda: "public-url-unreachable" not in warnings_of(node), 30, "its end", 0.3)


def test_one_node_left_is_a_warning_until_the_others_are_retired_or_the_number_is_set(cluster):
    first, second, third = cluster.nodes
    api = first.api()
    ids = [node["id"] for node in api("GET", "/api/cluster").json()["nodes"]]
    third.stop()
    assert checks_of(first)["nodes"]["state"] == "good"
    second.stop()
    age_stopped_nodes(cluster, 3 * 86_400)
    report = api("GET", "/api/cluster").json()
    assert (report["health"], len(report["nodes"])) == ("degraded", 3) and "1 of 3" in report["sentence"]["text"]
    for count, warns in ((1, False), (2, True), (0, True)):
        assert api("PUT", "/api/cluster/expected-nodes", json={"count": count}).ok
        assert ("no-redundancy" in warnings_of(first)) == warns
    assert [api("POST", f"/api/cluster/nodes/{each}/retire").status_code for each in ids] == [409, 200, 200]
    assert "no-redundancy" not in warnings_of(first)

    first.stop()
    age_stopped_nodes(cluster, 600)
    cluster.balancer.stop()
    cluster.start()
    assert len(api("GET", "/api/cluster").json()["nodes"]) == 3
    [event] = [event for event in api("GET", "/api/cluster/events").json()["events"] if event["kind"] == "cluster-down"]
    assert "for 10 min" in event["text"]
