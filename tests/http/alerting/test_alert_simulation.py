"""Outage simulation and per-node test notifications on a single node. tests/app/test_alerting.py covers three nodes."""
import socket

import pytest

from apiclients.alertscenario import AlertScenario, threshold_rule
from mockservices.mailbox import Mailbox
from node import PASSWORD
from ports import free_port, wait_until
from receiver import Receiver

pytestmark = pytest.mark.once_on("sqlite")


@pytest.fixture(scope="module")
def scenario(module_node, tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("receiver")) as receiver:
        nobody = f"http://127.0.0.1:{free_port()}"
        created = AlertScenario(module_node(instance_name="only"), receiver, prom=nobody)
        created.configure({"ops": [{"username": "u", "password": "a-secret"}, {"url": nobody}]})
        created.put_rules([threshold_rule("cpu", isPaused=True)])
        yield created


def test_a_rule_has_no_owner_without_the_only_node(scenario):
    wait_until(lambda: scenario.call("GET", "/api/alerting/shards")["groups"][0]["node"], 30, "a holder", 0.2)
    assert scenario.call("GET", "/api/alerting/simulate")["groups"] == []
    outage = scenario.call("GET", "/api/alerting/simulate", down="only")
    assert outage["nodes"] == [
        {"name": "only", "down": True, "sends": False, "shardsBefore": 64, "shardsAfter": 0, "rulesBefore": 1, "rulesAfter": 0}]
    assert [(each["group"], each["from"], each["to"]) for each in outage["groups"]] == [("all", "only", "")]


def test_a_test_notification_uses_the_stored_secret_and_reports_what_failed(scenario):
    assert scenario.call("POST", "/api/alerting/integrations/ops-0/test")["nodes"] == [{"name": "only", "status": "OK", "message": ""}]
    [message] = scenario.receiver.requests()
    assert message["body"]["commonLabels"]["node"] == "only"
    assert "Basic dTphLXNlY3JldA==" in message["headers"].values()
    [failed] = scenario.call("POST", "/api/alerting/integrations/ops-1/test")["nodes"]
    assert failed["status"] == "ERROR" and failed["message"]


def test_the_connectivity_check_obeys_the_address_guard_and_sends_nothing(scenario):
    def connectivity(kind, **settings):
        point = scenario.call("POST", "/api/v1/provisioning/contact-points", {"name": "reached", "type": kind, "settings": settings})
        return scenario.api("GET", f"/api/alerting/integrations/{point['uid']}/connectivity")

    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(30)
        [well] = connectivity("webhook", url=f"http://127.0.0.1:{listener.getsockname()[1]}/hook").json()["nodes"]
        assert (well["status"], well["ms"] > 0) == ("OK", True)
        with listener.accept()[0] as connection:
            connection.settimeout(30)
            assert connection.recv(1) == b""
    closed = f"127.0.0.1:{free_port()}"
    # the address guard blocks the node's own port
    for url, reason in ((f"http://{closed}", f": {closed}: connection refused"), (scenario.node.url, "")):
        [failed] = connectivity("webhook", url=url).json()["nodes"]
        assert (failed["status"], failed["message"]) == ("ERROR", "The receiver could not be reached" + reason)
    [off] = connectivity("email", addresses="ops@example.org").json()["nodes"]
    assert off["status"] == "ERROR" and "smtp" in off["message"].lower()


def test_the_connectivity_check_greets_the_mail_server_and_sends_nothing(make_node):
    def connectivity(node):
        return node.api()("GET", "/api/alerting/integrations/mail/connectivity").json()["nodes"][0]

    point = {"uid": "mail", "name": "mail", "type": "email", "settings": {"addresses": "ops@example.org"}}
    with Mailbox() as mailbox:
        node = make_node(**mailbox.settings()).start()
        node.api()("POST", "/api/v1/provisioning/contact-points", json=point).raise_for_status()
        assert (connectivity(node)["status"], mailbox.messages) == ("OK", [])
    assert connectivity(node)["status"] == "ERROR" and connectivity(node)["message"].startswith("the mail server cannot be reached")


def test_unknown_names_are_reported(scenario):
    refused = scenario.api("GET", "/api/alerting/simulate", params={"down": "other"})
    assert (refused.status_code, refused.json()["message"]) == (400, 'down: expected one of only, got "other"')
    assert scenario.api("POST", "/api/alerting/integrations/none/test").status_code == 404


def test_a_viewer_may_do_neither(scenario):
    scenario.call("POST", "/api/admin/users", {"login": "kim", "password": PASSWORD})
    viewer = scenario.node.api("kim")
    assert viewer("GET", "/api/alerting/simulate").status_code == 403
    assert viewer("POST", "/api/alerting/integrations/ops-0/test").status_code == 403
    assert viewer("GET", "/api/alerting/integrations/ops-0/connectivity").status_code == 403
