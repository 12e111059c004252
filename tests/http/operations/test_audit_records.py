"""What an audit event says about indirect changes, credentials, order, proxied writes and the client's address."""
import contextlib
import csv
import http.client
import io
import json

import pytest
from apiclients.alertscenario import threshold_rule
from apiclients.auditedcalls import AuditedCalls
from mockservices.httpmock import HttpMock

PROVISIONING = "/api/v1/provisioning"
on_sqlite = pytest.mark.only_on("sqlite")


@pytest.fixture(scope="module")
def source():
    with HttpMock() as mock:
        yield mock


@pytest.fixture(scope="module")
def api(module_node, source):
    api = AuditedCalls(module_node(**{"server.trusted_proxies": "127.0.0.1", "auth.anonymous.enabled": "true"}))
    for kind in ("prometheus", "grafana-opensearch-datasource", "influxdb", "loki", "unknown"):
        write(api, "POST", "/api/datasources",
              {"uid": kind, "name": kind, "type": kind, "access": "proxy", "url": source.url, "jsonData": {"allowWrites": True}})
    return api


def write(api, *request, **options):
    response = api.send(*request, **options)
    assert response.ok, response.text
    return response.json()


def events(api, **wanted):
    return api.get("/api/audit", **wanted)["events"]


def test_a_rule_is_found_when_its_group_or_folder_changes(api):
    folder = write(api, "POST", "/api/folders", {"uid": "ops", "title": "Ops"})["id"]
    rules = [threshold_rule(f"r{number}", "prometheus", title=f"Disk {number:03}", isPaused=True) for number in range(105)]
    for _ in range(2):  # the second changes nothing
        write(api, "PUT", f"{PROVISIONING}/folder/ops/rule-groups/all", {"interval": 60, "rules": rules})
    assert api.send("DELETE", "/api/folders/ops").status_code == 400
    write(api, "DELETE", "/api/folders/ops?forceDeleteRules=true")
    write(api, "POST", f"/api/trash/folders/{folder}/restore", {})

    for wanted in ({"query": "disk 104"}, {"query": "104", "kind": "alert-rule"}, {"kind": "alert-rule", "object": "r104"}):
        found = events(api, **wanted)
        assert [each["change"] for event in found for each in event["affected"] if each["object"] == "r104"] == ["restored", "deleted",
                                                                                                                 "created"]
        assert (len(found), len(found[1]["affected"]), found[1]["affectedCount"]) == (3, 100, 105)
    assert events(api, kind="folder", object="r104") == []
    exported = api.send("GET", "/api/audit/export?format=csv&object=r104").content.decode("utf-8-sig")
    assert [len(json.loads(row["affected"])) for row in csv.DictReader(io.StringIO(exported))] == [106, 105, 105]


def test_a_folder_has_the_same_key_in_the_resource_api(api):
    write(api, "POST", "/apis/folder.grafana.app/v1/namespaces/default/folders", {"metadata": {"name": "db"}, "spec": {"title": "Stores"}})
    event = events(api, kind="folder")[0]
    assert (event["object"], event["after"]["title"]) == ("db", "Stores")


def test_the_contents_of_a_deleted_organisation_are_found(api):
    org = write(api, "POST", "/api/orgs", {"name": "Staging"})["orgId"]
    for path, body in (("teams", {"name": "Night shift"}), ("org/invites", {"loginOrEmail": "new@example.org", "role": "Viewer"})):
        write(api, "POST", f"/api/{path}", body, headers={"X-Grafana-Org-Id": str(org)})
    write(api, "DELETE", f"/api/orgs/{org}")
    event = events(api, query="night shift")[0]
    assert event["action"] == f"DELETE /api/orgs/{org}"
    assert {"kind": "invitation", "object": "", "name": "new@example.org", "change": "deleted"} in event["affected"]  # without its code


def test_objects_of_files_and_commands_are_found(api, source, tmp_path):
    folder = api.node.folder / "provisioning" / "datasources"
    folder.mkdir(parents=True)
    (folder / "all.yaml").write_text(f"apiVersion: 1\ndatasources: [{{name: Filed, type: loki, access: proxy, url: '{source.url}'}}]")
    for _ in range(2):
        write(api, "POST", "/api/admin/provisioning/datasources/reload")
    (tmp_path / "rules.yml").write_text("groups: [{name: all, rules: [{alert: Commanded, expr: up}]}]")
    assert api.node.run("import-alerts", "--datasource", "prometheus", str(tmp_path / "rules.yml")).returncode == 0
    assert [each["actorKind"] for word in ("Filed", "Commanded") for each in events(api, query=word)] == ["provisioning", "command-line"]


@on_sqlite
@pytest.mark.parametrize("headers", [{"X-Api-Key": "k4711", "X-Team": "plain"}, {"X-Auth": "k4711", "X-Team": "plain"},
                                     "X-Team: plain\nX-Api-Key: k4711", '{"X-Team": "plain", "X-Signature": "k4711"}'])
def test_a_credential_in_a_header_is_not_stored(api, source, headers):
    write(api, "POST", f"{PROVISIONING}/contact-points",
          {"name": "tickets", "type": "webhook", "settings": {"url": source.url, "headers": headers}})
    with api.database() as database:
        (stored,) = database.execute("SELECT new_state FROM audit_event WHERE object_kind = 'contact-point' ORDER BY id DESC").fetchone()
    assert "k4711" not in stored and "plain" not in stored


@on_sqlite
def test_an_event_of_an_earlier_release_shows_no_credential_and_no_false_dry_run(api):
    api.send("DELETE", "/api/playlists/earlier")
    state = {"title": "Visible", "X-Api-Key": "k0815", "credentials": ["k0815"], "headers": [{"name": "Cookie", "value": "k0815"}]}
    with api.database() as database:
        database.execute("UPDATE audit_event SET operation = operation || '?dryRun', new_state = ? WHERE object_key = 'earlier'",
                         [json.dumps(state)])
    for path in ("", "/export?format=json", "/export?format=csv"):
        text = api.send("GET", f"/api/audit{path}").text
        assert "Visible" in text and "k0815" not in text and "dryRun" not in text
    assert [len(events(api, query=word)) for word in ("visible", "k0815")] == [1, 0]


@on_sqlite
@pytest.mark.parametrize("order, before, after",
                         [("bac", "ab", "ba"), ("cba", "ac", "ca"), ("bxc", "ab", "bx"), ("abcd", "", "d"), ("ac", "b", ""),
                                                  ("ca", "abc", "ca"), ("abca", "abc", "abca")])
def test_policies_that_moved_are_recorded(api, order, before, after):
    for teams in ("abc", order):
        routes = [{"object_matchers": [["team", "=", team]]} for team in teams]
        write(api, "PUT", f"{PROVISIONING}/policies", {"receiver": "grafana-default-email", "routes": routes})
    event = events(api, kind="policies")[0]
    assert ["".join(each["object_matchers"][0][2] for each in event[side]["routes"]) for side in ("before", "after")] == [before, after]


@on_sqlite
@pytest.mark.parametrize("method, path, data, writes", [
    ("POST", "grafana-opensearch-datasource/logs/_delete_by_query", None, True),
    ("POST", "grafana-opensearch-datasource/logs/_doc/my_search", None, True),
    ("POST", "grafana-opensearch-datasource/_msearch/", None, False),
    ("POST", "grafana-opensearch-datasource/_plugins/_ppl", None, False),
    ("POST", "prometheus/api/v1/query", {"query": "up"}, False),
    ("POST", "prometheus/config/v1/rules/team", None, True),
    ("GET", "prometheus/api/v1/admin/tsdb/delete_series", None, True),
    ("POST", "loki/loki/api/v1/push", None, True),
    ("POST", "influxdb/query", {"q": " select 1 FROM m; SHOW SERIES;"}, False),
    ("POST", "influxdb/query", {"q": "SELECT v FROM m WHERE note = 'into; drop'"}, False),
    ("POST", "influxdb/query", {"q": "SELECT * INTO n FROM m"}, True),
    ("GET", "influxdb/query?q=SHOW+SERIES%3BDROP+DATABASE+d", None, True),
    ("POST", "influxdb/api/v2/query", 'from(bucket: "a") |> toInt()', False),
    ("POST", "influxdb/api/v2/query", 'from(bucket: "a") |> to(bucket: "b")', True),
    ("GET", "unknown/items", None, False),
    ("POST", "unknown/items", None, True)])
def test_a_proxied_write_is_recorded_and_needs_write_access(api, method, path, data, writes):
    (api if writes else api.read)(method, f"/api/datasources/proxy/uid/{path}", data=data)


@on_sqlite
def test_anonymous_viewers_do_not_fill_the_log(api):
    write(api, "PUT", "/api/org/access", {"viewersMayQuery": True})
    for path, status in (("prometheus/api/v1/query", 200), ("unknown/search", 403), ("loki/loki/api/v1/push", 403)):
        response, recorded, _ = api.observe("POST", f"/api/datasources/proxy/uid/{path}", by="")
        assert (response.status_code, recorded) == (status, [])


def send_lines(api, method, path, *lines):
    with contextlib.closing(http.client.HTTPConnection(api.node.url.removeprefix("http://"), timeout=60)) as connection:
        connection.putrequest(method, path, skip_accept_encoding=True)
        for line in (f"Authorization: Bearer {api.admin}", "Content-Length: 2", *lines):
            connection.putheader(*line.split(": "))
        connection.endheaders(b"{}")
        return connection.getresponse()


@on_sqlite
def test_repeated_header_lines_are_one_list(api):
    """RFC 9110, section 5.3."""
    for lines in (["192.0.2.1, 198.51.100.7"], ["192.0.2.1", "198.51.100.7"], ["192.0.2.1", "198.51.100.7", "", "127.0.0.1"]):
        send_lines(api, "DELETE", "/api/folders/absent", *(f"X-Forwarded-For: {line}" for line in lines))
        assert events(api, object="absent")[0]["address"] == "198.51.100.7"
    assert send_lines(api, "POST", "/api/folders", "Content-Encoding: identity", "Content-Encoding: gzip").status == 415


@on_sqlite
def test_an_event_is_worded_as_its_route_declares(api):
    user = write(api, "POST", "/api/admin/users", {"login": "night-shift", "password": "a-long-password"})["id"]
    team = write(api, "POST", "/api/teams", {"name": "sre"})["teamId"]
    write(api, "POST", "/api/folders", {"uid": "outer", "title": "Outer"})
    folder = write(api, "POST", "/api/folders", {"uid": "inner", "title": "Inner"})["id"]
    save = "POST /api/dashboards/db", {"overwrite": True, "dashboard": {"uid": "latency", "title": "Latency"}}
    for request, body, sentence in [
        (f"PATCH /api/orgs/1/users/{user}", {"role": "Editor"}, "changed the role of night-shift from Viewer to Editor"),
        (f"PUT /api/admin/users/{user}/permissions", {"isGrafanaAdmin": True}, "made night-shift a server administrator"),
        (f"POST /api/admin/users/{user}/disable", {}, "disabled night-shift"),
        (f"POST /api/teams/{team}/members", {"userId": user}, "added night-shift to the team sre"),
        (f"DELETE /api/teams/{team}/members/{user}", None, "removed night-shift from the team sre"),
        (f"DELETE /api/teams/{team}/members/{user}", None, "tried to change sre"),
        (f"PUT /api/teams/{team}", {"name": "ops"}, "renamed sre to ops"),
        (f"PUT /api/teams/{team}", {"name": "ops", "email": "a@example.com"}, "changed ops"),
        (f"DELETE /api/teams/{team}", None, "deleted ops"),
        (f"DELETE /api/org/users/{user}", None, "removed night-shift from the organisation Main Org."),
        (*save, "created Latency"),
        (*save, "saved Latency as version 2"),
        (save[0], save[1] | {"folderUid": "outer"}, "moved Latency to another folder"),
        ("POST /api/folders/inner/move", {"parentUid": "outer"}, "moved Inner into the folder Outer"),
        ("POST /api/folders/inner/move", {"parentUid": ""}, "moved Inner to the top level"),
        ("DELETE /api/folders/inner", None, "deleted Inner"),
        (f"POST /api/trash/folders/{folder}/restore", {}, "restored Inner from the trash"),
        (f"POST {PROVISIONING}/contact-points", {"name": "Mail", "type": "email", "settings": {"addresses": "a@b.org"}}, "created Mail"),
        ("POST /login", {"user": "admin", "password": "wrong"}, "tried to sign in"),
    ]:
        api.send(*request.split(), body)
        event = events(api)[0]
        name, wording = event.get("objectName"), event["wording"]
        shown = wording["text"].format(actor="They", name=name, object=name, related=event.get("relatedName"), **wording)
        assert shown == "They " + sentence
