"""Who may do what in outage mode, and the local copy that it runs on."""
import concurrent.futures
import contextlib
import re
import sqlite3
import stat

import pytest
import requests

from outagecluster import DASHBOARD, V2, VIEW, ask, outage_of, silence_of, view
from ports import wait_until


def copy_of(node):
    return node.folder / "data/outage/copy.db"


def rows_in_copy(node, statement):
    with contextlib.closing(sqlite3.connect(copy_of(node))) as file:
        return [[str(value) for value in row] for row in file.execute(statement)]


def test_sessions_and_tokens_read_and_silence_on_any_node_until_they_end(make_outage):
    outage = make_outage(count=2)
    first, second = outage.nodes
    viewer, editor, dismissed = outage.session("viewer", "Viewer"), outage.session("editor", "Editor"), outage.session("gone", "Editor")
    leaving, left, expiring = outage.session(), outage.session(), outage.new_token("short", secondsToLive=5)
    outage.call("POST", "/api/dashboards/db", {"dashboard": {"uid": "private", "title": "Private"}})
    outage.call("POST", "/api/dashboards/uid/private/permissions", {"items": []})
    ask(first, left, "GET", "/logout")
    outage.cluster.make_sessions_due()
    outage.begin_outage()
    outage.cluster.sql("UPDATE org_user SET role = 'Viewer' WHERE user_id = (SELECT id FROM user_account WHERE login = 'gone')")

    for node in outage.nodes:
        assert [view(node, each) for each in (viewer, outage.token, left, expiring, {})] == [200, 200, 401, 401, 401]
        assert [node.status_of(path) for path in ("/readyz", "/readyz?allow=outage", "/api/health", "/livez")] == [503, 200, 503, 200]
    found = ask(first, viewer, "GET", "/api/search?type=dash-db")
    assert ([each["uid"] for each in found.json()], "X-MD-Stale" in found.headers, "Set-Cookie" in found.headers) == (["shop"], True, False)
    assert ask(first, viewer, "GET", "/api/dashboards/uid/private").status_code == 403
    assert ask(first, editor, "POST", "/api/dashboards/db", {"dashboard": DASHBOARD, "overwrite": True}).status_code == 503
    assert first.api()("GET", "/api/search").status_code == 503  # with a password
    assert requests.get(first.url + "/api/cluster/outage/journal", timeout=30, stream=True).status_code == 401
    assert ask(outage.sender(), viewer, "GET", "/api/outage").json()["outage"]["sender"] == outage.sender().name
    assert "sender" not in outage_of(first)

    assert ask(first, viewer, "POST", f"{V2}/silences", silence_of("a")).status_code == 403
    kept, ended, deleted = (ask(first, each, "POST", f"{V2}/silences", silence_of("a")).json()["silenceID"]
                            for each in (editor, dismissed, outage.token))
    ask(first, leaving, "GET", "/logout")
    wait_until(lambda: view(second, leaving) == 401, 20, "the sign-out reaches the other node")
    assert ask(second, editor, "DELETE", f"{V2}/silence/{deleted}").ok
    assert second.run("admin", "end-outage-reads").returncode == 0
    outage.wait_for([second], reads=False)
    assert (view(first, outage.token), view(second, outage.token)) == (200, 503)
    outage.post(second, "paging-goes-on")

    outage.end_outage()
    assert (view(second, viewer), view(second, leaving)) == (200, 401)
    silences = {each["id"]: (each["status"]["state"], each["comment"]) for each in outage.call("GET", f"{V2}/silences")}
    assert silences == {kept: ("active", "known: a ✓"), ended: ("expired", "known: a ✓"), deleted: ("expired", "known: a ✓")}
    audited = [(each["actor"], each["status"]) for each in outage.call("GET", "/api/audit", kind="silence")["events"]]
    assert sorted(each
                  for each in audited if "automation" not in each[0]) == [("editor", 200), ("editor", 202), ("gone", 202), ("viewer", 403)]


def shape_of(response):
    """Without what changes with time."""
    text = re.sub(r',?"(staleForSeconds|traceID|lastSeenAtAge)":("[^"]*"|\d+)', "", response.text)
    return response.status_code, re.sub(r"\d{4}-\d\d-\d\dT[\d:.]+Z|\d+\.\d+|\d{10,}", "0", text)


@pytest.mark.only_on("postgres")
def test_a_route_responds_as_with_the_database_or_not_at_all(make_outage, openapi_document):
    outage = make_outage(count=1)
    node, admin = outage.nodes[0], outage.session()
    outage.call("POST", "/api/dashboards/db", {"dashboard": DASHBOARD | {"tags": ["second"]}, "overwrite": True})
    outage.call("POST", "/api/annotations", {"text": "deployed"})
    outage.call("POST", "/api/teams", {"name": "Operations"})
    link = outage.call("POST", "/api/dashboards/uid/shop/public-dashboards", {"isEnabled": True})["accessToken"]
    outage.settle(node)

    def filled(path):
        uid = "ops" if "folder" in path else "prom" if "datasource" in path else "shop"
        values = {"namespace": "default", "code": link, "accessToken": link, "name": uid}
        return re.sub(r"{(\w+)}", lambda found: values.get(found[1], uid if "uid" in found[1].lower() else "1"), path)

    changing = ("/api/outage", "/api/cluster/outage/journal", "/rotate", "/proxy", "/resources", "/api/health", "/gnet",
                "/snapshots-delete")
    paths = [filled(path) for path, methods in openapi_document["paths"].items()
             if "get" in methods and path.startswith("/api") and not any(each in path for each in changing)]
    before = {path: shape_of(ask(node, admin, "GET", path)) for path in paths}
    outage.begin_outage()
    with concurrent.futures.ThreadPoolExecutor(12) as pool:  # a refusal takes two seconds
        served = dict(each
                      for each in zip(paths, pool.map(lambda path: shape_of(ask(node, admin, "GET", path)), paths)) if each[1][0] != 503)
    assert [path for path, got in served.items() if got != before[path] and not path.endswith("/log")] == []
    needed = {"/api/dashboards/uid/shop", "/api/dashboards/home", "/api/search", "/api/folders", "/api/datasources", "/api/user",
              "/api/frontend/session", "/api/frontend/settings", "/api/alerting/rules", "/api/prometheus/grafana/api/v1/rules",
              f"{V2}/alerts", f"{V2}/alerts/groups", "/api/library-elements", f"/api/public/dashboards/{link}"}
    assert needed - set(served) == set()


def test_the_copy_follows_any_change_and_replaces_itself_when_damaged(make_outage):
    outage = make_outage(count=1)
    node = outage.nodes[0]
    teams = ", ".join(f"('t{number}', 1, 'Team ä{number}', '', 1, 1)" for number in range(900))
    for statement in (f"INSERT INTO team (uid, org_id, name, email, created_at, updated_at) VALUES {teams}",
                      "DELETE FROM team WHERE id % 7 = 0; UPDATE team SET name = 'Team ä6' WHERE uid = 't0'"):
        outage.cluster.sql(statement)
        outage.wait_for_copies()
        assert rows_in_copy(node, "SELECT id, name FROM team ORDER BY id") == outage.cluster.sql("SELECT id, name FROM team ORDER BY id")
    outage.call("PUT", "/api/users/1", {"login": "admin", "email": "admin@example.org", "name": "Changed without an event"})
    outage.wait_for_copies()
    assert rows_in_copy(node, "SELECT name FROM user_account WHERE id = 1") == [["Changed without an event"]]
    assert rows_in_copy(node, "SELECT COUNT(password_hash), (SELECT COUNT(*) FROM audit_event) FROM user_account") == [["0", "0"]]
    assert stat.S_IMODE(copy_of(node).stat().st_mode) == 0o600
    assert "outage-copy" not in outage.warnings()

    copy_of(node).write_bytes(b"damaged " * 4096)
    outage.call("POST", f"{V2}/alerts", [{"labels": {"alertname": "with-password"}}])
    wait_until(lambda: {"outage-copy", "alerts-posted-with-password"} <= set(outage.warnings()), 40, "the warnings", 0.5)
    outage.begin_outage()
    assert view(node, outage.token) == 200


@pytest.mark.only_on("postgres")
def test_a_copy_that_cannot_be_checked_is_kept(make_outage):
    outage = make_outage(count=1)
    node = outage.nodes[0]
    outage.wait_for_copies()
    node.stop()
    with contextlib.closing(sqlite3.connect(copy_of(node))) as holder:
        holder.executescript("PRAGMA locking_mode = EXCLUSIVE; CREATE TABLE witness (id INTEGER)")
        node.start()
        wait_until(lambda: "copy of the database cannot be read" in node.process.text(), 40, "the warning", 0.5)
    outage.wait_for_copies()
    assert rows_in_copy(node, "SELECT COUNT(*) FROM witness") == [["0"]]
    assert "set files aside" not in node.process.text()


@pytest.mark.only_on("mysql")
def test_the_api_shows_the_copies_and_who_cannot_be_reached(make_outage):
    outage = make_outage(count=2, balancer="haproxy")
    outage.wait_for_copies()
    wait_until(lambda: all("copyAgeSeconds" in each for each in outage.call("GET", "/api/cluster/outage")["nodes"]), 20, "the ages")
    outage.inlets[outage.nodes[1]].down()
    checks = {node["name"]: {peer["name"]: peer["reachable"] for peer in node["peers"]}
              for node in outage.call("GET", "/api/cluster/outage", probe="true")["nodes"]}
    assert checks == {"node-1": {"node-2": False, "": True}, "node-2": {"node-1": True, "": True}}


@pytest.mark.only_on("mysql")
def test_without_stale_reads_a_node_only_pages_and_only_until_its_limit(make_outage):
    outage = make_outage(count=1, settings={"database.serve_stale": "false", "database.outage_paging_limit": "35s"})
    node = outage.nodes[0]
    outage.begin_outage()
    outage.settle(node)
    assert (view(node, outage.token), node.status_of("/readyz?allow=outage")) == (503, 503)
    wait_until(lambda: not outage_of(node), 45, "outage mode ends", 0.5)


@pytest.mark.only_on("postgres")
def test_nginx_passes_views_and_silences_on_although_other_requests_fail(make_outage):
    outage = make_outage(balancer="nginx")
    admin = outage.cluster.person()
    outage.begin_outage()
    for _ in range(3):
        for _ in range(4):
            admin.request("GET", "/api/health")
        assert admin.request("POST", VIEW, json={}).status == 200
        silence = admin.request("POST", f"{V2}/silences", json=silence_of("a")).body["silenceID"]
        assert admin.request("DELETE", f"{V2}/silence/{silence}").status in (200, 404)  # other nodes learn of it within a second
