"""Rolling upgrade of three nodes from the previous release to this one, and rollback, while alerts fire.

Usage: MDASH_OLD_SERVER=<program of 25fff372> [MDASH_SERVER=<this one>] [MD_UPGRADE_DATABASE=mysql] pytest tests/releases/upgrade.py"""
import os
import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from alertscenario import ALERTMANAGER, PROVISIONING, AlertScenario, threshold_rule
from cluster import Cluster, own_database_server
from node import BINARY, Node
from ports import wait_until
from receiver import Receiver
from scriptedprometheus import ScriptedPrometheus

OLD = os.environ["MDASH_OLD_SERVER"]
SWITCH = "/api/admin/compatibility"
LABELS = {"cost": "$$ high", "kind": '{{ if eq (printf "%.1s" $value) "[" }}text{{ else }}number{{ end }}'}
RULE_FILE = """groups: [{name: files, folder: CI/CD, interval: 10s, rules: [{uid: filed, title: filed, condition: A, labels: {cost: $$ high},
  data: [{refId: A, datasourceUid: prom, relativeTimeRange: {from: 600}, model: {expr: steady, instant: true}}]}]}]"""


@pytest.fixture
def cluster():
    with own_database_server(os.environ.get("MD_UPGRADE_DATABASE", "postgres")) as server, \
            Cluster(server, balancer=None, start=False) as created:
        for node in created.nodes:
            node.binary = OLD
            (node.folder / "provisioning/alerting").mkdir(parents=True)
        yield created.start()


def restart(node: Node, binary: str) -> None:
    assert node.stop() == 0
    node.binary = binary
    node.start(90)


def notified(receiver: Receiver, name: str) -> list[tuple[str, str, str]]:
    return [(each["body"]["receiver"], alert["status"], alert["fingerprint"])
            for each in receiver.requests() for alert in each["body"]["alerts"] if alert["labels"]["alertname"] == name]


def set_up(scenario: AlertScenario, cluster: Cluster) -> None:
    """A policy and a silence rely on the title of a subfolder. Labels rely on dollar signs and on `$value` being a string."""
    scenario.call("POST", "/api/folders", {"uid": "db", "title": "Database", "parentUid": "ops"})
    scenario.configure({"others": [{}], "team": [{}]}, [{"receiver": "team", "object_matchers": [["grafana_folder", "=", "Database"]]}])
    scenario.call("POST", f"{ALERTMANAGER}/api/v2/silences", {
        "startsAt": "2020-01-01T00:00:00Z", "endsAt": "2099-01-01T00:00:00Z", "createdBy": "admin", "comment": "repair",
        "matchers": [{"name": "grafana_folder", "value": "Database"}, {"name": "alertname", "value": "silenced"}]})
    rules = [threshold_rule(name, labels=LABELS) for name in ("steady", "silenced", "pulse")]
    scenario.call("PUT", f"{PROVISIONING}/folder/db/rule-groups/all", {"interval": 10, "rules": rules})
    for node in cluster.nodes:
        (node.folder / "provisioning/alerting/rules.yaml").write_text(RULE_FILE)


def test_an_upgrade_and_a_rollback_send_no_notification_and_lose_none(cluster, tmp_path):
    with Receiver(tmp_path) as receiver, ScriptedPrometheus() as source:
        source.set(steady=9, silenced=9, pulse=1)
        scenario = AlertScenario(cluster.nodes[0], receiver, prom=source.url)
        set_up(scenario, cluster)
        wait_until(lambda: notified(receiver, "steady") and notified(receiver, "filed"), 90, "the alerts fire", 0.2)
        before = {name: notified(receiver, name) for name in ("steady", "silenced", "filed")}
        assert [[each[:2] for each in sent] for sent in before.values()] == [[("team", "firing")], [], [("others", "firing")]]

        steps = [(node, binary) for binary in (BINARY, OLD, BINARY) for node in cluster.nodes]
        for count, (node, binary) in enumerate(steps, 1):  # `pulse` changes its state during each restart
            source.set(pulse=9 if count % 2 else 1)
            restart(node, binary)
            wait_until(lambda count=count: len(notified(receiver, "pulse")) >= count, 90, f"notification {count} of pulse", 0.2)
            assert {name: notified(receiver, name) for name in before} == before
            if count == 1:
                refused = node.api()("PUT", SWITCH, json={"legacyAlerting": False})
                assert refused.status_code == 409 and "node-2 (release 2)" in refused.text
            if count == 3:  # the previous release must tolerate data that only this release stores
                shared = [threshold_rule(uid, title="Shared title", isPaused=True) for uid in ("one", "two")]
                scenario.put_rules(shared)
        pulses = notified(receiver, "pulse")
        assert [each[1] for each in pulses] == (["firing", "resolved"] * len(steps))[:len(steps)] and len({each[2] for each in pulses}) == 1

        assert not scenario.call("PUT", SWITCH, {"legacyAlerting": False})["legacyAlerting"]
        [alert] = scenario.notified("steady", 1, 90, grafana_folder="Ops/Database")[0]["alerts"]
        assert alert["labels"]["kind"] == "number"
        wait_until(lambda: {each["labels"]["cost"] for body in scenario.notified("filed") for each in body["alerts"]} == {"$$ high", "$ high"},
                   90, "the file is applied again", 0.2)
