"""A data source with replicas, of which some fail. extended/try_replicas.py compares a real pair with Alertmanager."""
import contextlib
import json
import time

import pytest
import requests

from apiclients.accessclient import Client
from apiclients.alertscenario import AlertScenario, threshold_rule
from proxies.faultproxy import FaultProxy
from mockservices.httpmock import HttpMock
from ports import free_port, wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus, empty_prometheus
from sidebyside.remotewrite import write_series
from sidebyside.scenario import Series
from test_prometheus_rules import import_rules, query

pytestmark = pytest.mark.only_on("sqlite")


@pytest.fixture(scope="module")
def scenario(node, tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("hook")) as receiver:
        scenario = AlertScenario(node, receiver)
        scenario.configure({"all": [{}]})
        yield scenario


def add_source(scenario, uid, first, *replicas, **settings):
    return scenario.api("POST", "/api/datasources", json={"name": uid, "uid": uid, "type": "prometheus", "access": "proxy", "url": first,
                                                          "jsonData": {"replicas": replicas, **settings}})


@pytest.fixture
def pair(scenario):
    """Two servers behind links that can fail. The data source has the uid `pair.uid`."""
    with contextlib.ExitStack() as pair:
        pair.servers = [pair.enter_context(ScriptedPrometheus()) for _ in range(2)]
        pair.links = [pair.enter_context(FaultProxy(server.port)) for server in pair.servers]
        pair.uid = f"pair-{pair.servers[0].port}"
        add_source(scenario, pair.uid, *(f"http://127.0.0.1:{link.port}" for link in pair.links)).raise_for_status()
        yield pair
        scenario.call("DELETE", f"/api/datasources/uid/{pair.uid}")


def panel(scenario, uid):
    """The value of `load`, and the notices."""
    response = scenario.call("POST", "/api/ds/query", {"from": "now-5m", "to": "now", "queries": [
        {"refId": "A", "datasource": {"uid": uid}, "expr": "load", "instant": True}]})
    [frame] = response["results"]["A"]["frames"]
    return frame["data"]["values"][1][0], [each["text"] for each in frame["schema"]["meta"].get("notices", [])]


def warning(scenario):
    return " ".join(each["text"] for each in scenario.call("GET", "/api/cluster")["findings"] if each["kind"] == "datasource-replica-down")


@pytest.mark.parametrize("fault", ["down", "silent"])
def test_panels_use_the_first_replica_that_works(scenario, pair, fault):
    pair.servers[0].set(load=1), pair.servers[1].set(load=2)
    assert (panel(scenario, pair.uid), pair.servers[1].count_of("load")) == ((1, []), 0)
    getattr(pair.links[0], fault)()
    value, [notice] = panel(scenario, pair.uid)
    assert (value, "server 2" in notice, "127.0.0.1" in notice) == (2, True, False)
    wait_until(lambda: panel(scenario, pair.uid)[0] == 2 and f'server 1 of "{pair.uid}"' in warning(scenario), 30, "the warning", 0.3)
    proxied = scenario.api("POST", f"/api/datasources/proxy/uid/{pair.uid}/api/v1/query", data={"query": "load"})
    assert proxied.json()["data"]["result"][0]["value"][1] == "2"
    health = scenario.api("GET", f"/api/datasources/uid/{pair.uid}/health").json()
    assert (health["status"], health["isPartial"], "Server 1" in health["message"]) == ("ERROR", True, True)


def test_the_test_of_a_data_source_says_why_a_replica_is_of_no_use(scenario, pair):
    def health(uid, *servers):
        add_source(scenario, uid, *servers).raise_for_status()
        result = scenario.api("GET", f"/api/datasources/uid/{uid}/health").json()
        assert result["status"] == "ERROR"
        return result["message"], result.get("isPartial", False)

    working, closed = pair.servers[0].url, f"http://127.0.0.1:{free_port()}"
    message, is_partial = health("one-closed", working, closed)
    assert ("Server 2" in message, closed.split(":")[-1] in message, is_partial) == (True, True, True), message
    assert health("all-closed", closed, closed)[1] is False
    assert "Server 2 of the data source has the same address as server 1" in health("twice", working, working + "/")[0]


@pytest.mark.parametrize(("values", "expected"), [
    ((9, 0), ["Alerting"]), ((0, 9), ["Alerting"]), ((None, 9), ["Alerting"]), ((9, 9), ["Alerting"]), ((0, 0), ["Normal"]),
    ((None, 0), ["Normal"]), ((None, None), "nodata"), (("down", 9), ["Alerting"]), ((9, "silent"), ["Alerting"]),
    (("down", None), "nodata"), (("down", "down"), "error")])
def test_a_rule_fires_if_any_replica_meets_its_condition(scenario, pair, values, expected):
    for server, link, value in zip(pair.servers, pair.links, values, strict=True):
        getattr(link, value)() if isinstance(value, str) else server.set(load=value)
    preview = scenario.call("POST", "/api/alerting/preview", {"rule": threshold_rule("load", pair.uid)})
    assert ([each["state"] for each in preview.get("instances") or []] or preview["health"]) == expected


def test_a_condition_never_compares_two_replicas(scenario, pair):
    pair.servers[0].set(used=9, limit=10), pair.servers[1].set(used=1, limit=2)
    pair.servers[0].failing = {"limit"}
    steps = [("A", pair.uid, {"expr": "used", "instant": True}), ("B", pair.uid, {"expr": "limit", "instant": True}),
             ("C", "__expr__", {"type": "math", "expression": "$A > $B"})]
    rule = threshold_rule("full") | {"data": [{"refId": ref, "datasourceUid": uid, "model": model} for ref, uid, model in steps]}
    assert [each["state"] for each in scenario.call("POST", "/api/alerting/preview", {"rule": rule})["instances"]] == ["Normal"]


def test_an_alert_is_notified_once_through_the_loss_of_a_replica(scenario, pair):
    pair.servers[0].set(load=9), pair.servers[1].set(load=9)
    scenario.put_rules([threshold_rule("load", pair.uid)])
    scenario.notified("load", 1)
    pair.links[0].down()
    wait_until(lambda: pair.uid in warning(scenario), 60, "an evaluation has missed the first replica", 0.3)
    pair.servers[1].set(load=0)
    assert [each["status"] for each in scenario.notified("load", 2)] == ["firing", "resolved"]
    assert not scenario.notified("DatasourceError")
    scenario.call("DELETE", "/api/v1/provisioning/alert-rules/load")


def rule_status(scenario, uid):
    return scenario.call("GET", "/api/prometheus/grafana/api/v1/rules", rule_uid=uid)["data"]["groups"][0]["rules"][0]


@pytest.mark.parametrize("status", [502, 503, 504])
def test_a_replica_that_its_proxy_cannot_reach_turns_no_empty_result_into_an_error(scenario, status):
    uid = f"proxied-{status}"
    with ScriptedPrometheus() as healthy, HttpMock(lambda _: (status, "<html>No upstream</html>")) as proxy:
        add_source(scenario, uid, healthy.url, proxy.url).raise_for_status()
        scenario.put_rules([threshold_rule(uid, uid, noDataState="OK", execErrState="Error")])
        wait_until(lambda: rule_status(scenario, uid)["health"] == "nodata", 60, "the healthy server's result", 0.3)
        assert not scenario.notified("DatasourceError", rulename=uid)
        scenario.call("DELETE", f"/api/v1/provisioning/alert-rules/{uid}")
        scenario.call("DELETE", f"/api/datasources/uid/{uid}")


def test_a_replica_that_is_added_during_a_failure_ends_no_alert_that_it_has_not_seen(scenario, pair):
    def set_replicas(replicas):
        scenario.call("PUT", f"/api/datasources/uid/{pair.uid}", source | {"version": 0, "jsonData": {"replicas": replicas}})

    source = scenario.call("GET", f"/api/datasources/uid/{pair.uid}")
    pair.servers[0].set(added=9), pair.servers[1].set(added=0)
    set_replicas([])
    scenario.put_rules([threshold_rule("added", pair.uid, execErrState="KeepLast")])
    scenario.notified("added", 1)
    pair.links[0].down()
    wait_until(lambda: rule_status(scenario, "added")["health"] == "error", 60, "the failure", 0.3)
    set_replicas(source["jsonData"]["replicas"])
    wait_until(lambda: rule_status(scenario, "added")["health"] == "ok", 60, "the replica's result", 0.3)
    assert rule_status(scenario, "added")["state"] == "firing"
    scenario.call("DELETE", "/api/v1/provisioning/alert-rules/added")


def test_replicas_do_not_differ_by_a_value_near_its_threshold(scenario, pair):
    def differing():
        return " ".join(each["text"] for each in scenario.call("GET", "/api/cluster")["findings"] if each["kind"].endswith("-differ"))

    with ScriptedPrometheus() as emptied:
        add_source(scenario, "emptied", pair.servers[0].url, emptied.url).raise_for_status()
        pair.servers[0].set(**{"near": 5.1, "filtered > 90": 90.5, "far": 9}), pair.servers[1].set(near=4.9)
        filtered = threshold_rule("filtered", pair.uid)
        filtered["data"][0]["model"]["expr"] = "filtered > 90"
        near = [threshold_rule("near", pair.uid), filtered]
        scenario.put_rules(near)
        scenario.notified("near", 1), scenario.notified("filtered", 1)
        scenario.put_rules([*near, threshold_rule("far", "emptied")])
        wait_until(lambda: "emptied" in differing(), 150, "the warning about a later difference", 1)
        assert pair.uid not in differing()
        for uid in "near", "filtered", "far":
            scenario.call("DELETE", f"/api/v1/provisioning/alert-rules/{uid}")
        scenario.call("DELETE", "/api/datasources/uid/emptied")


def test_an_incomplete_result_of_one_replica_resolves_nothing(scenario, pair):
    pair.servers[0].set(disk=9), pair.servers[1].set(disk=0)
    scenario.put_rules([threshold_rule("disk", pair.uid)])
    scenario.notified("disk", 1)
    pair.servers[0].warnings["disk"] = ["receive series from Addr: 10.0.0.1:10901: rpc error: code = Unavailable"]
    wait_until(lambda: pair.uid in warning(scenario), 60, "the warning", 0.3)
    seen = pair.servers[1].count_of("disk")
    wait_until(lambda: pair.servers[1].count_of("disk") > seen, 60, "another evaluation", 0.3)
    assert len(scenario.notified("disk")) == 1
    pair.servers[0].warnings.clear(), pair.servers[0].set(disk=0)
    assert scenario.notified("disk", 2)[1]["status"] == "resolved"
    scenario.call("DELETE", "/api/v1/provisioning/alert-rules/disk")


def test_an_error_of_the_only_replica_with_the_series_resolves_nothing(scenario, pair):
    def rules():
        return [rule for group in scenario.call("GET", "/api/prometheus/grafana/api/v1/rules", rule_uid=names)["data"]["groups"]
                for rule in group["rules"]]

    names, first = ["refused", "overloaded"], pair.servers[0]
    first.set(refused=9, overloaded=9)
    scenario.put_rules([threshold_rule(name, pair.uid, noDataState="NoData", execErrState="Error") for name in names])
    for name in names:
        scenario.notified(name, 1)
    first.refusals["refused"], first.refusals["overloaded"] = 422, 503
    wait_until(lambda: all(rule["health"] == "error" and len(rule["alerts"]) == 2 for rule in rules()), 60, "the errors", 0.3)
    assert [sorted(alert["state"] for alert in rule["alerts"]) for rule in rules()] == [["Alerting", "Error (Error)"]] * 2
    for name in names:
        scenario.call("DELETE", f"/api/v1/provisioning/alert-rules/{name}")


@pytest.mark.parametrize("fault", ["write", "query"])
def test_a_metric_that_is_not_recorded_on_one_replica_begins_no_alert_on_absence(scenario, pair, fault):
    def rule(uid):
        return scenario.call("GET", "/api/prometheus/grafana/api/v1/rules", rule_uid=uid)["data"]["groups"][0]["rules"][0]

    first, metric = pair.servers[0], f"copy_{fault}"
    absent = threshold_rule("gone", pair.uid)
    absent["data"][0]["model"]["expr"] = f"absent({metric})"
    recording = threshold_rule("raw", pair.uid, record={"metric": metric, "from": "A"})
    for server in pair.servers:
        server.set(raw=1)
    first.write_status, first.refusals["raw"] = (500, None) if fault == "write" else (204, 422)
    scenario.put_rules([recording | {"data": recording["data"][:1], "condition": ""}, absent])
    wait_until(lambda: "Partial response" in rule("raw").get("lastError", ""), 60, "the recording rule's error", 0.3)
    first.set(**{f"absent({metric})": 9})
    seen = len(first.asked)
    wait_until(lambda: len(first.asked) > seen + 2, 60, "more evaluations", 0.3)
    wait_until(lambda: "has a gap" in rule("gone").get("lastError", ""), 60, "their result is stored", 0.3)
    assert rule("gone")["state"] == "inactive"
    for uid in "raw", "gone":
        scenario.call("DELETE", f"/api/v1/provisioning/alert-rules/{uid}")


def test_a_frozen_replica_of_a_target_does_not_delay_the_writes_to_the_other(scenario, pair):
    with HttpMock() as healthy:
        pair.servers[0].set(raw=1), pair.servers[1].set(raw=1)
        add_source(scenario, "target", healthy.url, "http://127.0.0.1:" + str(pair.links[1].port)).raise_for_status()
        pair.links[1].silent()
        rule = threshold_rule("raw", pair.uid, record={"metric": "copy", "from": "A", "target_datasource_uid": "target"})
        scenario.put_rules([rule | {"data": rule["data"][:1], "condition": ""}])
        wait_until(lambda: 'server 2 of "target"' in warning(scenario) and len(healthy.requests) >= 2, 60, "a warning and writes", 0.3)

        def health():
            return scenario.call("GET", "/api/prometheus/grafana/api/v1/rules", rule_uid="raw")["data"]["groups"][0]["rules"][0]["health"]

        wait_until(lambda: health() != "unknown", 30, "the first result is stored")
        assert health() == "ok"
        scenario.call("DELETE", "/api/v1/provisioning/alert-rules/raw")
        scenario.call("DELETE", "/api/datasources/uid/target")


def test_a_recording_rule_writes_to_each_replica_its_own_result(scenario, tmp_path_factory):
    with empty_prometheus(tmp_path_factory.mktemp("a")) as first, empty_prometheus(tmp_path_factory.mktemp("b")) as second:
        for url, value in (first, 1), (second, 2):
            wait_until(lambda url=url: requests.get(f"{url}/-/ready", timeout=30).ok, 30, "Prometheus is ready")
            write_series([url], [Series({"__name__": "raw", "replica": str(value), "job": "web"}, [value])], int(time.time()) - 20)
        add_source(scenario, "real", first, replicaLabels=["replica"]).raise_for_status()
        rules = [{"record": "twice", "expr": "2 * raw"}, {"alert": "Both", "expr": "twice > 0"}]
        import_rules(scenario, [{"name": "pair", "interval": "10s", "rules": rules}], "real", replicas=[second], routes="replace")
        [alert] = scenario.notified("Both", 1)[0]["alerts"]
        assert alert["labels"] == {"alertname": "Both", "job": "web"}
        assert [[each["value"][1] for each in query(url, "twice")] for url in (first, second)] == [["2"], ["4"]]


@pytest.mark.parametrize("restarts", [False, True])
def test_series_that_only_a_failed_replica_has_leave_a_gap_in_another_target(scenario, pair, restarts):
    def error():
        [group] = scenario.call("GET", "/api/prometheus/grafana/api/v1/rules", rule_uid="sole")["data"]["groups"]
        return group["rules"][0].get("lastError", "")

    with HttpMock() as target:
        pair.servers[0].set(sole=1)
        add_source(scenario, "elsewhere", target.url).raise_for_status()
        rule = threshold_rule("sole", pair.uid, record={"metric": "copy", "from": "A", "target_datasource_uid": "elsewhere"})
        scenario.put_rules([rule | {"data": rule["data"][:1], "condition": ""}])
        wait_until(lambda: target.requests, 60, "a write", 0.3)
        if restarts:
            wait_until(lambda: "Only server 1" in error(), 90, "the server is stored", 0.3)
            scenario.node.stop()
        pair.links[0].down()
        if restarts:
            scenario.node.start()
        wait_until(lambda: "Partial response" in error(), 60, "the gap", 0.3)
        scenario.call("DELETE", "/api/v1/provisioning/alert-rules/sole")
        scenario.call("DELETE", "/api/datasources/uid/elsewhere")


def test_a_refused_sample_does_not_lose_the_others(scenario, tmp_path):
    with empty_prometheus(tmp_path) as url:
        wait_until(lambda: requests.get(f"{url}/-/ready", timeout=30).ok, 30, "Prometheus is ready")
        write_series([url], [Series({"__name__": "raw", "job": job}, [1]) for job in "abc"], int(time.time()) - 20)
        write_series([url], [Series({"__name__": "copy", "job": "b"}, [1])], int(time.time()) + 300)
        add_source(scenario, "contested", url).raise_for_status()
        import_rules(scenario, [{"name": "contested", "interval": "10s", "rules": [{"record": "copy", "expr": "raw"}]}], "contested")
        wait_until(lambda: {each["metric"]["job"] for each in query(url, "copy")} == {"a", "c"}, 60, "the other samples", 0.3)


def test_the_address_of_a_replica_is_checked_and_hidden_as_the_url_is(scenario, node):
    for replicas in ["http://"], [7], "http://second":
        refused = scenario.api("POST", "/api/datasources", json={"name": "bad", "type": "loki", "access": "proxy", "url": "http://first",
                                                                 "jsonData": {"replicas": replicas}})
        assert (refused.status_code, "jsonData.replicas" in refused.text) == (400, True)
    add_source(scenario, "hidden", "http://127.0.0.1:9", "http://user:word@127.0.0.2:9").raise_for_status()
    viewer = Client(node, "admin").add_user("viewer", "Viewer")
    assert "127.0.0.2" not in json.dumps(viewer("GET", "frontend/settings"))
    shown = viewer("GET", "datasources/uid/hidden")
    assert "word" not in json.dumps(shown["jsonData"])
    scenario.call("PUT", "/api/datasources/uid/hidden", shown)
    assert scenario.call("GET", "/api/datasources/uid/hidden")["jsonData"]["replicas"] == ["http://user:word@127.0.0.2:9"]
