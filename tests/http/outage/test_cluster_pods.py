"""Nodes without a lasting disk or name, as Kubernetes runs them."""
import os
import re
import signal

import pytest

from apiclients.metrics import metric
from node import ROOT, Node
from ports import wait_until

pytestmark = pytest.mark.starts_empty

IMAGE = {"provisioning.accept_outvoted_reload": "true"}


def overview(node: Node) -> tuple[str, list[str]]:
    cluster = node.api()("GET", "/api/cluster").json()
    return cluster["sentence"]["text"], [each["kind"] for each in cluster["findings"]]


@pytest.mark.only_on("postgres")
def test_a_generated_key_is_refused_by_default_and_otherwise_a_warning(make_cluster):
    cluster = make_cluster(1, None, {**IMAGE, "security.secret_key": ""}, start=False)
    [node] = cluster.nodes
    for done in (node.run("check-config"), node.run("serve")):
        assert done.returncode == 1 and "GF_SECURITY_SECRET_KEY" in done.stderr
    assert not cluster.sql("SELECT 1 FROM pg_tables WHERE schemaname = 'public'") and not (node.folder / "data/secret_key").exists()

    node.settings["security.require_secret_key"] = "false"
    assert [node.run("check-config", *options).returncode for options in ([], ["--strict"])] == [0, 1]
    assert overview(node.start())[1] == ["secret-key-generated"] and "secret_key is not set" in node.text()
    node.kill()
    node.settings |= {**IMAGE, "security.secret_key": (node.folder / "data/secret_key").read_text()}
    node.start()
    wait_until(lambda: not overview(node)[1], 10, "following the advice ends the warning")


@pytest.mark.only_on("postgres")
def test_a_killed_pod_is_missed_until_it_is_replaced_and_scaling_down_is_no_incident(make_cluster):
    cluster = make_cluster(3, None, {**IMAGE, "server.drain_delay": "5m"}, start=False)
    survivor, victim, successor = cluster.nodes

    def kill(node: Node) -> None:
        """Also moves the cluster's past back, so that the node's heartbeat has expired."""
        node.kill()
        cluster.sql("UPDATE cluster_node SET joined_at = joined_at - 20000, started_at = started_at - 20000,"
                    f" heartbeat_at = heartbeat_at - CASE name WHEN '{node.name}' THEN 20000 ELSE 0 END")

    def expect(sentence: str, *warnings: str) -> None:
        wait_until(lambda: overview(survivor) == (sentence, list(warnings)), 10, sentence)

    survivor.start(), victim.start()
    expect("All 2 nodes are ready.")
    kill(victim)
    survivor.kill(), survivor.start()
    expect("1 of 2 nodes are ready; not ready: node-2.", "node-lost")

    sources = successor.folder / "provisioning/datasources"
    sources.mkdir(parents=True)
    (sources / "early.yaml").write_text("datasources: [{name: Early, type: testdata}]")
    reload = successor.start().api()("POST", "/api/admin/provisioning/datasources/reload")
    assert reload.status_code == 200 and "once most nodes have the same files" in reload.json()["message"]
    expect("All 2 nodes are ready.")

    os.kill(successor.process.pid, signal.SIGTERM)
    expect("The node is ready.")
    kill(successor)  # as at the end of its grace period
    expect("The node is ready.")


def test_the_metric_and_the_manual_agree_with_the_servers_count_of_connections(make_cluster):
    cluster = make_cluster(1, None, {"server.worker_threads": "3"})
    sessions, limit = {"postgres": ("pg_stat_activity WHERE backend_type = 'client backend' AND datname", "SHOW max_connections"),
                       "mysql": ("information_schema.processlist WHERE db", "SELECT @@max_connections")}[cluster.server.kind]
    manual = (ROOT / "docs/operate/high-availability.md").read_text()
    documented = 3 + int(re.search(r"`worker_threads` \+ (\d+) database connections", manual)[1])

    def counts_agree() -> bool:
        [[count]] = cluster.server.sql(f"SELECT COUNT(*) FROM {sessions} = '{cluster.database}'")
        return 3 < metric(cluster.nodes[0], "md_database_connections") == int(count) <= documented

    wait_until(counts_agree, 20, "the counts agree", 0.2)
    assert metric(cluster.nodes[0], "md_database_max_connections") == int(cluster.server.sql(limit)[0][0])
