"""The API of the administration pages: paged lists, permission explanations, and what a deletion affects."""
import collections

import pytest

PASSWORD = "a-password"
QUERY = {"from": "now-5m", "to": "now", "queries": [{"refId": "A", "datasource": {"uid": "made-up"}, "scenarioId": "random_walk"}]}


@pytest.fixture(scope="module")
def admin(node):
    api = node.api()

    def call(method, path, body=None):
        response = api(method, "/api/" + path, json=body)
        assert response.ok, response.text
        return response.json()

    call("POST", "datasources", {"name": "made up", "uid": "made-up", "type": "testdata", "access": "proxy"})
    return call


def add_user(admin, login, **more):
    return admin("POST", "admin/users", {"login": login, "password": PASSWORD, **more})


@pytest.fixture(scope="module")
def restricted_user(admin):
    """Returns the id of a user who has access to a small folder and to one dashboard of a restricted folder, among many dashboards that
    were moved and deleted."""
    def save(number, folder, tag):
        dashboard = {"uid": f"s{number}", "title": f"Shelved {number}", "tags": [tag, "shelved"]}
        admin("POST", "dashboards/db", {"folderUid": folder, "overwrite": True, "dashboard": dashboard})

    for uid in ("small", "closed"):
        admin("POST", "folders", {"uid": uid, "title": uid})
    for number in range(100):
        save(number, "small" if number < 4 else "closed" if number < 50 else "", f"t{number % 3}")
    admin("GET", "search")
    save(2, "closed", "t1")
    admin("DELETE", "dashboards/uid/s3")
    user = add_user(admin, "searches")["id"]
    for given in ("folders/small", "dashboards/s9"):
        admin("POST", f"access-control/{given}/users/{user}", {"permission": "View"})
    for taken in ("folders/closed", "dashboards/s60"):
        admin("POST", f"access-control/{taken}/builtInRoles/Viewer", {"permission": ""})
    return user


@pytest.mark.once_on("sqlite")
def test_user_lists_reflect_each_change_immediately(admin):
    team = admin("POST", "teams", {"name": "listed"})["uid"]

    def found(query):
        lists = [admin("GET", f"users/search?query={query}")["users"], admin("GET", f"org/users/search?query={query}")["orgUsers"],
                 admin("GET", f"teams/{team}/members?query={query}")]
        return [len(each) for each in lists]

    assert found("ÜBER") == [0, 0, 0]
    created = add_user(admin, "listed", name="Überwachung")
    assert found("ÜBER") == [1, 1, 0]
    admin("POST", f"teams/{team}/members", {"userId": created["id"]})
    assert found("ÜBER") == found("w") == [1, 1, 1]
    assert admin("GET", f"teams/{team}/members?query=listed")[0]["userUID"] == created["uid"]
    admin("PUT", f"users/{created['uid']}", {"login": "listed", "email": "a_b@example.org"})
    assert found("ÜBER") == found("a_m") == [0, 0, 0]
    assert found("a_b@") == [1, 1, 1]
    admin("DELETE", f"orgs/1/users/{created['id']}")
    assert admin("GET", "org/users/search?query=listed")["totalCount"] == 0
    admin("DELETE", f"admin/users/{created['uid']}")
    assert admin("GET", "users/search?query=listed")["totalCount"] == 0


@pytest.mark.parametrize("path, member, renames",
                         [("teams", "teams", "PUT"), ("serviceaccounts", "serviceAccounts", "PATCH"), ("orgs", "orgs", "PUT")])
def test_pages_are_sorted_by_name_and_have_a_total(admin, path, member, renames):
    def page(number):
        response = admin("GET", f"{path}/search?query=AGED&perpage=3&page={number}")
        return response["totalCount"], "".join(row["name"][-1] for row in response[member])

    for letter in "dbeac":
        admin("POST", path, {"name": f"paged {letter}"})
    assert [page(1), page(2), page(3)] == [(5, "abc"), (5, "de"), (5, "")]
    first = admin("GET", f"{path}/search?query=paged a")[member][0]
    admin(renames, f"{path}/{first.get('uid', first['id'])}", {"name": "paged z"})
    assert page(2) == (5, "ez")
    admin("DELETE", f"{path}/{first['id']}")
    assert page(2) == (4, "e")


def test_invitations_are_paged_only_on_request(node, admin):
    for number in range(3):
        admin("POST", "org/invites", {"loginOrEmail": f"guest{number}@example.org", "role": "Viewer"})
    response = node.api()("GET", "/api/org/invites?query=guest&limit=2&page=2")
    assert (response.headers["X-Total-Count"], [row["email"] for row in response.json()]) == ("3", ["guest2@example.org"])
    assert len(admin("GET", "org/invites")) == 3


@pytest.mark.once_on("sqlite")
def test_the_explanation_matches_the_effective_permission(node, admin):
    user, herself = add_user(admin, "explained")["id"], node.api("explained", PASSWORD)
    team = admin("POST", "teams", {"name": "on call"})["teamId"]
    admin("POST", "folders", {"uid": "outer", "title": "Outer"})
    admin("POST", "folders", {"uid": "inner", "title": "Inner", "parentUid": "outer"})
    admin("POST", "dashboards/db", {"folderUid": "inner", "dashboard": {"uid": "deep", "title": "Deep"}})
    question = f"access-control/dashboards/deep/users/{user}"

    def reasons():
        explained, met = admin("GET", question), herself("GET", "/api/dashboards/uid/deep")
        assert explained["permission"] == ("" if not met.ok else "Edit" if met.json()["meta"]["canSave"] else "View")
        return explained["reasons"]

    assert reasons() == [{"permission": "View", "role": "Viewer", "folderUid": "outer", "folderTitle": "Outer", "isDefault": True}]
    admin("POST", "access-control/folders/outer/builtInRoles/Viewer", {"permission": ""})
    admin("POST", f"access-control/folders/inner/teams/{team}", {"permission": "Edit"})
    assert reasons() == []
    admin("POST", question, {"permission": "View"})
    admin("POST", f"teams/{team}/members", {"userId": user})
    assert reasons() == [{"permission": "Edit", "team": "on call", "folderUid": "inner", "folderTitle": "Inner"}, {"permission": "View"}]
    assert herself("GET", "/api/" + question).status_code == 403
    admin("POST", f"admin/users/{user}/disable")
    assert len(reasons()) == 2
    admin("DELETE", f"orgs/1/users/{user}")
    assert node.api()("GET", "/api/" + question).status_code == 404


def test_usage_lists_what_a_deletion_affects(admin):
    def uses(path):
        return {use["kind"]: use["titles"] for use in admin("GET", path + "/usage")["uses"]}

    team = admin("POST", "teams", {"name": "used"})["teamId"]
    account = admin("POST", "serviceaccounts", {"name": "used"})["id"]
    admin("POST", f"serviceaccounts/{account}/tokens", {"name": "pipeline"})
    admin("POST", "dashboards/db", {"dashboard": {"uid": "used", "title": "Used"}})
    admin("POST", f"access-control/dashboards/used/teams/{team}", {"permission": "View"})
    admin("PATCH", f"teams/{team}/preferences", {"homeDashboardUID": "used"})
    assert uses(f"teams/{team}") == {"members": ["admin"], "dashboardPermissions": ["Used"]}
    assert uses(f"orgs/1/users/{account}") == {"tokens": ["pipeline"]}
    assert uses("dashboards/uid/used") == {"homes": ["used"]}
    assert uses("orgs/1")["datasources"] == ["made up"]


def test_usage_of_a_folder_covers_its_dashboards_at_any_depth(node, admin):
    admin("POST", "folders", {"uid": "top", "title": "Top"})
    admin("POST", "folders", {"uid": "below", "title": "Below", "parentUid": "top"})
    admin("POST", "dashboards/db", {"folderUid": "below", "dashboard": {"uid": "played", "title": "Played"}})
    admin("POST", "dashboards/uid/played/public-dashboards", {"isEnabled": True})
    for name, uid in [("Wall", "played"), ("Other", "another")]:
        admin("POST", "playlists", {"name": name, "interval": "1m", "items": [{"type": "dashboard_by_uid", "value": uid}]})
    assert admin("GET", "folders/top/usage") == admin("GET", "dashboards/uid/played/usage")
    playlist, link = admin("GET", "folders/top/usage")["uses"]
    assert link.items() >= {"kind": "publicLinks", "count": 1, "titles": ["Played"], "label": "Public links"}.items()
    assert playlist.items() >= {"kind": "playlists", "count": 1, "titles": ["Wall"]}.items()

    user, herself = add_user(admin, "deletes")["id"], node.api("deletes", PASSWORD)
    assert herself("GET", "/api/folders/top/usage").status_code == 403
    admin("POST", f"access-control/folders/top/users/{user}", {"permission": "Edit"})
    assert herself("GET", "/api/folders/top/usage").json()["uses"] == [playlist, {**link, "titles": []}]


@pytest.mark.once_on("sqlite")
def test_ids_of_another_organisation_are_treated_as_missing(node, admin):
    elsewhere = {"X-Grafana-Org-Id": str(admin("POST", "orgs", {"name": "foreign"})["orgId"])}
    team = admin("POST", "teams", {"name": "ours"})["teamId"]
    admin("POST", "folders", {"uid": "ours", "title": "Ours"})
    admin("POST", "dashboards/db", {"dashboard": {"uid": "our-board", "title": "Our board"}})
    for path in [f"teams/{team}/usage", "folders/ours/usage", "dashboards/uid/our-board/usage", "access-control/folders/ours/users/1"]:
        assert node.api()("GET", "/api/" + path, headers=elsewhere).status_code == 404, path


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("role", ["None", "Viewer", "Admin"])
def test_each_kind_of_search_finds_the_accessible_dashboards(node, admin, restricted_user, role):
    admin("PATCH", f"org/users/{restricted_user}", {"role": role})
    herself = node.api("searches", PASSWORD)
    opened = [hit for hit in admin("GET", "search?type=dash-db") if herself("GET", f"/api/dashboards/uid/{hit['uid']}").ok]
    assert opened
    for query, fits in {
        "": lambda hit: True,
        "tag=t1": lambda hit: "t1" in hit["tags"],
        "tag=t1&tag=nobody's": lambda hit: False,
        "tag=t0&folderUIDs=general": lambda hit: "t0" in hit["tags"] and "folderUid" not in hit,
        "folderUIDs=closed": lambda hit: hit.get("folderUid") == "closed",
        "folderUIDs=small&folderUIDs=gone": lambda hit: hit.get("folderUid") == "small",
        "dashboardUIDs=s9&dashboardUIDs=s1&dashboardUIDs=s9&dashboardUIDs=s3": lambda hit: hit["uid"] in ("s1", "s9"),
    }.items():
        expected = [hit for hit in opened if fits(hit)]
        assert herself("GET", f"/api/search?type=dash-db&{query}").json() == expected, query
        assert herself("GET", f"/api/search?type=dash-db&{query}&sort=alpha-desc&limit=2&page=2").json() == expected[::-1][2:4], query
    counted = {each["term"]: each["count"] for each in herself("GET", "/api/dashboards/tags").json()}
    assert counted == collections.Counter(tag for hit in opened for tag in hit["tags"])


def test_viewers_see_dashboards_without_the_query_permission(node, admin):
    user, viewer = add_user(admin, "looks")["id"], node.api("looks", PASSWORD)
    panel = {"id": 1, "type": "table", "datasource": {"uid": "made-up"},
             "targets": [{"refId": "A", "scenarioId": "csv_content", "csvContent": "word\nshown"}]}
    admin("POST", "dashboards/db", {"dashboard": {"uid": "seen", "title": "Seen", "schemaVersion": 39, "panels": [panel]}})
    assert admin("GET", "org/access") == {"viewersMayQuery": False, "tokensMayQuery": True}
    assert viewer("POST", "/api/ds/query", json=QUERY).status_code == 403
    admin("PUT", "org/access", {"viewersMayQuery": True})
    assert viewer("POST", "/api/ds/query", json=QUERY).status_code == 200
    assert viewer("PUT", "/api/org/access", json={"viewersMayQuery": False}).status_code == 403
    for wrong in ({}, {"viewersMayQuery": "no"}):
        refused = node.api()("PUT", "/api/org/access", json=wrong)
        assert refused.status_code == 400 and "viewersMayQuery" in refused.text

    admin("PUT", "org/access", {"viewersMayQuery": False})
    assert viewer("POST", "/api/ds/query", json=QUERY).status_code == 403
    assert viewer("GET", "/api/datasources/proxy/uid/made-up/api").status_code == 403
    assert "datasources:query" not in viewer("GET", "/api/frontend/session").json()["actions"]
    assert '"shown"' in viewer("POST", "/api/dashboards/uid/seen/view", json={}).text

    admin("POST", f"access-control/dashboards/seen/users/{user}", {"permission": "Edit"})
    assert viewer("POST", "/api/ds/query", json=QUERY).status_code == 200


@pytest.mark.only_on("postgres", "mysql")
def test_a_change_applies_on_another_node_immediately(node, admin, module_node):
    other = module_node(**{"database.url": node.settings["database.url"]}).api()
    assert other("GET", "/api/teams/search?query=elsewhere").json()["totalCount"] == 0
    admin("POST", "teams", {"name": "elsewhere"})
    assert other("GET", "/api/teams/search?query=elsewhere").json()["totalCount"] == 1
    for wanted in (False, True):
        admin("PUT", "org/access", {"viewersMayQuery": wanted})
        assert other("GET", "/api/org/access").json() == {"viewersMayQuery": wanted, "tokensMayQuery": wanted}
