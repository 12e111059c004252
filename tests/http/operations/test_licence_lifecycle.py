"""A licence from preview to expiry, and after the host is renamed."""
import contextlib
import json
import sqlite3
import subprocess

import pytest

from apiclients.alertscenario import AlertScenario, threshold_rule
from sampledata.licences import KEY, PROGRAM, issue
from node import Node
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus

OLD, NEW, DAY = "http://old.example/", "http://new.example/", 86_400


def get(node, what):
    return node.api()("GET", f"/api/licensing/{what}")


def post(node, what, token):
    return node.api()("POST", f"/api/licensing/{what}", json={"token": token})


def warning_kinds(node):
    return {each["kind"] for each in node.api()("GET", "/api/cluster").json()["findings"] if each["kind"].startswith("licence")}


def rename(node, url):
    node.stop()
    node.settings["server.root_url"] = url
    return get(node.start(), "token").json()


def vendor_response(request, *words):
    return subprocess.run([PROGRAM, "reissue", "--key", KEY, *words], input=request, capture_output=True, text=True, timeout=60)


def test_a_preview_changes_nothing(make_node):
    node = make_node(**{"server.root_url": OLD}).start()
    first = issue(OLD, days=365)
    seen = post(node, "token/preview", first).json()
    assert seen["isAccepted"] and seen["present"]["state"] == "none" and seen["offered"]["features"] == ["usage-history", "reports"]
    assert get(node, "history").json()["events"] == [] and node.api()("GET", "/api/audit?kind=licence").json()["events"] == []
    assert get(node, "usage").json()["messageId"] == "licence.needed"

    assert post(node, "token", first).json()["daysLeft"] == 365
    assert post(node, "token/preview", first).json()["changes"] == []
    assert {"company", "exp"} <= set(post(node, "token/preview", issue(OLD, customer="Other")).json()["changes"])
    foreign = post(node, "token/preview", issue(NEW)).json()
    assert not foreign["isAccepted"] and "is for http://new.example/" in foreign["refusal"]
    assert post(node, "token/preview", first[:-5]).status_code == 400

    def counted():
        return next(job for job in node.api()("GET", "/api/cluster").json()["jobs"] if job["name"] == "active-users")["result"]

    assert node.api()("POST", "/api/cluster/jobs/active-users/run").status_code == 202
    wait_until(lambda: counted() == "done", 20, "the job")
    assert get(node, "usage").json()["days"][-1]["activeUsers"] == 1


@pytest.mark.once_on("sqlite")
def test_a_renamed_host_keeps_its_licence_until_the_response_arrives(make_node):
    node = make_node(**{"server.root_url": OLD}).start()
    token = issue(OLD, days=365, customer="Büro")
    (node.folder / "data/license.jwt").write_text(token)
    wait_until(lambda: get(node, "check").json(), 20, "the licence of the file")
    first = rename(node, "http://between.example/")
    assert (first["state"], first["daysLeft"]) == ("valid", 30) and "changed from old.example" in first["message"]
    assert rename(node, NEW)["graceUntil"] == first["graceUntil"]
    wait_until(lambda: warning_kinds(node) == {"licence-renamed"}, 30, "the finding")

    request = get(node, "request").text
    assert token.split(".")[2] not in request and json.loads(request)["for"] == NEW
    assert "Büro" in subprocess.run([PROGRAM, "show"], input=request, capture_output=True, text=True, timeout=60).stdout
    assert "was modified" in vendor_response(request.replace("new.example", "else.example")).stderr
    now = post(node, "token", vendor_response(request).stdout).json()
    assert (now["sub"], now["company"], now["exp"]) == (NEW, "Büro", first["exp"]) and "graceUntil" not in now
    assert post(node, "token", vendor_response(get(node, "request").text, "--days", "10").stdout).json()["exp"] == first["exp"] + 10 * DAY
    assert [each["act"] for each in get(node, "history").json()["events"]] == ["installed", "installed", "renamed", "installed"]

    assert node.api()("DELETE", "/api/licensing/token", json={"instance": NEW}).status_code == 202
    request = get(node, "request").text
    assert "--days" in vendor_response(request).stderr and "--customer" in vendor_response(request, "--days", "5").stderr
    assert "Not a valid request file" in vendor_response("[]").stderr
    assert post(node, "token", vendor_response(request, "--days", "5", "--customer", "First").stdout).json()["daysLeft"] == 5
    wait_until(lambda: warning_kinds(node) == {"licence-ends"}, 30, "the warning")


@pytest.mark.only_on("postgres", "mysql")
def test_nodes_that_differ_are_reported(make_node):
    one = make_node(**{"server.root_url": OLD, "instance_name": "one"}).start()
    other = Node(settings={key: one.settings[key] for key in ("database.url", "server.root_url")} | {"instance_name": "other"})

    def node_states():
        return [(each["name"], each["state"], each["agreement"]) for each in get(one, "nodes").json()["nodes"]]

    try:
        other.start()
        assert post(one, "token", issue(OLD, days=365)).ok
        wait_until(lambda: node_states() == [("one", "valid", "same"), ("other", "valid", "same")], 30, "both have it")
        assert warning_kinds(one) == set()
        rename(other, NEW)
        wait_until(lambda: node_states()[1][2] == "differs" and "licence-differs" in warning_kinds(one), 40, "the difference")
    finally:
        other.remove()


@pytest.mark.only_on("sqlite")
def test_an_expired_licence_stops_neither_dashboards_nor_alerts(make_node, tmp_path):
    node = make_node(**{"server.root_url": OLD}).start()
    node.stop()
    with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db")) as database, database:
        database.execute("UPDATE licence SET token = ?", [issue(OLD, begin="2020-01-01")])
    assert get(node.start(), "token").json()["state"] == "expired" and get(node, "usage").status_code == 403
    with ScriptedPrometheus() as source, Receiver(tmp_path / "receiver") as receiver:
        source.set(hot=10)
        scenario = AlertScenario(node, receiver, prom=source.url)
        scenario.configure({"all": [{}]})
        scenario.put_rules([threshold_rule("hot")])
        panel = {"id": 1, "type": "text", "options": {"content": "still shown"}}
        scenario.call("POST", "/api/dashboards/db", {"dashboard": {"uid": "kept", "title": "Kept", "panels": [panel]}})
        assert "still shown" in node.api()("POST", "/api/dashboards/uid/kept/view", json={}).text
        assert scenario.notified("hot", 1)[0]["status"] == "firing"
    wait_until(lambda: warning_kinds(node) == {"licence-invalid"}, 30, "the finding")
    assert node.api()("GET", "/api/cluster").json()["health"] == "ok"
    assert node.api()("GET", "/api/audit?kind=dashboard").json()["events"]
