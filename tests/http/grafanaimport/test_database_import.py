"""`import-database` imports a Grafana database of the same type as the node's while the node runs."""
import base64
import contextlib
import hashlib
import json
import pathlib
import sqlite3
import time

import pytest
from apiclients.alertingresources import AlertingResources
import requests

from conftest import fresh_database, run_sql
from sampledata.grafanadatabase import LONG_AGO, GrafanaDatabase, slow_hash, token_of
from ports import wait_until
from receiver import Receiver

KEY = "the-old-secret-key"
UNDER_GCM = "KllXVnpMV2RqYlEqc2FsdHNhbHQXIFlHgB92gCANBY64pre1//2wl6jmwDpghDbcEd09ypN539eH"  # "under-gcm"
TOKEN, TOKEN_HASH = token_of("a" * 32)
OLD_KEY = base64.b64encode(json.dumps({"k": "b" * 32, "n": "old key", "id": 1}).encode()).decode()
QUERIES = [{"refId": "A", "datasourceUid": "prom", "relativeTimeRange": {"from": 600, "to": 0}, "model": {"expr": "up"}},
           {"refId": "B", "datasourceUid": "-100", "model": {"type": "math", "expression": "$A > 1"}}]
RULE = {"org_id": 1, "rule_group": "disks", "interval_seconds": 120, "condition": "B", "data": QUERIES, "for": 300 * 10**9,
        "no_data_state": "OK", "exec_err_state": "Alerting", "labels": {"team": "ops", "": ""},  # the form's empty row
        "annotations": {"summary": "{{ $labels.a }} ü"}}
PANEL_ALERT = {"name": "Old", "frequency": "1m", "conditions": [
    {"type": "query", "query": {"params": ["A", "5m", "now"]}, "reducer": {"type": "avg"}, "evaluator": {"type": "gt", "params": [1]}}]}


def source_at(folder, is_recent, **options):
    source = GrafanaDatabase(fresh_database() or folder / "grafana.db", is_recent, **options)
    source.add("org", name="ACME", created=LONG_AGO)
    return source


def dashboard(source, uid, folder=0, org=1, spec=None, **more):
    return source.add("dashboard", **{"org_id": org, "uid": uid, "title": uid, "folder_id": folder, "is_folder": False,
                                      "data": {"id": 77, "uid": uid, "title": uid, "version": 9, **(spec or {})}, **more})


def folder(source, uid, **more):
    return dashboard(source, uid, is_folder=True, **more)


def open_to_all(source, kind, uid, org=1):
    source.permit(f"{kind}:uid:{uid}", f"{kind}:read dashboards:read", org, role="Viewer")
    source.permit(f"{kind}:uid:{uid}", f"{kind}:read dashboards:read {kind}:write", org, role="Editor")


def add_people(source):
    source.add("org", name="Second", created=LONG_AGO)
    source.user("admin", {1: "Admin", 2: "Admin"}, "their admin", is_admin=True)
    ana = source.user("ana", {1: "Viewer", 2: "Editor"}, "pässword of ana")
    source.user("bo", {1: "Editor"}, "password of bo")
    source.user("cy", {1: "Viewer"}, "password of cy")
    source.user("gone", {1: "Admin"}, "password of gone", is_disabled=True)
    source.user("ldap", {1: "Viewer"})
    twin = source.user("ANA", {1: "Viewer"}, "password of the twin", email="twin@example.org")
    robot = source.user("sa-robot", {1: "Editor"}, name="robot", is_service_account=True)
    source.add("api_key", org_id=1, name="ci", key=TOKEN_HASH, service_account_id=robot, expires=int(time.time()) + 86_400)
    source.add("api_key", org_id=1, name="old key", key=slow_hash("b" * 32, "old key"), service_account_id=robot)
    source.add("api_key", org_id=1, name="past", key=token_of("c" * 32)[1], service_account_id=robot, expires=5)
    team = source.add("team", org_id=1, name="Payroll", created=LONG_AGO)
    source.add("team_member", org_id=1, team_id=team, user_id=ana, permission=4)
    return team, twin


def add_content(source, team, twin):
    public, _, inner = folder(source, "public"), folder(source, "secret"), folder(source, "inner")
    source.add("folder", org_id=1, uid="inner", title="inner", description="within", parent_uid="secret")
    open_to_all(source, "folders", "public")
    source.permit("folders:uid:secret", "folders:edit", team_id=team)
    source.permit("folders:uid:secret", "folders:view", user_id=twin)
    folder(source, "public-2", title="public")
    source.permit("folders:uid:public-2", "folders:view", role="Viewer")
    source.add("library_element", org_id=1, folder_id=public, uid="lib", name="Shared", kind=1, model={"type": "text"})
    dashboard(source, "overview", public, spec={"panels": [{"id": 1, "libraryPanel": {"uid": "lib"}}]}, title="Übersicht <b>")
    dashboard(source, "salaries", inner, spec={"panels": [{"id": 1, "type": "graph", "alert": PANEL_ALERT, "targets": [{"refId": "A"}]}]})
    dashboard(source, "private")
    dashboard(source, "orphan", 999)
    dashboard(source, "binned", public, deleted=LONG_AGO)
    dashboard(source, "broken", public, data="{not json")
    for number in range(30):  # more than a page
        dashboard(source, f"other-{number}", org=2)
    source.add("playlist", name="wall")


def add_sources_and_alerting(source, url):
    stored = source.encrypt(json.dumps({"basicAuthPassword": "from-the-store"})).rstrip("=")
    source.add("secrets", org_id=1, namespace="Prometheus", type="datasource", value=stored)
    for uid, name, secret in [("prom", "Prometheus", source.encrypt("stale")), ("direct", "Direct", source.encrypt_legacy("directly")),
                              ("gcm", "GCM", UNDER_GCM), ("lost", "Lost", source.encrypt_legacy("under a former key, long", b"former"))]:
        source.add("data_source", org_id=1, uid=uid, name=name, type="prometheus", access="proxy", url=url, basic_auth=True,
                   basic_auth_user=uid, is_default=uid == "prom", json_data={"httpMethod": "POST"},
                   secure_json_data={"basicAuthPassword": secret})
    source.add("data_source", org_id=1, uid="no uid", name="Odd", type="prometheus", access="proxy", url=url)
    hook = {"uid": "hook", "name": "ops", "type": "webhook", "settings": {"url": url, "username": "hook"},
            "secureSettings": {"password": source.encrypt("of-the-hook")}}
    source.add("alert_configuration", org_id=1, default=True, alertmanager_configuration={"alertmanager_config": {}})
    shipped = {"name": "grafana-default-email", "grafana_managed_receiver_configs": [
        {"uid": "", "name": "email receiver", "type": "email", "settings": {"addresses": "<example@email.com>"}}]}
    source.add("alert_configuration", org_id=2, default=True, alertmanager_configuration={
        "alertmanager_config": {"route": {"receiver": shipped["name"], "group_by": ["grafana_folder", "alertname"]},
                                "receivers": [shipped]}})
    # provisioning leaves this configuration marked as the default
    source.add("alert_configuration", org_id=1, default=True, alertmanager_configuration={
        "template_files": {"ops": '{{ define "ops" }}x{{ end }}'},
        "alertmanager_config": {"route": {"receiver": "ops",
                                          "routes": [{"object_matchers": [["a", "=", "b"]], "mute_time_intervals": ["past"]}]},
                                "templates": None, "mute_time_intervals": [{"name": "past", "time_intervals": [{"years": ["2020"]}]}],
                                "receivers": [{"name": "ops", "grafana_managed_receiver_configs": [hook]}]}})
    source.add("alert_rule", **RULE, uid="full", title="Full", namespace_uid="secret", notification_settings=[{"receiver": "ops"}])
    source.add("alert_rule", **RULE, uid="resting", title="Resting", namespace_uid="secret", is_paused=True,
               record={"Metric": "sum", "From": "A", "TargetDatasourceUID": "prom"})
    source.add("alert_rule", **RULE, uid="homeless", title="Homeless", namespace_uid="nowhere")


def report_of(node, source, *words):
    done = node.run("import-database", "--from", source.place, "--json", *words)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)


def counts(report):
    return {each["kind"]: (each["new"], each["present"], each["leftOut"]) for each in report["counts"]}


def reasons(report, name):
    return " ".join(each["reason"] for each in report["notes"] if each["name"] == name)


def visible_to(node, *credentials):
    return {each["uid"] for each in node.api(*credentials)("GET", "/api/search").json()}


def paused(node):
    return {each["title"]: each["isPaused"] for each in node.api()("GET", "/api/v1/provisioning/alert-rules").json()}


class Imported:
    """A node after a rejected import, a dry run and the real import."""

    def __init__(self, node, place, receiver):
        self.node, self.api, self.receiver = node, node.api(), receiver
        self.source = source = source_at(place, True, key=KEY)
        source.add("migration_log", migration_id="dashboard permissions", success=True, timestamp=LONG_AGO)
        add_content(source, *add_people(source))
        add_sources_and_alerting(source, receiver.url)
        source.commit()
        self.file = source.kind == 0 and pathlib.Path(source.place).read_bytes()
        (place / "key").write_text(KEY + "\n")
        self.key = ["--secret-key-file", str(place / "key")]
        self.before = self.api("GET", "/api/admin/stats").json()
        self.refused = node.run("import-database", "--from", source.place, "--apply")
        self.dry = report_of(node, source, *self.key)
        self.after_dry = self.api("GET", "/api/admin/stats").json()
        self.report = report_of(node, source, *self.key, "--apply")


@pytest.fixture(scope="module")
def imported(node, tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("receiver")) as receiver:
        yield Imported(node, tmp_path_factory.mktemp("grafana"), receiver)


def test_a_wrong_key_and_a_dry_run_change_nothing(imported):
    assert imported.refused.returncode == 1 and "the secret key cannot decrypt" in imported.refused.stderr
    for kind in ("orgs", "users", "dashboards", "datasources"):
        assert imported.after_dry[kind] == imported.before[kind]
    assert imported.dry == imported.report | {"applied": False}
    assert imported.file == (imported.source.kind == 0 and pathlib.Path(imported.source.place).read_bytes())


def test_the_report_counts_and_gives_reasons(imported):
    report = imported.report
    assert counts(report) == {"organisation": (2, 0, 0), "user": (5, 1, 1), "token": (2, 0, 1), "service account": (1, 0, 0),
                              "team": (1, 0, 0), "data source": (4, 0, 1), "folder": (4, 0, 0), "library panel": (1, 0, 0),
                              "dashboard": (34, 0, 2), "alert rule": (2, 0, 1)}
    assert [report[kind] for kind in ("contactPoints", "policies", "muteTimings", "templates")] == [1, 2, 1, 1]
    for name, words in {"ANA": "another user", "ldap": "no password", "past": "expired", "Odd": "uid", "Lost": "a different secret key",
                        "secret": "the permission of the user", "public": "public (public-2)", "binned": "deleted", "broken": "JSON",
                        "orphan": "no longer exists", "salaries": "paused", "Homeless": "nowhere"}.items():
        assert words in reasons(report, name), name
    assert "playlists" in {each["kind"] for each in report["notes"]}
    assert not any(secret in json.dumps(report) for secret in ("from-the-store", "of-the-hook", KEY))


def test_users_sign_in_as_before(imported):
    def status(user, password):
        return requests.post(imported.node.url + "/login", json={"user": user, "password": password}, timeout=60).status_code

    assert [status("ana", "wrong"), status("gone", "password of gone"), status("ldap", "anything"),
            status("admin", "their admin")] == [401] * 4
    assert [status("ana", "pässword of ana"), status("ana@example.org", "pässword of ana")] == [200, 200]
    ana = imported.node.api("ana", "pässword of ana".encode())
    assert {each["name"]: each["role"] for each in ana("GET", "/api/user/orgs").json()} == {"ACME": "Viewer", "Second": "Editor"}
    assert [each["name"] for each in ana("GET", "/api/user/teams").json()] == ["Payroll"]
    assert imported.api("GET", "/api/org").json()["name"] == "ACME"


@pytest.mark.only_on("sqlite")
def test_a_sign_in_replaces_the_old_hash(imported):
    def scheme():
        with contextlib.closing(sqlite3.connect(next((imported.node.folder / "data").glob("*.db")))) as ours:
            return ours.execute("SELECT password_hash FROM user_account WHERE login = 'bo'").fetchone()[0].split("$")[1]

    assert scheme() == "pbkdf2-sha256"
    assert requests.post(imported.node.url + "/login", json={"user": "bo", "password": "password of bo"}, timeout=60).ok
    wait_until(lambda: scheme() == "argon2id", 60, "the new hash")


def test_tokens_keep_working(imported):
    def status(token):
        return requests.get(imported.node.url + "/api/folders", headers={"Authorization": f"Bearer {token}"}, timeout=60).status_code

    assert [status(token)
            for token in (token_of("c" * 32)[0], TOKEN, TOKEN, OLD_KEY, OLD_KEY, TOKEN_HASH)] == [401, 200, 200, 200, 200, 401]


@pytest.mark.only_on("sqlite")
def test_unknown_tokens_cost_few_hashes_and_lock_out_no_imported_token(make_node, tmp_path):
    node = make_node(**{"server.trusted_proxies": "127.0.0.1"}).start()
    source = source_at(tmp_path, True)
    robot = source.user("sa-robot", {1: "Editor"}, name="robot", is_service_account=True)
    good = [token_of(f"{number:032}") for number in range(23)]
    for number, (_, stored) in enumerate(good):
        source.add("api_key", org_id=1, name=f"t{number}", key=stored, service_account_id=robot)
    source.commit()
    report_of(node, source, "--apply")

    def status(token, client="192.0.2.1"):
        return requests.get(node.url + "/api/folders", headers={"Authorization": f"Bearer {token}", "X-Forwarded-For": client},
                            timeout=60).status_code

    def unknown(number):
        return base64.b64encode(json.dumps({"k": f"{number:032}", "n": "old key", "id": 1}).encode()).decode()

    assert {status(token) for token, _ in good[2:]} == {200}  # valid tokens do not count towards the limit
    assert {status(unknown(0)) for _ in range(25)} == {401}  # nor do repeats of the same token
    began = time.monotonic()
    statuses = [status(unknown(number)) for number in range(1, 61)]
    assert set(statuses) <= {401, 429} and statuses.count(401) <= 20 * (2 + (time.monotonic() - began) // 10)
    assert status(good[0][0], "198.51.100.1") == 200
    assert status(good[0][0]) == 200


def test_no_user_gains_access(imported):
    assert visible_to(imported.node, "ana", "pässword of ana".encode()) == {"public", "overview", "secret", "inner", "salaries"}
    assert visible_to(imported.node, "bo", "password of bo") == visible_to(imported.node, "cy", "password of cy") == {"public", "overview"}
    inner = imported.node.api("ana", "pässword of ana".encode())("GET", "/api/folders/inner").json()
    assert (inner["parentUid"], inner["canEdit"], inner["canAdmin"]) == ("secret", True, False)


def test_dashboards_keep_their_folder_and_library_panels(imported):
    overview = imported.api("GET", "/api/dashboards/uid/overview").json()
    assert (overview["dashboard"]["title"], overview["meta"]["folderUid"]) == ("Übersicht <b>", "public")
    assert len(imported.api("GET", "/api/library-elements/lib/connections").json()["result"]) == 1
    events = imported.api("GET", "/api/audit", params={"object": "overview"}).json()["events"]
    assert [(each["actorKind"], each["action"]) for each in events] == [("command-line", "import-database")]


def test_data_sources_send_their_old_passwords(imported):
    for uid in ("prom", "direct", "gcm"):
        imported.api("POST", f"/api/datasources/proxy/uid/{uid}/api/v1/query", data={"query": "up"})
    wanted = {"Basic " + base64.b64encode(each).decode() for each in (b"prom:from-the-store", b"direct:directly", b"gcm:under-gcm")}
    wait_until(lambda: wanted <= {each["headers"].get("Authorization") for each in imported.receiver.requests()}, 60, "the passwords")
    assert imported.api("GET", "/api/datasources/uid/lost").json()["secureJsonFields"] == {}


def test_a_repeated_import_adds_nothing_and_rules_run_only_on_request(imported):
    node, api = imported.node, imported.api
    rule = api("GET", "/api/v1/provisioning/alert-rules/full").json()
    assert (rule["folderUID"], rule["for"], rule["noDataState"], rule["notification_settings"]["receiver"]) == ("secret", "5m", "OK", "ops")
    assert api("GET", "/api/v1/provisioning/alert-rules/resting").json()["record"]["metric"] == "sum"
    assert paused(node) == {"Full": True, "Resting": True, "Old": True}
    assert api("PUT", "/api/org", json={"name": "Renamed"}).status_code == 200
    again = report_of(node, imported.source, *imported.key, "--apply", "--activate-rules")
    assert not any(new for new, _, _ in counts(again).values()), again["counts"]
    assert paused(node) == {"Full": False, "Resting": True, "Old": True}
    text = node.run("import-database", "--from", "-", "--without-secrets", "--apply", stdin=imported.source.place).stdout
    assert 'skipped: dashboard "binned" in ACME: it is deleted in Grafana' in text and text.endswith("The import is complete.\n")
    assert paused(node)["Full"] is False
    exported = api("GET", "/api/v1/provisioning/contact-points/export", params={"decrypt": "true", "format": "json"}).text
    assert "of-the-hook" in exported
    assert api("PUT", "/api/org", json={"name": "ACME"}).status_code == 200


def test_unified_storage_takes_precedence_over_the_old_tables(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, True)
    source.add("migration_log", migration_id="dashboard permissions", success=True, timestamp=LONG_AGO)
    source.add("unifiedstorage_migration_log", migration_id="folders and dashboards migration", success=True)
    source.user("cy", {1: "Viewer"}, "password of cy", uid="cys-uid")
    dashboard(source, "deleted-since")
    v2 = {"title": "New", "elements": {}, "layout": {"kind": "GridLayout", "spec": {"items": []}}}
    for kind, version, uid, parent, spec in [
            ("folder", "v1", "a-child", "top", {"title": "Child"}), ("folder", "v1", "top", "", {"title": "Top"}),
            ("folder", "v1", "taken", "", {"title": "Closed there"}), ("folder", "v1", "circle", "circle", {"title": "Circle"}),
            ("dashboard", "v2beta1", "new", "a-child", v2), ("dashboard", "v0alpha1", "classic", "top", {"title": "Classic"}),
            ("dashboard", "v1", "hidden", "taken", {"title": "Hidden"})]:
        value = {"kind": kind.title(), "apiVersion": f"{kind}.grafana.app/{version}", "spec": spec,
                 "metadata": {"name": uid, "uid": "0-1", "generation": 4, "annotations": {"grafana.app/folder": parent}}}
        source.add("resource", guid=uid, group=f"{kind}.grafana.app", resource=kind + "s", namespace="default", name=uid, value=value)
    open_to_all(source, "folders", "top")
    assert node.api()("POST", "/api/folders", json={"uid": "taken", "title": "Open here"}).status_code == 200
    report = report_of(node, source.commit(), "--apply")
    assert "accessible to more users" in reasons(report, "Hidden")
    assert visible_to(node) == {"top", "a-child", "taken", "circle", "new", "classic"}
    assert visible_to(node, "cy", "password of cy") == {"top", "a-child", "taken", "new", "classic"}
    stored = node.api()("GET", "/api/dashboards/uid/new", params={"apiVersion": "stored"}).json()["dashboard"]
    assert stored["layout"]["kind"] == "GridLayout"
    assert node.api()("GET", "/api/users/lookup?loginOrEmail=cy").json()["uid"] == "cys-uid"


def test_release_9_without_role_based_access_and_a_failure_halfway(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, False)
    source.add("migration_log", migration_id="dashboard permissions", success=True, timestamp=LONG_AGO)
    source.user("cy", {1: "Viewer"}, "password of cy")
    closed = folder(source, "closed-since", has_acl=True)
    source.add("dashboard_acl", org_id=1, dashboard_id=closed, role="Editor", permission=2, updated="2023-01-01 00:00:00")
    dashboard(source, "first", closed)
    dashboard(source, "second", folder(source, "open"))
    open_to_all(source, "folders", "closed-since")
    open_to_all(source, "folders", "open")
    source.add("data_source", org_id=1, uid="prom", name="P", type="prometheus", access="proxy",
               secure_json_data={"basicAuthPassword": source.encrypt("under the default key")})
    cut = node.run("import-database", "--from", source.commit().place, "--apply", environment={"MD_FAILPOINT": "dashboard.saved:error@1"})
    assert cut.returncode == 1 and "was interrupted" in cut.stdout
    assert counts(report_of(node, source, "--apply"))["dashboard"] == (1, 1, 0)
    assert visible_to(node, "cy", "password of cy") == {"open", "second"}
    assert node.api()("GET", "/api/datasources/uid/prom").json()["secureJsonFields"] == {"basicAuthPassword": True}


@pytest.mark.only_on("sqlite")
def test_times_are_compared_as_times_and_an_invalid_one_stops_the_import(node, tmp_path):
    def imported_with(name, updated):
        source = GrafanaDatabase(tmp_path / name, False)
        source.add("org", name="Timed", created="2020-01-01 00:00:00")
        source.add("migration_log", migration_id="dashboard permissions", success=True, timestamp="2022-06-14T10:00:00+02:00")
        source.add("dashboard_acl", org_id=1, dashboard_id=folder(source, "timed", has_acl=True), role="Editor", permission=2,
                   updated=updated)
        return node.run("import-database", "--from", source.commit().place)

    assert "[rbac]" in imported_with("later", "2022-06-14 09:00:00.123456789 +0000 UTC").stdout
    assert "[rbac]" not in imported_with("earlier", "2022-06-14 07:00:00").stdout
    failed = imported_with("broken", "yesterday")
    assert failed.returncode == 1 and 'expected a time, got "yesterday"' in failed.stderr


@pytest.mark.only_on("mysql")
def test_an_earlier_import_is_recognised_with_either_client_library(make_node, tmp_path):
    """With libmariadb 10.11.18 the previous release read `created` as empty."""
    def uid(table, created):
        return "g" + hashlib.sha256(f"{table} 1 {created}".encode()).hexdigest()[:20]

    node, source = make_node().start(), source_at(tmp_path, False)
    source.user("cy", {1: "Viewer"})
    report_of(node, source.commit(), "--apply")
    assert node.api()("GET", "/api/users/lookup?loginOrEmail=cy").json()["uid"] == uid("user", "2022-06-14T10:00:00.000")
    run_sql(node.settings["database.url"], f"""DELETE FROM org_origin WHERE org_id = 0;
        UPDATE org_origin SET origin = '{uid("org", "")}'; UPDATE org SET name = 'Renamed';
        UPDATE user_account SET uid = '{uid("user", "")}', email = 'new@example.org' WHERE login = 'cy'""").check_returncode()
    assert counts(report_of(node, source)) == {"organisation": (0, 1, 0), "user": (0, 1, 0)}


@pytest.mark.only_on("sqlite")
def test_release_13_is_imported_with_policy_trees_templates_and_a_renamed_administrator(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, True)
    source.user("operator", {1: "Admin"}, "their password", email="admin@localhost", is_admin=True)
    source.add("data_source", org_id=1, uid="prom", name="P", type="prometheus", access="proxy", json_data={"keepCookies": ["a"]})
    for name, kind in ("M", "mssql"), ("T", "zipkin"):
        source.add("data_source", org_id=1, uid=kind, name=name, type=kind, access="proxy")
    source.add("secrets", org_id=1, namespace="P", type="datasource", value=source.encrypt("{}"))
    folder(source, "ops")
    receivers = [{"name": name, "grafana_managed_receiver_configs": []} for name in ("all", "pay")]
    source.add("alert_configuration", org_id=1, alertmanager_configuration={
        "managed_templates": {"t1": {"name": "mine", "kind": "grafana", "content": '{{ define "mine" }}x{{ end }}'},
                              "t2": {"name": "theirs", "kind": "mimir"}},
        "managed_routes": {"payments": {"receiver": "pay", "group_wait": "1s"}, "Team_B": {"receiver": "pay"}},
        "alertmanager_config": {"route": {"receiver": "all", "routes": [{"receiver": "all"}]}, "receivers": receivers}})
    source.add("alert_rule", **RULE, uid="cards", title="Cards", namespace_uid="ops", alert_routing_policy="payments")
    report, api = report_of(node, source.commit(), "--apply"), node.api("operator", "their password")
    assert reasons(report, "P") == "jsonData.keepCookies is not supported and has no effect"
    assert "type mssql cannot be queried" in reasons(report, "M") and "type zipkin cannot be queried" in reasons(report, "T")
    assert "Alertmanager" in reasons(report, "theirs") and "without an e-mail address" in reasons(report, "operator")
    assert [each["name"] for each in api("GET", "/api/v1/provisioning/templates").json()] == ["mine"]
    assert api("GET", "/api/v1/provisioning/alert-rules/cards").json()["notification_settings"] == {"policy": "payments"}
    tree = AlertingResources(api, "RoutingTree")("GET", "payments")["spec"]["defaults"]
    assert AlertingResources(api, "RoutingTree").names() == ["Team_B", "payments", "user-defined"]
    assert (tree["receiver"], tree["group_wait"]) == ("pay", "1s")


@pytest.mark.only_on("sqlite")
def test_a_source_that_is_not_a_grafana_database_is_reported(node, tmp_path):
    (tmp_path / "text").write_text("no database " * 100)
    (tmp_path / "empty").touch()
    for words, message in [([], "expected --from"), (["--from", str(tmp_path / "none")], "does not exist"),
                           (["--from", str(tmp_path / "text")], "not a database"),
                           (["--from", str(tmp_path / "empty")], "not a Grafana database"),
                           (["--from", "oracle://u:hidden@127.0.0.1/x"], "oracle"),
                           (["--from", "x", "--secret-key-file", str(tmp_path / "empty")], "got nothing")]:
        done = node.run("import-database", *words)
        assert done.returncode == 1 and message in done.stderr and "hidden" not in done.stderr, done.stderr
    assert not (tmp_path / "none").exists()
    assert "--apply is valid only with import-database" in node.run("migrate", "--apply").stderr
