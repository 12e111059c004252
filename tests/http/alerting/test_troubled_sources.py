"""Rules on data sources that cannot keep up, or that lack a part of their data."""
import json

import pytest

from apiclients.alertscenario import AlertScenario, threshold_rule
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus

pytestmark = pytest.mark.once_on("sqlite")

LOST_STORE = "receive series from Addr: west:10901: rpc error: code = Unavailable desc = connection refused"
SLOW = [f"slow{number}" for number in range(20)]


@pytest.fixture(scope="module")
def scenario(module_node, tmp_path_factory):
    with ScriptedPrometheus() as source, ScriptedPrometheus() as slow, Receiver(tmp_path_factory.mktemp("hook")) as hook:
        node = module_node(**{"dataproxy.max_conns_per_host": "1", "unified_alerting.evaluation_timeout": "8s"})
        scenario = AlertScenario(node, hook, prom=source.url, slow=slow.url)
        scenario.configure({"all": [{}]})
        scenario.source, scenario.slow = source, slow
        yield scenario


@pytest.fixture
def preview(scenario, request):
    """Previews a firing rule on a new data source whose responses have the given members. Also returns the query's parameters."""
    def run(envelope, settings=None, path=""):
        with ScriptedPrometheus() as source:
            source.set(load=9)
            source.envelope = envelope
            created = scenario.call("POST", "/api/datasources", {"name": request.node.name, "type": "prometheus", "access": "proxy",
                                                                 "url": source.url + path, "jsonData": settings or {}})
            rule = threshold_rule("load", created["datasource"]["uid"])
            return scenario.call("POST", "/api/alerting/preview", {"rule": rule}), source.asked[0]
    return run


def import_group(scenario, name, rules, **members):
    group = {"name": name, "interval": "10s", "rules": rules, **members}
    scenario.api("POST", "/api/convert/prometheus/config/v1/rules/imported", data=json.dumps(group),
                 headers={"X-Grafana-Alerting-Datasource-UID": "prom", "Content-Type": "application/yaml"}).raise_for_status()


def listed(scenario):
    return {rule["title"]: rule for rule in scenario.call("GET", "/api/alerting/rules")["rules"]}


@pytest.mark.parametrize("envelope", [
    {"warnings": [LOST_STORE]}, {"isPartial": True}, {"warnings": ["query result may contain partial data"]},
    {"warnings": ["server_error: server error: 503"]}, {"status": "error", "error": "err-mimir-store-consistency-check-failed"},
    {"status": "error", "errorType": "execution", "error": LOST_STORE}])
def test_missing_data_is_an_error_of_the_rule(preview, envelope):
    result, _ = preview(envelope)
    assert result["health"] == "error" and "Partial response" in result["error"]


@pytest.mark.parametrize(("warning", "settings"), [
    ('PromQL warning: bucket label "le" is missing', {}), (LOST_STORE, {"allowPartialResults": True}),
    (LOST_STORE, {"customQueryParameters": "partial_response=true"}),
    ('remote query warning (east:10901): PromQL info: metric might not be a counter: "app_errors"', {})],
    ids=["harmless", "allowed", "own-parameter", "remote-hint"])
def test_other_warnings_are_shown_beside_the_result(preview, warning, settings):
    result, asked = preview({"warnings": [warning]}, settings)
    assert result["instances"][0]["state"] == "Alerting" and warning in result["warning"] and asked.get("partial_response") != "false"


@pytest.mark.parametrize(("settings", "path", "expected"), [
    ({}, "", {}), ({"prometheusType": "Thanos"}, "", {"partial_response": "false"}),
    ({}, "/select/0/prometheus", {"deny_partial_response": "1"}),
    ({"prometheusType": "Thanos", "customQueryParameters": "partial_response=1"}, "", {"partial_response": "1"})], ids="abcd")
def test_rules_ask_for_a_complete_result_where_the_source_offers_that(preview, settings, path, expected):
    assert {name: value for name, value in preview({}, settings, path)[1].items() if "partial" in name} == expected


def test_the_preview_explains_dropped_series_equal_labels_and_classic_conditions(scenario):
    scenario.call("POST", "/api/datasources", {"name": "csv", "uid": "csv", "type": "testdata", "access": "proxy"})

    def run(first, second, expression):
        rule = threshold_rule("steps")
        for step, table in zip(rule["data"], (first, second)):
            step |= {"datasourceUid": "csv", "model": {"scenarioId": "csv_content", "csvContent": table}}
        rule["data"][2]["model"] = expression
        return scenario.call("POST", "/api/alerting/preview", {"rule": rule})

    result = run("host,v\na,5\nb,99", "host,v\na,100", {"type": "math", "expression": "$A / $B > 0.9"})
    assert "dropped" in result["warning"] and 'host="b"' in result["warning"]
    assert [[each["value"] for each in step["values"]] for step in result["steps"]] == [["5", "99"], ["100"], ["0"]]
    assert "numeric columns sensor, v" in run("sensor,v\n1,5", "v\n1", {"type": "math", "expression": "$A > 0"})["error"]
    conditions = [{"query": {"params": [ref]}, "reducer": {"type": "last"}, "operator": {"type": "or"},
                   "evaluator": {"type": "gt", "params": [1]}} for ref in "AB"]
    result = run("v\n5", "v", {"type": "classic_conditions", "conditions": conditions})
    assert result["health"] == "nodata" and "logic-or" in result["warning"]
    for count in 100, 101:
        table = "host,v" + "".join(f"\nh{number},5" for number in range(count))
        result = run(table, "v\n0", {"type": "classic_conditions", "conditions": conditions})
        assert ("first 100 of 101 matching series" in result.get("warning", "")) == (count > 100)


def test_one_alert_reports_each_troubled_source_and_no_rule_is_left_out_or_resolved(scenario):
    source, slow = scenario.source, scenario.slow
    source.set(kept=9, calm=0, lenient=9)
    slow.set(**dict.fromkeys(SLOW, 9), waits=0)
    slow.delay = 1.5
    scenario.put_rules([threshold_rule("kept", execErrState="OK", noDataState="OK"), threshold_rule("calm", execErrState="Alerting"),
                        *(threshold_rule(name, "slow") for name in ("waits", *SLOW))])
    import_group(scenario, "g", [{"alert": "lenient", "expr": "lenient"}], partial_response_strategy="warn")
    scenario.notified("kept", 1)
    source.envelope = {"warnings": [LOST_STORE]}
    source.set(kept=None)

    [overloaded] = scenario.notified("DatasourceOverloaded", 1, 90, datasource="SLOW")
    assert "max_conns_per_host" in overloaded["commonAnnotations"]["description"]
    assert "SLOW" in {each["kind"]: each["text"] for each in scenario.call("GET", "/api/cluster")["findings"]}["alert-source-overloaded"]
    wait_until(lambda: listed(scenario)["waits"]["state"] == "late", 60, "the waiting rule is late", 0.5)
    scenario.notified("DatasourceIncomplete", 1, 60, datasource="PROM")
    assert all(scenario.notified(name, 1, 60) for name in SLOW)
    rules = listed(scenario)
    assert [rules[name]["state"] for name in ("kept", "calm", "lenient")] == ["firing", "error", "firing"]
    assert rules["kept"]["lastError"].startswith("query A: Partial") and rules["lenient"]["lastError"].startswith("query: Partial")
    assert [len(scenario.notified(name)) for name in ("kept", "calm", "DatasourceError", "DatasourceOverloaded")] == [1, 0, 0, 1]

    def changes(**filters):
        return len(scenario.call("GET", "/api/v1/rules/history", ruleUID="kept", **filters)["data"]["values"][0])
    assert [changes(previous="Normal", current="Alert"), changes(current="Normal"), changes(previous="Pending"), changes(panelID=7)] == [
        1, 0, 0, 0]
    assert len(scenario.call("GET", "/api/alerting/history", limit=0)["transitions"]) > len(SLOW)
    [annotation] = scenario.call("GET", "/api/annotations", type="alert", alertUID="kept")
    assert annotation["text"].endswith("} - A=9.000000, B=9.000000, C=1.000000") and annotation["data"]["values"]["B"] == 9


@pytest.mark.on_each_database
def test_a_gap_in_a_recorded_metric_neither_resolves_nor_begins_an_alert(scenario):
    source = scenario.source
    readers = {"byName": "site:load > 5", "byPattern": '{__name__=~"site:.*"} > 5', "unrelated": '{__name__=~"host:.*"} > 5'}
    others = {"onAbsence": "absent(site:load)", "onSeries": "site:load > 7"}
    source.envelope = {}
    source.set(**dict.fromkeys(readers.values(), 9))
    import_group(scenario, "readers", [{"alert": name, "expr": text} for name, text in (readers | others).items()])
    assert all(scenario.notified(name, 1) for name in readers)
    source.warnings = {"raw": [LOST_STORE]}
    import_group(scenario, "recorded", [{"record": "site:load", "expr": "raw"}])
    wait_until(lambda: "has a gap" in listed(scenario)["onAbsence"].get("lastError", ""), 60, "the readers know of the gap", 0.5)
    source.set(**dict.fromkeys(readers.values()), **dict.fromkeys(others.values(), 9))
    scenario.notified("unrelated", 2), scenario.notified("onSeries", 1)
    assert [listed(scenario)[name]["firing"] for name in ("byName", "byPattern", "onAbsence")] == [1, 1, 0]
