"""The second edit of provisioning files: renames, removals, mistakes and edits in the browser, and the plan that shows them first."""
import json

import pytest

from ports import wait_until
from provisioned import V1, Site, hook, objects_of, plan, reload, rule, run_plan, stories, write_files
from receiver import Receiver

pytestmark = pytest.mark.once_on("sqlite")


@pytest.fixture
def site(make_node, tmp_path):
    with Receiver(tmp_path / "receiver") as receiver:
        made = Site(make_node(), receiver)
        made.node.start()
        yield made


@pytest.mark.parametrize("has_uids", [True, False])
def test_a_renamed_contact_point_changes_in_one_step_with_all_that_refers_to_it(site, has_uids):
    if not has_uids:
        for each in site.points[0]["receivers"] + site.points[1]["receivers"]:
            del each["uid"]
    del site.files["alerting/policies.yaml"]  # users own the policies now
    assert site.apply() == []
    versions, uids = site.versions(), {each["uid"] for each in site.get(f"{V1}/contact-points")}
    site.points[0]["name"], site.points[1]["name"] = "operations", "talk"
    site.rules[1]["notification_settings"]["receiver"] = "talk"
    assert site.apply() == []
    tree = site.get(f"{V1}/policies")
    assert (tree["receiver"], tree["routes"][0]["receiver"], site.members("operations")) == ("operations", "talk", ["pager", "phone"])
    assert site.get(f"{V1}/alert-rules/direct")["notification_settings"]["receiver"] == "talk"
    assert (site.versions(), {each["uid"] for each in site.get(f"{V1}/contact-points")}) == (versions + 1, uids)


def test_one_edit_can_delete_a_contact_point_and_send_its_rule_elsewhere(site):
    site.files["alerting/points.yaml"]["deleteContactPoints"] = [{"uid": site.points.pop()["receivers"][0]["uid"]}]
    site.policy["routes"] = []
    assert "used by alert rules" in site.apply()[0] and site.get(f"{V1}/policies").get("routes", []) == []
    site.rules[1]["notification_settings"]["receiver"] = "ops"
    assert site.apply() == [] and site.members("chat") == []


def test_a_put_for_each_integration_renames_or_merges_a_contact_point(node):
    api = node.api()
    for name, tag in ("ops", "pager"), ("ops", "phone"), ("all", "mail"):
        api("POST", f"{V1}/contact-points", json=hook("http://127.0.0.1:9", tag, name=name)).raise_for_status()
    api("PUT", f"{V1}/policies", json={"receiver": "ops"}).raise_for_status()

    def notified_after(tag, name):
        assert api("PUT", f"{V1}/contact-points/{tag}", json=hook("http://127.0.0.1:9", tag, name=name)).status_code == 202
        receiver = api("GET", f"{V1}/policies").json()["receiver"]
        return receiver, {each["uid"] for each in api("GET", f"{V1}/contact-points?name={receiver}").json()}

    assert notified_after("pager", "operations") == notified_after("phone", "operations") == ("operations", {"pager", "phone"})
    notified_after("pager", "all")
    assert notified_after("phone", "all") == ("all", {"mail", "pager", "phone"})


def test_an_integration_that_is_taken_out_goes_but_one_that_a_user_has_added_stays(site):
    site.api("POST", f"{V1}/contact-points", json=hook(site.receiver.url, "mine", name="ops")).raise_for_status()
    site.points[0]["receivers"].pop(0)
    assert [(each["key"], each["action"]) for each in plan(site.node, site.files)["edits"]] == [("mine", "keep")]
    assert site.apply() == [] and site.members("ops") == ["phone", "mine"]


MISTAKES = {
    "a variable in a secret": ("datasources/all.yaml", "$SECRET", "$OTHER", "OTHER is not set"),
    "a dollar sign in a password": ("datasources/all.yaml", "$SECRET", "pa$sword9", "a $ in this value"),
    "a password that is a comment": ("datasources/all.yaml", "$SECRET", "#Xy 77", "must be in quotes"),
    "misspelt secrets": ("datasources/all.yaml", "secureJsonData", "secureJsonDat", "did you mean secureJsonData"),
    "a variable in an address": ("alerting/points.yaml", "/hook", "/${KEY}", "KEY is not set"),
    "a misspelt type": ("alerting/points.yaml", "webhook", "webhok", "webhok"),
    "a uid that is taken": ("alerting/points.yaml", "uid: room", "uid: pager", "already exists"),
    "misspelt matchers": ("alerting/policies.yaml", "matchers", "matcher", "matches every alert"),
    "misspelt routes": ("alerting/policies.yaml", "routes", "route", "did you mean routes"),
    "a misspelt receiver of a rule": ("alerting/rules.yaml", "receiver: chat", "receiver: chta", 'no contact point "chta"'),
    "misspelt settings of a rule": ("alerting/rules.yaml", "notification_settings", "notification_setings", "did you mean"),
    "a variable in a name": ("alerting/points.yaml", "name: chat", "name: chat-$TEAM", "is not set"),
    "a misspelt organisation": ("datasources/all.yaml", "uid: metrics", "uid: metrics\n  org_id: 2", "did you mean orgId"),
    "a misspelt folder of a provider": ("dashboards/all.yaml", "folder:", "foldr:", "did you mean folder"),
    "a variable in a folder": ("alerting/rules.yaml", "folder: Rules", "folder: Rules$TEAM", "is not set"),
}


def test_a_mistake_leaves_its_object_alone_while_other_entries_apply(site):
    good = dict(site.files)
    for number, (mistake, (name, right, wrong, cause)) in enumerate(MISTAKES.items()):
        write_files(site.node.folder / "provisioning", good)
        text = (site.node.folder / "provisioning" / name).read_text().replace(right, wrong)
        site.files = good | {name: text, "alerting/text.yaml": {"templates": [{"name": "other", "template": str(number)}]}}
        before = objects_of(site.node)
        warnings = site.apply()
        assert [each for each in warnings if "/provisioning/" in each and "line " in each and cause in each], (mistake, warnings)
        assert "sword9" not in str(warnings) and objects_of(site.node) == before, mistake
        assert site.get(f"{V1}/templates/other")["template"] == str(number), mistake


def test_nothing_leaves_or_is_rerouted_for_a_replacement_that_does_not_work(site):
    def receivers():
        return site.get(f"{V1}/policies")["receiver"], site.get(f"{V1}/alert-rules/direct")["notification_settings"]["receiver"]

    site.points[0]["receivers"][0] = hook(site.receiver.url, "next", type="webhok")
    assert "pager stays" in str(site.apply()) and "pager" in site.members("ops")
    site.points[0]["receivers"][0] = hook(site.receiver.url, "pager")
    site.points.append({"name": "new", "receivers": [hook("$UNSET", "new")]})
    site.policy["receiver"] = site.rules[1]["notification_settings"]["receiver"] = "new"
    assert site.apply() and receivers() == ("ops", "chat")


def test_an_integration_does_not_move_while_the_route_to_its_new_place_is_refused(site):
    site.points.append({"name": "pagers", "receivers": [site.points[0]["receivers"].pop(0)]})
    site.policy["routes"].insert(0, {"receiver": "pagers", "matchers": ["a!=b"], "contine": True})
    assert site.apply() and site.members("ops") == ["pager", "phone"]
    site.policy["routes"][0]["continue"] = site.policy["routes"][0].pop("contine")
    assert site.apply() == [] and (site.members("ops"), site.members("pagers")) == (["phone"], ["pager"])


@pytest.mark.parametrize("unread", ["{name: 'ops}", "{name: ops, orgId: x}", "{name: ops}"])
def test_a_contact_point_that_is_not_read_has_not_been_renamed_or_emptied(site, unread):
    del site.files["alerting/policies.yaml"]  # users own the policies now
    site.apply()
    ops = site.points.pop(0)
    site.points[0]["receivers"].append(ops["receivers"][1])
    site.files["alerting/ops.yaml"] = f"contactPoints: [{unread}]"
    assert site.apply() and site.get(f"{V1}/policies")["receiver"] == "ops" and "pager" in site.members("ops")


def test_a_redacted_export_is_no_mistake_on_its_own_server(site):
    site.files["alerting/points.yaml"] = site.api("GET", f"{V1}/contact-points/export?format=yaml").text
    assert "REDACTED" in site.files["alerting/points.yaml"] and site.apply() == []


def test_a_renamed_data_source_keeps_its_identity_when_a_new_one_takes_its_name(site):
    before = site.get("/api/datasources/uid/metrics")["id"]
    site.files["datasources/all.yaml"]["datasources"].insert(0, site.source | {"uid": "next"})
    site.source["name"] = "Old metrics"
    assert site.apply() == []
    assert [(each["uid"], each["id"] == before) for each in site.get("/api/datasources")] == [("next", False), ("metrics", True)]


def test_the_plan_names_what_a_deleted_data_source_breaks(site):
    site.files["boards/home.json"]["panels"] = [{"id": 1, "type": "stat", "datasource": {"uid": "metrics"}, "targets": [{"expr": "up"}]}]
    site.files["datasources/all.yaml"] = {"deleteDatasources": [{"name": "Metrics"}]}
    assert plan(site.node, site.files)["warnings"] == ['these would no longer use the data source "Metrics" (metrics) as before: Home']


@pytest.mark.parametrize("route", [{"objectMatchers": [["severity", "=", "info"]]}, {"match": {"a": "b"}, "match_regex": {"c": "d"}}])
def test_the_api_refuses_a_policy_that_has_lost_matchers(node, route):
    response = node.api()("PUT", f"{V1}/policies", json={"receiver": "empty", "routes": [route]})
    assert response.status_code == 400 and f"routes[0].{list(route)[-1]}" in response.text


@pytest.mark.on_each_database
def test_an_edit_in_the_browser_stays_until_its_own_entry_changes(site):
    def edits():
        return [(each["kind"], each["action"]) for each in plan(site.node, site.files)["edits"]]

    site.files["notifiers/all.yaml"] = {"notifiers": [{"name": "old", "uid": "old", "type": "webhook", "settings": {"url": "http://a"}}]}
    site.files["datasources/all.yaml"]["prune"] = True
    site.apply()
    edited = site.get("/api/datasources/uid/metrics") | {"name": "Renamed"}
    site.api("PUT", "/api/datasources/uid/metrics", json=edited).raise_for_status()
    channel = site.get("/api/alert-notifications/uid/old") | {"isDefault": True}
    site.api("PUT", "/api/alert-notifications/uid/old", json=channel).raise_for_status()
    site.files["datasources/more.yaml"] = {"datasources": [{"name": "More", "type": "testdata"}]}
    assert edits() == [("contact-point", "keep"), ("data-source", "keep")] and site.apply() == reload(site.node) == []
    assert site.get("/api/datasources/uid/metrics")["name"] == "Renamed" and site.get("/api/alert-notifications/uid/old")["isDefault"]
    site.source["url"] = "http://127.0.0.1:10"
    assert ("data-source", "overwrite") in edits() and site.apply() == []
    assert site.get("/api/datasources/uid/metrics")["name"] == "Metrics"


def test_one_edit_can_remove_a_data_source_and_add_prune(site):
    site.files["datasources/all.yaml"] = {"prune": True, "datasources": []}
    assert site.apply() == [] and site.get("/api/datasources") == []


def test_a_provider_can_allow_edits_later(site):
    site.files["dashboards/all.yaml"]["providers"][0]["allowUiUpdates"] = True
    site.apply()
    assert site.api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "home", "title": "Mine"}, "overwrite": True}).ok
    assert [(each["key"], each["action"]) for each in plan(site.node, site.files)["edits"]] == [("home", "keep")]


def test_inhibition_rules_follow_their_file(site):
    def equal_labels():
        stored = site.get("/api/alertmanager/grafana/config/api/v1/alerts")["alertmanager_config"]
        return [each["equal"] for each in stored["inhibit_rules"]]

    for label in "host", "cluster":
        rules = [{"source_matchers": ['severity="page"'], "target_matchers": ['severity="info"'], "equal": [label]}]
        site.files["alerting/inhibition.yaml"] = {"inhibitionRules": [{"orgId": 1, "rules": rules}]}
        assert site.apply() == [] and equal_labels() == [[label]]


def test_a_changed_file_is_applied_with_those_that_share_its_group_and_releases_no_other_rule(site):
    def group(name, *uids):
        return {"groups": [{"name": name, "folder": "Rules", "interval": "10s", "rules": [rule(uid) for uid in uids]}]}

    site.files |= {"alerting/z.yaml": group("all", "last"), "alerting/other.yaml": group("other", "apart", "leaves")}
    site.apply()
    site.files["alerting/z.yaml"] = group("all", "new", "last")
    site.apply()
    site.files["alerting/other.yaml"] = group("other", "apart")
    assert site.apply() == []
    rules = site.get(f"{V1}/alert-rules")
    assert [each["uid"] for each in rules if each["ruleGroup"] == "all"] == ["routed", "direct", "new", "last"]
    assert [each["uid"] for each in rules if "provenance" not in each] == ["leaves"]


def test_a_config_map_that_switches_its_link_is_noticed(make_node):
    node = make_node()
    root = node.folder / "provisioning"
    write_files(root, {"dashboards/all.yaml": {"providers": [{"name": "map", "updateIntervalSeconds": 1, "options": {"path": "../map"}}]},
                       **{f"map/..{title}/a.json": {"uid": "a", "title": title} for title in ("one", "two")}})
    (root / "map/..data").symlink_to("..one")
    (root / "map/a.json").symlink_to("..data/a.json")
    api = node.start().api()
    (root / "map/..next").symlink_to("..two")
    (root / "map/..next").replace(root / "map/..data")
    wait_until(lambda: api("GET", "/api/dashboards/uid/a").json()["dashboard"]["title"] == "two", 30, "the new version", 0.2)


def test_the_plan_names_changes_access_and_rerouted_alerts_and_changes_nothing(site):
    wait_until(lambda: len(stories(site.receiver)) == 3, 60, "both rules have notified", 0.2)
    assert run_plan(site.node, site.files).returncode == 0
    site.points[0]["receivers"].pop()
    site.rules[1]["isPaused"] = True
    site.source["secureJsonData"]["basicAuthPassword"] = "a-new-password"
    site.files["alerting/leak.yaml"] = {"muteTimes": [{"name": "$SECRET"}]}
    site.files["boards/new.json"] = {"uid": "new", "title": "New"}
    del site.files["boards/home.json"]
    before, done = objects_of(site.node), run_plan(site.node, site.files)
    assert done.returncode == 2 and objects_of(site.node) == before and "-password" not in done.stdout + done.stderr
    for line in ('change alert-rule "direct": isPaused', 'change data-source "Metrics" (metrics): secureJsonData',
                 'delete contact-point "ops" (phone)', 'delete dashboard "Home" (home)',
                 '"New" (new): role Editor: Edit, role Viewer: View',
                 'create mute-timing "$SECRET"', "would reach no recipient instead of chat (webhook room)",
                 "would reach ops (webhook pager) instead of ops (webhook pager), ops (webhook phone)"):
        assert line in done.stdout, done.stdout
    site.policy["receiver"] = "nobody"
    done = run_plan(site.node, site.files)
    assert done.returncode == 3 and f"{site.node.folder}/provisioning/alerting/policies.yaml" in done.stdout


def test_the_plan_reads_a_local_directory_in_place_of_one_elsewhere_on_the_node(site, tmp_path):
    site.files["dashboards/all.yaml"]["providers"].append({"name": "more", "options": {"path": "/nowhere/boards"}})
    write_files(tmp_path / "boards", {"far.json": {"uid": "far", "title": "Far"}})
    assert "there is no folder /nowhere/boards" in run_plan(site.node, site.files).stdout
    done = run_plan(site.node, site.files, "--json", f"--with={tmp_path}/boards=/nowhere/boards")
    assert [(each["action"], each["key"]) for each in json.loads(done.stdout)["changes"]] == [("create", "far")]
    assert run_plan(site.node, site.files, f"--with={tmp_path}/boards=/nowhere/bords").returncode == 1


def test_the_plan_needs_a_server_administrator_and_paths_within_the_directory(site):
    site.api("POST", "/api/admin/users", json={"login": "editor", "password": "a-long-password"}).raise_for_status()
    done = run_plan(site.node, site.files, user="editor", password="a-long-password")
    assert done.returncode == 1 and "403" in done.stderr
    response = site.api("POST", "/api/admin/provisioning/plan", json={"directories": [{"files": {"../outside.yaml": ""}}]})
    assert response.status_code == 400 and "../outside.yaml" in response.text
