"""The API of the rule editors: paging, versions, the trash, bulk edits, and the contact points that rules refer to."""
import http.server
import json
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import test_alert_rules as defined
from test_alert_rules import CONFIG, POINTS, PROVISIONING, RULER, RULES, STATES, ok, rule, ruler_rule

pytestmark = pytest.mark.once_on("sqlite")

FORMS, TRASH, BULK = "/api/alerting/rules", "/api/alerting/trash", "/api/alerting/bulk-edit"
HISTORY = "/api/alertmanager/grafana/config/history"
users_by_role, api = defined.users_by_role, defined.api


def create(call, uid, **changes):
    return ok(call("POST", FORMS, json={"rule": rule(uid, uid=uid, **changes)}))


def listed(call, **requested):
    return [one["uid"] for one in ok(call("GET", FORMS, params=requested))["rules"]]


def contact_point(call, name):
    body = {"uid": name, "name": name, "type": "email", "settings": {"addresses": "ops@example.org"}}
    return ok(call("POST", POINTS, json=body, headers={"X-Disable-Provenance": "true"}), 202)


def test_lists_are_paged_filtered_and_never_stale(api):
    contact_point(api, "listed")
    create(api, "disk", notification_settings={"receiver": "listed"}, isPaused=True)
    create(api, "load", labels={"team": "web"}, isPaused=True)
    create(api, "sum", folderUID="dev", ruleGroup="sums", condition="", record={"metric": "job:up:sum", "from": "B"}, isPaused=True)
    page = ok(api("GET", FORMS, params={"limit": 1, "offset": 1}))
    assert (page["total"], page["totals"], page["rules"][0]["receivers"]) == (3, {"paused": 3}, ["listed"])
    assert page["rules"][0]["notEvaluated"] is True
    for requested, uids in [({}, "sum disk load"), ({"query": "OPER lo"}, "load"), ({"matcher": "team!=db"}, "load"),
                            ({"folderUid": "dev"}, "sum"),
                            ({"group": "disks"}, "disk load"), ({"receiver": "listed"}, "disk"), ({"datasourceUid": "other"}, ""),
                            ({"state": "firing"}, "")]:
        assert listed(api, **requested) == uids.split(), requested
    for requested, uids in [({"rule_type": "recording"}, "sum"), ({"rule_uid": ["disk", "load"]}, "disk load"),
                            ({"receiver_name": "listed"}, "disk"),
                            ({"matcher": json.dumps({"name": "team", "value": "w.*", "isRegex": True, "isEqual": True})}, "load"),
                            ({"matcher": json.dumps({"Type": 1, "Name": "team", "Value": "db"})}, "load"),
                            ({"state": "normal"}, "sum disk load")]:
        groups = ok(api("GET", f"{STATES}/rules", params=requested))["data"]["groups"]
        assert [one["uid"] for group in groups for one in group["rules"]] == uids.split(), requested
    assert "burning" in ok(api("GET", f"{FORMS}?state=burning"), 400)["message"]
    assert ok(api("GET", f"{STATES}/rules?state=burning"), 400)["errorType"] == "bad_data"
    ok(api("DELETE", f"{FORMS}/disk"))
    ok(api("PUT", "/api/folders/dev", json={"title": "Workshop", "overwrite": True}))
    assert listed(api) == ["load", "sum"]


@pytest.mark.on_each_database
def test_one_of_several_concurrent_edits_of_a_version_wins(api):
    form = create(api, "contested")
    edits = [{**form, "rule": {**form["rule"], "for": f"{minutes}m"}} for minutes in range(1, 5)]
    with ThreadPoolExecutor(4) as pool:
        statuses = pool.map(lambda edit: api("PUT", f"{FORMS}/contested", json=edit).status_code, edits)
    assert sorted(statuses) == [200, 409, 409, 409]


def test_the_interval_belongs_to_the_group(api):
    form = create(api, "first")
    create(api, "second")
    assert "got 15" in ok(api("PUT", f"{FORMS}/first", json={**form, "intervalSeconds": 15}), 400)["message"]
    ok(api("PUT", f"{FORMS}/first", json={**form, "intervalSeconds": 120}))
    assert ok(api("GET", f"{FORMS}/second"))["intervalSeconds"] == 120


def test_versions_record_who_changed_what_and_can_be_restored(api, users_by_role):
    form = create(api, "told")
    ok(users_by_role["editor"]("PUT", f"{FORMS}/told", json={**form, "rule": {**form["rule"], "labels": {"team": "web"}}}))
    newer, older = ok(api("GET", f"{FORMS}/told/versions"))["versions"]
    assert (newer["updatedBy"], older["updatedBy"], older["rule"]) == ("editor", "admin", form["rule"])
    assert newer["changes"] == [{"path": "labels.team", "before": "db", "after": "web"}]
    assert ok(api("POST", f"{FORMS}/told/restore", json={"version": 1}))["rule"]["labels"] == {"team": "db"}
    assert [one["grafana_alert"]["version"] for one in ok(api("GET", "/api/ruler/grafana/api/v1/rule/told/versions"))] == [3, 2, 1]
    ok(api("POST", f"{FORMS}/told/restore", json={"version": 9}), 404)


@pytest.mark.on_each_database
@pytest.mark.parametrize("method, path, body", [
    ("DELETE", f"{FORMS}/binned", None), ("DELETE", f"{RULES}/binned", None), ("DELETE", f"{RULER}/ops/disks", None),
    ("POST", f"{RULER}/ops", {"name": "disks", "rules": [ruler_rule("another")]}),
    ("DELETE", "/api/folders/ops?forceDeleteRules=true", None)])
def test_a_rule_is_restored_with_its_versions_after_any_kind_of_deletion(api, method, path, body):
    create(api, "binned")
    assert api(method, path, json=body).ok
    [entry] = [one for one in ok(api("GET", TRASH))["rules"] if one["uid"] == "binned"]
    assert (entry["folderTitle"], entry["deletedBy"]) == ("Operations", "admin")
    assert ok(api("POST", f"{TRASH}/binned/restore", json={"folderUid": "dev"}))["rule"]["folderUID"] == "dev"
    assert [one["version"] for one in ok(api("GET", f"{FORMS}/binned/versions"))["versions"]] == [2, 1]
    ok(api("DELETE", f"{FORMS}/binned"))
    ok(api("DELETE", f"{TRASH}/binned"))
    ok(api("POST", f"{TRASH}/binned/restore", json={}), 404)


@pytest.mark.on_each_database
def test_a_bulk_edit_changes_all_or_nothing(api):
    contact_point(api, "bulk")
    create(api, "a")
    create(api, "b", labels={"tier": "1"})
    ok(api("POST", RULES, json=rule("of a tool", uid="tool")), 201)
    edit = {"uids": ["a", "b"], "setLabels": {"tier": "1"}, "removeLabels": ["team"]}
    assert ok(api("POST", BULK, json={**edit, "dryRun": True})) == {"changed": ["a"], "unchanged": ["b"]}
    for wrong, status in [({"uids": ["a", "none"]}, 404), ({"uids": ["a", "tool"]}, 409), ({"receiver": "none"}, 400),
                          ({"datasource": {"to": "none"}}, 400)]:
        ok(api("POST", BULK, json={**edit, **wrong}), status)
    assert ok(api("GET", f"{FORMS}/a"))["version"] == 1
    ok(api("POST", BULK, json={**edit, "receiver": "bulk", "datasource": {"from": "made-up", "to": "self"}, "paused": True}))
    assert listed(api, matcher=["tier=1", "team="], receiver="bulk", datasourceUid="self", state="paused") == ["a", "b"]


def test_a_restricted_folder_hides_its_rules(api, users_by_role):
    editor = users_by_role["editor"]
    for uid, folder in [("open", "dev"), ("closed", "ops"), ("closed-gone", "ops")]:
        create(api, uid, folderUID=folder)
    ok(api("DELETE", f"{FORMS}/closed-gone"))
    ok(api("POST", "/api/folders/ops/permissions", json={"items": []}))
    assert listed(editor) == ["open"] and "closed-gone" not in editor("GET", TRASH).text
    ok(editor("GET", f"{FORMS}/closed/versions"), 403)
    ok(editor("POST", BULK, json={"uids": ["open", "closed"], "paused": True}), 403)
    ok(editor("POST", f"{TRASH}/closed-gone/restore", json={"folderUid": "dev"}), 403)
    assert [ok(users_by_role[who]("GET", f"{FORMS}/open"))["canEdit"] for who in ("editor", "viewer")] == [True, False]


def test_references_of_a_rule_must_exist_block_deletion_and_follow_renames(api):
    point = contact_point(api, "pager")
    ok(api("POST", f"{PROVISIONING}/mute-timings", json={"name": "nights", "time_intervals": []}), 201)
    settings = {"receiver": "pager", "mute_time_intervals": ["nights"]}
    for wrong, word in [({"receiver": "nobody"}, "nobody"), ({"active_time_intervals": ["never"]}, "never"),
                        ({"group_interval": "10ms"}, "flood")]:
        group = {"name": "disks", "rules": [ruler_rule("wrong", notification_settings={**settings, **wrong})]}
        assert word in ok(api("POST", f"{RULER}/ops", json=group), 400)["message"]
    create(api, "paging", notification_settings=settings)
    for path in (f"{POINTS}/pager", f"{PROVISIONING}/mute-timings/nights"):
        assert '"paging"' in ok(api("DELETE", path), 409)["message"]
    ok(api("PUT", f"{POINTS}/pager", json={**point, "name": "on call"}), 202)
    assert ok(api("GET", f"{RULES}/paging"))["notification_settings"] == {**settings, "receiver": "on call"}


@pytest.mark.on_each_database
def test_deleted_rules_follow_renames_and_can_be_restored_elsewhere(api):
    point = contact_point(api, "leaving")
    contact_point(api, "staying")
    create(api, "trashed", notification_settings={"receiver": "leaving"})
    ok(api("DELETE", f"{FORMS}/trashed"))
    ok(api("PUT", f"{POINTS}/leaving", json={**point, "name": "left"}, headers={"X-Disable-Provenance": "true"}), 202)
    assert [one["receivers"] for one in ok(api("GET", TRASH))["rules"] if one["uid"] == "trashed"] == [["left"]]
    assert api("DELETE", f"{POINTS}/leaving").ok
    assert '"left"' in ok(api("POST", f"{TRASH}/trashed/restore", json={}), 400)["message"]
    restored = ok(api("POST", f"{TRASH}/trashed/restore", json={"title": "Back", "group": "new", "receiver": "staying"}))["rule"]
    assert (restored["title"], restored["ruleGroup"], restored["notification_settings"]) == ("Back", "new", {"receiver": "staying"})


@pytest.mark.parametrize("has_neighbour, seconds", [(False, 60), (True, 300)])
def test_a_version_is_restored_with_its_place_but_changes_no_other_rule(api, has_neighbour, seconds):
    def place(form):
        return form["rule"]["folderUID"], form["rule"]["ruleGroup"], form["intervalSeconds"]

    form = create(api, "moved", ruleGroup="first")
    ok(api("PUT", f"{FORMS}/moved", json={"rule": {**form["rule"], "folderUID": "dev", "ruleGroup": "second"}, "intervalSeconds": 10}))
    if has_neighbour:
        ok(api("POST", FORMS, json={"rule": rule("neighbour", ruleGroup="first"), "intervalSeconds": 300}))
    assert place(ok(api("POST", f"{FORMS}/moved/restore", json={"version": 1}))) == ("dev", "second", 10)
    assert place(ok(api("POST", f"{FORMS}/moved/restore", json={"version": 1, "withPlace": True}))) == ("ops", "first", seconds)


def test_a_mute_timing_is_renamed_and_changed_in_one_save(api):
    contact_point(api, "muted")
    ok(api("POST", f"{PROVISIONING}/mute-timings", json={"name": "old", "time_intervals": []},
           headers={"X-Disable-Provenance": "true"}), 201)
    create(api, "quiet", notification_settings={"receiver": "muted", "mute_time_intervals": ["old"]})
    config = ok(api("GET", CONFIG))
    [timing] = [one for one in config["alertmanager_config"]["mute_time_intervals"] if one["name"] == "old"]
    timing.update(name="new", time_intervals=[{"weekdays": ["monday"]}])
    ok(api("POST", CONFIG, json=config), 409)
    timing.update(renamedFrom="old")
    ok(api("POST", CONFIG, json=config), 202)
    assert ok(api("GET", f"{RULES}/quiet"))["notification_settings"]["mute_time_intervals"] == ["new"]


def test_the_configuration_has_versions(api):
    contact_point(api, "earlier")
    earlier = ok(api("GET", CONFIG))
    contact_point(api, "later")
    assert ok(api("POST", CONFIG + "?checkVersion=true", json=earlier), 409)["messageId"] == "alerting.versionMismatch"
    assert ok(api("GET", f"{HISTORY}?limit=2"))[1]["id"] == earlier["version"]
    ok(api("POST", f"{HISTORY}/{earlier['version']}/_activate"), 202)
    assert ok(api("GET", CONFIG))["alertmanager_config"] == earlier["alertmanager_config"]
    ok(api("POST", f"{HISTORY}/9999/_activate"), 404)


def test_a_configuration_with_an_invalid_template_is_rejected(api):
    broken = {**ok(api("GET", CONFIG)), "template_files": {"half": "{{ if }}"}}
    assert "template_files.half" in ok(api("POST", CONFIG, json=broken), 400)["message"]


class EchoPathHandler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(self.path).encode())


@pytest.mark.parametrize("kind, path", [("prometheus", "/api/v1/rules?type=alert"), ("loki", "/prometheus/api/v1/rules?type=alert")])
def test_a_data_source_is_queried_for_its_own_rules(users_by_role, kind, path):
    with http.server.HTTPServer(("127.0.0.1", 0), EchoPathHandler) as source:
        threading.Thread(target=source.handle_request, daemon=True).start()
        body = {"uid": kind, "name": kind, "type": kind, "access": "proxy", "url": f"http://127.0.0.1:{source.server_port}"}
        ok(users_by_role["admin"]("POST", "/api/datasources", json=body))
        assert ok(users_by_role["viewer"]("GET", f"/api/prometheus/{kind}/api/v1/rules?type=alert")) == path
