"""The steps of tst_nodes.cpp."""
import concurrent.futures
import socket
import time

import pytest

from alertscene import AlertScene, threshold_rule
from certificates import make_certificates
from cluster import Cluster, own_database_server
from conftest import begin_step, finish
from livesocket import LiveSocket
from node import Node
from ports import free_port, wait_until
from scriptedprometheus import ScriptedPrometheus


@pytest.fixture(scope="module")
def source():
    with ScriptedPrometheus() as one:
        one.set(load=9, **{"1+1": 2})
        yield one


@pytest.fixture(scope="module")
def cluster(source):
    with own_database_server("postgres") as server, Cluster(server, 2, balancer=None, start=False) as two:
        two.nodes[1].settings["instance_name"] = "<b>two"
        two.start()
        settings = {"name": "<i>Source", "uid": "prom", "type": "prometheus", "access": "proxy", "url": source.url}
        assert two.nodes[0].api()("POST", "/api/datasources", json=settings).ok
        for url in (source.url, f"http://127.0.0.1:{free_port()}"):
            point = {"name": "<u>ops", "type": "webhook", "settings": {"url": url}}
            assert two.nodes[0].api()("POST", "/api/v1/provisioning/contact-points", json=point).ok
        yield two


def test_another_node_is_looked_at_drained_and_resumed(cluster, tmp_path):
    def has_rates():  # which the first chart draws between two points
        now = int(time.time() * 1000)
        asked = {"names": "md_http_requests_total", "from": now - 3_600_000, "to": now, "step": 15_000}
        frames = cluster.nodes[0].api()("GET", "/api/cluster/metrics", params=asked).json()["frames"]
        return any(len(frame["data"]["values"][0]) > 1 for frame in frames)

    wait_until(has_rates, 60, "two points of a counter", 0.5)
    finish(begin_step("nodes", "anotherNodeIsLookedAtDrainedAndResumed", cluster.nodes[0], tmp_path))


def test_the_overview_is_saved(cluster, tmp_path):
    finish(begin_step("nodes", "theOverviewIsSavedAndLeadsToANode", cluster.nodes[0], tmp_path))


def test_a_query_of_another_node_is_cancelled(cluster, tmp_path):
    first, second = cluster.nodes

    def ask(text):
        return second.api()("POST", "/api/ds/query", json={"from": "now-1h", "to": "now", "queries": [
            {"refId": "A", "datasource": {"uid": "silent"}, "expr": text, "instant": True}]}).text

    with concurrent.futures.ThreadPoolExecutor() as pool, socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(60)
        assert first.api()("POST", "/api/datasources", json={
            "name": "Silent", "uid": "silent", "type": "prometheus", "access": "proxy", "jsonData": {"timeout": 120},
            "url": f"http://127.0.0.1:{silent.getsockname()[1]}"}).ok
        older = pool.submit(ask, "<i>older")
        with silent.accept()[0]:
            pool.submit(ask, "<i>younger")
            with silent.accept()[0]:
                finish(begin_step("nodes", "aQueryOfAnotherNodeIsCancelled", first, tmp_path))
                assert "An administrator cancelled the query" in older.result(60)


def test_the_tail_goes_on_at_another_node(cluster, tmp_path):
    first, second = cluster.nodes
    steps = begin_step("nodes", "theTailGoesOnAtAnotherNode", first, tmp_path, MDASH_DEEDS=str(tmp_path))

    def wait_to(deed):
        wait_until(lambda: (tmp_path / deed).exists() or steps.poll() is not None, 120, f"asked to {deed}")

    wait_to("edit")
    scene = AlertScene(second, None)
    scene.call("POST", "/api/dashboards/db", {"dashboard": {"uid": "board", "title": "<h1>Board"}, "message": "Begin"})
    scene.put_rules([threshold_rule("load")])
    with LiveSocket.of_person(cluster.person(), second.url).connect() as editor:
        editor.ask("subscribe", channel="1/grafana/dashboard/uid/board", data={"editing": True})
        wait_to("kill")
    first.kill()
    wait_to("delete")
    scene.call("DELETE", "/api/dashboards/uid/board")
    first.start()
    finish(steps)


@pytest.mark.filterwarnings("ignore:Unverified HTTPS")
def test_the_tail_over_tls(tmp_path):
    make_certificates(tmp_path)
    files = {"server.cert_file": tmp_path / "server.pem", "server.cert_key": tmp_path / "server.key"}
    node = Node(settings={"server.protocol": "https", **files})
    try:
        node.start()
        for step in ("theTailTrustsTheCertificateThatWasAccepted", "theTailTrustsTheAuthorityOfTheProfile"):
            finish(begin_step("nodes", step, node, tmp_path, MDASH_AUTHORITY=str(tmp_path / "ca.pem")))
    finally:
        node.remove()


def test_the_ring_of_a_tail(node, tmp_path):
    finish(begin_step("nodes", "aTailKeepsItsNewestRowsAndTheReadersPlace", node, tmp_path))
