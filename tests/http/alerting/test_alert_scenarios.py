"""Runs many alerts through the same half minute on one node. The tests then check who was notified, why, and what an edit would have
changed."""
import json
import subprocess
import time

import pytest
from apiclients.alertscenario import ALERTMANAGER, PROVISIONING, AlertScenario, threshold_rule
from proxies.faultproxy import FaultProxy
from node import PASSWORD
from ports import free_port, time_limit, wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus, empty_prometheus

pytestmark = pytest.mark.once_on("sqlite")

FIRING = ["plain", "own", "sticky", "silenced", "muted", "cause", "effect", "pending", "calmed", "worse", "late", "refused", "eu1", "eu2"]


def rules(**edits):
    def routed_to(receiver, **more):
        return {"notification_settings": {"receiver": receiver, **more}}
    special = {"own": routed_to("team"), "sticky": {"recovery": 2}, "pending": {"for": "1h"}, "late": routed_to("ops-mail"),
               "refused": routed_to("pager"), "eu1": {"source": "eu"}, "eu2": {"source": "eu"},
               "effect": routed_to("all", group_wait="14s"),
               "calmed": {"annotations": {"__dashboardUid__": "calm", "__panelId__": "1"}},
               "recorded": {"record": {"metric": "host:load", "from": "B", "target_datasource_uid": "store"}, "labels": {"by": "us"}}}
    return [threshold_rule(name, **{**special.get(name, {}), **edits.get(name, {})}) for name in [*FIRING, "broken", "recorded"]]


def begin(scenario, refusing):
    nowhere = f"http://127.0.0.1:{free_port()}"
    scenario.configure(
        {"all": [{"fallbackAfter": "1h"}, {}], "team": [{}], "ops-mail": [{"url": nowhere, "fallbackAfter": "2s"}, {}],
         "pager": [{"url": refusing.url, "fallbackAfter": "1h", "fallbackTo": "team"}]},
        [{"matchers": ["alertname=muted"], "mute_time_intervals": ["always"]},
         {"matchers": ["alertname=DatasourceError"], "group_by": ["..."]}],
        mute_time_intervals=[{"name": "always", "time_intervals": [{}]}],
        inhibit_rules=[{"source_matchers": ["alertname=cause"], "target_matchers": ["alertname=effect"], "equal": ["host"]}])
    amtool(scenario, "silence", "add", "__alert_rule_uid__=silenced", "--author=night shift", "--comment=moving racks")
    scenario.put_rules(rules())
    for name in ("plain", "own", "sticky", "calmed", "worse", "eu1", "eu2"):
        scenario.notified(name, 1)


def amtool(scenario, *words):
    url = scenario.node.url.replace("//", f"//admin:{PASSWORD}@") + ALERTMANAGER
    return subprocess.run(["amtool", f"--alertmanager.url={url}", *words], check=True, capture_output=True, text=True, timeout=30).stdout


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    with empty_prometheus(tmp_path_factory.mktemp("store")) as url:
        yield url


@pytest.fixture(scope="module")
def scenario(module_node, store, tmp_path_factory):
    """All rules fire, and two are acknowledged. At `turn`, values change, rules are edited and the data source EU goes down."""
    folder = tmp_path_factory.mktemp("stories")
    with ScriptedPrometheus() as source, FaultProxy(source.port) as eu, Receiver(folder / "a") as hook, Receiver(folder / "b") as refusing:
        refusing.behave(status=400)
        source.set(**dict.fromkeys([*FIRING, "recorded"], 10))
        node = module_node(**{"unified_alerting.max_attempts": "1"})
        scenario = AlertScenario(node, hook, prom=source.url, eu=f"http://127.0.0.1:{eu.port}", store=store)
        scenario.source, scenario.eu = source, eu
        begin(scenario, refusing)
        eu.down()
        for name in ("calmed", "worse"):
            fingerprint = scenario.notified(name)[0]["alerts"][0]["fingerprint"]
            scenario.call("POST", "/api/alerting/acknowledge", {"ruleUid": name, "fingerprint": fingerprint, "comment": "on it"})
        scenario.silences = json.loads(amtool(scenario, "silence", "query", "-o", "json"))
        wait_until(lambda: scenario.explain("plain")[0]["told"], 20, "the ledger knows")
        scenario.turn = int(time.time() * 1000)
        source.set(plain=0, sticky=3, calmed=0, worse=20)
        scenario.put_rules(rules(worse={"annotations": {"note": "an edit has values written at once"}},
                                 own={"notification_settings": {"receiver": "team", "repeat_interval": "1h"}}))
        scenario.notified("plain", 2)
        scenario.notified("late", 1)
        source.set(plain=10, late=0)
        yield scenario


def statuses(messages):
    return [each["status"] for each in messages]


def test_the_list_shows_how_long_an_evaluation_took(scenario):
    took = {each["uid"]: each.get("tookMs") for each in scenario.call("GET", "/api/alerting/rules")["rules"]}
    assert all(0 <= took[name] <= 30_000 for name in FIRING), took


def test_the_list_does_not_mark_evaluated_rules_as_not_evaluated(scenario):
    rules = {each["uid"]: each for each in scenario.call("GET", "/api/alerting/rules")["rules"]}
    assert [name for name in FIRING if "notEvaluated" in rules[name]] == []


@pytest.mark.parametrize("rule, reason, words", [
    ("plain", "told", "unchanged"), ("silenced", "silenced", "night shift"), ("muted", "muted", "always"), ("effect", "inhibited", "cause"),
    ("pending", "pending", "has been pending since"), ("calmed", "acknowledged", "admin")])
def test_the_explanation_says_why_a_receiver_was_notified_or_not(scenario, rule, reason, words):
    why = scenario.explain(rule, at=scenario.turn)[0]
    assert why["reason"] == reason and words in why["sentence"]
    assert why["told"] == bool(scenario.notified(rule))


def test_a_receiver_that_no_route_leads_to_is_explained(scenario):
    assert scenario.explain("own", receiver="all")[0]["sentence"] == "Not notified: the policies route it to team, not to all."


def test_the_alerting_state_at_a_point_in_time_is_one_file(scenario):
    response = scenario.api("GET", "/api/alerting/as-of", params={"at": scenario.turn, "download": "true"})
    then = response.json()
    assert "attachment" in response.headers["Content-Disposition"]
    assert {each["ruleUid"] for each in then["alerts"]} >= set(FIRING)
    assert sorted(each["createdBy"] for each in then["silences"]) == ["admin", "admin", "night shift"]
    assert then["policy"]["route"]["receiver"] == "all" and {each["kind"] for each in then["notifications"]} == {"firing"}
    before = scenario.call("GET", "/api/alerting/as-of", at="now-1h")
    assert (before["alerts"], before["silences"], before["policy"]["version"]) == ([], [], 0)


def test_an_acknowledgement_is_a_silence_that_ends_when_its_alert_resolves_or_gets_worse(scenario):
    assert [each["comment"] for each in scenario.silences].count("on it") == 2
    resolved, worse = scenario.notified("calmed", 2)[1], scenario.notified("worse", 2)[1]
    assert resolved["status"] == "resolved" and "acknowledged by admin (on it)." in resolved["message"]
    assert worse["status"] == "firing" and "acknowledged by admin (on it) and has worsened" in worse["message"]
    assert len(json.loads(amtool(scenario, "silence", "query", "-o", "json"))) == 1


def test_a_fallback_is_notified_once_when_the_primary_fails(scenario):
    late = scenario.notified("late", 2)
    assert statuses(late) == ["firing", "resolved"] and "Fallback for ops-mail" in late[0]["message"]
    assert [each["receiver"] for each in scenario.notified("refused", 1)] == ["team"]
    assert [each["reason"] for each in scenario.explain("cause")] == ["told", "standsBy"]


def test_a_rule_with_its_own_receiver_is_not_notified_again_after_an_edit(scenario):
    assert [each["receiver"] for each in scenario.notified("own")] == ["team"]


def test_a_recovery_value_keeps_an_alert_firing_below_its_threshold(scenario):
    assert statuses(scenario.notified("sticky")) == ["firing"]
    scenario.source.set(sticky=1)
    assert statuses(scenario.notified("sticky", 2)) == ["firing", "resolved"]


@pytest.mark.on_each_database
def test_a_backtest_matches_the_notification_log_and_writes_nothing(scenario):
    scenario.notified("plain", 3)
    notification_log = scenario.call("GET", "/api/alerting/notifications", rule="plain", **{"from": scenario.turn})["notifications"][::-1]
    report = scenario.call("POST", "/api/alerting/backtest", {"from": scenario.turn, "rule": threshold_rule("plain", above=-1)})
    assert [(each["integration"], each["kind"], each["title"]) for each in report["before"]] == [
        (each["integration"], each["kind"], each["title"]) for each in notification_log]
    assert all(0 <= real["decidedAt"] - backtested["at"] < time_limit(10) * 1000
               for real, backtested in zip(notification_log, report["before"]))
    assert report["receivers"] == [{"name": "all", "before": 2, "after": 0}]
    assert len(scenario.notified("plain")) == 3


@pytest.mark.parametrize("edit", [
    lambda policies: {"policies": {**policies, "routes": [{"receiver": "team", "matchers": ["alertname=plain"]}]}},
    lambda _: {"bulk": {"uids": ["plain"], "receiver": "team"}}], ids=["policies", "bulk"])
def test_other_receivers_are_backtested_from_the_history(scenario, edit):
    scenario.notified("plain", 3)
    report = scenario.call("POST", "/api/alerting/backtest", edit(scenario.policies))
    assert report["queries"] == 0
    for side, receiver in (("before", "all"), ("after", "team")):
        assert [each["receiver"] for each in report[side] if "plain" in each["title"] and each["differs"]] == [receiver] * 3


@pytest.mark.parametrize("model", [{"instant": True}, {"intervalMs": 30_000}])
def test_a_week_is_backtested_with_few_queries(scenario, model):
    start = int(time.time()) - 8 * 86_400
    scenario.source.expressions["daily"] = lambda at: 10 if 3_600 < (at - start) % 86_400 < 7_200 else 0
    rule = threshold_rule("daily", **{"for": "5m"})
    rule["data"][0]["model"] = {"expr": "daily", **model}
    report = scenario.call("POST", "/api/alerting/backtest", {"from": "now-7d", "rule": rule, "intervalSeconds": 60})
    assert [each["kind"] for each in report["after"]] == ["firing", "resolved"] * 7
    assert report["queries"] <= 3


@pytest.mark.on_each_database
def test_an_unreachable_source_causes_one_notification_and_its_recovery_resends_no_alert(scenario):
    [unreachable] = scenario.notified("DatasourceError", 1, datasource_uid="eu")
    summary = unreachable["commonAnnotations"]["summary"]
    assert summary.startswith("Data source EU is unreachable since") and summary.endswith("2 rules cannot be evaluated")
    scenario.eu.restore()
    assert statuses(scenario.notified("DatasourceError", 2, datasource_uid="eu")) == ["firing", "resolved"]
    wait_until(lambda: scenario.call("GET", "/api/alerting/history", rule="eu1")["transitions"][0]["to"] == "Normal", 30, "it sees again",
               0.2)
    assert statuses(scenario.notified("eu1") + scenario.notified("eu2")) == ["firing", "firing"]


def test_a_query_that_fails_on_a_healthy_source_is_an_error_of_its_rule(scenario):
    assert [each["commonLabels"]["rulename"] for each in scenario.notified("DatasourceError", 1, datasource_uid="prom")] == ["broken"]


def test_a_recording_rule_writes_to_a_real_prometheus_and_sends_no_notification(scenario):
    def stored():
        return scenario.call("GET", "/api/datasources/proxy/uid/store/api/v1/query", query="host:load")["data"]["result"]
    wait_until(stored, 30, "a sample", 0.2)
    assert [(each["metric"], each["value"][1]) for each in stored()] == [({"__name__": "host:load", "by": "us", "host": "a"}, "10")]
    assert scenario.call("GET", "/api/alerting/history", rule="recorded")["transitions"] == []
    scenario.source.set(recorded=None)
    wait_until(lambda: not stored(), 30, "a stale marker", 0.2)


def test_a_rule_and_its_route_are_shown_before_it_is_saved(scenario):
    rule = threshold_rule("muted", annotations={"summary": "{{ $values.B }} on {{ $labels.host }}"})
    [instance] = scenario.call("POST", "/api/alerting/preview", {"rule": rule})["instances"]
    assert (instance["state"], instance["annotations"]) == ("Alerting", {"summary": "10 on a"})
    [route] = scenario.call("POST", "/api/alerting/routes", {"labels": instance["labels"]})["routes"]
    assert (route["path"], route["receiver"], route["muteTimings"]) == ([0], "all", ["always"])
    assert scenario.call("POST", "/api/v1/eval", rule)["results"]["C"]["frames"][0]["data"]["values"] == [[1]]
    [frame] = scenario.call("POST", "/api/v1/rule/test/grafana", {"grafana_condition": rule})["instances"]
    assert frame["data"]["values"][:2] == [["a"], ["Alerting"]]


def test_a_rule_with_a_limit_that_is_not_a_number_is_rejected_by_each_route(scenario):
    rule = threshold_rule("wrong", above="90%")
    problem = 'data[2].model.conditions[0].evaluator.params[0]: expected a number, got "90%"'
    for refused in (scenario.api("POST", f"{PROVISIONING}/alert-rules", json=rule),
                    scenario.api("PUT", f"{PROVISIONING}/alert-rules/plain", json={**rule, "uid": "plain"}),
                    scenario.api("PUT", f"{PROVISIONING}/folder/ops/rule-groups/other", json={"interval": 10, "rules": [rule]})):
        assert refused.status_code == 400 and problem in refused.json()["message"]


def test_too_many_series_are_rejected_while_they_are_read(scenario):
    scenario.source.set(many=1)
    assert "exceeds the limit of 10000 series" in scenario.call("POST", "/api/alerting/preview", {"rule": threshold_rule("many")})["error"]


def test_the_history_is_also_available_in_grafana_format(scenario):
    lines = scenario.call("GET", "/api/v1/rules/history", ruleUID="calmed", labels_host="a")["data"]["values"][1]
    assert [(each["current"], each["values"]["B"]) for each in lines] == [("Alerting", 10), ("Normal", 0)]


@pytest.mark.on_each_database
def test_state_changes_are_annotations(scenario):
    found = scenario.call("GET", "/api/annotations", alertUID="calmed", type="alert")
    assert [(each["prevState"], each["newState"]) for each in found] == [("Alerting", "Normal"), ("Normal", "Alerting")]
    assert "host=a" in found[0]["text"]
    scenario.call("POST", "/api/dashboards/db", {"dashboard": {"uid": "calm", "title": "Calm"}})
    assert [each["id"] for each in scenario.call("GET", "/api/annotations", dashboardUID="calm", panelId=1)] == [each["id"]
                                                                                                                 for each in found]


def test_alerts_are_hidden_from_users_without_access_to_their_folder(scenario):
    scenario.call("POST", "/api/admin/users", {"login": "viewer", "password": "a-long-password-7"})
    scenario.call("POST", "/api/folders/ops/permissions", {"items": []})
    viewer = scenario.node.api("viewer", "a-long-password-7")
    assert viewer("GET", "/api/annotations").json() == []
    then = viewer("GET", "/api/alerting/as-of").json()
    assert then["alerts"] == then["notifications"] == viewer("GET", "/api/alerting/history").json()["transitions"] == []
    assert viewer("GET", "/api/alerting/explain?rule=plain").status_code == 403


@pytest.mark.parametrize("method, path, body, words", [
    ("PUT", f"{PROVISIONING}/policies", {"receiver": "all", "routes": [{"group_interval": "10ms"}]}, ["routes[0]", "10ms", "flood"]),
    ("POST", "/api/alerting/backtest", {"from": "now-9d", "policies": {"receiver": "all"}}, ["7 days"]),
    ("POST", "/api/alerting/backtest", {"policies": {"receiver": "nobody"}}, ["nobody"]),
    ("POST", "/api/alerting/backtest", {"rule": threshold_rule("broken")}, ["query A", "500"]),
    ("POST", "/api/alerting/acknowledge", {"ruleUid": "plain", "fingerprint": "none"}, ["plain", "none"]),
    ("GET", "/api/alerting/as-of?at=now-40d", None, ["30 days"]),
    ("DELETE", f"{PROVISIONING}/contact-points/team-0", None, ["team"])])
def test_impossible_requests_are_rejected_with_an_explanation(scenario, method, path, body, words):
    response = scenario.api(method, path, json=body)
    assert 400 <= response.status_code < 500 and all(word in response.json()["message"] for word in words), response.text
