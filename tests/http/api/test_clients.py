"""What existing clients do with one node: infrastructure as code that reads back what it wrote, backups that post what they got,
people and tokens in several organisations."""
import concurrent.futures
import itertools

import pytest
import requests

pytestmark = pytest.mark.once_on("sqlite")

number = itertools.count(1)


def ok(answer):
    assert answer.status_code in (200, 201), (answer.request.method, answer.url, answer.status_code, answer.text)
    return answer.json()


@pytest.fixture(scope="module")
def api(node):
    return node.api()


@pytest.fixture
def organisation(node):
    """(call in a new organisation, its id)"""
    session = requests.Session()
    session.trust_env, session.auth = False, ("admin", "a-password-for-tests")
    made = ok(session.post(node.url + "/api/orgs", json={"name": f"org {next(number)}"}, timeout=30))["orgId"]
    session.headers["X-Grafana-Org-Id"] = str(made)
    return lambda method, path, **options: session.request(method, node.url + path, timeout=30, allow_redirects=False, **options), made


def person(node, api, org_id, role="Viewer"):
    login = f"person{next(number)}"
    made = ok(api("POST", "/api/admin/users", json={"login": login, "password": "a-password", "OrgId": org_id}))["id"]
    ok(api("PATCH", f"/api/orgs/{org_id}/users/{made}", json={"role": role}))
    return made, node.api(login, "a-password")


def apply_permissions(call, path, wanted):
    """As the Terraform provider: takes what is managed and not wanted, gives what is wanted and not there."""
    keys = ("builtInRole", "teamId", "userId", "permission")
    present = [tuple(one.get(key) or None for key in keys) for one in ok(call("GET", path)) if one["isManaged"] and not one["isInherited"]]
    target = [tuple(one.get(key) or None for key in keys) for one in wanted]
    changes = [dict(zip(keys, (*one[:3], ""))) for one in present if one not in target]
    changes += [dict(zip(keys, one)) for one in target if one not in present]
    ok(call("POST", path, json={"permissions": [{key: value for key, value in one.items() if value is not None} for one in changes]}))
    return sorted((one.get("builtInRole", ""), one.get("teamId", 0), one.get("userId", 0), one["permission"])
                  for one in ok(call("GET", path)) if one["isManaged"] and not one["isInherited"])


def test_code_creates_reads_changes_and_deletes(node, api, organisation):
    call, org_id = organisation
    team = ok(call("POST", "/api/teams", json={"name": "crew"}))["teamId"]
    user, _ = person(node, api, org_id)
    folder = ok(call("POST", "/api/folders", json={"title": "Infrastructure", "uid": "infra"}))
    assert ok(call("GET", "/api/folders/infra")) == folder
    model = {"title": "Hosts", "uid": "hosts", "panels": [{"id": 1, "title": "Lüfter ✓", "options": {"x": 1.0}}], "tags": ["b", "a"]}
    saved = ok(call("POST", "/api/dashboards/db", json={"dashboard": model, "folderUid": "infra", "overwrite": True}))
    assert {"id", "uid", "url", "title", "status", "version"} <= set(saved) and saved["title"] == "Hosts"
    stored = ok(call("GET", "/api/dashboards/uid/hosts"))
    assert {key: value for key, value in stored["dashboard"].items() if key not in ("id", "version")} == model
    assert stored["meta"]["folderUid"] == "infra"
    for path in ("/api/access-control/folders/infra", "/api/access-control/dashboards/hosts"):
        wanted = [{"teamId": team, "permission": "Edit"}, {"userId": user, "permission": "Admin"}, {"builtInRole": "Viewer", "permission": "View"}]
        assert apply_permissions(call, path, wanted) == [("", 0, user, "Admin"), ("", team, 0, "Edit"), ("Viewer", 0, 0, "View")]
        assert apply_permissions(call, path, [{"teamId": team, "permission": "View"}]) == [("", team, 0, "View")]
        assert apply_permissions(call, path, []) == []
    again = ok(call("POST", "/api/dashboards/db", json={"dashboard": {**model, "title": "All hosts"}, "folderUid": "infra", "overwrite": True}))
    assert again["id"] == saved["id"] and again["version"] == 2
    ok(call("PUT", "/api/folders/infra", json={"title": "Infra", "overwrite": True}))
    assert ok(call("DELETE", "/api/dashboards/uid/hosts"))["uid"] == "hosts"
    assert ok(call("DELETE", "/api/folders/infra"))["title"] == "Infra"
    assert call("GET", "/api/folders/infra").status_code == 404 and call("GET", "/api/dashboards/uid/hosts").status_code == 404


def test_permissions_are_given_all_or_not_at_all(organisation):
    call, _ = organisation
    ok(call("POST", "/api/folders", json={"title": "Safe", "uid": "safe"}))
    team = ok(call("POST", "/api/teams", json={"name": "crew"}))["teamId"]
    for path, first in (("/api/access-control/folders/safe", {"builtInRole": "Viewer", "permission": "Admin"}),
                        (f"/api/access-control/teams/{team}", {"userId": 1, "permission": ""})):
        before = ok(call("GET", path))
        refused = call("POST", path, json={"permissions": [first, {"userId": 987654, "permission": "Admin"}]})
        assert refused.status_code == 400 and "987654" in refused.text
        assert ok(call("GET", path)) == before


def test_a_service_account_is_lent_to_people_and_teams(node, api, organisation):
    call, org_id = organisation
    team = ok(call("POST", "/api/teams", json={"name": "crew"}))["teamId"]
    robot = ok(call("POST", "/api/serviceaccounts", json={"name": "robot"}))["id"]
    user, viewer = person(node, api, org_id)
    path, token = f"/api/access-control/serviceaccounts/{robot}", f"/api/serviceaccounts/{robot}/tokens"
    assert viewer("POST", token, json={"name": "mine"}).status_code == 403
    wanted = [{"teamId": team, "permission": "Admin"}, {"userId": user, "permission": "Edit"}]
    assert apply_permissions(call, path, wanted) == [("", 0, user, "Edit"), ("", team, 0, "Admin")]
    ok(viewer("POST", token, json={"name": "mine"}))
    assert [one["id"] for one in ok(viewer("GET", "/api/serviceaccounts/search"))["serviceAccounts"]] == [robot]
    assert viewer("DELETE", f"/api/serviceaccounts/{robot}").status_code == 403 and viewer("GET", path).status_code == 403
    for wrong in ({"userId": user, "permission": "View"}, {"builtInRole": "Viewer", "permission": "Edit"}):
        assert call("POST", path, json={"permissions": [wrong]}).status_code == 400
    assert apply_permissions(call, path, []) == [] and viewer("GET", token).status_code == 403
    assert call("GET", "/api/access-control/serviceaccounts/987654").status_code == 404


def test_permission_lists_can_be_posted_as_they_were_got(organisation):
    call, _ = organisation
    ok(call("POST", "/api/folders", json={"title": "Top", "uid": "top"}))
    ok(call("POST", "/api/folders", json={"title": "Below", "uid": "below", "parentUid": "top"}))
    ok(call("POST", "/api/dashboards/db", json={"dashboard": {"title": "Deep", "uid": "deep"}, "folderUid": "below"}))
    for path in ("/api/folders/top/permissions", "/api/folders/below/permissions", "/api/dashboards/uid/deep/permissions"):
        def listed():
            return sorted((one.get("role", ""), one["permission"], one["inherited"]) for one in ok(call("GET", path)))
        before = listed()
        ok(call("POST", path, json={"items": ok(call("GET", path))}))
        assert listed() == before, path


def test_viewers_work_in_a_folder_that_is_theirs_to_edit(node, api, organisation):
    call, org_id = organisation
    _, viewer = person(node, api, org_id)
    ok(call("POST", "/api/folders", json={"title": "Sandbox", "uid": "sandbox"}))
    ok(call("POST", "/api/access-control/folders/sandbox/builtInRoles/Viewer", json={"permission": "Edit"}))
    assert ok(viewer("GET", "/api/folders/sandbox"))["canSave"]
    ok(viewer("POST", "/api/dashboards/db", json={"dashboard": {"title": "Mine"}, "folderUid": "sandbox"}))
    ok(viewer("POST", "/api/folders", json={"title": "Corner", "parentUid": "sandbox"}))
    for place in ({}, {"folderUid": ok(call("POST", "/api/folders", json={"title": "Theirs"}))["uid"]}):
        assert viewer("POST", "/api/dashboards/db", json={"dashboard": {"title": "Not mine"}, **place}).status_code == 403
    assert viewer("GET", "/api/folders/sandbox/permissions").status_code == 403


def test_a_folder_that_leaves_a_private_one_stays_private(node, api, organisation):
    call, org_id = organisation
    _, viewer = person(node, api, org_id)
    for top, items in (("private", [{"role": "Editor", "permission": 2}]), ("shared", [{"role": "Viewer", "permission": 2}]), ("usual", None)):
        ok(call("POST", "/api/folders", json={"title": top, "uid": top}))
        ok(call("POST", "/api/folders", json={"title": "in " + top, "uid": "in-" + top, "parentUid": top}))
        if items:
            ok(call("POST", f"/api/folders/{top}/permissions", json={"items": items}))
    for _ in range(2):
        for top, status, can_save in (("private", 403, None), ("shared", 200, True), ("usual", 200, False)):
            ok(call("POST", f"/api/folders/in-{top}/move", json={"parentUid": ""}))
            seen = viewer("GET", f"/api/folders/in-{top}")
            assert (seen.status_code, seen.json().get("canSave")) == (status, can_save), top
            ok(call("POST", f"/api/folders/in-{top}/move", json={"parentUid": "usual" if top == "private" else top}))
            assert viewer("GET", f"/api/folders/in-{top}").status_code == 200
            ok(call("POST", f"/api/folders/in-{top}/move", json={"parentUid": top}))
            assert viewer("GET", f"/api/folders/in-{top}").status_code == status
    assert not ok(call("GET", "/api/folders/in-usual"))["hasAcl"]


def test_permissions_tell_people_from_programs(node, api, organisation):
    call, org_id = organisation
    ok(call("POST", "/api/folders", json={"title": "Shared", "uid": "shared"}))
    robot = ok(call("POST", "/api/serviceaccounts", json={"name": "robot"}))["id"]
    user, _ = person(node, api, org_id)
    path = "/api/access-control/folders/shared"
    ok(call("POST", path, json={"permissions": [{"userId": robot, "permission": "Edit"}, {"userId": user, "permission": "Edit"}]}))
    assert {one["userId"]: one["isServiceAccount"] for one in ok(call("GET", path)) if "userId" in one} == {robot: True, user: False}


def test_administrators_of_an_organisation_reach_it_by_its_id(node, api, organisation):
    call, org_id = organisation
    user, admin = person(node, api, org_id, "Admin")
    other, viewer = person(node, api, org_id)
    assert ok(admin("GET", f"/api/orgs/{org_id}")) == ok(viewer("GET", f"/api/orgs/{org_id}")) == ok(call("GET", "/api/org"))
    ok(admin("PATCH", f"/api/orgs/{org_id}/users/{other}", json={"role": "Editor"}))
    assert {one["userId"]: one["role"] for one in ok(admin("GET", f"/api/orgs/{org_id}/users"))}[other] == "Editor"
    ok(admin("DELETE", f"/api/orgs/{org_id}/users/{other}"))
    for path in ("", "/users", "/users/search"):
        assert admin("GET", f"/api/orgs/1{path}").status_code == 403
    assert admin("PATCH", "/api/orgs/1/users/1", json={"role": "Viewer"}).status_code == 403
    assert admin("DELETE", f"/api/orgs/{org_id}").status_code == 403 and admin("GET", "/api/orgs").status_code == 403


def test_a_folder_and_a_dashboard_do_not_share_a_name(organisation):
    call, _ = organisation
    ok(call("POST", "/api/dashboards/db", json={"dashboard": {"title": "Same", "uid": "board"}}))
    assert call("POST", "/api/folders", json={"title": "Same"}).status_code == 409
    ok(call("POST", "/api/folders", json={"title": "Other", "uid": "other"}))
    assert call("PUT", "/api/folders/other", json={"title": "Same", "overwrite": True}).status_code == 409
    ok(call("POST", "/api/dashboards/db", json={"dashboard": {"title": "Same", "uid": "board"}, "overwrite": True}))


@pytest.mark.on_each_database
def test_a_dashboard_gets_another_uid_and_keeps_it(organisation):
    call, _ = organisation
    saved = ok(call("POST", "/api/dashboards/db", json={"dashboard": {"title": "First", "uid": "old"}}))
    assert len(ok(call("GET", "/api/search"))) == 1
    ok(call("POST", "/api/dashboards/db", json={"dashboard": {"title": "Second", "uid": "new", "id": saved["id"], "version": 1}}))
    assert [one["uid"] for one in ok(call("GET", "/api/search"))] == ["new"]
    assert call("GET", "/api/dashboards/uid/old").status_code == 404
    assert ok(call("POST", "/api/dashboards/uid/new/restore", json={"version": 1}))["uid"] == "new"
    assert ok(call("GET", "/api/dashboards/uid/new"))["dashboard"]["title"] == "First"


@pytest.mark.on_each_database
def test_a_folder_gets_another_uid_and_keeps_what_is_in_it(organisation):
    call, _ = organisation
    ok(call("POST", "/api/folders", json={"title": "Top", "uid": "old"}))
    ok(call("POST", "/api/folders", json={"title": "Below", "uid": "below", "parentUid": "old"}))
    ok(call("POST", "/api/dashboards/db", json={"dashboard": {"title": "Inside", "uid": "inside"}, "folderUid": "old"}))
    ok(call("POST", "/api/folders/old/permissions", json={"items": [{"role": "Viewer", "permission": 1}]}))
    assert {one["uid"] for one in ok(call("GET", "/api/search"))} == {"old", "below", "inside"}
    assert call("PUT", "/api/folders/old", json={"uid": "below", "overwrite": True}).status_code == 409
    assert call("PUT", "/api/folders/old", json={"uid": "no uid", "overwrite": True}).status_code == 400
    assert ok(call("PUT", "/api/folders/old", json={"title": "Top", "uid": "new", "version": 1}))["uid"] == "new"
    assert call("GET", "/api/folders/old").status_code == 404 and ok(call("GET", "/api/folders/below"))["parentUid"] == "new"
    assert ok(call("GET", "/api/dashboards/uid/inside"))["meta"]["folderUid"] == "new"
    assert {one["uid"]: one.get("folderUid") for one in ok(call("GET", "/api/search"))} == {"new": None, "below": "new", "inside": "new"}
    assert [one["role"] for one in ok(call("GET", "/api/folders/new/permissions"))] == ["Viewer"]
    ok(call("DELETE", "/api/folders/new"))
    assert ok(call("GET", "/api/search")) == []


def test_folders_lie_in_each_other_to_a_limit(organisation):
    call, _ = organisation
    parent, depth = "", 0
    while depth < 40:
        made = call("POST", "/api/folders", json={"title": "level", "uid": f"level{depth + 1}", "parentUid": parent})
        if made.status_code != 200:
            break
        depth, parent = depth + 1, f"level{depth + 1}"
    assert made.status_code == 400 and str(depth) in made.json()["message"] and depth >= 8
    assert len(ok(call("GET", f"/api/folders/{parent}"))["parents"]) == depth - 1
    ok(call("POST", "/api/folders", json={"title": "pair", "uid": "pair"}))
    ok(call("POST", "/api/folders", json={"title": "half", "uid": "half", "parentUid": "pair"}))
    assert call("POST", "/api/folders/pair/move", json={"parentUid": f"level{depth - 1}"}).status_code == 400
    assert "parentUid" not in ok(call("GET", "/api/folders/pair"))
    assert len(ok(call("POST", "/api/folders/pair/move", json={"parentUid": f"level{depth - 2}"}))["parents"]) == depth - 2
    assert ok(call("GET", "/api/folders/half"))["parentUid"] == "pair"


def test_a_data_source_gets_another_uid_and_keeps_its_secrets(organisation):
    call, _ = organisation
    body = {"name": "source", "type": "prometheus", "access": "server", "url": "http://127.0.0.1:9", "basicAuth": True, "basicAuthUser": "u"}
    made = ok(call("POST", "/api/datasources", json={**body, "uid": "old", "secureJsonData": {"basicAuthPassword": "s"}}))["datasource"]
    changed = ok(call("PUT", "/api/datasources/uid/old", json={**body, "uid": "new", "version": made["version"]}))["datasource"]
    assert changed["uid"] == "new" and changed["id"] == made["id"] and changed["secureJsonFields"] == {"basicAuthPassword": True}
    assert call("GET", "/api/datasources/uid/old").status_code == 404
    health = call("GET", "/api/datasources/uid/new/health")  # opens the secret: nobody listens there, but it could be read
    assert health.status_code == 400 and "secret" not in health.text.lower(), health.text
    other = ok(call("POST", "/api/datasources", json={**body, "name": "second", "uid": "second"}))["datasource"]
    refused = call("PUT", f"/api/datasources/{other['id']}", json={**body, "name": "second", "uid": "new"})
    assert refused.status_code == 409 and "uid" in refused.json()["message"]
    assert call("PUT", "/api/datasources/uid/new", json={**body, "version": made["version"]}).status_code == 409


@pytest.mark.parametrize("url", ["127.0.0.1:3306", "localhost:9090", "[::1]:9090", "/run/postgresql"])
def test_the_address_of_a_data_source_needs_no_scheme(organisation, url):
    call, _ = organisation
    made = ok(call("POST", "/api/datasources", json={"name": url, "type": "mysql", "access": "proxy", "url": url}))["datasource"]
    assert made["url"] == url


@pytest.mark.on_each_database
def test_writers_at_the_same_time_do_not_meet(organisation):
    call, _ = organisation
    ok(call("POST", "/api/folders", json={"title": "Busy", "uid": "busy"}))
    requests_of = [lambda i=i: call("POST", "/api/datasources", json={"name": f"s{i}", "type": "testdata", "access": "proxy", "isDefault": True})
                   for i in range(8)]
    requests_of += [lambda: call("POST", "/api/access-control/folders/busy/builtInRoles/Viewer", json={"permission": "Edit"})] * 8
    with concurrent.futures.ThreadPoolExecutor(8) as people:
        assert [answer.status_code for answer in people.map(lambda ask: ask(), requests_of)] == [200] * 16
    assert [one["isDefault"] for one in ok(call("GET", "/api/datasources"))].count(True) == 1


@pytest.mark.parametrize("header, roleless", [("0", False), ("abc", False), ("", False), ("-1", False), ("987654", True), ("9" * 30, False)])
def test_an_organisation_that_one_is_not_in_gives_nothing(node, api, header, roleless):
    _, someone = person(node, api, 1)
    answer = someone("GET", "/api/org", headers={"X-Grafana-Org-Id": header})
    assert answer.status_code == (403 if roleless else 200), answer.text
    assert someone("GET", "/api/user", headers={"X-Grafana-Org-Id": header}).status_code == 200
    assert someone("GET", "/api/search", headers={"X-Grafana-Org-Id": header}).status_code == 200


def test_a_token_stays_in_its_organisation_and_ends_with_its_owner(node, api, organisation):
    call, org_id = organisation
    account = ok(call("POST", "/api/serviceaccounts", json={"name": "robot", "role": "Admin"}))["id"]
    token = ok(call("POST", f"/api/serviceaccounts/{account}/tokens", json={"name": "t"}))["key"]

    def robot(path, **headers):
        return requests.get(node.url + path, headers={"Authorization": f"Bearer {token}", **headers}, timeout=30)

    assert ok(robot("/api/org"))["id"] == org_id
    assert ok(robot("/api/org", **{"X-Grafana-Org-Id": "1"}))["id"] == org_id
    ok(call("PATCH", f"/api/serviceaccounts/{account}", json={"isDisabled": True}))
    assert robot("/api/org").status_code == 401
    ok(call("PATCH", f"/api/serviceaccounts/{account}", json={"isDisabled": False}))
    ok(call("DELETE", f"/api/serviceaccounts/{account}"))
    assert robot("/api/org").status_code == 401


def test_who_is_disabled_or_deleted_is_out_at_once(node, api):
    user, someone = person(node, api, 1)
    browser = requests.Session()
    browser.post(node.url + "/login", json={"user": ok(someone("GET", "/api/user"))["login"], "password": "a-password"}, timeout=30)
    assert browser.get(node.url + "/api/user", timeout=30).status_code == 200
    ok(api("POST", f"/api/admin/users/{user}/disable"))
    assert someone("GET", "/api/user").status_code == 401 and browser.get(node.url + "/api/user", timeout=30).status_code == 401
    ok(api("POST", f"/api/admin/users/{user}/enable"))
    assert someone("GET", "/api/user").status_code == 200 and browser.get(node.url + "/api/user", timeout=30).status_code == 401
    ok(api("DELETE", f"/api/admin/users/{user}"))
    assert someone("GET", "/api/user").status_code == 401


def test_a_password_that_a_program_made_of_random_bytes_is_one(node, api):
    """Terraform makes such ones for the people of an organisation."""
    login, password = f"person{next(number)}", "\x00\x01\ufffd\x7f \x00%"
    made = ok(api("POST", "/api/admin/users", json={"login": login, "password": password}))["id"]
    assert ok(requests.post(node.url + "/login", json={"user": login, "password": password}, timeout=30))["message"] == "Logged in"
    assert requests.post(node.url + "/login", json={"user": login, "password": ""}, timeout=30).status_code == 400
    assert requests.post(node.url + "/login", json={"user": login, "password": "\x00"}, timeout=30).status_code == 401
    ok(api("PUT", f"/api/admin/users/{made}/password", json={"password": password + "!"}))
    assert node.api(login, (password + "!").encode())("GET", "/api/user").status_code == 200


def test_a_user_who_cannot_be_made_leaves_no_organisation(make_node):
    api = make_node(**{"users.auto_assign_org": "false"}).start().api()
    ok(api("POST", "/api/admin/users", json={"login": "ada", "email": "ada@example.org", "password": "a-password"}))
    before = ok(api("GET", "/api/orgs"))
    assert api("POST", "/api/admin/users", json={"login": "eve", "email": "ada@example.org", "password": "a-password"}).status_code == 412
    assert ok(api("GET", "/api/orgs")) == before


@pytest.mark.on_each_database
def test_quotas_hold_back_what_is_one_too_many(make_node):
    node = make_node(**{"quota.enabled": "true", "quota.org_dashboard": "1", "quota.org_data_source": "0", "quota.user_org": "2"}).start()
    api = node.api()
    ok(api("POST", "/api/dashboards/db", json={"dashboard": {"title": "one", "uid": "one"}}))
    refused = api("POST", "/api/dashboards/db", json={"dashboard": {"title": "two"}})
    assert refused.status_code == 403 and refused.json()["message"] == "dashboard Quota reached"
    ok(api("POST", "/api/dashboards/db", json={"dashboard": {"title": "still one", "uid": "one"}, "overwrite": True}))
    assert api("POST", "/api/datasources", json={"name": "x", "type": "testdata", "access": "proxy"}).status_code == 403
    ok(api("POST", "/api/orgs", json={"name": "second"}))
    assert api("POST", "/api/orgs", json={"name": "third"}).status_code == 403
    assert {one["target"]: (one["limit"], one["used"]) for one in ok(api("GET", "/api/org/quotas"))}["dashboard"] == (1, 1)
    assert api("PUT", "/api/orgs/1/quotas/dashboard", json={"limit": -7}).status_code == 400
    assert "expected one of" in api("PUT", "/api/orgs/1/quotas/unicorns", json={"limit": 1}).json()["message"]


def test_quotas_that_are_off_say_so(api):
    for path in ("/api/org/quotas", "/api/orgs/1/quotas", "/api/user/quotas", "/api/admin/users/1/quotas"):
        answer = api("GET", path)
        assert answer.status_code == 404 and answer.json()["messageId"] == "quota.disabled"


@pytest.mark.on_each_database
def test_a_short_address_leads_home_when_it_is_gone(node, api):
    made = ok(api("POST", "/api/short-urls", json={"path": "https://elsewhere.example.org/ü?a=%20b"}))
    assert made["url"].endswith(f"/goto/{made['uid']}?orgId=1")
    home = "/"  # without a host, so that the browser keeps the one that it came by
    assert api("GET", f"/goto/{made['uid']}").headers["Location"] == home + "https://elsewhere.example.org/%C3%BC?a=%20b"
    assert api("GET", "/goto/unknown").headers["Location"] == home
    assert requests.get(node.url + f"/goto/{made['uid']}", timeout=30, allow_redirects=False).headers["Location"].endswith("/login")
