"""Many alerts live through the same half minute on one node; then it is asked who was told, why, and what an edit would have changed."""
import json
import subprocess
import time

import pytest
from alertscene import ALERTMANAGER, PROVISIONING, AlertScene, threshold_rule
from faultproxy import FaultProxy
from node import PASSWORD
from ports import free_port, wait_until
from receiver import Receiver
from scriptedprometheus import ScriptedPrometheus, empty_prometheus

FIRING = ["plain", "own", "sticky", "silenced", "muted", "cause", "effect", "pending", "calmed", "worse", "late", "refused", "eu1", "eu2"]


def rules(**edits):
    def told_to(receiver, **more):
        return {"notification_settings": {"receiver": receiver, **more}}
    special = {"own": told_to("team"), "sticky": {"recovery": 2}, "pending": {"for": "1h"}, "late": told_to("ops-mail"),
               "refused": told_to("pager"), "eu1": {"source": "eu"}, "eu2": {"source": "eu"}, "effect": told_to("all", group_wait="14s"),
               "calmed": {"annotations": {"__dashboardUid__": "calm", "__panelId__": "1"}},
               "recorded": {"record": {"metric": "host:load", "from": "B", "target_datasource_uid": "store"}, "labels": {"by": "us"}}}
    return [threshold_rule(name, **{**special.get(name, {}), **edits.get(name, {})}) for name in [*FIRING, "broken", "recorded"]]


def begin(scene, refusing):
    nowhere = f"http://127.0.0.1:{free_port()}"
    scene.configure(
        {"all": [{"fallbackAfter": "1h"}, {}], "team": [{}], "ops-mail": [{"url": nowhere, "fallbackAfter": "2s"}, {}],
         "pager": [{"url": refusing.url, "fallbackAfter": "1h", "fallbackTo": "team"}]},
        [{"matchers": ["alertname=muted"], "mute_time_intervals": ["always"]},
         {"matchers": ["alertname=DatasourceError"], "group_by": ["..."]}],
        mute_time_intervals=[{"name": "always", "time_intervals": [{}]}],
        inhibit_rules=[{"source_matchers": ["alertname=cause"], "target_matchers": ["alertname=effect"], "equal": ["host"]}])
    amtool(scene, "silence", "add", "__alert_rule_uid__=silenced", "--author=night shift", "--comment=moving racks")
    scene.put_rules(rules())
    for name in ("plain", "own", "sticky", "calmed", "worse", "eu1", "eu2"):
        scene.told(name, 1)


def amtool(scene, *words):
    url = scene.node.url.replace("//", f"//admin:{PASSWORD}@") + ALERTMANAGER
    return subprocess.run(["amtool", f"--alertmanager.url={url}", *words], check=True, capture_output=True, text=True, timeout=30).stdout


@pytest.fixture(scope="module")
def store(tmp_path_factory):
    with empty_prometheus(tmp_path_factory.mktemp("store")) as url:
        yield url


@pytest.fixture(scope="module")
def scene(module_node, store, tmp_path_factory):
    """All fire; two are acknowledged; at `turn` values change, rules are edited and the source EU goes away."""
    folder = tmp_path_factory.mktemp("stories")
    with ScriptedPrometheus() as source, FaultProxy(source.port) as eu, Receiver(folder / "a") as hook, Receiver(folder / "b") as refusing:
        refusing.behave(status=400)
        source.set(**dict.fromkeys([*FIRING, "recorded"], 10))
        node = module_node(**{"unified_alerting.max_attempts": "1"})
        scene = AlertScene(node, hook, prom=source.url, eu=f"http://127.0.0.1:{eu.port}", store=store)
        scene.source, scene.eu = source, eu
        begin(scene, refusing)
        eu.down()
        for name in ("calmed", "worse"):
            fingerprint = scene.told(name)[0]["alerts"][0]["fingerprint"]
            scene.call("POST", "/api/alerting/acknowledge", {"ruleUid": name, "fingerprint": fingerprint, "comment": "on it"})
        scene.silences = json.loads(amtool(scene, "silence", "query", "-o", "json"))
        wait_until(lambda: scene.why("plain")[0]["told"], 20, "the ledger knows")
        scene.turn = int(time.time() * 1000)
        source.set(plain=0, sticky=3, calmed=0, worse=20)
        scene.put_rules(rules(worse={"annotations": {"note": "an edit has values written at once"}},
                              own={"notification_settings": {"receiver": "team", "repeat_interval": "1h"}}))
        scene.told("plain", 2)
        scene.told("late", 1)
        source.set(plain=10, late=0)
        yield scene


def statuses(messages):
    return [each["status"] for each in messages]


def test_the_list_says_how_long_an_evaluation_took(scene):
    took = {each["uid"]: each.get("tookMs") for each in scene.call("GET", "/api/alerting/rules")["rules"]}
    assert all(0 <= took[name] <= 30_000 for name in FIRING), took


@pytest.mark.parametrize("rule, reason, words", [
    ("plain", "told", "unchanged"), ("silenced", "silenced", "night shift"), ("muted", "muted", "always"), ("effect", "inhibited", "cause"),
    ("pending", "pending", "still pending"), ("calmed", "acknowledged", "admin")])
def test_one_sentence_says_why_somebody_was_told_or_not(scene, rule, reason, words):
    why = scene.why(rule, at=scene.turn)[0]
    assert why["reason"] == reason and words in why["sentence"]
    assert why["told"] == bool(scene.told(rule))


def test_a_receiver_that_no_route_leads_to_is_explained(scene):
    assert scene.why("own", receiver="all")[0]["sentence"] == "Not notified: the policies route it to team, not to all."


def test_alerting_as_of_an_instant_is_one_file(scene):
    answer = scene.api("GET", "/api/alerting/as-of", params={"at": scene.turn, "download": "true"})
    then = answer.json()
    assert "attachment" in answer.headers["Content-Disposition"]
    assert {each["ruleUid"] for each in then["alerts"]} >= set(FIRING)
    assert sorted(each["createdBy"] for each in then["silences"]) == ["admin", "admin", "night shift"]
    assert then["policy"]["route"]["receiver"] == "all" and {each["kind"] for each in then["notifications"]} == {"firing"}
    before = scene.call("GET", "/api/alerting/as-of", at="now-1h")
    assert (before["alerts"], before["silences"], before["policy"]["version"]) == ([], [], 0)


def test_an_acknowledgement_is_a_silence_that_ends_with_its_alert_or_when_that_gets_worse(scene):
    assert [each["comment"] for each in scene.silences].count("on it") == 2
    resolved, worse = scene.told("calmed", 2)[1], scene.told("worse", 2)[1]
    assert resolved["status"] == "resolved" and "acknowledged by admin (on it)." in resolved["message"]
    assert worse["status"] == "firing" and "acknowledged by admin (on it) and has got worse" in worse["message"]
    assert len(json.loads(amtool(scene, "silence", "query", "-o", "json"))) == 1


def test_a_fallback_is_told_once_in_place_of_who_does_not_accept(scene):
    late = scene.told("late", 2)
    assert statuses(late) == ["firing", "resolved"] and "Fallback for ops-mail" in late[0]["message"]
    assert [each["receiver"] for each in scene.told("refused", 1)] == ["team"]
    assert [each["reason"] for each in scene.why("cause")] == ["told", "standsBy"]


def test_a_rule_with_its_own_receiver_is_not_told_again_after_an_edit(scene):
    assert [each["receiver"] for each in scene.told("own")] == ["team"]


def test_a_recovery_value_keeps_an_alert_firing_below_its_threshold(scene):
    assert statuses(scene.told("sticky")) == ["firing"]
    scene.source.set(sticky=1)
    assert statuses(scene.told("sticky", 2)) == ["firing", "resolved"]


def test_a_rehearsal_names_the_messages_of_the_ledger_and_writes_nothing(scene):
    scene.told("plain", 3)
    ledger = scene.call("GET", "/api/alerting/notifications", rule="plain", **{"from": scene.turn})["notifications"][::-1]
    report = scene.call("POST", "/api/alerting/rehearse", {"from": scene.turn, "rule": threshold_rule("plain", above=-1)})
    assert [(each["integration"], each["kind"], each["title"]) for each in report["before"]] == [
        (each["integration"], each["kind"], each["title"]) for each in ledger]
    assert all(0 <= real["decidedAt"] - rehearsed["at"] < 10_000 for real, rehearsed in zip(ledger, report["before"]))
    assert report["receivers"] == [{"name": "all", "before": 2, "after": 0}]
    assert len(scene.told("plain")) == 3


@pytest.mark.parametrize("edit", [
    lambda policies: {"policies": {**policies, "routes": [{"receiver": "team", "matchers": ["alertname=plain"]}]}},
    lambda _: {"bulk": {"uids": ["plain"], "receiver": "team"}}], ids=["policies", "bulk"])
def test_other_receivers_are_rehearsed_from_the_history(scene, edit):
    scene.told("plain", 3)
    report = scene.call("POST", "/api/alerting/rehearse", edit(scene.policies))
    assert report["queries"] == 0
    for side, receiver in (("before", "all"), ("after", "team")):
        assert [each["receiver"] for each in report[side] if "plain" in each["title"] and each["differs"]] == [receiver] * 3


@pytest.mark.parametrize("model", [{"instant": True}, {"intervalMs": 30_000}])
def test_a_week_is_rehearsed_with_few_queries(scene, model):
    start = int(time.time()) - 8 * 86_400
    scene.source.expressions["daily"] = lambda at: 10 if 3_600 < (at - start) % 86_400 < 7_200 else 0
    rule = threshold_rule("daily", **{"for": "5m"})
    rule["data"][0]["model"] = {"expr": "daily", **model}
    report = scene.call("POST", "/api/alerting/rehearse", {"from": "now-7d", "rule": rule, "intervalSeconds": 60})
    assert [each["kind"] for each in report["after"]] == ["firing", "resolved"] * 7
    assert report["queries"] <= 3


def test_a_source_that_does_not_answer_is_one_message_and_its_return_tells_no_alert_again(scene):
    [blind] = scene.told("DatasourceError", 1, datasource_uid="eu")
    summary = blind["commonAnnotations"]["summary"]
    assert summary.startswith("EU has not answered since") and summary.endswith("2 rules are blind")
    scene.eu.restore()
    assert statuses(scene.told("DatasourceError", 2, datasource_uid="eu")) == ["firing", "resolved"]
    wait_until(lambda: scene.call("GET", "/api/alerting/history", rule="eu1")["transitions"][0]["to"] == "Normal", 30, "it sees again", 0.2)
    assert statuses(scene.told("eu1") + scene.told("eu2")) == ["firing", "firing"]


def test_a_query_that_fails_at_a_source_that_is_well_is_an_error_of_its_rule(scene):
    assert [each["commonLabels"]["rulename"] for each in scene.told("DatasourceError", 1, datasource_uid="prom")] == ["broken"]


def test_a_recording_rule_writes_to_a_real_prometheus_and_alerts_nobody(scene):
    def stored():
        return scene.call("GET", "/api/datasources/proxy/uid/store/api/v1/query", query="host:load")["data"]["result"]
    wait_until(stored, 30, "a sample", 0.2)
    assert [(each["metric"], each["value"][1]) for each in stored()] == [({"__name__": "host:load", "by": "us", "host": "a"}, "10")]
    assert scene.call("GET", "/api/alerting/history", rule="recorded")["transitions"] == []
    scene.source.set(recorded=None)
    wait_until(lambda: not stored(), 30, "a stale marker", 0.2)


def test_a_rule_and_its_route_are_shown_before_it_is_saved(scene):
    rule = threshold_rule("muted", annotations={"summary": "{{ $values.B }} on {{ $labels.host }}"})
    [instance] = scene.call("POST", "/api/alerting/preview", {"rule": rule})["instances"]
    assert (instance["state"], instance["annotations"]) == ("Alerting", {"summary": "10 on a"})
    [route] = scene.call("POST", "/api/alerting/routes", {"labels": instance["labels"]})["routes"]
    assert (route["path"], route["receiver"], route["muteTimings"]) == ([0], "all", ["always"])
    assert scene.call("POST", "/api/v1/eval", rule)["results"]["C"]["frames"][0]["data"]["values"] == [[1]]
    [frame] = scene.call("POST", "/api/v1/rule/test/grafana", {"grafana_condition": rule})["instances"]
    assert frame["data"]["values"][:2] == [["a"], ["Alerting"]]


def test_a_rule_with_a_limit_that_is_not_a_number_is_refused_by_each_route(scene):
    rule = threshold_rule("wrong", above="90%")
    problem = 'data[2].model.conditions[0].evaluator.params[0]: expected a number, got "90%"'
    for refused in (scene.api("POST", f"{PROVISIONING}/alert-rules", json=rule),
                    scene.api("PUT", f"{PROVISIONING}/alert-rules/plain", json={**rule, "uid": "plain"}),
                    scene.api("PUT", f"{PROVISIONING}/folder/ops/rule-groups/other", json={"interval": 10, "rules": [rule]})):
        assert refused.status_code == 400 and problem in refused.json()["message"]


def test_too_many_series_are_refused_while_they_are_read(scene):
    scene.source.set(many=1)
    assert "more than the 10000 series" in scene.call("POST", "/api/alerting/preview", {"rule": threshold_rule("many")})["error"]


def test_the_history_has_the_form_of_the_field_too(scene):
    lines = scene.call("GET", "/api/v1/rules/history", ruleUID="calmed", labels_host="a")["data"]["values"][1]
    assert [(each["current"], each["values"]["B"]) for each in lines] == [("Alerting", 10), ("Normal", 0)]


def test_changes_of_state_are_annotations(scene):
    found = scene.call("GET", "/api/annotations", alertUID="calmed", type="alert")
    assert [(each["prevState"], each["newState"]) for each in found] == [("Alerting", "Normal"), ("Normal", "Alerting")]
    assert "host=a" in found[0]["text"]
    scene.call("POST", "/api/dashboards/db", {"dashboard": {"uid": "calm", "title": "Calm"}})
    assert [each["id"] for each in scene.call("GET", "/api/annotations", dashboardUID="calm", panelId=1)] == [each["id"] for each in found]


def test_who_may_not_see_a_folder_learns_nothing_of_its_alerts(scene):
    scene.call("POST", "/api/admin/users", {"login": "viewer", "password": "a-long-password-7"})
    scene.call("POST", "/api/folders/ops/permissions", {"items": []})
    viewer = scene.node.api("viewer", "a-long-password-7")
    assert viewer("GET", "/api/annotations").json() == []
    then = viewer("GET", "/api/alerting/as-of").json()
    assert then["alerts"] == then["notifications"] == viewer("GET", "/api/alerting/history").json()["transitions"] == []
    assert viewer("GET", "/api/alerting/explain?rule=plain").status_code == 403


@pytest.mark.parametrize("method, path, body, words", [
    ("PUT", f"{PROVISIONING}/policies", {"receiver": "all", "routes": [{"group_interval": "10ms"}]}, ["routes[0]", "10ms", "storm"]),
    ("POST", "/api/alerting/rehearse", {"from": "now-9d", "policies": {"receiver": "all"}}, ["7 days"]),
    ("POST", "/api/alerting/rehearse", {"policies": {"receiver": "nobody"}}, ["nobody"]),
    ("POST", "/api/alerting/rehearse", {"rule": threshold_rule("broken")}, ["query A", "500"]),
    ("POST", "/api/alerting/acknowledge", {"ruleUid": "plain", "fingerprint": "none"}, ["plain", "none"]),
    ("GET", "/api/alerting/as-of?at=now-40d", None, ["30 days"]),
    ("DELETE", f"{PROVISIONING}/contact-points/team-0", None, ["team"])])
def test_what_cannot_be_done_is_refused_with_a_sentence(scene, method, path, body, words):
    answer = scene.api(method, path, json=body)
    assert 400 <= answer.status_code < 500 and all(word in answer.json()["message"] for word in words), answer.text
