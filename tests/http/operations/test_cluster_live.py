"""Live messages over three nodes behind the balancers: whoever looks at a dashboard learns of a save on any node, also after his
node has died."""
import contextlib
import json
import os
import signal
import time

import pytest
import requests

from apiclients.alertscenario import AlertScenario, threshold_rule
from apiclients.livesocket import Closed, LiveSocket, Refused
from ports import time_limit, wait_until
from mockservices.scriptedprometheus import ScriptedPrometheus

pytestmark = pytest.mark.once_on("postgres")

CHANNEL = "1/grafana/dashboard/uid/shared"


@pytest.fixture(scope="module", params=["haproxy", "nginx"])
def either(request, cluster, database_server):
    """A cluster behind each balancer."""
    if request.param == "haproxy":
        yield cluster
        return
    with type(cluster)(database_server, balancer=request.param) as one:
        yield one


def save(person, title):
    answer = person.request("POST", "/api/dashboards/db", json={"dashboard": {"uid": "shared", "title": title}, "overwrite": True})
    assert answer.status == 200, answer
    return answer.body["version"]


def listen(person, url=None, **position):
    link = LiveSocket.of_person(person, url).connect()
    answer = link.ask("subscribe", channel=CHANNEL, **position)
    return link, answer["subscribe"]


def come_back(person, position):
    """As a browser does: until some node takes the socket."""
    found = []

    def is_back():
        try:
            found.append(listen(person, recover=True, **position))
        except (OSError, Closed, Refused, TimeoutError):
            return False
        return True
    wait_until(is_back, 10, "a node takes the socket")
    return found[0]


def test_a_save_on_any_node_reaches_who_looks_at_the_dashboard(either):
    person = either.person()
    save(person, "Shared")
    link, _ = listen(person)
    with link:
        for node in either.nodes:
            api, title = node.api(), f"Saved on {node.name}"
            began = time.monotonic()
            answer = api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "shared", "title": title}, "overwrite": True}).json()
            assert link.publication()["data"]["version"] == answer["version"]
            assert time.monotonic() - began < time_limit(3)


@pytest.mark.on_each_database
def test_who_loses_his_node_misses_nothing(either):
    person = either.person()
    seen = save(person, "Before")
    link, position = listen(person)
    victim = next(node for node in either.nodes if node.name == link.node)
    victim.kill()
    with link:
        link.wait_closed()
    missed = save(person, "Meanwhile")
    assert missed == seen + 1
    link, answer = come_back(person, {"epoch": position["epoch"], "offset": position["offset"]})
    with link:
        assert answer["recovered"] and link.node != victim.name
        assert link.publication()["data"]["version"] == missed
    either.restart(victim)


def test_broadcasts_and_streams_cross_nodes_in_their_order(cluster):
    home, away = cluster.nodes[0], cluster.nodes[1]
    person = cluster.person()
    with LiveSocket.of_person(person, away.url).connect() as link:
        for channel in ("grafana/broadcast/news", "stream/plant/steam"):
            link.ask("subscribe", channel="1/" + channel)
        for number in range(10):
            assert home.api()("POST", "/api/live/publish", json={"channel": "grafana/broadcast/news", "data": number}).status_code == 200
        assert [link.publication()["data"] for _ in range(10)] == list(range(10))
        large = "ä" * 100_000
        home.api()("POST", "/api/live/publish", json={"channel": "grafana/broadcast/news", "data": large})
        assert link.publication()["data"] == large
        assert home.api()("POST", "/api/live/push/plant", data="steam pressure=2").status_code == 200
        assert link.publication()["data"]["data"]["values"][2] == [2]


def test_a_session_that_is_revoked_on_one_node_ends_its_sockets_on_another(cluster):
    person = cluster.person()
    with LiveSocket.of_person(person, cluster.nodes[2].url).connect() as link:
        began = time.monotonic()
        person.request("GET", "/logout")
        assert link.wait_closed().code == 3500
        assert time.monotonic() - began < time_limit(5)


def test_a_node_that_is_stopped_sends_its_clients_to_the_others(cluster):
    person = cluster.person()
    save(person, "Before the stop")
    link, position = listen(person)
    leaving = next(node for node in cluster.nodes if node.name == link.node)
    os.kill(leaving.process.pid, signal.SIGTERM)
    with link:
        closed = link.wait_closed(time_limit(20))
    assert closed.code == 1001 and 1 <= json.loads(closed.reason)["reconnectAfter"] <= 15
    link, _ = come_back(person, {"epoch": position["epoch"], "offset": position["offset"]})
    with link:
        assert link.node != leaving.name
        version = save(person, "After the stop")
        assert link.publication()["data"]["version"] == version
    wait_until(lambda: not leaving.is_running, 20, "the node has ended")
    assert leaving.process.exit_code == 0
    cluster.restart(leaving)


def test_alert_states_reach_on_each_node_those_who_may_read_the_rule(cluster):
    channel, api = "1/grafana/alerting/states", cluster.nodes[0].api()
    with ScriptedPrometheus() as source, contextlib.ExitStack() as links:
        scene = AlertScenario(cluster.nodes[0], None, prom=source.url)
        scene.call("POST", "/api/folders", {"uid": "closed", "title": "Closed"})
        scene.call("POST", "/api/folders/closed/permissions", {"items": [{"role": "Editor", "permission": 2}]})
        scene.call("POST", "/api/admin/users", {"login": "vera", "password": "vera-password-1"})
        people = cluster.person(), cluster.person("vera", "vera-password-1")
        admins, veras = ([links.enter_context(LiveSocket.of_person(one, node.url)).connect() for node in cluster.nodes] for one in people)
        for link in admins + veras:
            link.ask("subscribe", channel=channel)
        source.set(hidden=9, shown=9)
        hidden = {"interval": 10, "rules": [threshold_rule("hidden", folderUID="closed")]}
        scene.call("PUT", "/api/v1/provisioning/folder/closed/rule-groups/all", hidden)
        assert [link.publication(60)["data"]["ruleUid"] for link in admins] == ["hidden"] * 3
        scene.put_rules([threshold_rule("shown")])
        for link in veras:
            [change] = link.publication(60)["data"]["transitions"]
            assert (change["labels"]["alertname"], change["from"], change["to"]) == ("shown", "Normal", "Alerting")
        nodes = api("GET", "/api/cluster/live").json()["nodes"]
        figures = [each for node in nodes for each in node["answer"]["channels"] if each["channel"] == channel]
        assert [(each["subscribers"], each["perMinute"] > 0) for each in figures] == [(2, True)] * 3


def test_any_node_tells_the_log_and_the_reach_of_the_others(cluster):
    api = cluster.nodes[0].api()
    nodes = api("GET", "/api/cluster/connectivity").json()["nodes"]
    ids = {node["name"]: node["id"] for node in nodes}
    assert len(nodes) == 3
    for node in nodes:
        assert {node["id"], *node["answer"]["hears"]} == set(ids.values()) and node["answer"]["redis"] == "off"
    cluster.nodes[1].api()("POST", f"/api/cluster/nodes/{ids['node-3']}/resume")

    def has_ordered(name):
        return "resume requested" in api("GET", f"/api/cluster/nodes/{ids[name]}/log").text

    assert [has_ordered(name) for name in ("node-1", "node-2")] == [False, True]


def test_an_editor_is_seen_on_other_nodes_and_goes_with_his_node(cluster):
    person, (here, there, _) = cluster.person(), cluster.nodes
    save(person, "Edited")
    api = here.api()
    [lost] = [node["id"] for node in api("GET", "/api/cluster").json()["nodes"] if node["name"] == there.name]
    with listen(person, here.url)[0] as viewer, listen(person, there.url, data={"editing": True})[0]:
        editor = viewer.wait_for(lambda message: "join" in message.get("push", {}))["push"]["join"]["info"]
        assert list(viewer.ask("presence", channel=CHANNEL)["presence"]["presence"]) == [editor["client"]]
        there.freeze()
        try:
            assert api("GET", f"/api/cluster/nodes/{lost}/log").json()["messageId"] == "cluster.nodeSilent"
            assert viewer.wait_for(lambda message: "leave" in message.get("push", {}), 40)["push"]["leave"]["info"] == editor
            assert "answer" not in api("GET", f"/api/cluster/nodes/{lost}/diagnostics").json()
        finally:
            there.kill()
            cluster.restart(there)


@pytest.mark.on_each_database
def test_a_node_tells_its_own_log_while_the_database_is_away(cluster, database_server):
    cookies = cluster.person().cookies

    def ask(path):
        return requests.get(cluster.nodes[0].url + path, cookies=cookies, timeout=30)

    [own] = [each["id"] for each in ask("/api/cluster").json()["nodes"] if each["self"]]
    database_server.freeze()
    try:
        wait_until(lambda: ask("/api/cluster").status_code == 503, 20, "the database is missed")
        assert ask(f"/api/cluster/nodes/{own}/log?level=warn").json()["lines"]
    finally:
        database_server.thaw()
        for each in cluster.nodes:
            each.wait_ready()
