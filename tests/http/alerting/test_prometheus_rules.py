"""Imported Prometheus rules on a real Prometheus: the order in a group, the series that they write, and their identity."""
import json
import time

import pytest
import requests

from apiclients.alertscenario import ALERTMANAGER, PROVISIONING, AlertScenario
from ports import wait_until
from prometheuspanels import message
from receiver import Receiver
from mockservices.scriptedprometheus import empty_prometheus
from sidebyside.remotewrite import varint

pytestmark = pytest.mark.only_on("sqlite")

GROUPS = [
    {"name": "chain", "interval": "10s", "query_offset": "20s", "rules": [
        {"alert": "Ahead", "expr": "first == time()"},
        {"record": "first", "expr": "vector(time())"},
        {"record": "second", "expr": "first", "labels": {"text": "{{ 1 }}"}},
        {"alert": "Behind", "expr": "absent(second == time())"},
        {"alert": "InOrder", "expr": "second == time()"}]},
    {"name": "alerts", "interval": "10s", "rules": [
        {"alert": "Waiting", "expr": "vector(1)", "for": "1h"},
        {"alert": "Reader", "expr": 'timestamp(ALERTS{alertname="Waiting"}) == time()'},
        {"alert": "Twice", "expr": "vector(1)"},
        {"alert": "Twice", "expr": "vector(2)"},
        {"record": "until:stop", "expr": "absent(stop)"},
        {"record": "latency:sum", "expr": "sum(latency)"}]}]


def write_histogram(url, name=b"latency", age=40):
    """Schema 1, with a zero bucket, a negative bucket and two spans of positive ones."""
    histogram = message((1, 11), (3, 20.5), (4, 2), (5, 0.001), (6, 2), (8, message((1, 4), (2, 1))), (9, b"\2"),
                        (11, message((1, 5), (2, 2))), (11, message((1, 8), (2, 1))), (12, b"\2\10\5"),
                        (15, int((time.time() - age) * 1000)))
    body = message((1, message((1, message((1, b"__name__"), (2, name))), (4, histogram))))
    return requests.post(f"{url}/api/v1/write", data=varint(len(body)) + bytes([0xf0, len(body) - 1]) + body, timeout=30).ok


def import_rules(scenario, groups, source="prom", path="/api/alerting/import", **options):
    config = {"route": {"receiver": "ops", "group_by": ["..."], "group_wait": "0s", "group_interval": "1s"},
              "receivers": [{"name": "ops", "webhook_configs": [{"url": scenario.receiver.url}]}]}
    files = [{"name": name, "content": json.dumps(content)} for name, content in (("rules.yml", {"groups": groups}), ("am.yml", config))]
    return json.dumps(scenario.call("POST", path, {"files": files, "datasourceUid": source, **options}))


def always(name):
    return [{"name": name, "interval": "10s", "rules": [{"alert": name, "expr": "vector(1)"}]}]


def query(url, expression):
    return requests.get(f"{url}/api/v1/query", params={"query": expression}, timeout=30).json()["data"]["result"]


def rule_states(scenario):
    groups = scenario.call("GET", "/api/prometheus/grafana/api/v1/rules")["data"]["groups"]
    return {rule["name"]: rule for group in groups for rule in group["rules"]}


@pytest.fixture(scope="module")
def prometheus(tmp_path_factory):
    with empty_prometheus(tmp_path_factory.mktemp("prometheus")) as url:
        wait_until(lambda: write_histogram(url), 30, "Prometheus accepts writes")
        yield url


@pytest.fixture(scope="module")
def scenario(node, prometheus, tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("receiver")) as receiver:
        one = AlertScenario(node, receiver, off=prometheus)
        for uid, options in ("prom", {}), ("unwritable", {"prometheusType": "Mimir"}):
            one.call("POST", "/api/datasources", {"name": uid, "uid": uid, "type": "prometheus", "access": "proxy", "url": prometheus,
                                                  "jsonData": {"writeAlertsSeries": True, **options}})
        import_rules(one, GROUPS)
        import_rules(one, always("Off"), "off")
        import_rules(one, always("Unwritable"), "unwritable")
        import_rules(one, always("Shadowed"), path="/api/alerting/shadow")
        yield one


def test_a_rule_sees_what_the_rules_above_it_wrote(scenario):
    assert scenario.notified("InOrder", 1)[0]["commonLabels"] == {"alertname": "InOrder", "text": "{{ 1 }}"}
    assert scenario.notified("Reader", 1)[0]["commonLabels"] == {"alertname": "Reader", "alertstate": "pending"}
    assert scenario.notified("Ahead") + scenario.notified("Behind") == []


def test_a_native_histogram_is_recorded(scenario, prometheus):
    wait_until(lambda: query(prometheus, "latency:sum"), 45, "the recorded histogram", 0.2)
    assert query(prometheus, "latency:sum")[0]["histogram"][1] == query(prometheus, "latency")[0]["histogram"][1]


def test_the_series_of_a_paused_rule_end_until_it_is_resumed(scenario, prometheus):
    wait_until(lambda: query(prometheus, "latency:sum"), 45, "the recorded series", 0.2)
    [rule] = [each for each in scenario.call("GET", f"{PROVISIONING}/alert-rules") if each["title"] == "latency:sum"]
    for is_paused in True, False:
        scenario.call("PUT", f"{PROVISIONING}/alert-rules/{rule['uid']}", {**rule, "isPaused": is_paused})
        wait_until(lambda paused=is_paused: bool(query(prometheus, "latency:sum")) != paused, 45, f"isPaused: {is_paused}", 0.2)
    assert not rule_states(scenario)["latency:sum"].get("lastError")


def test_a_failed_write_of_alerts_is_shown_and_stops_no_alert(scenario):
    assert scenario.notified("Unwritable", 1)[0]["status"] == "firing"
    wait_until(lambda: "ALERTS: failed to write" in rule_states(scenario)["Unwritable"].get("lastError", ""), 45, "the warning", 0.5)


def test_equal_alerts_of_two_rules_are_one(scenario):
    [message] = scenario.notified("Twice", 1)
    [alert] = message["alerts"]
    assert message["groupKey"] == '{}:{alertname="Twice"}'
    assert alert["fingerprint"] in {each["fingerprint"] for each in scenario.call("GET", f"{ALERTMANAGER}/api/v2/alerts")}
    scenario.call("POST", "/api/alerting/acknowledge", {"ruleUid": alert["ruleUID"], "fingerprint": alert["fingerprint"]})


def test_alerts_is_written_only_where_it_is_on_and_outside_shadow_mode(scenario, prometheus):
    wait_until(lambda: all(rule_states(scenario)[name]["state"] == "firing" for name in ("Off", "Shadowed")), 45, "both fire", 0.5)
    assert [each["metric"] for each in query(prometheus, 'ALERTS{alertname=~"Off|Shadowed|Waiting"}')] == [
        {"__name__": "ALERTS", "alertname": "Waiting", "alertstate": "pending"}]
    scenario.call("POST", "/api/alerting/shadow/promote")
    [rule] = [each for each in scenario.call("GET", f"{PROVISIONING}/alert-rules") if each["title"] == "Waiting"]
    scenario.call("PUT", f"{PROVISIONING}/alert-rules/{rule['uid']}", {**rule, "isPaused": True})
    wait_until(lambda: not query(prometheus, 'ALERTS{alertname="Waiting"}'), 45, "the stale marker", 0.2)
    wait_until(lambda: query(prometheus, 'ALERTS{alertname="Shadowed"}'), 45, "the series of the promoted rule", 0.2)


def test_the_import_names_the_rules_that_need_alerts(scenario):
    assert r'\"Reader\" reads ALERTS' in import_rules(scenario, GROUPS, "off", dryRun=True)


def test_a_repeated_import_keeps_the_order_of_the_file(scenario):
    for names in ["c"], ["my.rec", "c", "d"]:
        import_rules(scenario, [{"name": "order", "rules": [{"record": name, "expr": "none"} for name in names]}], folderUid="ops")
        assert [each["title"] for each in scenario.call("GET", f"{PROVISIONING}/folder/ops/rule-groups/order")["rules"]] == names


def test_an_exported_rule_keeps_its_kind(scenario):
    groups = scenario.call("GET", f"{PROVISIONING}/alert-rules/export", format="json")["groups"]
    [rule] = [each for group in groups for each in group["rules"] if each["title"] == "Off"]
    rule["data"][0]["model"]["expr"] = 'vector(0) or label_replace(vector(0), "a", "b", "", "")'
    instances = scenario.call("POST", "/api/alerting/preview", {"rule": {**rule, "labels": {}, "folderUID": "ops"}})["instances"]
    assert sorted((each["labels"] for each in instances), key=len) == [{"alertname": "Off"}, {"alertname": "Off", "a": "b"}]
    rule["data"][0]["model"]["expr"] = "latency"
    preview = scenario.call("POST", "/api/alerting/preview", {"rule": {**rule, "labels": {}, "folderUID": "ops"}})
    assert "native histogram is shown as 0" in preview["warning"]


def test_a_series_that_ends_during_a_restart_gets_a_stale_marker(scenario, prometheus, node):
    wait_until(lambda: query(prometheus, "until:stop"), 45, "the recorded series", 0.2)
    node.stop()
    assert write_histogram(prometheus, b"stop", 0)
    node.start()
    wait_until(lambda: not query(prometheus, "until:stop"), 60, "the stale marker", 0.2)
