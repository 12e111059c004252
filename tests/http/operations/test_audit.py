"""The audit log records who changed what, and a guarded session can write only while its write window is open."""
import contextlib
import csv
import io
import json
import sqlite3
import time

import pytest
import requests
from apiclients.alertscenario import threshold_rule
from node import PASSWORD

pytestmark = pytest.mark.once_on("sqlite")


@pytest.fixture(scope="module")
def node(module_node):
    return module_node(instance_name="node-a")


@pytest.fixture(scope="module")
def admin(node):
    return node.api()


def events(admin, **wanted):
    response = admin("GET", "/api/audit", params=wanted)
    assert response.status_code == 200, response.text
    return response.json()["events"]


def newest(admin):
    return events(admin, limit=1)[0]


def session_of(node, user="admin", password=PASSWORD):
    token = requests.post(node.url + "/api/login/console", json={"user": user, "password": password}, timeout=30).json()["token"]
    headers = {"Authorization": f"Bearer {token}"}
    return lambda method, path, **options: requests.request(method, node.url + path, headers=headers, timeout=30, **options)


def test_the_lifecycle_of_an_object_is_recorded_with_differences(admin):
    admin("POST", "/api/folders", json={"uid": "life", "title": "Born"})
    admin("PUT", "/api/folders/life", json={"title": "Renamed", "version": 1})
    admin("DELETE", "/api/folders/life")

    deleted, renamed, created = events(admin, kind="folder", object="life")
    assert "before" not in created and created["after"]["title"] == "Born"
    assert (renamed["before"]["title"], renamed["after"]["title"]) == ("Born", "Renamed") and "uid" not in renamed["after"]
    assert deleted["before"]["uid"] == "life" and "after" not in deleted
    assert {key: renamed[key] for key in ("actor", "actorKind", "orgId", "node", "address", "action", "result", "status")} == {
        "actor": "admin", "actorKind": "user", "orgId": 1, "node": "node-a", "address": "127.0.0.1",
        "action": "PUT /api/folders/life", "result": "ok", "status": 200}


def test_a_save_records_its_versions_on_every_route(admin):
    save = {"dashboard": {"uid": "saved", "title": "Saved"}, "overwrite": True}
    admin("POST", "/api/dashboards/db", json=save)
    admin("POST", "/api/dashboards/import", json=save)
    admin("POST", "/api/dashboards/uid/saved/restore", json={"version": 1})
    recorded = events(admin, kind="dashboard", object="saved")
    assert [(one.get("before"), one["after"]["version"]) for one in recorded] == [({"version": 2}, 3), ({"version": 1}, 2), (None, 1)]

    assert admin("POST", "/api/dashboards/db", json={**save, "overwrite": False}).status_code == 412
    assert (newest(admin)["result"], newest(admin)["status"]) == ("failed", 412)


def test_a_source_has_one_key_and_its_secrets_are_not_recorded(admin):
    source = {"uid": "keyed", "name": "Keyed", "type": "prometheus", "access": "proxy", "url": "http://127.0.0.1:9",
              "jsonData": {"apiToken": "first-secret"}, "secureJsonData": {"basicAuthPassword": "second-secret"}}
    number = admin("POST", "/api/datasources", json=source).json()["id"]
    admin("PUT", f"/api/datasources/{number}", json={**source, "jsonData": {"link": "http://me:third-secret@127.0.0.1:9"}})
    admin("DELETE", "/api/datasources/name/Keyed")
    recorded = events(admin, kind="data-source", object="keyed")
    assert [one["result"] for one in recorded] == ["ok"] * 3
    assert recorded[1]["after"]["jsonData"] == {"link": "http://[hidden]@127.0.0.1:9"}
    assert "-secret" not in json.dumps(recorded)


@pytest.mark.on_each_database
def test_links_passwords_and_tokens_are_not_recorded(admin):
    admin("POST", "/api/dashboards/db", json={"dashboard": {"uid": "public", "title": "Public"}})
    link = admin("POST", "/api/dashboards/uid/public/public-dashboards", json={"isEnabled": True}).json()["accessToken"]
    snapshot = admin("POST", "/api/snapshots", json={"dashboard": {"title": "Shot"}}).json()
    admin("GET", f"/api/snapshots-delete/{snapshot['deleteKey']}")
    account = admin("POST", "/api/serviceaccounts", json={"name": "robot", "role": "Admin"}).json()["id"]
    token = admin("POST", f"/api/serviceaccounts/{account}/tokens", json={"name": "first"}).json()["key"]
    admin("POST", "/api/admin/users", json={"login": "secretive", "password": "of the secretive one"})

    recorded = events(admin, limit=6)
    assert [one["kind"] for one in recorded] == ["user", "service-account", "service-account", "snapshot", "snapshot", "public-dashboard"]
    assert recorded[0]["after"]["login"] == "secretive"
    assert not [secret
                for secret in (link, snapshot["key"], snapshot["deleteKey"], token, "of the secretive") if secret in json.dumps(recorded)]


@pytest.mark.on_each_database
def test_a_denied_user_is_recorded_and_cannot_read_the_log(node, admin):
    admin("POST", "/api/admin/users", json={"login": "viewer", "password": "of the viewer"})
    viewer = node.api("viewer", "of the viewer")
    assert viewer("POST", "/api/teams", json={"name": "Mine"}).status_code == 403
    (refused,) = events(admin, actor="viewer", result="failed")
    assert (refused["action"], refused["status"]) == ("POST /api/teams", 403) and "teams:create" in refused["message"]
    assert [viewer("GET", path).status_code for path in ("/api/audit", "/api/audit/export")] == [403, 403]


def test_reads_and_unauthenticated_requests_are_not_recorded(node, admin):
    before = newest(admin)
    admin("POST", "/api/dashboards/validate", json={"dashboard": "{}"})
    admin("POST", "/api/ds/query", json={"queries": []})
    admin("POST", "/api/no-such-route")
    requests.post(node.url + "/api/folders", json={"title": "Of a stranger"}, timeout=30)
    requests.get(node.url + "/logout", allow_redirects=False, timeout=30)
    assert newest(admin) == before


def test_a_sign_in_is_recorded_but_an_unknown_user_name_is_not(node, admin):
    for user, password in (("admin", PASSWORD), ("admin@localhost", "wrong"), ("a password by mistake", "wrong")):
        requests.post(node.url + "/login", json={"user": user, "password": password}, timeout=30)
    assert [(one["actor"], one["result"])
            for one in events(admin, kind="session", limit=3)] == [("", "failed"), ("admin", "failed"), ("admin", "ok")]


@pytest.mark.only_on("sqlite")
def test_a_worker_records_thirty_wrong_passwords_a_minute_and_every_correct_one(make_node):
    node = make_node(**{"server.worker_threads": "1"}).start()
    began = time.monotonic()
    for _ in range(35):
        assert requests.post(node.url + "/login", json={"user": "nobody", "password": "wrong"}, timeout=30).status_code == 401
    is_one_minute = time.monotonic() - began < 60
    assert requests.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, timeout=30).status_code == 200
    results = [one["result"] for one in events(node.api(), kind="session")]
    assert results[0] == "ok"
    assert results.count("failed") in ([30] if is_one_minute else range(30, 36))


def test_no_name_prevents_a_write_from_being_recorded(admin):
    for name in ("é🚀" * 400, "a%00b"):
        status = admin("DELETE", f"/api/folders/{name}").status_code
        assert status < 500 and (status == 400 or newest(admin)["status"] == status)


@pytest.mark.on_each_database
def test_the_log_is_paged_filtered_and_exported_in_full(admin):
    begin = newest(admin)
    for number in range(520):
        admin("POST", "/api/dashboards/db", json={"dashboard": {"uid": "often", "title": f"Often {number}"}, "overwrite": True})
    first = admin("GET", "/api/audit", params={"object": "often", "limit": 500}).json()
    rest = admin("GET", "/api/audit", params={"object": "often", "next": first["next"]}).json()
    assert [one["after"]["version"] for one in first["events"] + rest["events"]] == list(range(520, 0, -1)) and rest["next"] == 0
    assert events(admin, object="often", to=begin["time"] - 1) == [] and events(admin, object="often", **{"from": begin["time"]})
    assert all(each.pop("wording") for each in first["events"] + rest["events"])
    assert admin("GET", "/api/audit/export", params={"object": "often"}).json() == first["events"] + rest["events"]
    assert admin("GET", "/api/audit/export", params={"object": "nothing"}).json() == []
    assert len(admin("GET", "/api/audit/export", params={"object": "often", "format": "csv"}).text.splitlines()) == 521


def test_a_name_stays_text_in_a_spreadsheet(admin):
    admin("DELETE", '/api/folders/=SUM(1,"2")')
    text = admin("GET", "/api/audit/export", params={"format": "csv", "kind": "folder"}).content.decode("utf-8-sig")
    assert next(csv.DictReader(io.StringIO(text)))["object"] == '\'=SUM(1,"2")'


@pytest.mark.parametrize("query, message", [
    ("?from=yesterday", 'from: expected a whole number of 0 or more, got "yesterday"'),
    ("?query=" + "a+" * 21, "query: expected at most 20 words, got 21"),
    ("?result=good", 'result: expected ok, failed or unknown, got "good"'),
    ("/export?format=xls", 'format: expected csv or json, got "xls"')])
def test_an_invalid_filter_is_reported(admin, query, message):
    response = admin("GET", "/api/audit" + query)
    assert (response.status_code, response.json()["error"]) == (400, message)


def test_files_and_commands_are_recorded_too(make_node):
    node = make_node()
    folder = node.folder / "provisioning" / "dashboards"
    folder.mkdir(parents=True)
    (folder / "all.yaml").write_text(f"apiVersion: 1\nproviders: [{{name: all, options: {{path: '{folder}'}}}}]")
    (folder / "one.json").write_text('{"uid": "filed", "title": "Filed"}')
    node.start()
    assert node.run("admin", "reset-password", stdin="another password\n").returncode == 0
    recorded = events(node.api("admin", "another password"))
    assert [(one["actorKind"], one["kind"], one["object"]) for one in recorded] == [
        ("command-line", "user", "admin"), ("provisioning", "provisioning", ""), ("provisioning", "dashboard", "filed")]


@pytest.mark.on_each_database
def test_a_guarded_session_writes_only_with_a_reason(node, admin):
    session = session_of(node)
    assert session("GET", "/api/user/write-window").json() == {"isGuarded": False, "remainingMs": 0}
    assert session("DELETE", "/api/user/write-window").json() == {"isGuarded": True, "remainingMs": 0}
    refused = session("POST", "/api/teams", json={"name": "Guarded"})
    assert (refused.status_code, refused.json()["messageId"]) == (403, "session.readOnly")
    assert session("POST", "/api/dashboards/db", json={"dashboard": {"title": "Guarded"}}).status_code == 403
    assert session("POST", "/api/dashboards/validate", json={"dashboard": '{"title": "Asked"}'}).status_code == 200
    assert session("PUT", "/api/user/write-window", json={"reason": " "}).json()["error"] == "reason: expected 1 to 500 characters, got 0"

    assert 890_000 < session("PUT", "/api/user/write-window", json={"reason": "INC-7"}).json()["remainingMs"] <= 900_000
    assert session("POST", "/api/teams", json={"name": "Guarded"}).status_code == 200
    assert newest(admin)["reason"] == "INC-7"

    session("DELETE", "/api/user/write-window")
    assert session("POST", "/api/teams", json={"name": "Closed"}).status_code == 403
    assert session("POST", "/api/login/console/logout").status_code == 200
    assert admin("DELETE", "/api/user/write-window").json()["messageId"] == "session.needed"


def names(admin, count=1, **wanted):
    return [(one.get("objectName"), one.get("relatedName")) for one in reversed(events(admin, limit=count, **wanted))]


def test_a_user_is_found_by_name_also_after_the_deletion(admin):
    user = admin("POST", "/api/admin/users", json={"login": "night-shift", "name": "Nights", "password": PASSWORD}).json()["id"]
    team = admin("POST", "/api/teams", json={"name": "Überwachung"}).json()["teamId"]
    admin("PATCH", f"/api/org/users/{user}", json={"role": "Editor"})
    admin("POST", f"/api/teams/{team}/members", json={"userId": user})
    admin("DELETE", f"/api/teams/{team}/members/{user}")
    admin("PUT", f"/api/teams/{team}", json={"name": "Monitoring"})
    admin("DELETE", f"/api/admin/users/{user}")

    alone, member = ("night-shift", None), ("Überwachung", "night-shift")
    assert names(admin, 9, query="NIGHT-sh") == [alone, ("night-shift", "Main Org."), member, member, alone]
    assert names(admin, 9, query="admin monitoring") == [("Überwachung", "Monitoring")]
    assert names(admin, 9, query="night%shift") == [] and newest(admin)["orgName"] == "Main Org."
    assert len(admin("GET", "/api/audit/export", params={"query": "night-shift"}).json()) == 5


def test_a_restored_folder_and_a_rule_group_have_their_own_keys(admin):
    folder = admin("POST", "/api/folders", json={"uid": "binned", "title": "Binned"}).json()["id"]
    admin("POST", "/api/datasources", json={"uid": "prom", "name": "Named", "type": "testdata", "access": "proxy"})
    admin("PUT", "/api/v1/provisioning/folder/binned/rule-groups/Disks",
          json={"interval": 60, "rules": [threshold_rule("full", folderUID="binned", ruleGroup="Disks", title="Disk full", isPaused=True)]})
    admin("DELETE", "/api/ruler/grafana/api/v1/rules/binned/Disks")
    assert names(admin, 9, kind="rule-group", object="binned/Disks") == [("Disks", "Binned")] * 2
    admin("DELETE", "/api/folders/binned")
    admin("POST", f"/api/trash/folders/{folder}/restore", json={})
    assert names(admin, 9, kind="folder", object="binned") == [("Binned", None)] * 3
    admin("DELETE", "/api/folders/binned")
    admin("DELETE", f"/api/trash/folders/{folder}")
    assert names(admin, 9, kind="folder", object="binned") == [("Binned", None)] * 5


def test_tokens_permissions_contact_points_and_rejected_writes_have_names(admin):
    account = admin("POST", "/api/serviceaccounts", json={"name": "Deploy"}).json()["id"]
    token = admin("POST", f"/api/serviceaccounts/{account}/tokens", json={"name": "ci"}).json()["id"]
    admin("DELETE", f"/api/serviceaccounts/{account}/tokens/{token}")
    admin("POST", "/api/dashboards/db", json={"dashboard": {"uid": "named", "title": "Latency"}})
    admin("POST", "/api/dashboards/db", json={"dashboard": {"uid": "named", "title": "Refused"}})
    admin("POST", "/api/access-control/dashboards/named/builtInRoles/Viewer", json={"permission": "Edit"})
    admin("DELETE", "/api/dashboards/uid/named")
    admin("POST", "/api/v1/provisioning/contact-points",
          json={"uid": "mail", "name": "Mail", "type": "email", "settings": {"addresses": "a@example.com"}})
    admin("DELETE", "/api/v1/provisioning/contact-points/mail")
    admin("POST", "/api/serviceaccounts", json={"name": "Deploy"})
    assert names(admin, 10) == [("Deploy", None), ("Deploy", "ci"), ("Deploy", "ci"), ("Latency", None), ("Refused", None),
                                ("Latency", "Viewer"),
                                ("Latency", None), ("Mail", None), ("Mail", None), ("Deploy", None)]


@pytest.mark.only_on("sqlite")
def test_events_of_an_older_node_are_found_by_the_current_name(node, admin):
    user = admin("POST", "/api/admin/users", json={"login": "of-old", "password": PASSWORD}).json()["id"]
    admin("POST", f"/api/admin/users/{user}/disable")
    with contextlib.closing(sqlite3.connect(next((node.folder / "data").glob("*.db")))) as database, database:
        database.execute("UPDATE audit_event SET object_name = '' WHERE object_name = 'of-old'")
    assert names(admin, 9, query="of-old") == [("of-old", None)] * 2
