"""The settings and files with which Grafana 9 and 10 run legacy alerts. See its setting_unified_alerting.go and provisioning/notifiers."""
import json

import pytest
import test_provisioning as basic
from apiclients.alertscenario import ALERTMANAGER, PROVISIONING, AlertScenario, threshold_rule
from apiclients.metrics import metric
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus
from test_check_config import check
from test_legacy_alerts import CHANNELS, condition, panel, save
from test_provisioning import change

pytestmark = pytest.mark.once_on("sqlite")

provisioned = basic.provisioned
on_sqlite = pytest.mark.only_on("sqlite")
LEGACY = "[alerting]\nenabled = true\n[unified_alerting]\nenabled = false\n"


def findings(node):
    found = node.api()("GET", "/api/cluster").json()["findings"]
    return {each["kind"]: each["level"] for each in found if each["kind"].startswith("alert-")}


def notifier(uid, url="http://127.0.0.1:9", **more):
    return {"uid": uid, "name": uid.title(), "type": "webhook", "settings": {"url": url}, **more}


def notifiers(*channels, **more):
    return {"notifiers/channels.yaml": json.dumps({"notifiers": channels, **more})}


@pytest.mark.on_each_database
def test_only_the_alerts_of_panels_run_while_unified_alerting_is_off(provisioned, tmp_path):
    with Receiver(tmp_path) as receiver, ScriptedPrometheus() as source:
        source.set(load=9)
        node = provisioned({"../metrics-dashboard.ini": LEGACY + "execute_alerts = false\n"} | notifiers(
            notifier("pager", receiver.url, is_default=True)))
        scenario = AlertScenario(node, receiver, prom=source.url)
        scenario.call("POST", "/api/datasources", {"name": "Made up", "type": "testdata", "access": "proxy"})
        scenario.call("PUT", f"{PROVISIONING}/policies", {"receiver": "Pager", "group_by": ["alertname"], "group_wait": "0s"})
        scenario.put_rules([threshold_rule("load")])
        scenario.call("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": "Posted"}}])
        save(scenario.api, "hosts", panel(1, "Loud", conditions=[condition(2)]))
        scenario.notified("Loud", 1)
        save(scenario.api, "hosts", panel(1, "Loud"))
        assert [each["status"] for each in scenario.notified("Loud", 2)] == ["firing", "resolved"]
        assert (len(receiver.requests()), source.asked) == (2, [])
        wait_until(lambda: findings(node) == {"alert-rules-skipped": "yellow"}, 20, "the warning about the other rule", 0.2)


@on_sqlite
@pytest.mark.parametrize("ini, command_line, note", [
    ("[alerting]\nenabled = false", {}, ""),
    ("[alerting]\nenabled = true", {}, ""),
    ("[alerting]\nmax_attempts = 3\nmin_interval_seconds = 1\nerror_or_timeout = keep_state\nevaluation_timeout_seconds = 30", {}, ""),
    (LEGACY, {}, "only the legacy alerts of panels run"),
    ("", {"alerting.enabled": "true", "unified_alerting.enabled": "false"}, "only the legacy alerts of panels run"),
    (LEGACY, {"unified_alerting.enabled": "false"}, "no alerts run, including legacy alerts"),
    ("[unified_alerting]\nenabled = false", {}, "no alerts run; to run the legacy alerts"),
    (LEGACY.replace("true", "false"), {}, "no alerts run; to run the legacy alerts"),
    ("[alerting]\nexecute_alerts = false", {}, "this node evaluates no alerts")])
def test_check_config_says_which_alerts_run(make_node, ini, command_line, note):
    done = check(make_node(**command_line), ini, "--strict")
    assert done.returncode == 0 and note in done.stdout and ("Notes:" in done.stdout) == bool(note)


@on_sqlite
@pytest.mark.parametrize("ini, loss", [
    ("[alerting]\nevaluation_timeout_seconds = 120", "use [unified_alerting] evaluation_timeout"),
    ("[alerting]\nmax_annotation_age = 1y", "kept, for 30 days"), ("[alerting]\nexecute_alert = false", "unknown settings"),
    ("[alerting]\nenabled = perhaps", "the default applies instead"), ("[aws]\nallowed_auth_providers = default", "static AWS keys")])
def test_a_setting_without_effect_is_named(make_node, ini, loss):
    done = check(make_node(), ini, "--strict")
    assert loss in done.stdout and "the configuration is valid" not in done.stdout


@on_sqlite
def test_a_restored_copy_stays_silent_with_the_manuals_command_line(provisioned, tmp_path):
    """The original, which gets each change after the copy, shows when the copy would have notified."""
    with Receiver(tmp_path) as receiver:
        files = {"../metrics-dashboard.ini": LEGACY} | notifiers(notifier("pager", receiver.url, is_default=True))
        copy = AlertScenario(provisioned(files, **{"unified_alerting.enabled": "false"}), receiver)
        original = AlertScenario(provisioned(files), receiver)
        for scenario, name in ((copy, "Copy"), (original, "Original")):
            scenario.call("POST", "/api/datasources", {"name": "Made up", "type": "testdata", "access": "proxy"})
            save(scenario.api, "hosts", panel(1, name, conditions=[condition(2)]))
        original.notified("Original", 1)
        save(original.api, "hosts", panel(1, "Original"))
        original.notified("Original", 2)
        assert len(receiver.requests()) == 2


def test_a_node_that_must_not_execute_alerts_warns_if_no_other_does(make_node):
    node = make_node(**{"alerting.execute_alerts": "false"}).start()
    wait_until(lambda: findings(node) == {"alert-evaluation-off": "red"}, 20, "the warning", 0.2)
    assert metric(node, "md_alert_shards_held") == 0


@pytest.mark.parametrize("key", ["enabled", "execute_alerts"])
def test_stored_rules_that_no_node_evaluates_are_a_warning(make_node, key):
    node = make_node().start()
    AlertScenario(node, None, prom="http://127.0.0.1:9").put_rules([threshold_rule("load")])
    node.stop()
    node.settings[f"unified_alerting.{key}"] = "false"
    node.start()
    wait_until(lambda: findings(node) == {"alert-evaluation-off": "red"}, 30, "the warning", 0.2)


def channels_of(node, org=1):
    return {each["uid"]: each for each in node.api()("GET", CHANNELS, headers={"X-Grafana-Org-Id": str(org)}).json()}


def test_channels_follow_their_files(provisioned):
    first = notifier("first", is_default=True, send_reminder=True, frequency="1h", disable_resolve_message=True,
                     secure_settings={"password": 1234})
    first["settings"]["username"] = "ops"
    node = provisioned(notifiers(first, notifier("second", org_id=0), delete_notifiers=[{"uid": "first", "name": "First"}]))
    before = channels_of(node)
    assert {uid: each["id"] for uid, each in before.items()} == {"first": 1, "second": 2}
    expected = {"isDefault": True, "frequency": "1h", "disableResolveMessage": True, "secureFields": {"password": True}}
    assert before["first"].items() >= expected.items()
    versions = node.api()("GET", f"{ALERTMANAGER}/config/history").json()
    change(node, {})
    assert (channels_of(node), node.api()("GET", f"{ALERTMANAGER}/config/history").json()) == (before, versions)

    other = node.api()("POST", "/api/orgs", json={"name": "Other"}).json()["orgId"]
    change(node, notifiers(notifier("first", name="Second"), notifier("third", org_name="Other"), delete_notifiers=[{"uid": "second"}]))
    assert [(each["id"], each["name"], each["isDefault"]) for each in channels_of(node).values()] == [(1, "Second", False)]
    change(node, {"notifiers/channels.yaml": None})
    assert (list(channels_of(node)), list(channels_of(node, other))) == (["first"], ["third"])


@on_sqlite
def test_an_invalid_channel_is_named_and_deletes_nothing(provisioned):
    node = provisioned(notifiers(notifier("kept")))
    change(node, notifiers(notifier("kept", send_reminder=True), notifier("lost", org_name="Nobody"), notifier("good"),
                           delete_notifiers=[{"uid": "kept"}]))
    assert list(channels_of(node)) == ["kept", "good"]
    assert "notifiers[0].frequency: expected a duration" in node.text() and "there is no organisation Nobody" in node.text()
    assert "notifiers[0].frequency" in node.run("check-config").stdout


@on_sqlite
def test_a_provisioned_contact_point_wins_over_the_channel_that_it_replaced(provisioned):
    point = {"name": "Migrated", "receivers": [{"uid": "pager", "type": "webhook", "settings": {"url": "http://127.0.0.1:9"}}]}
    node = provisioned(notifiers(notifier("pager")) | {"alerting/points.yaml": json.dumps({"contactPoints": [point]})})
    assert channels_of(node)["pager"]["name"] == "Migrated" and "pager is skipped" in node.text()
