"""The simulation of an outage, and test messages from each node, at one node. tests/app/test_alerting.py has them at three."""
import socket

import pytest

from alertscene import AlertScene, threshold_rule
from mailbox import Mailbox
from node import PASSWORD
from ports import free_port, wait_until
from receiver import Receiver


@pytest.fixture(scope="module")
def scene(module_node, tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("receiver")) as receiver:
        nobody = f"http://127.0.0.1:{free_port()}"
        made = AlertScene(module_node(instance_name="only"), receiver, prom=nobody)
        made.configure({"ops": [{"username": "u", "password": "a-secret"}, {"url": nobody}]})
        made.put_rules([threshold_rule("cpu", isPaused=True)])
        yield made


def test_without_its_only_node_nobody_holds_a_rule(scene):
    wait_until(lambda: scene.call("GET", "/api/alerting/shards")["groups"][0]["node"], 30, "a holder", 0.2)
    assert scene.call("GET", "/api/alerting/simulate")["groups"] == []
    outage = scene.call("GET", "/api/alerting/simulate", down="only")
    assert outage["nodes"] == [
        {"name": "only", "down": True, "sends": False, "shardsBefore": 64, "shardsAfter": 0, "rulesBefore": 1, "rulesAfter": 0}]
    assert [(each["group"], each["from"], each["to"]) for each in outage["groups"]] == [("all", "only", "")]


def test_a_test_uses_the_stored_secret_and_says_what_failed(scene):
    assert scene.call("POST", "/api/alerting/integrations/ops-0/test")["nodes"] == [{"name": "only", "status": "OK", "message": ""}]
    [message] = scene.receiver.requests()
    assert message["body"]["commonLabels"]["node"] == "only"
    assert "Basic dTphLXNlY3JldA==" in message["headers"].values()
    [failed] = scene.call("POST", "/api/alerting/integrations/ops-1/test")["nodes"]
    assert failed["status"] == "ERROR" and failed["message"]


def test_reach_connects_within_the_guard_and_sends_nothing(scene):
    def reach(kind, **settings):
        point = scene.call("POST", "/api/v1/provisioning/contact-points", {"name": "reached", "type": kind, "settings": settings})
        return scene.api("GET", f"/api/alerting/integrations/{point['uid']}/reach")

    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.settimeout(30)
        [well] = reach("webhook", url=f"http://127.0.0.1:{listener.getsockname()[1]}/hook").json()["nodes"]
        assert (well["status"], well["ms"] > 0) == ("OK", True)
        with listener.accept()[0] as connection:
            connection.settimeout(30)
            assert connection.recv(1) == b""
    closed = f"127.0.0.1:{free_port()}"
    for url, reason in ((f"http://{closed}", f": {closed}: connection refused"), (scene.node.url, "")):  # the guard refuses its own port
        [failed] = reach("webhook", url=url).json()["nodes"]
        assert (failed["status"], failed["message"]) == ("ERROR", "The receiver could not be reached" + reason)
    [off] = reach("email", addresses="ops@example.org").json()["nodes"]
    assert off["status"] == "ERROR" and "smtp" in off["message"].lower()


def test_reach_greets_the_mail_server_and_sends_nothing(make_node):
    def reach(node):
        return node.api()("GET", "/api/alerting/integrations/mail/reach").json()["nodes"][0]

    point = {"uid": "mail", "name": "mail", "type": "email", "settings": {"addresses": "ops@example.org"}}
    with Mailbox() as mailbox:
        node = make_node(**mailbox.settings()).start()
        node.api()("POST", "/api/v1/provisioning/contact-points", json=point).raise_for_status()
        assert (reach(node)["status"], mailbox.messages) == ("OK", [])
    assert reach(node)["status"] == "ERROR" and reach(node)["message"].startswith("the mail server cannot be reached")


def test_what_is_not_there_is_named(scene):
    refused = scene.api("GET", "/api/alerting/simulate", params={"down": "other"})
    assert (refused.status_code, refused.json()["message"]) == (400, 'down: expected one of only, got "other"')
    assert scene.api("POST", "/api/alerting/integrations/none/test").status_code == 404


def test_a_viewer_may_do_neither(scene):
    scene.call("POST", "/api/admin/users", {"login": "kim", "password": PASSWORD})
    viewer = scene.node.api("kim")
    assert viewer("GET", "/api/alerting/simulate").status_code == 403
    assert viewer("POST", "/api/alerting/integrations/ops-0/test").status_code == 403
    assert viewer("GET", "/api/alerting/integrations/ops-0/reach").status_code == 403
