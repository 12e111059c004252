"""A repeated `import-database` reports every difference, and `--update` follows those that only Grafana made."""
import base64
import contextlib
import pathlib
import sqlite3

import pytest
import requests
from sampledata.grafanadatabase import LONG_AGO, token_of
from test_database_import import RULE, counts, dashboard, folder, open_to_all, paused, report_of, source_at, visible_to

from ports import free_port, wait_until
from processes import Process

on_sqlite = pytest.mark.only_on("sqlite")
TOKEN, TOKEN_HASH = token_of("a" * 32)
SILENCES = "/api/alertmanager/grafana/api/v2/silences"


class Switch:
    """A node that has imported a small Grafana once. The rows of each table are numbered from 1, in this order."""

    def __init__(self, node, place):
        self.node, self.api = node, node.api()
        self.source = source = source_at(place, True)
        source.add("migration_log", migration_id="dashboard permissions", success=True, timestamp=LONG_AGO)
        for login, role in ("ana", "Admin"), ("bo", "Editor"), ("cy", "Viewer"):
            source.user(login, {1: role}, f"password of {login}")
        source.add("api_key", org_id=1, name="ci", key=TOKEN_HASH,
                   service_account_id=source.user("sa-robot", {1: "Editor"}, is_service_account=True))
        source.add("team_member", org_id=1, team_id=source.add("team", org_id=1, name="Ops", created=LONG_AGO), user_id=2, permission=0)
        folder(source, "open"), folder(source, "closed")
        open_to_all(source, "folders", "open")
        dashboard(source, "first", 1), dashboard(source, "second", 1)
        source.add("library_element", org_id=1, folder_id=1, uid="lib", name="Shared", kind=1, model={"type": "text"})
        source.add("data_source", org_id=1, uid="prom", name="P", type="prometheus", access="proxy", url="http://127.0.0.1:1",
                   secure_json_data={"basicAuthPassword": source.encrypt("first secret")})
        for uid in "disk", "load":
            source.add("alert_rule", **RULE, uid=uid, title=uid, namespace_uid="open")
        self.run("--activate-rules")

    def run(self, *flags):
        """Imports, and returns the differences: (kind, name) -> where it changed, with + if it was followed."""
        self.report = report_of(self.node, self.source.commit() if self.source.statements else self.source, "--apply", *flags)
        return {(each["kind"], each["name"]): each["changed"] + "+" * each.get("updated", False)
                for each in self.report["notes"] if "changed" in each}

    def user(self, login):
        return self.api("GET", "/api/users/lookup", params={"loginOrEmail": login}).json()

    def roles(self):
        return {each["login"]: each["role"] for each in self.api("GET", "/api/org/users").json()}

    def title(self, uid):
        return self.api("GET", f"/api/dashboards/uid/{uid}").json().get("dashboard", {}).get("title")

    def token_works(self):
        return requests.get(self.node.url + "/api/folders", headers={"Authorization": f"Bearer {TOKEN}"}, timeout=60).ok


@pytest.fixture
def switch(make_node, tmp_path):
    return Switch(make_node().start(), tmp_path)


def test_a_user_who_was_deleted_here_never_returns(switch):
    assert switch.api("DELETE", f"/api/admin/users/{switch.user('ana')['id']}").ok
    for flags in (["--activate-rules"], ["--update"], []):
        switch.run(*flags)
        assert "id" not in switch.user("ana")


def test_changes_in_grafana_are_reported_and_followed_only_on_request(switch):
    source = switch.source
    assert switch.run() == {} and switch.token_works()
    source.change("user", 1, is_disabled=True).change("org_user", 2, role="Viewer").change("user", 3).change("api_key", 1, is_revoked=True)
    source.change("team_member", 1).change("dashboard", 3, title="Edited").change("dashboard", 4).change("alert_rule", 1)
    source.change("library_element", 1, name="Renamed").change("dashboard", 1, title="Public")
    source.change("data_source", 1, url="http://127.0.0.1:2", secure_json_data={"basicAuthPassword": source.encrypt("second secret")})
    changed = {("user", "ana"), ("user", "bo"), ("deleted user", "cy"), ("token", "ci"), ("team member", "bo in Ops"), ("folder", "Public"),
               ("dashboard", "Edited"), ("dashboard", "second"), ("alert rule", "disk"), ("library panel", "Renamed"), ("data source", "P")}

    assert switch.run() == dict.fromkeys(changed, "grafana")
    assert not switch.user("ana")["isDisabled"] and switch.title("first") == "first" and switch.token_works()

    assert switch.run("--update") == dict.fromkeys(changed, "grafana+") and "second secret" not in str(switch.report)
    assert switch.user("ana")["isDisabled"] and switch.user("cy")["isDisabled"] and switch.roles()["bo"] == "Viewer"
    assert (switch.title("first"), switch.title("second"), paused(switch.node)) == ("Edited", None, {"disk": True, "load": False})
    assert switch.api("GET", "/api/teams/1/members").json() == []
    assert switch.api("GET", "/api/datasources/uid/prom").json()["url"] == "http://127.0.0.1:2"
    wait_until(lambda: not switch.token_works(), 20, "the token is revoked")
    assert switch.run("--update") == {}


@on_sqlite
def test_what_changed_here_is_kept_and_nothing_revoked_returns(switch):
    api, source = switch.api, switch.source
    assert api("POST", "/api/dashboards/db",
               json={"dashboard": {"uid": "first", "title": "Ours"}, "folderUid": "open", "overwrite": True}).ok
    for path in (f"admin/users/{switch.user('cy')['id']}", f"teams/1/members/{switch.user('bo')['id']}", "dashboards/uid/second",
                 "v1/provisioning/alert-rules/load", "datasources/uid/prom"):
        assert api("DELETE", "/api/" + path).ok, path
    assert api("POST", f"/api/admin/users/{switch.user('ana')['id']}/disable").ok
    assert api("PATCH", f"/api/org/users/{switch.user('bo')['id']}", json={"role": "Viewer"}).ok
    source.change("dashboard", 3, title="Theirs").change("org_user", 2, role="Admin").change("user", 1, is_disabled=True)
    assert switch.run("--update") == {("dashboard", "Theirs"): "both", ("user", "bo"): "both", ("team member", "bo in Ops"): "here"}
    source.change("user", 1, is_disabled=False)

    assert switch.run("--update")["user", "ana"] == "both"
    assert not any(new for new, _, _ in counts(switch.report).values())
    assert switch.title("first") == "Ours" and switch.user("ana")["isDisabled"]
    assert switch.roles() == {"admin": "Admin", "ana": "Admin", "bo": "Viewer"} and api("GET", "/api/teams/1/members").json() == []


@on_sqlite
def test_a_dashboard_moves_with_its_permissions(switch):
    assert "first" in visible_to(switch.node, "cy", "password of cy")
    switch.source.change("dashboard", 3, folder_id=0).change("dashboard", 4, folder_id=2)
    assert set(switch.run("--update").values()) == {"grafana+"}
    wait_until(lambda: visible_to(switch.node, "cy", "password of cy") == {"open"}, 20, "both are hidden")


@on_sqlite
def test_an_unreadable_row_is_no_deletion(switch):
    source = switch.source
    source.change("dashboard", 3, data="{not json").change("alert_rule", 1, data="{not json").change("org_user", 2, role="?")
    source.change("user", 3, login="", email="").change("data_source", 1, json_data="{not json").change("api_key", 1, key="?")
    source.statements.append("DROP TABLE team_member")
    assert switch.run("--update") == {}


@on_sqlite
def test_the_last_administrator_is_kept(switch):
    switch.source.change("user", 1, is_admin=True)
    switch.run("--update")
    assert switch.api("PUT", "/api/admin/users/1/permissions", json={"isGrafanaAdmin": False}).ok
    switch.source.change("user", 1)
    assert switch.run("--update") == {("deleted user", "ana"): "grafana"} and "the last administrator is kept" in str(switch.report)


@on_sqlite
def test_after_an_import_by_an_earlier_release_only_access_is_revoked(switch):
    with contextlib.closing(sqlite3.connect(switch.node.folder / "data/metrics-dashboard.db", timeout=20)) as ours, ours:
        ours.execute("DELETE FROM import_record")
    assert switch.api("DELETE", f"/api/admin/users/{switch.user('cy')['id']}").ok
    switch.source.change("user", 2, is_disabled=True).change("dashboard", 3, title="Edited")
    assert switch.run("--update") == {("user", "bo"): "grafana+", ("dashboard", "Edited"): "unknown"}
    switch.source.change("dashboard", 4, title="Later")
    assert switch.run("--update") == {("dashboard", "Edited"): "unknown", ("dashboard", "Later"): "grafana+"}
    assert "cy" not in switch.roles()


def snapshot_of_alertmanager(place: pathlib.Path, silence: dict) -> str:
    """What a real Alertmanager stores for the silence, encoded as in Grafana's table kv_store."""
    (place / "alertmanager.yml").write_text("route: {receiver: none}\nreceivers: [{name: none}]")
    address = f"127.0.0.1:{free_port()}"
    process = Process(["prometheus-alertmanager", f"--config.file={place}/alertmanager.yml", f"--storage.path={place}",
                       f"--web.listen-address={address}", "--cluster.listen-address=", "--data.maintenance-interval=100ms"],
                      place / "alertmanager.log").start()
    snapshot = place / "silences"
    try:
        wait_until(lambda: "Listening on" in process.text(), 60, "Alertmanager")
        requests.post(f"http://{address}/api/v2/silences", json=silence, timeout=30).raise_for_status()
        # It serves requests before it handles SIGTERM, so its last snapshot cannot be relied on.
        wait_until(lambda: snapshot.exists() and snapshot.stat().st_size > 0, 60, "a snapshot with the silence")
    finally:
        process.stop()
    return base64.b64encode(snapshot.read_bytes()).decode()


def test_a_first_import_brings_what_people_use_daily(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, True)
    ana, board = source.user("ana", {1: "Admin"}, "password of ana"), dashboard(source, "board", version=7)
    for number in 5, 6, 7:
        source.add("dashboard_version", dashboard_id=board, version=number, created=LONG_AGO, created_by=ana, message=f"Save {number}",
                   data={"title": f"Version {number}"})
    source.add("annotation", org_id=1, dashboard_id=board, user_id=ana, text="Deploy", tags=["release"], epoch=1000, epoch_end=2000)
    source.add("annotation", org_id=1, alert_id=3, epoch=1000)
    source.add("star", user_id=ana, dashboard_id=board)
    source.add("preferences", org_id=1, user_id=ana, home_dashboard_id=board, theme="light", timezone="Europe/Berlin")
    source.add("dashboard_public", uid="link", org_id=1, dashboard_uid="board", access_token="ab" * 16, is_enabled=True)
    source.add("ngalert_configuration", org_id=1, send_alerts_to=2)
    source.add("role", org_id=1, name="custom")
    source.statements.append('CREATE TABLE "star_of_plugin" (id INTEGER); INSERT INTO "star_of_plugin" VALUES (1)')
    silence = {"startsAt": "2039-03-01T08:00:00.000Z", "endsAt": "2039-03-01T09:00:00.250Z", "createdBy": "ana", "comment": "Umzug ü",
               "matchers": [{"name": "env", "value": "a|b", "isRegex": True, "isEqual": False},
                            {"name": "job", "value": "db", "isRegex": False, "isEqual": True}]}
    source.add("kv_store", org_id=1, namespace="alertmanager", key="silences", value=snapshot_of_alertmanager(tmp_path, silence))
    preview, report = report_of(node, source.commit()), report_of(node, source, "--apply")
    assert preview == report | {"applied": False}
    assert [each["name"] for each in report["notes"] if each["kind"] == "table"] == ["star_of_plugin"]
    assert not any(new for new, _, _ in counts(report_of(node, source, "--apply", "--update")).values())

    def get(path):
        return node.api("ana", "password of ana")("GET", path).json()

    assert [silence.items() <= each.items() for each in get(SILENCES)] == [True]
    assert [(each["text"], each["tags"], each["timeEnd"], each["dashboardUID"]) for each in get("/api/annotations?type=annotation")] == [
        ("Deploy", ["release"], 2000, "board")]
    assert get("/api/user/stars") == ["board"]
    assert {"theme": "light", "timezone": "Europe/Berlin", "homeDashboardUID": "board"}.items() <= get("/api/user/preferences").items()
    assert {"accessToken": "ab" * 16, "isEnabled": False}.items() <= get("/api/dashboards/uid/board/public-dashboards").items()
    assert get("/api/v1/ngalert/admin_config")["alertmanagersChoice"] == "external"
    earlier = get("/api/dashboards/uid/board/versions/5")
    assert (earlier["data"]["title"], earlier["message"], earlier["createdBy"]) == ("Version 5", "Save 5", "ana")
    assert get("/api/dashboards/uid/board")["dashboard"]["version"] == 7


@on_sqlite
def test_a_new_database_takes_the_password_of_grafanas_administrator(make_node, tmp_path):
    node, source = make_node(), source_at(tmp_path, True)
    del node.settings["security.admin_password"]
    source.user("admin", {1: "Admin"}, "their password", is_admin=True)
    done = node.run("import-database", "--from", source.commit().place, "--apply")
    assert done.returncode == 0 and "shown this once" not in done.stdout + done.stderr
    assert node.start().api("admin", "their password")("GET", "/api/admin/stats").ok


def notification_settings(template="first", **addresses):
    receivers = [{"name": name, "grafana_managed_receiver_configs": [{"uid": name, "type": "email", "settings": {"addresses": address}}]}
                 for name, address in addresses.items()]
    route = {"receiver": "ops", "routes": [{"receiver": "vendor", "matchers": ["to=vendor"]}]}
    return {"template_files": {"text": template}, "alertmanager_config": {"route": route, "receivers": receivers}}


def test_notification_settings_are_compared_and_a_deleted_contact_point_stays_deleted(switch):
    api, points = switch.api, "/api/v1/provisioning/contact-points"
    addresses = {name: f"{name}@example.org" for name in ("ops", "vendor", "old")}
    row = switch.source.add("alert_configuration", org_id=1, alertmanager_configuration=notification_settings(**addresses))
    assert switch.run() == dict.fromkeys([("template", "text"), *(("contact point", name) for name in addresses)], "grafana+")
    assert switch.run() == {}
    assert api("PUT", "/api/v1/provisioning/policies", json={"receiver": "ops"}).ok and api("DELETE", points + "/vendor").ok
    changed = notification_settings("second", ops="new@example.org", vendor="vendor@example.org")
    switch.source.change("alert_configuration", row, alertmanager_configuration=changed)

    only_reported = {("contact point", "old"): "grafana"}
    assert switch.run("--update") == {("contact point", "ops"): "grafana+", ("template", "text"): "grafana+", **only_reported}
    assert switch.run("--update") == only_reported
    assert "new@example.org" in api("GET", points).text and "vendor@example.org" not in api("GET", points).text


@on_sqlite
def test_an_annotation_that_was_edited_after_its_import_is_reported(switch):
    for text in "Deploy", "Rollback":
        switch.source.add("annotation", org_id=1, text=text, epoch=1000)
        assert switch.run("--update") == switch.run() == {}
    switch.source.change("annotation", 1, text="Failed deploy")
    assert switch.run() == {("annotations", ""): "grafana"}
