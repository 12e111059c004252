"""Rules as people's editors list and change them: pages, versions, the bin, bulk edits, and the contact points that rules name."""
import http.server
import json
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import test_alert_rules as defined
from test_alert_rules import CONFIG, POINTS, PROVISIONING, RULER, RULES, STATES, ok, rule, ruled

FORMS, BIN, BULK = "/api/alerting/rules", "/api/alerting/bin", "/api/alerting/bulk-edit"
HISTORY = "/api/alertmanager/grafana/config/history"
everybody, api = defined.everybody, defined.api


def make(call, uid, **changes):
    return ok(call("POST", FORMS, json={"rule": rule(uid, uid=uid, **changes)}))


def listed(call, **asked):
    return [one["uid"] for one in ok(call("GET", FORMS, params=asked))["rules"]]


def contact_point(call, name):
    body = {"uid": name, "name": name, "type": "email", "settings": {"addresses": "ops@example.org"}}
    return ok(call("POST", POINTS, json=body, headers={"X-Disable-Provenance": "true"}), 202)


def test_lists_are_paged_filtered_and_never_behind(api):
    contact_point(api, "listed")
    make(api, "disk", notification_settings={"receiver": "listed"}, isPaused=True)
    make(api, "load", labels={"team": "web"}, isPaused=True)
    make(api, "sum", folderUID="dev", ruleGroup="sums", condition="", record={"metric": "job:up:sum", "from": "B"}, isPaused=True)
    page = ok(api("GET", FORMS, params={"limit": 1, "offset": 1}))
    assert (page["total"], page["totals"], page["rules"][0]["receivers"]) == (3, {"paused": 3}, ["listed"])
    for asked, uids in [({}, "sum disk load"), ({"query": "OPER lo"}, "load"), ({"matcher": "team!=db"}, "load"), ({"folderUid": "dev"}, "sum"),
                        ({"group": "disks"}, "disk load"), ({"receiver": "listed"}, "disk"), ({"datasourceUid": "other"}, ""),
                        ({"state": "firing"}, "")]:
        assert listed(api, **asked) == uids.split(), asked
    for asked, uids in [({"rule_type": "recording"}, "sum"), ({"rule_uid": ["disk", "load"]}, "disk load"), ({"receiver_name": "listed"}, "disk"),
                        ({"matcher": json.dumps({"name": "team", "value": "w.*", "isRegex": True, "isEqual": True})}, "load"),
                        ({"matcher": json.dumps({"Type": 1, "Name": "team", "Value": "db"})}, "load"), ({"state": "normal"}, "sum disk load")]:
        groups = ok(api("GET", f"{STATES}/rules", params=asked))["data"]["groups"]
        assert [one["uid"] for group in groups for one in group["rules"]] == uids.split(), asked
    assert "burning" in ok(api("GET", f"{FORMS}?state=burning"), 400)["message"]
    assert ok(api("GET", f"{STATES}/rules?state=burning"), 400)["errorType"] == "bad_data"
    ok(api("DELETE", f"{FORMS}/disk"))
    ok(api("PUT", "/api/folders/dev", json={"title": "Workshop", "overwrite": True}))
    assert listed(api) == ["load", "sum"]


def test_of_those_who_edit_one_version_one_wins(api):
    form = make(api, "contested")
    edits = [{**form, "rule": {**form["rule"], "for": f"{minutes}m"}} for minutes in range(1, 5)]
    with ThreadPoolExecutor(4) as pool:
        statuses = pool.map(lambda edit: api("PUT", f"{FORMS}/contested", json=edit).status_code, edits)
    assert sorted(statuses) == [200, 409, 409, 409]


def test_the_interval_is_the_groups(api):
    form = make(api, "first")
    make(api, "second")
    assert "got 15" in ok(api("PUT", f"{FORMS}/first", json={**form, "intervalSeconds": 15}), 400)["message"]
    ok(api("PUT", f"{FORMS}/first", json={**form, "intervalSeconds": 120}))
    assert ok(api("GET", f"{FORMS}/second"))["intervalSeconds"] == 120


def test_versions_say_who_changed_what_and_come_back(api, everybody):
    form = make(api, "told")
    ok(everybody["editor"]("PUT", f"{FORMS}/told", json={**form, "rule": {**form["rule"], "labels": {"team": "web"}}}))
    newer, older = ok(api("GET", f"{FORMS}/told/versions"))["versions"]
    assert (newer["updatedBy"], older["updatedBy"], older["rule"]) == ("editor", "admin", form["rule"])
    assert newer["changes"] == [{"path": "labels.team", "before": "db", "after": "web"}]
    assert ok(api("POST", f"{FORMS}/told/restore", json={"version": 1}))["rule"]["labels"] == {"team": "db"}
    assert [one["grafana_alert"]["version"] for one in ok(api("GET", "/api/ruler/grafana/api/v1/rule/told/versions"))] == [3, 2, 1]
    ok(api("POST", f"{FORMS}/told/restore", json={"version": 9}), 404)


@pytest.mark.parametrize("method, path, body", [
    ("DELETE", f"{FORMS}/binned", None), ("DELETE", f"{RULES}/binned", None), ("DELETE", f"{RULER}/ops/disks", None),
    ("POST", f"{RULER}/ops", {"name": "disks", "rules": [ruled("another")]}), ("DELETE", "/api/folders/ops?forceDeleteRules=true", None)])
def test_however_a_rule_is_deleted_it_comes_back_with_its_versions(api, method, path, body):
    make(api, "binned")
    assert api(method, path, json=body).ok
    [entry] = [one for one in ok(api("GET", BIN))["rules"] if one["uid"] == "binned"]
    assert (entry["folderTitle"], entry["deletedBy"]) == ("Operations", "admin")
    assert ok(api("POST", f"{BIN}/binned/restore", json={"folderUid": "dev"}))["rule"]["folderUID"] == "dev"
    assert [one["version"] for one in ok(api("GET", f"{FORMS}/binned/versions"))["versions"]] == [2, 1]
    ok(api("DELETE", f"{FORMS}/binned"))
    ok(api("DELETE", f"{BIN}/binned"))
    ok(api("POST", f"{BIN}/binned/restore", json={}), 404)


def test_a_bulk_edit_changes_all_or_nothing(api):
    contact_point(api, "bulk")
    make(api, "a")
    make(api, "b", labels={"tier": "1"})
    ok(api("POST", RULES, json=rule("of a tool", uid="tool")), 201)
    edit = {"uids": ["a", "b"], "setLabels": {"tier": "1"}, "removeLabels": ["team"]}
    assert ok(api("POST", BULK, json={**edit, "dryRun": True})) == {"changed": ["a"], "unchanged": ["b"]}
    for wrong, status in [({"uids": ["a", "none"]}, 404), ({"uids": ["a", "tool"]}, 409), ({"receiver": "none"}, 400),
                          ({"datasource": {"to": "none"}}, 400)]:
        ok(api("POST", BULK, json={**edit, **wrong}), status)
    assert ok(api("GET", f"{FORMS}/a"))["version"] == 1
    ok(api("POST", BULK, json={**edit, "receiver": "bulk", "datasource": {"from": "made-up", "to": "self"}, "paused": True}))
    assert listed(api, matcher=["tier=1", "team="], receiver="bulk", datasourceUid="self", state="paused") == ["a", "b"]


def test_a_closed_folder_keeps_its_rules_to_itself(api, everybody):
    editor = everybody["editor"]
    for uid, folder in [("open", "dev"), ("closed", "ops"), ("closed-gone", "ops")]:
        make(api, uid, folderUID=folder)
    ok(api("DELETE", f"{FORMS}/closed-gone"))
    ok(api("POST", "/api/folders/ops/permissions", json={"items": []}))
    assert listed(editor) == ["open"] and "closed-gone" not in editor("GET", BIN).text
    ok(editor("GET", f"{FORMS}/closed/versions"), 403)
    ok(editor("POST", BULK, json={"uids": ["open", "closed"], "paused": True}), 403)
    ok(editor("POST", f"{BIN}/closed-gone/restore", json={"folderUid": "dev"}), 403)
    assert [ok(everybody[who]("GET", f"{FORMS}/open"))["canEdit"] for who in ("editor", "viewer")] == [True, False]


def test_what_a_rule_names_exists_stays_and_is_renamed_in_it(api):
    point = contact_point(api, "pager")
    ok(api("POST", f"{PROVISIONING}/mute-timings", json={"name": "nights", "time_intervals": []}), 201)
    settings = {"receiver": "pager", "mute_time_intervals": ["nights"]}
    for wrong, word in [({"receiver": "nobody"}, "nobody"), ({"active_time_intervals": ["never"]}, "never"), ({"group_interval": "10ms"}, "storm")]:
        group = {"name": "disks", "rules": [ruled("wrong", notification_settings={**settings, **wrong})]}
        assert word in ok(api("POST", f"{RULER}/ops", json=group), 400)["message"]
    make(api, "paging", notification_settings=settings)
    for path in (f"{POINTS}/pager", f"{PROVISIONING}/mute-timings/nights"):
        assert '"paging"' in ok(api("DELETE", path), 409)["message"]
    ok(api("PUT", f"{POINTS}/pager", json={**point, "name": "on call"}), 202)
    assert ok(api("GET", f"{RULES}/paging"))["notification_settings"] == {**settings, "receiver": "on call"}


def test_the_configuration_has_versions(api):
    contact_point(api, "earlier")
    earlier = ok(api("GET", CONFIG))
    contact_point(api, "later")
    assert ok(api("POST", CONFIG + "?checkVersion=true", json=earlier), 409)["messageId"] == "alerting.versionMismatch"
    assert ok(api("GET", f"{HISTORY}?limit=2"))[1]["id"] == earlier["version"]
    ok(api("POST", f"{HISTORY}/{earlier['version']}/_activate"), 202)
    assert ok(api("GET", CONFIG))["alertmanager_config"] == earlier["alertmanager_config"]
    ok(api("POST", f"{HISTORY}/9999/_activate"), 404)


def test_a_configuration_with_an_unreadable_template_is_refused(api):
    broken = {**ok(api("GET", CONFIG)), "template_files": {"half": "{{ if }}"}}
    assert "template_files.half" in ok(api("POST", CONFIG, json=broken), 400)["message"]


class SaysThePath(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(self.path).encode())


@pytest.mark.parametrize("kind, path", [("prometheus", "/api/v1/rules?type=alert"), ("loki", "/prometheus/api/v1/rules?type=alert")])
def test_a_data_source_is_asked_for_its_own_rules(everybody, kind, path):
    with http.server.HTTPServer(("127.0.0.1", 0), SaysThePath) as source:
        threading.Thread(target=source.handle_request, daemon=True).start()
        body = {"uid": kind, "name": kind, "type": kind, "access": "proxy", "url": f"http://127.0.0.1:{source.server_port}"}
        ok(everybody["admin"]("POST", "/api/datasources", json=body))
        assert ok(everybody["viewer"]("GET", f"/api/prometheus/{kind}/api/v1/rules?type=alert")) == path
