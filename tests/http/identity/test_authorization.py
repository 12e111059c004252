"""Permissions depend on membership and on database rows. Being signed in or reusing a uid grants nothing."""
import json
from datetime import UTC, datetime, timedelta

import pytest
from apiclients.alertscenario import ALERTMANAGER, PROVISIONING, AlertScenario, threshold_rule
from apiclients.livesocket import LiveSocket, Refused
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus
from test_sharing import member
from test_trash import folder, person, save, signed_in

from node import PASSWORD
from apiclients.person import Person

pytestmark = pytest.mark.once_on("sqlite")

SILENCES, SILENCE = f"{ALERTMANAGER}/api/v2/silences", f"{ALERTMANAGER}/api/v2/silence/"


@pytest.fixture(scope="module")
def admin(node):
    return signed_in(node, "admin")


@pytest.fixture(scope="module")
def editor(node):
    return member(node, "Editor")


@pytest.fixture(scope="module")
def scenario(node, admin, tmp_path_factory):
    """The rules `acknowledged` and `reused` fire in a folder that editors do not see."""
    with ScriptedPrometheus() as source, Receiver(tmp_path_factory.mktemp("hook")) as receiver:
        source.set(acknowledged=9, reused=9)
        created = AlertScenario(node, receiver, prom=source.url)
        created.configure({"team": [{}]})
        admin("POST", "/api/folders/ops/permissions", {"items": []})
        folder(admin, "open")
        created.put_rules([threshold_rule(name, title=f"Private {name}") for name in ("acknowledged", "reused")])
        for name in ("acknowledged", "reused"):
            created.notified(f"Private {name}", 1)
        yield created


def silence(name, value, hours=1, **more):
    now = datetime.now(UTC)
    return {"matchers": [{"name": name, "value": value, **more}], "comment": "c", "startsAt": now.isoformat(),
            "endsAt": (now + timedelta(hours=hours)).isoformat()}


def test_a_user_has_no_access_to_an_organisation_that_they_are_not_in(node, admin):
    other = admin("POST", "/api/orgs", {"name": "Other"})["orgId"]
    number, outsider = person(node, admin, "outsider")
    admin("PUT", "/api/org/preferences", {"timezone": "Asia/Tokyo"})
    link = admin("POST", "/api/short-urls", {"path": "d/private"})["uid"]
    admin("POST", f"/api/orgs/{other}/users", {"loginOrEmail": "outsider", "role": "Viewer"})
    admin("PATCH", f"/api/org/users/{number}", {"role": "None"})
    browser = Person(node.url).sign_in("outsider", PASSWORD)
    with LiveSocket.of_person(browser).connect() as socket:
        admin("DELETE", f"/api/org/users/{number}")
        assert socket.wait_closed().code == 3011

    for method, path, body in [("GET", "/api/live/list", None), ("GET", "/api/query-history", None),
                               ("POST", "/api/short-urls", {"path": "d/x"}), ("GET", "/api/trash", None)]:
        outsider(method, path, body, 403, targetOrgId=1)
    assert "private" not in node.api("outsider", PASSWORD)("GET", f"/goto/{link}?targetOrgId=1").headers["Location"]
    assert "Tokyo" not in json.dumps([outsider("GET", path, targetOrgId=1) for path in ("/api/frontend/session", "/api/user/preferences")])
    with pytest.raises(Refused, match="403"):
        LiveSocket.of_person(browser, path="/api/live/ws?targetOrgId=1")
    outsider("GET", "/api/live/list", targetOrgId=other)


@pytest.mark.on_each_database
def test_a_silence_of_a_rule_needs_the_permission_on_its_folder(admin, editor, scenario):
    fingerprint = admin("GET", "/api/alerting/history", rule="acknowledged")["transitions"][0]["fingerprint"]
    alert = {"ruleUid": "acknowledged", "fingerprint": fingerprint, "comment": "Private"}
    hidden = admin("POST", "/api/alerting/acknowledge", alert)["silenceID"]
    general = admin("POST", SILENCES, silence("team", "db"), 202)["silenceID"]

    assert [one["id"] for one in editor("GET", SILENCES)] == [one["id"]
                                                              for one in editor("GET", "/api/alerting/as-of")["silences"]] == [general]
    editor("GET", SILENCE + hidden, status=403)
    editor("DELETE", SILENCE + hidden, status=403)
    editor("POST", SILENCES, {**silence("team", "db"), "id": hidden}, 403)
    editor("POST", SILENCES, silence("__alert_rule_uid__", "acknowledged"), 403)
    editor("POST", SILENCES, silence("__alert_rule_uid__", "ack.*", isRegex=True), 403)
    editor("DELETE", SILENCE + general)

    admin("POST", SILENCES, {**admin("GET", SILENCE + hidden), "endsAt": silence("", "", hours=2)["endsAt"]}, 202)
    assert "Private" not in json.dumps(editor("GET", SILENCES))

    for permission, status in [(1, 403), (2, 200)]:
        admin("POST", "/api/folders/ops/permissions", {"items": [{"role": "Editor", "permission": permission}]})
        editor("GET", SILENCE + hidden)
        editor("POST", "/api/alerting/acknowledge", alert, status)
        editor("DELETE", SILENCE + hidden, status=status)
    admin("POST", "/api/folders/ops/permissions", {"items": []})


def test_a_viewer_who_may_edit_a_folder_silences_its_rules_and_nothing_else(node, admin, scenario):
    number, viewer = person(node, admin, "night-shift")
    for earlier in admin("GET", SILENCES):
        admin("DELETE", SILENCE + earlier["id"])
    own = silence("__alert_rule_uid__", "acknowledged")
    general = admin("POST", SILENCES, silence("team", "db"), 202)["silenceID"]
    admin("POST", "/api/folders/open/permissions", {"items": [{"userId": number, "permission": 2}, {"role": "Editor", "permission": 2}]})
    for permission, may in [(1, False), (2, True)]:
        admin("POST", "/api/folders/ops/permissions", {"items": [{"userId": number, "permission": permission}]})
        [alert] = viewer("GET", f"{ALERTMANAGER}/api/v2/alerts", filter="__alert_rule_uid__=acknowledged", details="true")
        assert (alert["canSilence"], alert["acknowledged"], alert["measured"]) == (may, False, {"A": "9", "B": "9"})
        created = viewer("POST", SILENCES, own, 202 if may else 403)
        taken = viewer("POST", "/api/alerting/acknowledge", {"ruleUid": "acknowledged", "fingerprint": alert["fingerprint"]},
                       200 if may else 403)

    for refused in (silence("team", "db"), silence("__alert_rule_uid__", "ack.*", isRegex=True), silence("__alert_rule_uid__", "absent"),
                    {**own, "id": general}, {**silence("team", "db"), "id": created["silenceID"]}):
        viewer("POST", SILENCES, refused, 403)
    viewer("DELETE", SILENCE + general, status=403)
    listed = {one["id"]: one for one in viewer("GET", SILENCES, ruleMetadata="true", accesscontrol="true")}
    assert not listed[general]["accessControl"]["write"] and "metadata" not in listed[general]
    for each in (created["silenceID"], taken["silenceID"]):
        assert listed[each]["accessControl"]["write"] and listed[each]["metadata"]["rule_title"] == "Private acknowledged"
        viewer("DELETE", SILENCE + each)
    assert scenario.notified("Private acknowledged")[0]["alerts"][0]["silenceURL"].endswith("&matcher=__alert_rule_uid__%3Dacknowledged")
    admin("DELETE", SILENCE + general)
    admin("POST", "/api/folders/ops/permissions", {"items": []})


@pytest.mark.on_each_database
def test_reusing_the_uid_of_a_deleted_rule_exposes_nothing(admin, editor, scenario):
    rule = threshold_rule("reused", title="Mine", folderUID="open", isPaused=True)
    views = ["/api/alerting/history?rule=reused", "/api/v1/rules/history", "/api/alerting/explain?rule=reused", "/api/alerting/as-of",
             "/api/alerting/notifications", "/api/alerting/groups", "/api/annotations?alertUID=reused", "/api/alerting/trash",
             f"{ALERTMANAGER}/api/v2/alerts", "/api/prometheus/grafana/api/v1/rules"]

    def leaks():
        return [path for path in views if "Private" in json.dumps(editor("GET", path))]

    scenario.call("DELETE", f"{PROVISIONING}/alert-rules/reused")
    editor("POST", "/api/alerting/rules", {"rule": rule})
    assert leaks() == []
    wait_until(lambda: len(admin("GET", "/api/alerting/notifications", rule="reused")["notifications"]) == 2, 30, "it resolves")
    assert leaks() == []
    editor("GET", "/api/alerting/notifications/" + admin("GET", "/api/alerting/notifications", rule="reused")["notifications"][0]["nkey"],
           status=404)

    editor("DELETE", "/api/alerting/rules/reused")
    editor("DELETE", "/api/alerting/trash/reused")
    assert [one["title"] for one in admin("GET", "/api/alerting/trash")["rules"]] == ["Private reused"]
    admin("DELETE", "/api/alerting/trash/reused")
    editor("POST", "/api/alerting/rules", {"rule": rule})
    assert leaks() == []


def test_a_folder_with_the_uid_of_a_deleted_one_does_not_show_its_rules(admin, editor, scenario):
    folder(admin, "gone", [])
    admin("POST", f"{PROVISIONING}/alert-rules", threshold_rule("inside", folderUID="gone", isPaused=True), 201)
    admin("DELETE", "/api/folders/gone", forceDeleteRules="true")
    folder(editor, "gone")
    assert editor("GET", "/api/alerting/trash")["rules"] == []
    editor("POST", "/api/alerting/trash/inside/restore", {}, 403)


@pytest.mark.on_each_database
def test_many_hidden_annotations_do_not_hide_the_visible_ones(node, admin):
    folder(admin, "closed", [])
    for uid, folder_uid, count, time in [("shown", "", 2, 1000), ("secret", "closed", 600, 2000)]:
        save(admin, uid, folder_uid)
        for _ in range(count):
            admin("POST", "/api/annotations", {"dashboardUID": uid, "text": uid, "tags": ["deploy"], "time": time})
    assert [one["text"] for one in member(node, "Viewer")("GET", "/api/annotations", tags="deploy")] == ["shown"] * 2


def test_the_alertmanager_status_lists_the_nodes_but_restricts_their_addresses(node, admin, editor):
    status = admin("GET", f"{ALERTMANAGER}/api/v2/status")
    [peer] = status["cluster"]["peers"]
    assert str(node.port) in peer["address"]
    assert datetime.now(UTC) - datetime.fromisoformat(status["uptime"]) < timedelta(hours=1)
    assert editor("GET", f"{ALERTMANAGER}/api/v2/status")["cluster"]["peers"] == [{"name": peer["name"], "address": ""}]
