"""What the pages of administration ask: pages of lists, why somebody may do something, what a deletion concerns."""
import pytest

PASSWORD = "a-password"
QUERY = {"from": "now-5m", "to": "now", "queries": [{"refId": "A", "datasource": {"uid": "made-up"}, "scenarioId": "random_walk"}]}


@pytest.fixture(scope="module")
def admin(node):
    api = node.api()

    def call(method, path, body=None):
        answer = api(method, "/api/" + path, json=body)
        assert answer.ok, answer.text
        return answer.json()

    call("POST", "datasources", {"name": "made up", "uid": "made-up", "type": "testdata", "access": "proxy"})
    return call


def add_user(admin, login, **more):
    return admin("POST", "admin/users", {"login": login, "password": PASSWORD, **more})


def test_lists_of_people_follow_each_change_at_once(admin):
    team = admin("POST", "teams", {"name": "listed"})["uid"]

    def found(query):
        lists = [admin("GET", f"users/search?query={query}")["users"], admin("GET", f"org/users/search?query={query}")["orgUsers"],
                 admin("GET", f"teams/{team}/members?query={query}")]
        return [len(each) for each in lists]

    assert found("ÜBER") == [0, 0, 0]
    made = add_user(admin, "listed", name="Überwachung")
    assert found("ÜBER") == [1, 1, 0]
    admin("POST", f"teams/{team}/members", {"userId": made["id"]})
    assert found("ÜBER") == found("w") == [1, 1, 1]
    assert admin("GET", f"teams/{team}/members?query=listed")[0]["userUID"] == made["uid"]
    admin("PUT", f"users/{made['uid']}", {"login": "listed", "email": "a_b@example.org"})
    assert found("ÜBER") == found("a_m") == [0, 0, 0]
    assert found("a_b@") == [1, 1, 1]
    admin("DELETE", f"orgs/1/users/{made['id']}")
    assert admin("GET", "org/users/search?query=listed")["totalCount"] == 0
    admin("DELETE", f"admin/users/{made['uid']}")
    assert admin("GET", "users/search?query=listed")["totalCount"] == 0


@pytest.mark.parametrize("path, member, renames", [("teams", "teams", "PUT"), ("serviceaccounts", "serviceAccounts", "PATCH"), ("orgs", "orgs", "PUT")])
def test_pages_are_in_order_of_name_and_count_all(admin, path, member, renames):
    def page(number):
        answer = admin("GET", f"{path}/search?query=AGED&perpage=3&page={number}")
        return answer["totalCount"], "".join(row["name"][-1] for row in answer[member])

    for letter in "dbeac":
        admin("POST", path, {"name": f"paged {letter}"})
    assert [page(1), page(2), page(3)] == [(5, "abc"), (5, "de"), (5, "")]
    first = admin("GET", f"{path}/search?query=paged a")[member][0]
    admin(renames, f"{path}/{first.get('uid', first['id'])}", {"name": "paged z"})
    assert page(2) == (5, "ez")
    admin("DELETE", f"{path}/{first['id']}")
    assert page(2) == (4, "e")


def test_invitations_are_whole_unless_a_page_is_asked_for(node, admin):
    for number in range(3):
        admin("POST", "org/invites", {"loginOrEmail": f"guest{number}@example.org", "role": "Viewer"})
    answer = node.api()("GET", "/api/org/invites?query=guest&limit=2&page=2")
    assert (answer.headers["X-Total-Count"], [row["email"] for row in answer.json()]) == ("3", ["guest2@example.org"])
    assert len(admin("GET", "org/invites")) == 3


def test_the_explanation_is_what_the_user_meets(node, admin):
    user, herself = add_user(admin, "explained")["id"], node.api("explained", PASSWORD)
    team = admin("POST", "teams", {"name": "on call"})["teamId"]
    admin("POST", "folders", {"uid": "outer", "title": "Outer"})
    admin("POST", "folders", {"uid": "inner", "title": "Inner", "parentUid": "outer"})
    admin("POST", "dashboards/db", {"folderUid": "inner", "dashboard": {"uid": "deep", "title": "Deep"}})
    question = f"access-control/dashboards/deep/users/{user}"

    def reasons():
        told, met = admin("GET", question), herself("GET", "/api/dashboards/uid/deep")
        assert told["permission"] == ("" if not met.ok else "Edit" if met.json()["meta"]["canSave"] else "View")
        return told["reasons"]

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


def test_usage_names_what_a_deletion_concerns(admin):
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


def test_viewers_see_dashboards_without_the_right_to_query(node, admin):
    user, viewer = add_user(admin, "looks")["id"], node.api("looks", PASSWORD)
    panel = {"id": 1, "type": "table", "datasource": {"uid": "made-up"},
             "targets": [{"refId": "A", "scenarioId": "csv_content", "csvContent": "word\nshown"}]}
    admin("POST", "dashboards/db", {"dashboard": {"uid": "seen", "title": "Seen", "schemaVersion": 39, "panels": [panel]}})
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
def test_another_node_knows_at_once(node, admin, module_node):
    other = module_node(**{"database.url": node.settings["database.url"]}).api()
    assert other("GET", "/api/teams/search?query=elsewhere").json()["totalCount"] == 0
    admin("POST", "teams", {"name": "elsewhere"})
    assert other("GET", "/api/teams/search?query=elsewhere").json()["totalCount"] == 1
    for wanted in ({"viewersMayQuery": False}, {"viewersMayQuery": True}):
        admin("PUT", "org/access", wanted)
        assert other("GET", "/api/org/access").json() == wanted
