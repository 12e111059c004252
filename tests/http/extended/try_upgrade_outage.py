"""A database outage in the middle of an upgrade from an earlier release, whose program MDASH_OLD_SERVER names."""
import os

import pytest

from cluster import own_database_server
from node import BINARY
from outagecluster import OutageCluster, view
from ports import wait_until


@pytest.fixture
def database_server():
    with own_database_server(os.environ.get("MD_UPGRADE_DATABASE", "postgres")) as server:
        yield server


@pytest.mark.parametrize("count", [1, 2])
def test_old_and_upgraded_nodes_serve_and_send_each_notification_once(make_cluster, tmp_path, count):
    cluster = make_cluster(3, None, {"database.outage_after": "30s"}, start=False)
    for node in cluster.nodes:
        node.binary = os.environ["MDASH_OLD_SERVER"]
    with OutageCluster(cluster, tmp_path, rules=("lasting", "ending", "new")) as outage:
        outage.source.set(lasting=9, ending=9)
        outage.statuses("lasting", 1), outage.statuses("ending", 1)
        session, upgraded = outage.session(), cluster.nodes[:count]
        for node in upgraded:
            node.stop()
            node.binary = BINARY
            node.start()
        outage.wait_for_copies()
        outage.cut_database()
        outage.source.set(ending=0, new=9)
        outage.wait_for(reads=True)
        assert [view(node, session) for node in cluster.nodes] == [200] * 3
        assert (outage.statuses("ending", 2), outage.statuses("new", 1)) == (["firing", "resolved"], ["firing"])

        outage.end_outage()
        outage.source.set(new=0)
        outage.settle(upgraded[0])
        wait_until(lambda: outage.statuses("new")[-1] == "resolved", 60, "the new alert resolves")
        got = {name: outage.statuses(name) for name in ("lasting", "ending", "new")}
        assert got == {"lasting": ["firing"], "ending": ["firing", "resolved"], "new": ["firing", "resolved"]}


def test_a_rollback_during_an_outage_loses_and_repeats_nothing(make_cluster, tmp_path):
    cluster = make_cluster(2, None, {"database.outage_after": "30s"}, start=False)
    for node in cluster.nodes:  # a database that this release has created admits no earlier one
        node.binary = os.environ["MDASH_OLD_SERVER"]
    with OutageCluster(cluster, tmp_path, rules=("lasting", "ending", "new")) as outage:
        for node in cluster.nodes:
            node.stop()
            node.binary = BINARY
            node.start()
        outage.source.set(lasting=9, ending=9)
        outage.statuses("lasting", 1), outage.statuses("ending", 1)
        outage.wait_for_copies()
        outage.cut_database()
        outage.source.set(ending=0, new=9)
        outage.statuses("ending", 2), outage.statuses("new", 1)
        for node in cluster.nodes:
            node.stop()
            node.binary = os.environ["MDASH_OLD_SERVER"]
            node.launch()
        outage.wait_for(reads=True)
        outage.source.set(new=0)
        outage.statuses("new", 2)

        outage.end_outage()
        outage.settle(cluster.nodes[0])
        got = {name: outage.statuses(name) for name in ("lasting", "ending", "new")}
        assert got == {"lasting": ["firing"], "ending": ["firing", "resolved"], "new": ["firing", "resolved"]}
        logged = {key for key, in cluster.sql("SELECT nkey FROM alert_outbox")}
        assert {each["headers"]["Idempotency-Key"].strip('"') for each in outage.receiver.requests()} <= logged
