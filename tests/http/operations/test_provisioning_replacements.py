"""Edits of provisioning files in which one object takes the name or the place of another."""
import copy

import pytest

from ports import wait_until
from provisioned import V1, Site, hook, objects_of, plan, rule
from receiver import Receiver

pytestmark = pytest.mark.once_on("sqlite")
EDITABLE = {"X-Disable-Provenance": "true"}


@pytest.fixture
def site(make_node, tmp_path):
    with Receiver(tmp_path / "receiver") as receiver:
        made = Site(make_node(), receiver)
        made.node.start()
        yield made


def receiver_of(site, uid):
    return site.get(f"{V1}/alert-rules/{uid}")["notification_settings"]["receiver"]


def point_names(site):
    return {each["name"] for each in site.get("/api/alertmanager/grafana/config/api/v1/alerts")["alertmanager_config"]["receivers"]}


def add_references_of_users(site):
    """The policies, the rule `mine` and the integration `extra` are outside the files."""
    del site.files["alerting/policies.yaml"]
    assert site.apply() == []
    folder = site.get(f"{V1}/alert-rules/direct")["folderUID"]
    mine = rule("mine", folderUID=folder, ruleGroup="mine", notification_settings={"receiver": "chat"})
    site.api("POST", f"{V1}/alert-rules", json=mine, headers=EDITABLE).raise_for_status()
    site.api("POST", f"{V1}/contact-points", json=hook(site.receiver.url, "extra", name="chat"), headers=EDITABLE).raise_for_status()


@pytest.mark.parametrize("ops, chat, new", [("ops", "talk", "chat"), ("chat", "ops", None), ("chat", "talk", None)])
def test_references_outside_the_files_follow_a_contact_point_whose_name_another_takes(site, ops, chat, new):
    add_references_of_users(site)
    site.points[0]["name"], site.points[1]["name"] = ops, chat
    if new:
        site.points.append({"name": new, "receivers": [hook(site.receiver.url, "next")]})
    planned, versions = plan(site.node, site.files), site.versions()
    assert {("alert-rule", "mine"), ("policies", "")} <= {(each["kind"], each["key"]) for each in planned["changes"]}
    assert f"chat is renamed to {chat}, and another one takes its name" in str(planned["warnings"])
    assert site.apply() == [] and site.versions() == versions + 1
    tree = site.get(f"{V1}/policies")
    assert (tree["receiver"], tree["routes"][0]["receiver"], receiver_of(site, "mine")) == (ops, chat, chat)
    assert (site.members(ops), site.members(chat)) == (["pager", "phone"], ["room", "extra"])
    assert receiver_of(site, "direct") == "chat"  # its file says so


def test_the_policies_of_the_files_mean_the_contact_point_that_has_the_name_now(site):
    site.points[0]["name"], site.points[1]["name"] = "chat", "ops"
    assert site.apply() == [] and site.get(f"{V1}/policies")["receiver"] == "ops" and site.members("ops") == ["room"]


@pytest.mark.parametrize("mistake", [{"settings": {"url": "$UNSET"}}, {"type": "webhok"}])
def test_a_contact_point_keeps_its_name_while_the_one_that_takes_it_has_a_mistake(site, mistake):
    add_references_of_users(site)
    site.points[1]["name"] = "talk"
    site.points.append({"name": "chat", "receivers": [hook(site.receiver.url, "next", **mistake)]})
    assert site.apply() and "room" in site.members("chat") and "talk" not in point_names(site)
    site.points[2]["receivers"] = [hook(site.receiver.url, "next")]
    assert site.apply() == [] and (site.members("chat"), site.members("talk")) == (["next"], ["room", "extra"])
    assert receiver_of(site, "mine") == "talk"


def test_a_refused_entry_leaves_no_empty_contact_point(site):
    names = point_names(site)
    site.points[1] = {"name": "talk", "receivers": [hook("$UNSET", "room")]}
    assert site.apply() and point_names(site) == names


def test_an_unchanged_rule_file_is_reported_if_it_names_a_renamed_contact_point(site):
    site.points[1]["name"] = site.policy["routes"][0]["receiver"] = "talk"
    mistakes, warnings = plan(site.node, site.files)["mistakes"], site.apply()
    assert mistakes == warnings and "rules.yaml" in warnings[0] and 'no contact point "chat"' in warnings[0]
    assert receiver_of(site, "direct") == "talk"


def test_a_rule_is_not_deleted_while_its_replacement_has_a_mistake(site):
    file = site.files["alerting/rules.yaml"]
    file["deleteRules"] = [{"uid": site.rules.pop(0)["uid"]}]
    for number, (interval, mistake) in enumerate([("10s", {"condition": "Z"}), ("10s", {"uid": "direct"}), ("15s", {}),
                                                  ("10s", {"notification_settings": {"receiver": "chta"}})]):
        file["groups"][1:] = [{"name": "next", "folder": "Rules", "interval": interval, "rules": [rule("next", title="routed") | mistake]}]
        site.policy["repeat_interval"] = f"{number + 1}h"  # a deletion can be part of the transaction that stores this
        assert "routed is not deleted" in str(site.apply()) and ("alert-rule", "routed") in objects_of(site.node), mistake
    file["groups"][1]["rules"] = [rule("next")]
    assert site.apply() == [] and ("alert-rule", "routed") not in objects_of(site.node)


def test_no_other_delete_list_applies_while_a_replacement_has_a_mistake(site):
    def files(name, url, kind, text):
        return {"datasources/more.yaml": {"datasources": [{"name": name, "type": "loki", "url": url}]},
                "notifiers/all.yaml": {"notifiers": [{"name": f"{name}-channel", "uid": f"{name}-channel", "type": kind,
                                                      "settings": {"url": site.receiver.url}}]},
                "alerting/more.yaml": {"contactPoints": [{"name": name, "receivers": [hook(site.receiver.url, name, type=kind)]}],
                                       "templates": [{"name": name, "template": text}], "muteTimes": [{"name": name}]}}

    def replace_old(*values):
        site.files |= files("new", *values)
        site.files["datasources/more.yaml"]["deleteDatasources"] = [{"name": "old"}]
        site.files["notifiers/all.yaml"]["delete_notifiers"] = [{"uid": "old-channel"}]
        site.files["alerting/more.yaml"] |= {"deleteContactPoints": [{"uid": "old"}], "deleteTemplates": [{"name": "old"}],
                                             "deleteMuteTimes": [{"name": "old"}]}
        return site.apply()

    def remaining():
        paths = "/api/datasources/name/old", "/api/alert-notifications/uid/old-channel", f"{V1}/templates/old", f"{V1}/mute-timings/old"
        return [site.api("GET", path).ok for path in paths] + ["old" in point_names(site)]

    valid = "http://127.0.0.1:9", "webhook", "text"
    site.files |= files("old", *valid)
    assert site.apply() == []
    assert "old is not deleted" in str(replace_old("http://", "webhok", "{{ if }}")) and all(remaining())
    assert replace_old(*valid) == [] and not any(remaining())


def test_a_data_source_is_not_pruned_while_its_replacement_is_invalid(site):
    site.files["datasources/all.yaml"] = {"prune": True, "datasources": [{"name": "Next", "type": "prometheus", "url": "http://"}]}
    assert site.apply() and site.api("GET", "/api/datasources/uid/metrics").ok


def test_the_plan_names_what_a_new_uid_or_a_reused_name_of_a_data_source_breaks(site):
    def broken_by(change, *more):
        files = copy.deepcopy(site.files)
        files["datasources/all.yaml"]["datasources"] = [site.source | change, *more]
        return [each.partition(" as before: ")[2] for each in plan(site.node, files)["warnings"]]

    for title, reference in ("By uid", {"uid": "metrics"}), ("By name", "Metrics"):
        panel = {"id": 1, "type": "stat", "datasource": reference, "targets": [{"expr": "up"}]}
        site.files[f"boards/{title}.json"] = {"title": title, "panels": [panel]}
    link = {"name": "id", "matcherRegex": "(.)", "datasourceUid": "metrics"}
    site.files["datasources/logs.yaml"] = {"datasources": [{"name": "Logs", "type": "loki", "jsonData": {"derivedFields": [link]}}]}
    assert site.apply() == []
    successor = site.source | {"uid": "next"}
    assert broken_by({"uid": "other"}) == ["By uid, Data sources that link to it (Logs)"]
    assert broken_by({"name": "Old"}) == []
    assert broken_by({"name": "Old"}, successor) == ["By name"]
    site.source["name"] = "Old"
    assert site.apply() == [] and broken_by({}, successor) == ["By name"]


@pytest.mark.parametrize("key", ["basicAuthPasword", "basicauthpassword"])
def test_a_misspelt_secret_does_not_replace_the_working_one(site, key):
    site.source["secureJsonData"] = {key: "$SECRET"}
    assert any(key in each and "did you mean basicAuthPassword" in each for each in plan(site.node, site.files)["mistakes"])
    assert site.apply() and site.get("/api/datasources/uid/metrics")["secureJsonFields"] == {"basicAuthPassword": True}


def test_the_plan_names_a_removed_secret_and_accepts_those_of_plugins(site):
    site.source["secureJsonData"] = {"apiKey": "a", "appKey": "b", "httpHeaderValue12": "c"}
    planned = plan(site.node, site.files)
    assert planned["mistakes"] == [] and "secureJsonData.basicAuthPassword (removed)" in planned["changes"][0]["fields"]


def test_a_refused_deletion_names_its_file_and_line(site):
    del site.points[1]
    site.files["alerting/gone.yaml"] = {"deleteContactPoints": [{"uid": "room"}]}
    assert [each for each in site.apply() if "gone.yaml" in each and "line 2" in each]


@pytest.mark.parametrize("kind, settings, address, text", [
    ("kafka", {"kafkaRestProxy": "http://127.0.0.1:9", "kafkaTopic": "a"}, "kafkaTopic", "description"),
    ("webex", {"api_url": "http://127.0.0.1:9", "bot_token": "t", "room_id": "a"}, "room_id", "message")])
def test_the_plan_lists_the_firing_alerts_of_a_new_address_but_not_of_a_new_text(site, kind, settings, address, text):
    site.points[1]["receivers"] = [{"uid": "room", "type": kind, "settings": settings}]
    assert site.apply() == []
    wait_until(lambda: len(site.get("/api/alertmanager/grafana/api/v2/alerts")) == 2, 30, "both rules fire", 0.3)
    site.points[1]["receivers"][0]["settings"] = settings | {text: "other"}
    assert plan(site.node, site.files)["alerts"] == []
    site.points[1]["receivers"][0]["settings"] = settings | {address: "other"}
    assert [each["after"] for each in plan(site.node, site.files)["alerts"]] == [[f"chat ({kind} room) at a new address"]]


@pytest.mark.parametrize("boards", [{}, {"boards/home.json": {"uid": "other", "title": "Home"}}])
def test_the_plan_names_what_refers_to_a_dashboard_that_goes(site, boards):
    playlist = {"name": "Wall", "interval": "5m", "items": [{"type": "dashboard_by_uid", "value": "home"}]}
    site.api("POST", "/api/playlists", json=playlist).raise_for_status()
    del site.files["boards/home.json"]
    [warning] = plan(site.node, site.files | {"boards/kept.json": {"uid": "kept", "title": "Kept"}} | boards)["warnings"]
    assert 'the dashboard "Home" (home)' in warning and warning.endswith("(Wall)")
