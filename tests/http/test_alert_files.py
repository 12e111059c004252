"""Alert rules and notifications from provisioning files, in the field's format."""
import pytest

RULES = "/api/v1/provisioning/alert-rules"
POINTS = "/api/v1/provisioning/contact-points"
POLICIES = "/api/v1/provisioning/policies"

ALERTS = """
apiVersion: 1
groups:
  - orgId: 1
    name: disks
    folder: From files
    interval: 30s
    rules:
      - uid: disk-full
        title: Disk is full
        condition: C
        for: 5m
        noDataState: OK
        annotations: {summary: "{{ $values.B.Value }} % of {{ $labels.instance }}"}
        labels: {severity: 1}
        data:
          - refId: A
            datasourceUid: $SOURCE
            relativeTimeRange: {from: 600, to: 0}
            model: {expr: disk_used}
          - refId: C
            datasourceUid: "-100"
            model: {type: math, expression: $A > 90}
contactPoints:
  - name: hook
    receivers:
      - {uid: hook-1, type: webhook, settings: {url: "http://127.0.0.1:9/", password: $PASSWORD}}
policies:
  - receiver: hook
    group_by: [alertname]
    routes:
      - receiver: grafana-default-email
        object_matchers: [[severity, =, critical]]
        mute_time_intervals: [weekends]
muteTimes:
  - name: weekends
    time_intervals: [{weekdays: [saturday, sunday]}]
"""


@pytest.fixture
def node(make_node):
    """A node that is not started, with the file above."""
    made = make_node()
    made.environment = {"SOURCE": "prometheus-1", "PASSWORD": "not-to-be-shown"}
    (made.folder / "provisioning/alerting").mkdir(parents=True)
    (made.folder / "provisioning/alerting/all.yaml").write_text(ALERTS)
    return made


def test_files_bring_rules_and_notifications_and_leave_what_people_add(node):
    api = node.start().api()
    [rule] = api("GET", RULES).json()
    assert (rule["uid"], rule["provenance"], rule["noDataState"], rule["labels"]) == ("disk-full", "file", "OK", {"severity": "1"})
    assert rule["annotations"] == {"summary": "{{ $values.B.Value }} % of {{ $labels.instance }}"}
    assert [(each["datasourceUid"], each["model"].get("expression")) for each in rule["data"]] == [("prometheus-1", None), ("__expr__", "$A > 90")]
    assert api("DELETE", f"{RULES}/disk-full").status_code == 409
    tree = api("GET", POLICIES).json()
    assert (tree["receiver"], tree["provenance"]) == ("hook", "file") and tree["routes"][0]["mute_time_intervals"] == ["weekends"]
    assert "not-to-be-shown" not in api("GET", POINTS).text

    mine = {**rule, "uid": "mine", "title": "Mine", "ruleGroup": "disks"}
    assert api("POST", RULES, json=mine).status_code == 201
    before = {path: api("GET", path).json() for path in (RULES, POINTS, POLICIES)}
    node.stop()
    api = node.start().api()
    assert {path: api("GET", path).json() for path in (RULES, POINTS, POLICIES)} == before  # the same files change nothing


def test_a_reload_applies_a_changed_file_at_once(node):
    api = node.start().api()
    (node.folder / "provisioning/alerting/all.yaml").write_text(ALERTS.replace("$A > 90", "$A > 95"))
    assert api("POST", "/api/admin/provisioning/alerting/reload").json() == {"message": "Alerting config reloaded"}
    assert "$A > 95" in [query["model"].get("expression") for query in api("GET", f"{RULES}/disk-full").json()["data"]]


def test_what_no_file_names_any_more_is_people_s(node):
    node.start()
    node.stop()
    (node.folder / "provisioning/alerting/all.yaml").write_text("apiVersion: 1\ndeleteRules: [{orgId: 1, uid: unknown}]\n")
    api = node.start().api()
    assert "provenance" not in api("GET", f"{RULES}/disk-full").json() and "provenance" not in api("GET", POLICIES).json()
    assert api("DELETE", f"{RULES}/disk-full").status_code == 204


@pytest.mark.parametrize("change, words", [
    (("condition: C", "condition: Z"), ["all.yaml", "condition Z does not exist"]),
    (("uid: disk-full\n", "x: y\n"), ["all.yaml", "rules[0].uid"]),
])
def test_a_wrong_file_stops_the_start_and_is_named(node, change, words):
    (node.folder / "provisioning/alerting/all.yaml").write_text(ALERTS.replace(*change))
    with pytest.raises(AssertionError, match="the node ended with 1") as ended:
        node.start()
    said = str(ended.value).strip().splitlines()[-1]
    assert not [word for word in words if word not in said], said


def test_what_cannot_be_saved_is_told_and_the_rest_applied(node):
    (node.folder / "provisioning/alerting/all.yaml").write_text(ALERTS.replace("receiver: hook\n", "receiver: nobody\n"))
    assert len(node.start().api()("GET", RULES).json()) == 1
    assert 'no contact point "nobody"' in node.text()


@pytest.mark.parametrize("form", ["yaml", "json"])
def test_what_is_exported_makes_the_same_on_another_node(node, make_node, form):
    api = node.start().api()
    other = make_node()
    place = other.folder / "provisioning/alerting"
    place.mkdir(parents=True)
    for what in ("alert-rules", "contact-points", "policies", "mute-timings"):
        exported = api("GET", f"/api/v1/provisioning/{what}/export?format={form}")
        assert exported.status_code == 200, exported.text
        (place / f"{what}.yaml").write_text(exported.text.replace("[REDACTED]", "another"))

    def seen(call):
        rules = [{name: value for name, value in rule.items() if name not in ("id", "updated", "folderUID")} for rule in call("GET", RULES).json()]
        return rules, call("GET", POLICIES).json(), [(one["uid"], one["settings"]) for one in call("GET", POINTS).json()]

    assert seen(other.start().api()) == seen(api)


def test_json_files_several_documents_and_deletions(node):
    place = node.folder / "provisioning/alerting"
    (place / "more.json").write_text('{"templates": [{"name": "fire", "template": "{{ define \\"fire\\" }}\\ud83d\\udd25{{ end }}"}]}')
    (place / "all.yaml").write_text(ALERTS + """---
contactPoints: [{name: bare, receivers: [{type: webhook, settings: {url: "http://127.0.0.1:9/"}}]}]
groups:
  - name: more
    folder: From files
    rules:
      - {uid: 7, title: Own, condition: A, keepFiringFor: 2m, notification_settings: {receiver: bare},
         data: &data [{refId: A, datasourceUid: $SOURCE, model: {expr: up}}]}
      - {uid: sum, title: Sum, record: {metric: up_sum, from: A, targetDatasourceUid: $SOURCE}, data: *data}
""")
    api = node.start().api()
    own, recording = (api("GET", f"{RULES}/{uid}").json() for uid in ("7", "sum"))
    assert (own["keep_firing_for"], own["notification_settings"]) == ("2m", {"receiver": "bare"})
    assert recording["record"]["target_datasource_uid"] == "prometheus-1"
    assert "🔥" in api("GET", "/api/v1/provisioning/templates/fire").json()["template"]

    (place / "more.json").write_text('{"deleteTemplates": [{"name": "fire"}], "deleteMuteTimes": [{"name": "weekends"}]}')
    (place / "all.yaml").write_text("resetPolicies: [1]\ndeleteContactPoints: [{uid: hook-1}]\ndeleteRules: [{uid: sum}]\n")
    assert api("POST", "/api/admin/provisioning/alerting/reload").ok
    gone = ("templates/fire", "mute-timings/weekends", "alert-rules/sum")
    assert [api("GET", f"/api/v1/provisioning/{path}").status_code for path in gone] == [404] * 3 and "hook-1" not in api("GET", POINTS).text
