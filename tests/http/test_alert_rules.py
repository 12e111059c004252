"""Alert rules, contact points, policies and silences through the API of a real node, as tools and people's editors use it."""
import copy

import pytest

PROVISIONING = "/api/v1/provisioning"
RULES, POINTS, POLICIES = f"{PROVISIONING}/alert-rules", f"{PROVISIONING}/contact-points", f"{PROVISIONING}/policies"
RULER = "/api/ruler/grafana/api/v1/rules"
STATES = "/api/prometheus/grafana/api/v1"
SILENCES = "/api/alertmanager/grafana/api/v2/silences"
CONFIG = "/api/alertmanager/grafana/config/api/v1/alerts"


def step(ref, source, **model):
    return {"refId": ref, "queryType": "", "relativeTimeRange": {"from": 600, "to": 0}, "datasourceUid": source, "model": {"refId": ref, **model}}


def rule(title, **changes):
    data = [step("A", "made-up", scenarioId="random_walk"), step("B", "__expr__", type="reduce", expression="A", reducer="last"),
            step("C", "__expr__", type="math", expression="$B > 0")]
    return {"title": title, "folderUID": "ops", "ruleGroup": "disks", "condition": "C", "for": "5m", "noDataState": "NoData", "execErrState": "Error",
            "data": data, "labels": {"team": "db"}, "annotations": {"summary": "{{ $values.B.Value }} % full"}, **changes}


def ruled(title, **definition):
    """The same as the ruler API has it."""
    one = rule(title)
    alert = {"title": title, "condition": "C", "data": one["data"], "no_data_state": "NoData", "exec_err_state": "Error", **definition}
    return {"for": "5m", "labels": one["labels"], "annotations": one["annotations"], "grafana_alert": alert}


@pytest.fixture(scope="module")
def everybody(node):
    """The administrator, and an editor and a viewer of the same organisation."""
    api = node.api()
    for login, role in (("editor", "Editor"), ("viewer", "Viewer")):
        made = api("POST", "/api/admin/users", json={"login": login, "email": f"{login}@example.org", "password": "a-long-password-7"}).json()
        assert api("PATCH", f"/api/org/users/{made['id']}", json={"role": role}).status_code == 200
    return {"admin": api, "editor": node.api("editor", "a-long-password-7"), "viewer": node.api("viewer", "a-long-password-7")}


@pytest.fixture
def api(everybody):
    """The administrator's API with two folders; no rule is left afterwards."""
    call = everybody["admin"]
    call("POST", "/api/folders", json={"uid": "ops", "title": "Operations"})
    call("POST", "/api/folders", json={"uid": "dev", "title": "Development"})
    yield call
    for uid in ("ops", "dev"):
        assert call("DELETE", f"/api/folders/{uid}?forceDeleteRules=true").status_code in (200, 404)
    assert call("GET", RULES).json() == []


def ok(answer, status=200):
    assert answer.status_code == status, answer.text
    return answer.json() if answer.text else None


def test_a_rule_lives_through_the_api(api):
    made = ok(api("POST", RULES, json=rule("Disk is full")), 201)
    assert made["uid"] and made["provenance"] == "api" and made["for"] == "5m"
    assert ok(api("GET", f"{RULES}/{made['uid']}")) == made
    changed = ok(api("PUT", f"{RULES}/{made['uid']}", json={**made, "title": "Disk fills", "for": "1h30m0s"}))
    assert (changed["title"], changed["for"], changed["id"]) == ("Disk fills", "1h30m", made["id"])
    for _ in range(2):
        assert api("DELETE", f"{RULES}/{made['uid']}").status_code == 204
    assert api("GET", f"{RULES}/{made['uid']}").status_code == 404


@pytest.mark.parametrize("changes, words", [
    ({"title": " "}, ["title"]),
    ({"for": "soon"}, ["for", "soon", "5m"]),
    ({"noDataState": "Perhaps"}, ["noDataState", "Perhaps", "KeepLast"]),
    ({"condition": "Z"}, ["condition Z does not exist", "A, B, C"]),
    ({"data": []}, ["data"]),
    ({"data": [{"refId": "A"}]}, ["data", "[0].datasourceUid"]),
    ({"folderUID": "nowhere"}, ["folderUID", "nowhere"]),
    ({"record": {"metric": "9 m", "from": "A"}}, ["record.metric", "9 m"]),
    ({"uid": "no spaces"}, ["uid"]),
])
def test_a_bad_rule_is_refused_by_name(api, changes, words):
    answer = api("POST", RULES, json={**rule("Bad"), **changes})
    assert answer.status_code == 400, answer.text
    assert all(word in answer.json()["message"] for word in words), answer.text


def test_a_group_is_replaced_and_titles_may_be_swapped(api):
    path = f"{PROVISIONING}/folder/ops/rule-groups/eu%20%2F%20west"
    group = {"title": "ignored", "folderUid": "ignored", "interval": 30, "rules": [rule("one"), rule("two"), rule("three")]}
    made = ok(api("PUT", path, json=group))
    assert (made["title"], made["folderUid"], made["interval"]) == ("eu / west", "ops", 30)
    one, two, three = made["rules"]
    swapped = {"interval": 30, "rules": [{**one, "title": "two"}, {**two, "title": "one"}]}
    assert [each["title"] for each in ok(api("PUT", path, json=swapped))["rules"]] == ["two", "one"]
    assert api("GET", f"{RULES}/{three['uid']}").status_code == 404
    for interval in (0, 7, -60):
        assert api("PUT", path, json={**swapped, "interval": interval}).status_code == 400
    assert ok(api("GET", path))["interval"] == 30


def test_what_tools_provision_is_theirs(api):
    marked = ok(api("POST", RULES, json=rule("Marked")), 201)
    refused = api("POST", f"{RULER}/ops", json={"name": "disks", "interval": "1m", "rules": [ruled("Changed", uid=marked["uid"])]})
    assert refused.status_code == 409 and "provisioned" in refused.json()["message"]
    freed = ok(api("PUT", f"{RULES}/{marked['uid']}", json=marked, headers={"X-Disable-Provenance": "true"}))
    assert "provenance" not in freed
    ok(api("POST", f"{RULER}/ops", json={"name": "disks", "interval": "1m", "rules": [ruled("Changed", uid=marked["uid"])]}), 202)


def test_the_same_group_again_changes_nothing(api):
    body = {"name": "disks", "interval": "1m", "rules": [ruled("one"), ruled("two")]}
    created = ok(api("POST", f"{RULER}/Operations", json=body), 202)["created"]
    for each, uid in zip(body["rules"], created):
        each["grafana_alert"]["uid"] = uid
    assert ok(api("POST", f"{RULER}/ops", json=body), 202)["message"] == "no changes detected in the rule group"
    rules = ok(api("GET", f"{RULER}/ops/disks"), 202)["rules"]
    assert [each["grafana_alert"]["version"] for each in rules] == [1, 1]


def test_editors_change_what_their_folders_allow(everybody, api):
    body = {"name": "g", "interval": "1m", "rules": [ruled("mine")]}
    assert everybody["viewer"]("POST", f"{RULER}/ops", json=body).status_code == 403
    ok(everybody["editor"]("POST", f"{RULER}/ops", json=body), 202)
    ok(api("POST", "/api/folders/ops/permissions", json={"items": []}))  # now the administrators' only
    assert everybody["editor"]("POST", f"{RULER}/ops", json={**body, "rules": []}).status_code == 403
    assert ok(everybody["viewer"]("GET", RULER)) == {} and len(ok(api("GET", RULER))) == 1
    assert ok(everybody["viewer"]("GET", f"{STATES}/rules"))["data"]["groups"] == []
    assert everybody["editor"]("GET", RULES).status_code == 403  # that API is the administrators'


def test_a_folder_goes_with_its_rules_only_by_force(api):
    ok(api("POST", RULES, json=rule("Disk is full")), 201)
    refused = api("DELETE", "/api/folders/ops")
    assert refused.status_code == 400 and "alert rules" in refused.json()["message"]
    ok(api("PUT", "/api/folders/ops", json={"title": "Renamed", "overwrite": True}))
    assert list(ok(api("GET", RULER))) == ["Renamed"]
    ok(api("DELETE", "/api/folders/ops?forceDeleteRules=true"))
    assert ok(api("GET", RULES)) == []


def test_states_of_rules_without_an_evaluation(api):
    ok(api("POST", RULES, json=rule("Paused", isPaused=True)), 201)
    [group] = ok(api("GET", f"{STATES}/rules?folder_uid=ops"))["data"]["groups"]
    assert (group["name"], group["file"], group["interval"]) == ("disks", "Operations", 60)
    [found] = group["rules"]
    assert (found["state"], found["name"], found["duration"], found["isPaused"], found["alerts"]) == ("inactive", "Paused", 300, True, [])
    assert ok(api("GET", f"{STATES}/rules?folder_uid=none"))["data"]["groups"] == []


@pytest.fixture
def notifications(api):
    """The API with default notifications, before and after."""
    yield api
    ok(api("DELETE", POLICIES), 202)
    for point in ok(api("GET", POINTS)):
        if point["name"] != "grafana-default-email":
            ok(api("DELETE", f"{POINTS}/{point['uid']}"), 202)


def hook(**changes):
    return {"name": "hook", "type": "webhook", "settings": {"url": "http://127.0.0.1:9/", "username": "bob", "password": "not-to-be-shown"}, **changes}


def test_secrets_of_contact_points_are_stored_and_never_shown(notifications):
    made = ok(notifications("POST", POINTS, json=hook()), 202)
    assert made["settings"] == {"url": "http://127.0.0.1:9/", "username": "bob", "password": "[REDACTED]"}
    sent_back = copy.deepcopy(made)
    sent_back["settings"]["username"] = "eve"
    ok(notifications("PUT", f"{POINTS}/{made['uid']}", json=sent_back), 202)
    for path in (POINTS, CONFIG, "/api/alertmanager/grafana/api/v2/status"):
        assert "not-to-be-shown" not in notifications("GET", path).text
    [point] = ok(notifications("GET", f"{POINTS}?name=hook"))
    assert point["settings"] == {"url": "http://127.0.0.1:9/", "username": "eve", "password": "[REDACTED]"}


def test_an_editor_sends_no_stored_secret_elsewhere(everybody, notifications):
    ok(notifications("POST", POINTS, json=hook(), headers={"X-Disable-Provenance": "true"}), 202)
    config = ok(everybody["editor"]("GET", CONFIG))
    [receiver] = [each for each in config["alertmanager_config"]["receivers"] if each["name"] == "hook"]
    receiver["grafana_managed_receiver_configs"][0]["settings"]["url"] = "http://127.0.0.1:10/"
    refused = everybody["editor"]("POST", CONFIG, json=config)
    assert refused.status_code == 400 and "password" in refused.json()["message"]


@pytest.mark.parametrize("body, words", [
    (hook(type="pigeon"), ["pigeon", "webhook"]),
    (hook(settings={}), ["webhook", "url"]),
    (hook(settings={"url": "somewhere"}), ["url", "somewhere"]),
    (hook(type="email", settings={}), ["addresses"]),
    (hook(name=""), ["name"]),
])
def test_a_bad_contact_point_is_refused_by_name(notifications, body, words):
    answer = notifications("POST", POINTS, json=body)
    assert answer.status_code == 400 and all(word in answer.json()["message"] for word in words), answer.text


def test_the_policy_tree_is_given_back_and_holds_what_it_uses(notifications):
    made = ok(notifications("POST", POINTS, json=hook()), 202)
    tree = {"receiver": "hook", "group_by": ["alertname"], "group_wait": "1s", "repeat_interval": "2h",
            "routes": [{"object_matchers": [["severity", "=", "high"], ["team", "=~", "a|b"]], "continue": True, "routes": [{"receiver": "hook"}]}]}
    ok(notifications("PUT", POLICIES, json=tree), 202)
    assert ok(notifications("GET", POLICIES)) == {**tree, "provenance": "api"}
    assert notifications("DELETE", f"{POINTS}/{made['uid']}").status_code == 409
    for bad, word in (({"receiver": "nobody"}, "nobody"), ({**tree, "group_interval": "0s"}, "group_interval"),
                      ({**tree, "routes": [{"object_matchers": [["a", "=~", "("]]}]}, "routes[0].object_matchers")):
        answer = notifications("PUT", POLICIES, json=bad)
        assert answer.status_code == 400 and word in answer.json()["message"], answer.text
    assert ok(notifications("GET", POLICIES))["receiver"] == "hook"


def silence(**changes):
    matchers = [{"name": "team", "value": "db", "isRegex": False, "isEqual": True}]
    return {"matchers": matchers, "startsAt": "2090-01-01T00:00:00Z", "endsAt": "2090-01-02T00:00:00Z", "comment": "works", "createdBy": "ops", **changes}


def test_a_silence_is_changed_and_ended(everybody):
    api = everybody["editor"]
    made = ok(api("POST", SILENCES, json=silence()), 202)["silenceID"]
    one = SILENCES.removesuffix("s") + f"/{made}"
    assert ok(api("GET", one))["status"]["state"] == "pending"
    assert ok(api("POST", SILENCES, json=silence(id=made, comment="longer", endsAt="2090-01-03T00:00:00Z")), 202)["silenceID"] == made
    assert made in [each["id"] for each in ok(api("GET", SILENCES, params={"filter": 'team="db"'}))]
    assert made not in [each["id"] for each in ok(api("GET", SILENCES, params={"filter": 'team="web"'}))]
    ok(api("DELETE", one))
    assert ok(api("GET", one))["status"]["state"] == "expired"
    assert everybody["viewer"]("POST", SILENCES, json=silence()).status_code == 403


@pytest.mark.parametrize("changes, word", [
    ({"matchers": []}, "matchers"), ({"endsAt": "2089-01-01T00:00:00Z"}, "endsAt"), ({"startsAt": "tomorrow"}, "startsAt"),
    ({"matchers": [{"name": "a", "value": ".*", "isRegex": True, "isEqual": True}]}, "everything"),
])
def test_a_bad_silence_is_refused_by_name(everybody, changes, word):
    answer = everybody["editor"]("POST", SILENCES, json=silence(**changes))
    assert answer.status_code == 400 and word in answer.json()["message"], answer.text
