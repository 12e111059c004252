"""Rules on a real Prometheus that cannot fire, because a metric has no recent sample."""
import json
import time

import pytest
import requests

from apiclients.alertscenario import PROVISIONING, AlertScenario, threshold_rule
from ports import wait_until
from receiver import Receiver
from mockservices.httpmock import HttpMock
from mockservices.scriptedprometheus import ScriptedPrometheus, empty_prometheus
from sidebyside.remotewrite import write_series
from sidebyside.scenario import Series

GONE_AT = int(time.time()) - 1200
UNKNOWN = {"misspelt": ["upp"], "gone": ["old_total"], "both": ["no_a", "no_b"], "joined": ["no_a"],
           "ratios": ["no_a", "no_b"]}
EXPRESSIONS = {"known": "up == 0", "misspelt": "upp == 0", "gone": "rate(old_total[5m]) > 1", "both": "no_a > 1 or no_b > 1",
               "joined": "up and on (job) no_a", "absent": "absent(no_a) or no_a > 1", "default": "(sum(no_a) or vector(0)) > 5",
               "either": "no_a > 1 or up == 0", "recorded": "job:later > 1", "pattern": '{__name__=~"no_.*"} > 1', "alerts": "ALERTS > 5",
               "ratios": "no_a / up > 1 or no_b / up > 1", "nested": "(no_a or up) > 1 or no_b > 1", "unless": "up > 5 unless no_a",
               "late": "old_total offset 20m > 1", "sparse": "increase(old_total[1h]) > 5"}
RULES = [{"record": "job:later", "expr": "up > 5"}, *({"alert": name, "expr": text} for name, text in EXPRESSIONS.items())]
FILES = [{"name": "rules.yml", "content": json.dumps({"groups": [{"name": "checked", "rules": RULES}]})}]


@pytest.fixture(scope="module")
def scenario(module_node, tmp_path_factory):
    with empty_prometheus(tmp_path_factory.mktemp("prometheus")) as url, Receiver(tmp_path_factory.mktemp("hook")) as receiver:
        wait_until(lambda: requests.get(f"{url}/-/ready", timeout=30).ok, 30, "Prometheus is ready")
        write_series([url], [Series({"__name__": "old_total"}, [1])], GONE_AT)
        write_series([url], [Series({"__name__": "up", "job": "web"}, [1] * 120)], int(time.time()) - 60)
        scenario = AlertScenario(module_node(**{"unified_alerting.metric_check_alerts": "true"}), receiver, prom=url)
        scenario.configure({"all": [{}]}, [{"group_by": ["..."]}])
        yield scenario


def unknown(scenario):
    page = scenario.call("GET", "/api/alerting/rules", unknownMetrics="true")
    assert page.get("withUnknownMetrics", 0) == page["total"]
    return {rule["title"]: rule for rule in page["rules"]}


def test_the_report_the_list_and_the_page_name_the_metrics_that_a_rule_needs(scenario):
    report = scenario.call("POST", "/api/alerting/import", {"files": FILES, "datasourceUid": "prom", "routes": "merge"})
    notes = [note["text"] for note in report["files"][0]["notes"] if note["text"].startswith("The metric")]
    assert [text.split()[2] for text in notes] == [name for names in UNKNOWN.values() for name in names]
    scenario.call("POST", "/api/cluster/jobs/metric-check/run")
    wait_until(lambda: unknown(scenario), 60, "the check", 0.3)
    found = unknown(scenario)
    assert {title: [each["name"] for each in rule["unknownMetrics"]] for title, rule in found.items()} == UNKNOWN
    [never], [gone] = (scenario.call("GET", f"/api/alerting/rules/{found[name]['uid']}")["unknownMetrics"] for name in ("misspelt", "gone"))
    assert (never["lastSeen"], "never been seen" in never["notice"], "gone since" in gone["notice"]) == (0, True, True)
    assert 0 <= gone["lastSeen"] / 1000 - GONE_AT <= 60
    assert "upp" in scenario.notified("UnknownMetric", 1, rulename="misspelt")[0]["commonAnnotations"]["summary"]
    wait_until(lambda: "md_alert_rules_with_unknown_metrics 5" in scenario.api("GET", "/metrics").text, 30, "the metric", 0.3)

    rule = scenario.call("GET", f"{PROVISIONING}/alert-rules/{found['misspelt']['uid']}")
    rule["data"][0]["model"]["expr"] = "up == 0"
    scenario.call("PUT", f"{PROVISIONING}/alert-rules/{rule['uid']}", rule)
    assert "misspelt" not in unknown(scenario)


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("macro", ["$__range", "${__range_s}s"])
def test_a_metric_is_checked_over_the_range_that_a_macro_stands_for(scenario, macro):
    def warning(seconds):
        rule = threshold_rule(f"max_over_time(old_total[{macro}]) > 5", uid="new")
        rule["data"][0]["relativeTimeRange"]["from"] = seconds
        return scenario.call("POST", "/api/alerting/preview", {"rule": rule}).get("warning", "")

    assert (warning(7200), "gone since" in warning(600)) == ("", True)


@pytest.mark.only_on("sqlite")
def test_a_preview_names_an_unknown_metric_unless_the_source_cannot_tell(scenario):
    def warning(metric, source):
        return scenario.call("POST", "/api/alerting/preview", {"rule": threshold_rule(metric, source, uid="new")}).get("warning", "")

    assert ("upp has never been seen" in warning("upp", "prom"), warning("up > 5", "prom")) == (True, "")
    with ScriptedPrometheus() as mock:
        scenario.call("POST", "/api/datasources", {"name": "mock", "uid": "mock", "type": "prometheus", "access": "proxy", "url": mock.url})
        assert warning("upp", "mock") == ""


@pytest.mark.only_on("sqlite")
def test_a_metric_is_shown_as_not_checked_if_the_source_refuses_the_check(scenario):
    def respond(request):
        if "label_replace" in request.target + request.body:
            return 422, {"status": "error", "errorType": "execution", "error": "too many series"}
        return 200, {"status": "success", "data": {"resultType": "vector", "result": []}}

    with HttpMock(respond) as mock:
        scenario.call("POST", "/api/datasources", {"name": "shy", "uid": "shy", "type": "prometheus", "access": "proxy", "url": mock.url})
        preview = scenario.call("POST", "/api/alerting/preview", {"rule": threshold_rule("upp", "shy", uid="new")})
    assert "upp could not be checked" in preview["warning"]


@pytest.mark.only_on("sqlite")
def test_the_command_line_reports_them_too(scenario):
    (path := scenario.node.folder / "rules.yml").write_text(FILES[0]["content"])
    done = scenario.node.run("import-alerts", "--dry-run", "--datasource", "prom", str(path))
    assert (done.returncode, "old_total is gone since" in done.stdout + done.stderr) == (0, True)
