"""The steps of tst_access.cpp: the pages of users, teams, sessions, service accounts and organisations."""
import contextlib
import http.client
import http.server
import sqlite3
import threading
import types

import pytest
import requests

from apiclients.alertscenario import threshold_rule
from cluster import Cluster, own_database_server
from conftest import begin_step, finish
from node import PASSWORD, Node

FIREFOX = "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0"


@pytest.fixture(scope="module")
def populated_node():
    node = Node().start()
    api = node.api()
    team = api("POST", "/api/teams", json={"name": "sre", "email": "sre@example.org"}).json()["teamId"]
    for login, name in [("ana", "Ana López"), ("kim", "<h1>Kim</h1>"), ("ole", "Ole Berg")]:
        user = {"login": login, "name": name, "email": f"{login}@example.org", "password": PASSWORD}
        created = api("POST", "/api/admin/users", json=user).json()
    api("POST", f"/api/teams/{team}/members", json={"userId": created["id"]})
    api("POST", "/api/orgs", json={"name": "Other"})
    api("POST", "/api/folders", json={"uid": "prod", "title": "Production"})
    api("POST", "/api/dashboards/db", json={"folderUid": "prod", "dashboard": {"title": "Latency"}})
    api("POST", f"/api/access-control/folders/prod/teams/{team}", json={"permission": "Admin"})
    api("POST", "/api/serviceaccounts", json={"name": "backup"})
    yield node
    node.remove()


@pytest.mark.parametrize("step", ["userFilesAreReadInCommonFormats", "changesAreConfirmedAppliedAndUndone", "usersAreImportedAndExported",
                                  "aTeamIsCreatedFilledAndDeleted", "aTokenIsShownOnce", "anOrganisationIsManagedAndSwitchedTo"])
def test_step(populated_node, tmp_path, step):
    finish(begin_step("access", step, populated_node, tmp_path))


def test_actions_without_permission_are_disabled(populated_node, tmp_path):
    user = populated_node.api()("POST", "/api/admin/users", json={"login": "org-admin", "password": PASSWORD}).json()["id"]
    populated_node.api()("PATCH", f"/api/org/users/{user}", json={"role": "Admin"})
    finish(begin_step("access", "anOrganisationAdminSeesWhichActionsAreNotPermitted", populated_node, tmp_path))


def test_an_edit_conflicts_with_another_and_is_undone(populated_node, tmp_path):
    populated_node.api()("POST", "/api/teams", json={"name": "web"})
    finish(begin_step("access", "anEditConflictsWithAnotherAndIsUndone", populated_node, tmp_path))


def test_production_requires_confirmation_before_a_plan_deletes(populated_node, tmp_path):
    api = populated_node.api()
    for name in ("old 1", "old 2"):
        api("POST", "/api/teams", json={"name": name})
    finish(begin_step("access", "deletingInProductionRequiresTypingTheCount", populated_node, tmp_path))
    assert api("GET", "/api/teams/search?query=old").json()["totalCount"] == 0


def test_changes_in_the_audit_log_are_reverted(populated_node, tmp_path):
    api = populated_node.api()
    reverts = []

    def change(method, path, body, outcome="Reverted.", **options):
        """`outcome` is the console's message after reverting the change. It is empty if no revert is offered."""
        response = api(method, path, json=body, **options)
        assert response.ok, response.text
        reverts.append(f"{api('GET', '/api/audit?limit=1').json()['events'][0]['id']} {outcome}")
        return response.json()

    one, two, three = (change("POST", "/api/admin/users", {"login": name, "password": PASSWORD}, "")["id"]
                       for name in ("one", "two", "three"))
    team = change("POST", "/api/teams", {"name": "first"}, "")["teamId"]
    account = change("POST", "/api/serviceaccounts", {"name": "job"}, "")["id"]
    org = change("POST", "/api/orgs", {"name": "Far"}, "")["orgId"]
    far = {"headers": {"X-Grafana-Org-Id": str(org)}}
    for uid in ("named", "moved", "gone"):
        change("POST", "/api/folders", {"uid": uid, "title": uid}, "")
    change("POST", "/api/folders", {"uid": "named", "title": "far"}, "", **far)
    for title, outcome in [("v1", ""), ("v2", "It has changed since: version is “3”, expected “2”."), ("v3", "Reverted.")]:
        change("POST", "/api/dashboards/db", {"dashboard": {"uid": "saved", "title": title}, "overwrite": True}, outcome)
    change("PUT", f"/api/teams/{team}", {"name": "second"}, "It has changed since: name is “third”, expected “second”.")
    change("PUT", f"/api/teams/{team}", {"name": "third", "email": "third@example.org"})
    change("PUT", f"/api/users/{one}", {"login": "one", "name": "<b>One</b>", "email": "one@example.org"})
    change("POST", f"/api/admin/users/{two}/disable", {})
    change("PUT", f"/api/admin/users/{three}/permissions", {"isGrafanaAdmin": True})
    change("PATCH", f"/api/org/users/{one}", {"role": "Admin"})
    change("PATCH", f"/api/serviceaccounts/{account}", {"role": "Admin", "isDisabled": True})
    change("PUT", f"/api/orgs/{org}", {"name": "Near"})
    change("PUT", "/api/folders/named", {"title": "new", "overwrite": True}, f"It belongs to the organisation with the ID {org}.", **far)
    change("PUT", "/api/folders/named", {"title": "new", "description": "More", "overwrite": True})
    change("POST", "/api/folders/moved/move", {"parentUid": "named"})
    change("PUT", "/api/folders/gone", {"title": "going", "overwrite": True}, "It has been deleted since.")
    api("DELETE", "/api/folders/gone").raise_for_status()
    change("POST", "/api/datasources", {"name": "prom", "uid": "prom", "type": "testdata", "access": "proxy"}, "")
    for uid, outcome in [("back", "Reverted."), ("purged", "It is no longer in the trash.")]:
        change("POST", "/api/alerting/rules", {"rule": threshold_rule(uid, folderUID="named", isPaused=True)}, "")
        change("DELETE", f"/api/alerting/rules/{uid}", None, outcome)
    change("DELETE", "/api/alerting/trash/purged", None, "")
    finish(begin_step("access", "changesInTheAuditLogAreReverted", populated_node, tmp_path, MDASH_REVERTS="\n".join(reverts)))

    def stored(path, *names):
        response = api("GET", path).json()
        return [response.get(name) for name in names]

    assert stored("/api/dashboards/uid/saved", "dashboard")[0]["title"] == "v2"
    assert stored(f"/api/teams/{team}", "name", "email") == ["second", ""]
    assert [stored(f"/api/users/{each}", "name", "isDisabled", "isGrafanaAdmin") for each in (one, two, three)] == [["", False, False]] * 3
    assert [each["role"] for each in api("GET", f"/api/users/{one}/orgs").json()] == ["Viewer"]
    assert stored(f"/api/serviceaccounts/{account}", "role", "isDisabled") == ["Viewer", False]
    assert stored(f"/api/orgs/{org}", "name") == ["Far"]
    assert stored("/api/folders/named", "title", "description") + stored("/api/folders/moved", "parentUid") == ["named", None, None]
    assert api("GET", "/api/alerting/rules/back").ok


def test_a_deletion_in_the_audit_log_links_to_the_trash(populated_node, tmp_path):
    api = populated_node.api()
    api("POST", "/api/folders", json={"uid": "outer", "title": "Outer"}).raise_for_status()
    api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "inner", "title": "Inner"}, "folderUid": "outer"}).raise_for_status()
    api("DELETE", "/api/dashboards/uid/inner").raise_for_status()
    event = api("GET", "/api/audit?limit=1").json()["events"][0]["id"]
    api("DELETE", "/api/folders/outer").raise_for_status()
    finish(begin_step("access", "aDeletedDashboardIsRestoredWithItsFolder", populated_node, tmp_path, MDASH_EVENT=str(event)))
    assert api("GET", "/api/dashboards/uid/inner").json()["meta"]["folderUid"] == "outer"


def test_a_new_user_signs_in_with_the_password_that_was_set(populated_node, tmp_path):
    finish(begin_step("access", "aUserIsAddedEditedAndExplained", populated_node, tmp_path))
    assert populated_node.api("noor", "another-one")("GET", "/api/user").status_code == 200


def test_revoked_sessions_are_rejected(populated_node, tmp_path):
    cookies = [requests.post(populated_node.url + "/login", json={"user": login, "password": PASSWORD}, headers={"User-Agent": FIREFOX},
                             timeout=30).cookies for login in ("ana", "kim", "kim")]
    finish(begin_step("access", "sessionsAreRevoked", populated_node, tmp_path))
    assert [requests.get(populated_node.url + "/api/user", cookies=each, timeout=30).status_code for each in cookies] == [401] * 3


def test_more_users_than_the_maximum_page_size(tmp_path):
    node = Node().start()
    try:
        with contextlib.closing(sqlite3.connect(next((node.folder / "data").glob("*.db")))) as database, database:
            numbers = [{"n": number, "id": number + 100} for number in range(1, 5101)]
            database.executemany(
                "INSERT INTO user_account (id, uid, login, email, name, org_id, is_admin, is_disabled, is_service_account, theme,"
                " help_flags, created_at, updated_at) VALUES (:id, 'u' || :n, 'u' || :n, '', '', 1, 0, 0, 0, '', 0, 0, 0)",
                numbers,
            )
            database.executemany("INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) VALUES (1, :id, 'Editor', 0, 0)",
                                 numbers)
        finish(begin_step("access", "allOfManyUsersAreListed", node, tmp_path))
    finally:
        node.remove()


@contextlib.contextmanager
def killing_proxy(node, request_start, is_done):
    """A proxy for `node` that kills the node at the request that starts with `request_start`: before the node receives the request, or
    (`is_done`) before its response is forwarded."""
    class Relay(http.server.BaseHTTPRequestHandler):
        def relay(self):
            body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            is_last = self.requestline.startswith(request_start)
            if is_last and not is_done:
                node.kill()
            with (
                contextlib.suppress(OSError, http.client.HTTPException),
                contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port)) as connection,
            ):
                connection.request(self.command, self.path, body,
                                   {name: value for name, value in self.headers.items() if name != "Accept-Encoding"})
                response = connection.getresponse()
                content = response.read()
                if is_last:
                    node.kill()
                else:
                    self.wfile.write(f"HTTP/1.1 {response.status} -\r\nContent-Length: {len(content)}\r\nConnection: close\r\n\r\n".encode()
                                     + content)

        do_GET = do_POST = do_DELETE = relay

    if not node.is_running:
        node.start()
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Relay) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield types.SimpleNamespace(url=f"http://127.0.0.1:{server.server_port}")
        finally:
            server.shutdown()
    assert not node.is_running


@pytest.fixture(scope="module")
def pair():
    with own_database_server("postgres") as server, Cluster(server, count=2, balancer=None) as cluster:
        yield cluster


@pytest.mark.parametrize("login, is_done", [("unheard", False), ("unanswered", True)])
def test_a_user_is_added_once_although_the_node_dies(pair, tmp_path, login, is_done):
    with killing_proxy(pair.nodes[0], "POST /api/admin/users ", is_done) as way:
        finish(begin_step("access", "aUserIsAddedWhileTheNodeDies", way, tmp_path, MDASH_LOGIN=login))
    api = pair.nodes[1].api()
    assert [each["role"] for each in api("GET", f"/api/org/users?query={login}").json()] == ["Editor"]
    assert {each["result"] for each in api("GET", "/api/audit?kind=user").json()["events"]} == {"ok"}  # nothing was sent twice


def test_a_plan_fails_over_to_the_other_node(pair, tmp_path):
    api = pair.nodes[1].api()
    for name in ("one", "two", "three"):
        api("POST", "/api/teams", json={"name": name})
    with killing_proxy(pair.nodes[0], "DELETE /api/teams/", True) as way:
        finish(begin_step("access", "aPlanContinuesWhileTheNodeDies", way, tmp_path))
    assert api("GET", "/api/teams/search").json()["totalCount"] == 0


def test_a_token_whose_key_was_lost_is_replaced(pair, tmp_path):
    api = pair.nodes[1].api()
    tokens = f"/api/serviceaccounts/{api('POST', '/api/serviceaccounts', json={'name': 'robot'}).json()['id']}/tokens"
    with killing_proxy(pair.nodes[0], f"POST {tokens}", True) as way:
        finish(begin_step("access", "aTokenIsCreatedWhileTheNodeDies", way, tmp_path, MDASH_KEY=str(tmp_path / "key")))
    assert [each["name"] for each in api("GET", tokens).json()] == ["ci"]
    signed = {"Authorization": "Bearer " + (tmp_path / "key").read_text()}
    assert requests.get(pair.nodes[1].url + "/api/search", headers=signed, timeout=30).status_code == 200
