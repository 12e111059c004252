"""The steps of tst_alerting.cpp on three nodes with PostgreSQL. The last test kills a node."""
import json

import pytest

from apiclients.alertscenario import ALERTMANAGER, AlertScenario, threshold_rule
from cluster import Cluster, own_database_server
from conftest import begin_step, finish
from ports import free_port, wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus


@pytest.fixture(scope="module")
def cluster():
    with own_database_server("postgres") as server, Cluster(server, balancer=None) as three:
        yield three


@pytest.fixture(scope="module")
def scenario(cluster, tmp_path_factory):
    with ScriptedPrometheus() as source, Receiver(tmp_path_factory.mktemp("receiver")) as receiver:
        source.set(cpu=9, disk=9, memory=1, lag=1)
        created = AlertScenario(cluster.nodes[1], receiver, prom=source.url)
        nights = {"name": "nights",
                  "time_intervals": [{"times": [{"start_time": "22:00", "end_time": "24:00"}], "weekdays": ["monday:friday"]}]}
        pager = {"receiver": "pager", "object_matchers": [["severity", "=", "high"]], "mute_time_intervals": ["nights"]}
        created.configure({"ops": [{}], "pager": [{"url": f"http://127.0.0.1:{free_port()}"}]},
                          [{"object_matchers": [["team", "=~", "db|web"]], "routes": [pager]}], mute_time_intervals=[nights])
        for uid, title in {"cpu": "<b>CPU</b> & more", "disk": "Disk is full", "memory": "Memory", "lag": "Lag"}.items():
            rule = threshold_rule(uid, title=title, ruleGroup=uid, labels={"team": "db"}, annotations={"summary": f"Check the {uid}"})
            created.call("POST", "/api/alerting/rules", {"intervalSeconds": 10, "rule": rule})
        created.put_rules([threshold_rule(f"tool{number:03}", isPaused=True) for number in range(100)], group="tools")
        created.notified("<b>CPU</b> & more", 1)
        created.notified("Disk is full", 1)
        yield created


def run(step, node, home, **more):
    finish(begin_step("alerting", step, node, home, MDASH_INCIDENT=str(home / "incident.json"), **more))


def test_rules_are_found_paused_deleted_and_edited(scenario, tmp_path):
    run("rules", scenario.node, tmp_path)
    rule = scenario.call("GET", "/api/alerting/rules/memory")["rule"]
    assert (rule["title"], rule["isPaused"]) == ("Mine", False)


def test_instances_of_all_rules_are_listed(scenario, tmp_path):
    run("instancesOfAllRules", scenario.node, tmp_path)
    run("instancesAreDistinguishable", scenario.node, tmp_path)
    run("aRuleIsNotShownAsNormalBeforeItsFirstEvaluation", scenario.node, tmp_path)


def test_a_rule_is_created(scenario, tmp_path):
    run("aRuleIsCreated", scenario.node, tmp_path)
    [created] = scenario.call("GET", "/api/alerting/rules", group="zz")["rules"]
    rule = scenario.call("GET", f"/api/alerting/rules/{created['uid']}")["rule"]
    scenario.call("DELETE", f"/api/alerting/rules/{created['uid']}")
    assert (rule["labels"], rule["for"]) == ({"team": "new"}, "5m")
    [instance] = scenario.call("POST", "/api/alerting/preview", {"rule": rule})["instances"]
    assert instance["state"] == "Alerting"


def test_a_silence_is_created_extended_and_expired(scenario, tmp_path):
    run("silences", scenario.node, tmp_path)
    silence, later = sorted(scenario.call("GET", f"{ALERTMANAGER}/api/v2/silences"), key=lambda each: each["startsAt"])
    assert ("__alert_rule_uid__", "disk") in [(each["name"], each["value"]) for each in silence["matchers"]]
    assert (later["status"]["state"], later["startsAt"][:4], later["endsAt"][:4]) == ("pending", "2090", "2090")
    assert (silence["status"]["state"], silence["comment"], silence["createdBy"]) == ("expired", "<i>Moving</i> it", "admin")


def test_contact_points_and_policies(scenario, tmp_path):
    run("contactPointsAndPolicies", scenario.node, tmp_path)


def test_ha_explains_simulates_tests_and_exports(cluster, scenario, tmp_path):
    [message] = scenario.call("GET", "/api/alerting/notifications", rule="cpu")["notifications"]
    cluster.sql(f"UPDATE alert_outbox SET state = 'unknown' WHERE nkey = '{message['nkey']}'")
    run("aFigureOfTheHaStatusOpensItsNotifications", scenario.node, tmp_path)
    run("ha", scenario.node, tmp_path)
    run("theOverviewPredictsTheLossOfSelectedNodes_byMouseAndByKeyboard", scenario.node, tmp_path)
    run("aLongColumnOfTheChainKeepsWhatFailsAndWhatIsSelected", scenario.node, tmp_path)
    assert [len(scenario.notified("TestAlert", node=f"node-{number}")) for number in (1, 2, 3)] == [1, 1, 1]
    incident = json.loads((tmp_path / "incident.json").read_text())
    assert incident["message"]["notification"] in incident["messagesOfGroup"]["notifications"]
    assert len(incident["cluster"]["nodes"]) == 3 and incident["alerting"]["alerts"] and all(incident.values())


def test_failures_beyond_the_first_page_are_retried_and_dismissed(cluster, scenario, tmp_path):
    failed = [scenario.call("GET", "/api/alerting/notifications", rule=rule)["notifications"][0]["nkey"] for rule in ("disk", "cpu")]
    before = len(scenario.notified("Disk is full"))
    cluster.sql(
        "INSERT INTO alert_outbox (nkey, org_id, group_id, integration_uid, seq, kind, delivery, config_version, payload, tells, state,"
        " owner, fence, lease_ms, lease_until, attempt, amb, available_at, decided_at, decided_by, finished_at, last_error)"
        " SELECT LPAD(n::text, 52, '0'), 1, 'other', 'other', n, kind, delivery, 0, '{}', tells, state, owner, 1, 0, 0, 1, 0, 0,"
        f" finished_at + 1000, '', finished_at, '' FROM alert_outbox, generate_series(1, 500) AS n WHERE nkey = '{failed[0]}'"
    )
    # so that no flush resolves the failures
    cluster.sql("UPDATE alert_group SET next_flush_at = next_flush_at + 3600000 WHERE next_flush_at < 9000000000000000000")
    cluster.sql(f"UPDATE alert_outbox SET state = 'dead', last_error = 'rejected' WHERE nkey IN ('{failed[0]}', '{failed[1]}')")
    assert {each["nkey"] for each in scenario.call("GET", "/api/alerting/notifications", state="problem")["notifications"]} == set(failed)
    run("failuresBeyondTheFirstPageAreRetriedAndDismissed", scenario.node, tmp_path)
    attempts = scenario.call("GET", f"/api/alerting/notifications/{failed[0]}")["attempts"]
    assert [each["outcome"] for each in attempts] == ["delivered", "settled", "delivered"]
    # the node that delivered the notification has recorded that, and sends no duplicate
    assert len(scenario.notified("Disk is full")) <= before + 1
    run("notificationsAreSearchedOnTheServerAndShowTheirWaits", scenario.node, tmp_path)


def test_contact_points_templates_policies_and_mute_timings_are_edited(scenario, tmp_path):
    def stored():
        return scenario.call("GET", f"{ALERTMANAGER}/config/api/v1/alerts")

    scenario.call("PUT", "/api/v1/provisioning/templates/of a tool", {"template": '{{ define "tool" }}{{ end }}'})
    run("aContactPointIsCreatedAndChanged", scenario.node, tmp_path, MDASH_RECEIVER=scenario.receiver.url)
    points = {each["name"]: each["grafana_managed_receiver_configs"][0] for each in stored()["alertmanager_config"]["receivers"]}
    assert {name: each["disableResolveMessage"] for name, each in points.items()} == {"ops": True, "on call": True, "<b>chat</b>": False}
    assert points["<b>chat</b>"]["secureFields"] == {"authorization_credentials": True}
    assert sum("Bearer kept-secret" in repr(each) for each in scenario.receiver.requests()) == 1

    run("aTemplateIsCreatedAndDeleted", scenario.node, tmp_path)
    before = stored()
    assert set(before["template_files"]) == {"mine", "of a tool"}

    run("policiesAndMuteTimingsAreChanged", scenario.node, tmp_path)
    after = stored()
    created, old = after["alertmanager_config"]["route"]["routes"]
    assert created == {"receiver": "<b>chat</b>", "object_matchers": [["team", "=", "web"]], "group_by": ["team", "host"],
                       "group_wait": "1m",
                       "mute_time_intervals": ["late"]}
    assert (old["routes"][0]["receiver"], old["routes"][0]["mute_time_intervals"]) == ("on call", ["late"])
    assert after["version"] == before["version"] + 4  # two saves by the other writer; the last save changed nothing


def test_a_muted_alert_is_marked_and_acknowledged(scenario, tmp_path):
    config = scenario.call("GET", f"{ALERTMANAGER}/config/api/v1/alerts")
    routing = config["alertmanager_config"]
    routing["mute_time_intervals"].append({"name": "freeze", "time_intervals": [{"years": ["2000:2200"]}]})
    routing["route"]["routes"].insert(0, {"object_matchers": [["alertname", "=", "Disk is full"]], "mute_time_intervals": ["freeze"]})
    scenario.call("POST", f"{ALERTMANAGER}/config/api/v1/alerts", config)
    run("aMutedAlertIsMarkedAndAcknowledgedByKeyboard", scenario.node, tmp_path)
    [silence] = [each for each in scenario.call("GET", f"{ALERTMANAGER}/api/v2/silences") if each.get("acknowledgement")]
    assert (silence["comment"], silence["createdBy"]) == ("On it", "admin")
    assert "/api/alerting/acknowledge" in repr(scenario.call("GET", "/api/audit", kind="silence")["events"])


def test_a_node_dies_during_a_save_and_the_failover_matches_the_simulation(cluster, scenario, tmp_path):
    def owners():
        return {each["group"]: each["node"] for each in scenario.call("GET", "/api/alerting/shards")["groups"]}

    predicted = {}

    def is_predicted():  # shards may still be rebalancing
        name = owners()["lag"]
        moves = scenario.call("GET", "/api/alerting/simulate", down=name)["groups"] if name else []
        predicted.update(lost=name, holders={each["group"]: each["to"] for each in moves if each["from"] == name})
        return predicted["holders"]

    wait_until(is_predicted, 30, "a node with rules", 0.5)
    lost = next(node for node in cluster.nodes if node.name == predicted["lost"])
    scenario.api = next(node for node in cluster.nodes if node is not lost).api()
    steps = begin_step("alerting", "aNodeIsLost", lost, tmp_path, MDASH_NODE_PID=str(lost.process.pid))
    wait_until(lambda: scenario.call("GET", "/api/alerting/rules/lag")["version"] > 1 or steps.poll() is not None, 60, "the save", 0.3)
    lost.kill()
    finish(steps)
    form = scenario.call("GET", "/api/alerting/rules/lag")
    assert (form["rule"]["title"], form["version"]) == ("Lag, saved once", 2)
    wait_until(lambda: predicted["holders"].items() <= owners().items(), 90, f"the holders {predicted}", 0.5)
