"""Rolling upgrade of three nodes, or of one on SQLite, from the previous release to this one, and rollback, while alerts fire.

Usage: MDASH_OLD_SERVER=<its program> [MDASH_SERVER=<this one>] [MD_UPGRADE_DATABASE=mysql] pytest tests/releases/upgrade.py"""
import contextlib
import json
import os
import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from apiclients.alertscenario import ALERTMANAGER, AlertScenario, threshold_rule
from cluster import Cluster, own_database_server
from node import BINARY, Node
from outagecluster import V2, ask, silence_of
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus

OLD = os.environ["MDASH_OLD_SERVER"]
RULE_FILE = """groups: [{name: files, folder: CI/CD, interval: 10s, rules: [{uid: filed, title: filed, condition: A,
  data: [{refId: A, datasourceUid: prom, relativeTimeRange: {from: 600}, model: {expr: steady, instant: true}}]}]}]"""
STEADY = ("steady", "filed", "ImportedSteady", "DatasourceNoData")
PULSES = ("pulse", "ImportedPulse")


class NamingPrometheus(ScriptedPrometheus):
    """Its series have a metric name, which is part of the identity of an imported rule's alert."""

    def respond(self, form):
        data = super().respond(form)
        for series in data["result"]:
            series["metric"]["__name__"] = form["query"]
        return data


@pytest.fixture
def nodes():
    kind = os.environ.get("MD_UPGRADE_DATABASE", "postgres")
    with contextlib.ExitStack() as stack:
        if kind == "sqlite":
            created = [Node()]
            stack.callback(created[0].remove)
        else:
            created = stack.enter_context(Cluster(stack.enter_context(own_database_server(kind)), balancer=None, start=False)).nodes
        for node in created:
            node.binary = OLD
            (node.folder / "provisioning/alerting").mkdir(parents=True)
            node.start(90)
        yield created


def restart(node: Node, binary: str) -> None:
    assert node.stop() == 0
    node.binary = binary
    node.start(90)


def notified(receiver: Receiver, name: str) -> list[tuple[str, str]]:
    """The status of each notified alert, and everything by which a receiver recognises it."""
    return [(alert["status"], json.dumps([each["body"]["groupKey"], alert["fingerprint"], alert["labels"]], sort_keys=True))
            for each in receiver.requests() for alert in each["body"]["alerts"] if alert["labels"]["alertname"] == name]


def import_prometheus_files(scenario: AlertScenario) -> None:
    files = {"rules.yml": {"groups": [{"name": "imported", "interval": "10s", "rules": [
                 {"alert": "ImportedSteady", "expr": "steady"}, {"alert": "ImportedPulse", "expr": "present"}]}]},
             "alertmanager.yml": {"route": {"receiver": "pager", "group_by": ["..."], "group_wait": "0s", "group_interval": "2s"},
                                  "receivers": [{"name": "pager", "webhook_configs": [{"url": scenario.receiver.url}]}]}}
    scenario.call("POST", "/api/alerting/import",
                  {"datasourceUid": "prom", "files": [{"name": name, "content": json.dumps(content)} for name, content in files.items()]})


def set_up(scenario: AlertScenario, nodes: list[Node]) -> None:
    scenario.configure({"team": [{}]})
    scenario.call("POST", f"{ALERTMANAGER}/api/v2/silences", {
        "startsAt": "2020-01-01T00:00:00Z", "endsAt": "2099-01-01T00:00:00Z", "createdBy": "admin", "comment": "repair",
        "matchers": [{"name": "alertname", "value": "silenced"}]})
    without_data = threshold_rule("absent", noDataState="NoData")
    scenario.put_rules([without_data, *map(threshold_rule, ("steady", "silenced", "pulse"))])
    import_prometheus_files(scenario)
    for node in nodes:
        (node.folder / "provisioning/alerting/rules.yaml").write_text(RULE_FILE)


def silence_and_revoke(writer: Node, reader: Node, name: str) -> None:
    """The reader has cached both before the writer, which may be of the other release, changes them."""
    api = writer.api()
    tokens = f"/api/serviceaccounts/{api('POST', '/api/serviceaccounts', json={'name': name, 'role': 'Viewer'}).json()['id']}/tokens"
    token = api("POST", tokens, json={"name": name}).json()

    def state() -> str | int:
        response = ask(reader, {"Authorization": "Bearer " + token["key"]}, "GET", f"{V2}/alerts?filter=alertname=steady")
        return response.json()[0]["status"]["state"] if response.ok else response.status_code

    assert state() == "active"
    silence = api("POST", f"{V2}/silences", json=silence_of("steady")).json()["silenceID"]
    wait_until(lambda: state() == "suppressed", 5, "the silence applies", 0.1)
    assert api("DELETE", f"{V2}/silence/{silence}").ok
    wait_until(lambda: state() == "active", 5, "the silence ends", 0.1)
    assert api("DELETE", f"{tokens}/{token['id']}").ok
    wait_until(lambda: state() == 401, 5, "the token is refused", 0.1)


def test_an_upgrade_and_a_rollback_send_no_notification_and_lose_none(nodes, tmp_path):
    with Receiver(tmp_path) as receiver, NamingPrometheus() as source:
        source.set(steady=9, silenced=9, pulse=1, present=None)
        scenario = AlertScenario(nodes[0], receiver, prom=source.url)
        set_up(scenario, nodes)
        wait_until(lambda: all(notified(receiver, name) for name in STEADY), 90, "the alerts fire", 0.2)

        steps = [(node, binary) for binary in (BINARY, OLD, BINARY) for node in nodes]
        for count, (node, binary) in enumerate(steps, 1):  # the pulses change their state during each restart
            source.set(pulse=9 if count % 2 else 1, present=1 if count % 2 else None)
            restart(node, binary)
            import_prometheus_files(scenario)
            silence_and_revoke(nodes[-1], nodes[0], f"forward-{count}")
            silence_and_revoke(nodes[0], nodes[-1], f"back-{count}")
            wait_until(lambda count=count: all(len(notified(receiver, name)) >= count for name in PULSES), 90, f"pulse {count}", 0.2)
            assert {name: len(notified(receiver, name)) for name in STEADY} == dict.fromkeys(STEADY, 1), f"step {count}"
        assert not notified(receiver, "silenced")

        source.set(steady=None)
        wait_until(lambda: len(notified(receiver, "ImportedSteady")) == 2, 90, "an alert from before the upgrade resolves", 0.2)
        for name, count in {**dict.fromkeys(PULSES, len(steps)), "ImportedSteady": 2}.items():
            statuses, identities = zip(*notified(receiver, name))
            assert statuses == (("firing", "resolved") * count)[:count] and len(set(identities)) == 1, name
