"""Inputs that are within all other limits but together need too much memory, on a node with a small memory budget."""
import json

import pytest
from apiclients.alertscenario import PROVISIONING, threshold_rule
from ports import wait_until

pytestmark = pytest.mark.once_on("sqlite")

ERROR_MESSAGE = "The request needs more than 16 MiB of memory ([memory] request_limit_mb): query less data"
APIS = "/apis/dashboard.grafana.app/v1/namespaces/default/dashboards?dryRun=All"


@pytest.fixture(scope="module")
def api(module_node):
    created = module_node(**{"memory.request_limit_mb": "16"}).api()
    created("POST", "/api/datasources", json={"name": "td", "uid": "td", "type": "testdata", "access": "proxy"}).raise_for_status()
    created("POST", "/api/folders", json={"uid": "ops", "title": "Ops"}).raise_for_status()
    return created


def walk(ref="A", series=10):
    """Each series has 10,000 points, which are 160 kB."""
    return {"refId": ref, "datasource": {"uid": "td"}, "scenarioId": "random_walk", "seriesCount": series, "intervalMs": 10,
            "labels": "n=$seriesIndex"}


def math(ref, formula):
    return {"refId": ref, "datasource": {"uid": "__expr__"}, "type": "math", "expression": formula}


def query(api, queries):
    return api("POST", "/api/ds/query", json={"from": "now-1h", "to": "now", "queries": queries})


def rule_on_walks(name, series, **more):
    rule = threshold_rule(name, source="td", above=-1e9, **more)
    rule["data"][0]["model"] = walk(series=series)
    return rule


@pytest.mark.parametrize("queries", [
    pytest.param([walk(f"A{i}") for i in range(100)], id="queries"),
    pytest.param([walk(), *(math(f"B{i}", "$A + 1") for i in range(49))], id="expressions"),
    pytest.param([walk(series=60)], id="output"),
    pytest.param([{**walk(), "scenarioId": "predictable_csv_wave", "csvWave": [{"timeStep": 0.1, "valuesCSV": "1"}] * 20_000}],
                 id="waves")])
def test_a_request_is_rejected_for_the_sum_of_its_parts(api, queries):
    refused = query(api, queries)
    assert (refused.status_code, refused.json()["message"]) == (413, ERROR_MESSAGE)
    assert query(api, [walk(series=1), math("B", "$A + 1")]).ok


def test_a_table_that_is_far_larger_than_its_text_is_rejected(api):
    source = {"type": "yesoreyeram-infinity-datasource", "uid": "inline"}
    api("POST", "/api/datasources", json={"name": "inline", "access": "proxy", **source}).raise_for_status()
    sparse = {"refId": "A", "datasource": source, "source": "inline", "data": json.dumps([{f"k{i}": "x"} for i in range(2_000)])}
    refused = query(api, [sparse])
    assert (refused.status_code, refused.json()["message"]) == (413, ERROR_MESSAGE)
    assert query(api, [sparse | {"data": '[{"k": "x"}]'}]).ok


def test_a_panel_over_the_budget_fails_alone(api):
    panels = [{"id": 1, "type": "timeseries", "maxDataPoints": 10_000, "targets": [walk(f"A{i}", 100) for i in range(30)]},
              {"id": 2, "type": "timeseries", "targets": [walk(series=1)]}]
    api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "d", "title": "D", "panels": panels}}).raise_for_status()
    lines = [json.loads(line) for line in api("POST", "/api/dashboards/uid/d/view", json={}).text.splitlines()]
    assert {each["id"]: ERROR_MESSAGE in json.dumps(each) for each in lines if each["kind"] == "panel"} == {1: True, 2: False}


DOUBLING = [{"name": f"v{i}", "type": "custom", "query": f"${{v{i - 1}}}" * 2 if i else "abcdefgh"} for i in range(40)]
LONG = [{"name": "long", "type": "constant", "query": "x" * 200_000}]
TEXT = {"id": 1, "type": "text"}


@pytest.mark.parametrize("dashboard", [
    pytest.param({"templating": {"list": DOUBLING}}, id="variables"),
    pytest.param({"links": [{"type": "link", "title": "L", "url": "/${long:raw}"}] * 100}, id="links"),
    pytest.param({"panels": [{"id": 1, "type": "timeseries", "targets": [{**walk(f"A{i}", 1), "alias": "$long"} for i in range(100)]}]},
                 id="plan"),
    pytest.param({"panels": [{**TEXT, "options": {"content": f"[a]: /{'x' * 100_000}\n\n" + "[a] " * 5_000}}]}, id="references")])
def test_each_stage_of_a_view_is_measured(api, dashboard):
    dashboard = {"uid": "stages", "title": "Stages", "schemaVersion": 41, "panels": [TEXT], "templating": {"list": LONG}, **dashboard}
    api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).raise_for_status()
    assert ERROR_MESSAGE in api("POST", "/api/dashboards/uid/stages/view", json={}).text


def test_any_read_is_measured(api):
    for _ in range(80):
        api("POST", "/api/query-history", json={"dataSourceUid": "td", "queries": [{"expr": "x" * 250_000}]}).raise_for_status()
    refused = api("GET", "/api/query-history")
    assert (refused.status_code, refused.json()["message"]) == (413, ERROR_MESSAGE)
    assert api("GET", "/api/query-history?limit=1").ok


def test_annotations_count_in_a_preview(api):
    rule = rule_on_walks("wordy", 20, annotations={f"a{i}": "x" * 60_000 for i in range(10)})
    refused = api("POST", "/api/alerting/preview", json={"rule": rule})
    assert (refused.status_code, refused.json()["message"]) == (413, ERROR_MESSAGE)


@pytest.mark.parametrize("values", ["[" + "1," * 200_000 + "1]", "\n  - 1" * 200_000], ids=["flow", "block"])
def test_yaml_of_many_short_values_is_rejected(api, values):
    refused = api("POST", APIS, data="metadata: {name: y}\nspec:\n values: " + values, headers={"Content-Type": "application/yaml"})
    assert not refused.ok and ERROR_MESSAGE in refused.json()["message"]


def test_an_import_counts_over_all_its_files(api):
    text = "groups:\n- name: g\n  rules:\n" + "  - {alert: a, expr: up}\n" * 1_000
    files = [{"name": f"{i}.yml", "content": text} for i in range(8)]
    report = api("POST", "/api/alerting/import", json={"files": files, "dryRun": True}).json()
    assert [each.get("error", "") for each in (report["files"][0], report["files"][-1])] == ["", ERROR_MESSAGE]


def test_a_rule_over_the_budget_fails_alone(api):
    rules = [rule_on_walks("greedy", 90), rule_on_walks("modest", 1)]
    api("PUT", f"{PROVISIONING}/folder/ops/rule-groups/all", json={"interval": 10, "rules": rules}).raise_for_status()

    def errors():
        [group] = api("GET", "/api/prometheus/grafana/api/v1/rules").json()["data"]["groups"]
        return {each["name"]: each.get("lastError", "") for each in group["rules"] if each["health"] != "unknown"}
    wait_until(lambda: len(errors()) == 2, 30, "both rules evaluated", 0.2)
    assert errors() == {"greedy": f"C: {ERROR_MESSAGE}", "modest": ""}
