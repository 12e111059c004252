"""Migration from another system: importing its files, receiving its alerts, and running alongside it in shadow mode."""
import base64
import concurrent.futures
import datetime
import json
import subprocess
import uuid

import pytest
import requests

from node import PASSWORD
from ports import free_port, wait_until
from processes import Process
from receiver import Receiver

PROVISIONING = "/api/v1/provisioning"
CONFIG = "/api/alertmanager/grafana/config/api/v1/alerts"
ALERTS = "/api/alertmanager/grafana/api/v2/alerts"
SHADOW_MODE = "/api/alerting/shadow"

RULES = """
groups:
  - name: disks
    interval: 15s
    limit: 10
    rules:
      - &full
        alert: DiskFull
        expr: disk_used > 80
        for: 5m
        labels: {severity: warning, release: 1.10}
        annotations: {summary: "{{ $labels.host }} ist überfüllt"}
      - <<: *full
        expr: disk_used > 95
      - alert: WithoutExpression
---
kind: PrometheusRule
spec:
  groups:
    - name: sums
      rules: [{record: "disk:sum", expr: sum(disk_used)}]
"""
ALERTMANAGER = """
global: {slack_api_url: "http://127.0.0.1:9/not-to-be-shown", smtp_from: old@example.org}
route:
  receiver: ops
  routes:
    - {match: {code: 500}, match_re: {team: a|b}, matchers: ['env != "dev"'], continue: yes, mute_time_intervals: [past]}
receivers:
  - name: ops
    slack_configs: [{channel: "#ops", fallback: bye}]
    opsgenie_configs: [{api_key: not-to-be-shown, api_url: "http://127.0.0.1:9/", timeout: 45s}]
    sns_configs: [{topic_arn: topic, http_config: {basic_auth: {password: not-to-be-shown}}}]
time_intervals: [{name: past, time_intervals: [{years: [2020]}]}]
inhibit_rules: [{source_match: {on call: "yes"}, target_matchers: ['path =~ "a\\\\.b"'], equal: [host]}]
"""
FILES = {"rules.yml": RULES, "alertmanager.yml": ALERTMANAGER, "ops.tmpl": '{{ define "slack.default.text" }}{{ .Status }}{{ end }}'}
COUNTS = {"rules": 2, "recordingRules": 1, "contactPoints": 1, "policies": 2, "timings": 1, "templates": 1, "inhibitRules": 1}


class Organisation:
    """A new organisation with a Prometheus data source."""

    def __init__(self, node, source="http://127.0.0.1:9"):
        self.api = node.api()
        self.id = self.api("POST", "/api/orgs", json={"name": uuid.uuid4().hex}).json()["orgId"]
        self("POST", "/api/datasources", {"uid": "old", "name": "Old", "type": "prometheus", "access": "proxy", "url": source})

    def request(self, method, path, body=None):
        return self.api(method, path, json=body, headers={"X-Grafana-Org-Id": str(self.id), "X-Disable-Provenance": "true"})

    def __call__(self, method, path, body=None):
        response = self.request(method, path, body)
        assert response.ok, response.text
        return response.json()

    def import_files(self, files, path="/api/alerting/import", **options):
        return self("POST", path, {"files": [{"name": name, "content": text} for name, text in files.items()], **options})

    def rules(self):
        """The rules by title. A second rule with the same title gets the suffix " (2)"."""
        found = {}
        for rule in self("GET", f"{PROVISIONING}/alert-rules"):
            found[rule["title"] + " (2)" * (rule["title"] in found)] = rule
        return found

    def everything(self):
        return self.rules(), self("GET", CONFIG)


@pytest.fixture
def org(node):
    return Organisation(node)


@pytest.fixture(scope="module")
def receiver(tmp_path_factory):
    with Receiver(tmp_path_factory.mktemp("receiver")) as one:
        yield one


def counts(report):
    return {name: report[name] for name in COUNTS}


def notes(report):
    return {note["place"]: note["text"] for file in report["files"] for note in file["notes"]}


def config_with_webhooks(*urls, group_by="alertname"):
    return json.dumps({"route": {"receiver": "ops", "group_by": [group_by], "group_wait": "0s", "group_interval": "1s"},
                       "receivers": [{"name": "ops", "webhook_configs": [{"url": url} for url in urls]}]})


def notified(receiver, path):
    return sorted((alert["labels"]["alertname"], alert["status"])
                  for request in receiver.requests() if request["path"].endswith(path) for alert in request["body"]["alerts"])


def alert(name, seconds=600):
    end = datetime.datetime.now(datetime.UTC) + datetime.timedelta(seconds=seconds)
    return {"labels": {"alertname": name}, "endsAt": end.isoformat()}


def test_an_import_converts_supported_items_and_reports_the_rest(org):
    report = org.import_files(FILES)
    assert counts(report) == COUNTS
    assert set(notes(report)) == {"document 1: groups[0]", "document 1: groups[0].limit", "document 1: groups[0].rules[2]",
                                  "global.smtp_from", "receivers[0].slack_configs[0].fallback", "receivers[0].sns_configs[0]",
                                  "receivers[0].sns_configs[0].http_config.basic_auth.password"}
    rules, config = org.everything()
    second = rules["DiskFull (2)"]
    assert (second["title"], second["for"], second["labels"]["release"], second["noDataState"]) == ("DiskFull", "5m", "1.10", "OK")
    assert (second["data"][0]["datasourceUid"], second["data"][0]["model"]["expr"]) == ("old", "disk_used > 95")
    assert rules["disk:sum"]["record"] == {"metric": "disk:sum", "from": "query"}
    [child] = config["alertmanager_config"]["route"]["routes"]
    assert child["object_matchers"] == [["code", "=", "500"], ["env", "!=", "dev"], ["team", "=~", "a|b"]] and child["continue"]
    [inhibition] = config["alertmanager_config"]["inhibit_rules"]
    assert inhibition == {"source_matchers": ['"on call"="yes"'], "target_matchers": [r'path=~"a\\.b"'], "equal": ["host"]}
    points = {one["type"]: one for one in org("GET", f"{PROVISIONING}/contact-points?name=ops")}
    assert points["slack"]["settings"] == {"recipient": "#ops", "url": "[REDACTED]", "text": '{{ template "slack.default.text" . }}'}
    assert points["slack"]["disableResolveMessage"]
    assert points["opsgenie"]["settings"]["apiUrl"] == "http://127.0.0.1:9/v2/alerts"
    assert points["opsgenie"]["settings"]["timeout"] == "45s"
    assert "not-to-be-shown" not in json.dumps([report, config])


def test_a_dry_run_and_a_repeated_import_change_nothing(org):
    before = org.everything()
    predicted = org.import_files(FILES, dryRun=True)
    assert org.everything() == before and org("GET", "/api/folders") == []
    assert org.import_files(FILES) == predicted
    once = org.everything()
    assert org.import_files(FILES) == predicted and org.everything() == once


def test_items_that_users_created_or_changed_are_kept(org):
    own = org("POST", f"{PROVISIONING}/contact-points", {"name": "ops", "type": "webhook", "settings": {"url": "http://127.0.0.1:9/"}})
    org("PUT", f"{PROVISIONING}/policies", {"receiver": "ops", "routes": [{"object_matchers": [["a", "=", "b"]]}]})
    org.import_files(FILES)
    changed = {**org.rules()["DiskFull"], "for": "1h"}
    org("PUT", f"{PROVISIONING}/alert-rules/{changed['uid']}", changed)
    report = org.import_files({**FILES, "rules.yml": RULES.replace("5m", "7m")})
    assert "was created or edited here" in notes(report)["document 1: groups[0].rules[0]"]
    assert [org.rules()[title]["for"] for title in ("DiskFull", "DiskFull (2)")] == ["1h", "7m"]
    tree = org("GET", f"{PROVISIONING}/policies")
    assert [tree["receiver"], *(each.get("receiver") for each in tree["routes"])] == ["ops", "ops (import)", None]
    assert [each["uid"] for each in org("GET", f"{PROVISIONING}/contact-points?name=ops")] == [own["uid"]]


def test_silent_changes_to_notifications_are_reported(org):
    text = "global:\n  slack_api_url:\u00a0http://example.org/secret\nreceivers: [{name: ops}]\n" \
           "route: {receiver: ops, routes: [{mute_time_intervals: [nights]}]}\n"
    found = notes(org.import_files({"alertmanager.yml": text}))
    assert "no-break space" in found["global"] and "secret" not in found["global"]
    assert '"nights" is missing or invalid, so this route sends notifications without it' in found["route.routes[0]"]


def test_an_invalid_file_is_reported_and_the_others_are_read(org):
    wrong = {"line 3": "a: 1\n---\ngroups: }", "no alerting configuration": "", "Deployment": "kind: Deployment",
             "64 levels": "&a [*a, *a]"}
    packed = json.dumps({"kind": "Secret", "data": {"rules.yml": base64.b64encode(RULES.encode("utf-16")).decode()}})
    report = org.import_files({**wrong, "secret.json": packed})
    assert [file for file in report["files"][:-1] if file["name"] not in file["error"]] == []
    assert org.rules()["DiskFull"]["annotations"]["summary"].endswith("überfüllt")


@pytest.mark.parametrize("path, options, word", [
    ("/api/alerting/import", {"datasourceUid": "nowhere"}, "datasourceUid"),
    ("/api/alerting/import", {"folderUid": "nowhere"}, "folderUid"),
    (SHADOW_MODE, {}, "alertmanager.yml"),
])
def test_an_invalid_request_writes_nothing(org, path, options, word):
    response = org.request("POST", path, {"files": [{"name": "rules.yml", "content": RULES}], **options})
    assert response.status_code == 400 and word in response.text and org.rules() == {}


@pytest.mark.only_on("sqlite")
def test_rules_go_only_to_a_data_source_that_runs_them(org):
    def send(**options):
        return org.request("POST", "/api/alerting/import", {"files": [{"name": "rules.yml", "content": RULES}], **options})

    for uid, kind in ("carbon", "graphite"), ("traces", "tempo"), ("logs", "loki"), ("vm", "victoriametrics-metrics-datasource"):
        assert org.request("POST", "/api/datasources", {"name": uid, "uid": uid, "type": kind, "access": "proxy", "isDefault": True}).ok
    for uid in "carbon", "traces":
        refused = send(datasourceUid=uid)
        assert refused.status_code == 400 and f'PromQL or LogQL, got "{uid}"' in refused.json()["message"] and org.rules() == {}
    assert "has no stream selector" in send(datasourceUid="logs", dryRun=True).text
    assert send().ok and org.rules()["DiskFull"]["data"][0]["datasourceUid"] == "vm"


def test_without_a_default_the_only_prometheus_is_chosen(org):
    for source in org.request("GET", "/api/datasources").json():
        assert org.request("DELETE", f"/api/datasources/{source['id']}").ok
    for kind in "graphite", "victoriametrics-metrics-datasource", "prometheus":
        assert org.request("POST", "/api/datasources", {"name": kind, "uid": kind, "type": kind, "access": "proxy"}).ok
    assert org.request("POST", "/api/alerting/import", {"files": [{"name": "rules.yml", "content": RULES}]}).ok
    assert org.rules()["DiskFull"]["data"][0]["datasourceUid"] == "prometheus"


def test_an_export_can_be_imported(node, org):
    def exports(of):
        return {what: of.request("GET", f"{PROVISIONING}/{what}/export?decrypt=true").text.replace(f"orgId: {of.id}", "orgId: 1")
                for what in ("alert-rules", "contact-points", "policies", "mute-timings")}

    org.import_files({**FILES, "alertmanager.yml": ALERTMANAGER.replace("#ops", "$ops")})
    other = Organisation(node)
    texts = [note["text"] for file in other.import_files(exports(org))["files"] for note in file["notes"]]
    assert all("sns integration" in text or "[aws_identity]" in text for text in texts)
    assert any("cannot send: sigv4.region" in text for text in texts)
    assert "not-to-be-shown" in exports(other)["contact-points"]
    theirs, ours = ([sorted(text.split()) for text in exports(each).values()] for each in (other, org))
    assert theirs == ours
    assert "templates:" in exports(other)["contact-points"] and "inhibitionRules:" in exports(other)["policies"]


def test_exports_for_terraform(org):
    org.import_files({**FILES, "rules.yml": RULES.replace("ist", "${ist}")})
    for what, parts in {"alert-rules": ['resource "grafana_rule_group"', "interval_seconds = 10", "model = jsonencode({", "$${ist}"],
                        "contact-points": ["opsgenie {", 'api_key = "[REDACTED]"'],
                        "policies": ['contact_point = "ops"', "matcher {", 'mute_timings = ["past"]'],
                        "mute-timings/past": ["intervals {", 'years = ["2020"]']}.items():
        text = org.request("GET", f"{PROVISIONING}/{what}/export?format=hcl").text
        assert [part for part in parts if part not in text] == [], text


def test_the_terraform_export_has_only_what_the_provider_knows_and_no_unknown_secret_is_imported(org):
    chat = {"webhook_url": "http://127.0.0.1:9/", "http_config": {"http_headers": {"X-Key": {"secrets": ["hunter2"]}}}}
    sns = {"topic_arn": "arn:aws:sns:eu-west-1:1:a", "sigv4": {"region": "eu-west-1", "access_key": "id", "secret_key": "key"}}
    receivers = [{"name": "chat", "mattermost_configs": [chat]}, {"name": "both", "mattermost_configs": [chat], "sns_configs": [sns]}]
    org.import_files({"alertmanager.yml": json.dumps({"route": {"receiver": "chat"}, "receivers": receivers})})
    assert "hunter2" not in org.request("GET", f"{PROVISIONING}/contact-points/export?decrypt=true").text
    text = org.request("GET", f"{PROVISIONING}/contact-points/export?format=hcl&decrypt=true").text
    assert '# Not exported: the contact point "chat"' in text and '# Not exported: an integration of the type "mattermost"' in text
    assert all(part in text for part in ('topic = "arn:', 'secret_key = "key"', '"sigv4.region":"eu-west-1"')) and "sigv4 {" not in text


def test_the_command_imports_a_directory_while_a_node_runs(node, org, tmp_path):
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    words = ["import-alerts", "--org", str(org.id), "--datasource", "Old", str(tmp_path)]
    assert "would be imported: rules 2" in node.run(*words, "--dry-run").stdout and org.rules() == {}
    done = node.run(*words)
    assert done.returncode == 0 and "[aws_identity]" in done.stdout and len(org.rules()) == 3, (
        done.stderr
    )
    assert "not-to-be-shown" in org.request("GET", f"{PROVISIONING}/contact-points/export?decrypt=true").text


def test_posted_alerts_are_notified_once_follow_new_policies_and_resolve(node, org, receiver):
    org.import_files({"alertmanager.yml": config_with_webhooks(receiver.url + "/posted")})
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        list(pool.map(lambda _: org("POST", ALERTS, [alert("Often")]), range(6)))
    wait_until(lambda: '"sent"' in org.request("GET", "/api/alerting/notifications").text, 40, "the notification is sent", interval=0.1)
    org.import_files({"alertmanager.yml": config_with_webhooks(receiver.url + "/posted", group_by="...")})
    partly = org.request("POST", ALERTS, [alert("Often", 1), {"labels": {"a": "b"}, "endsAt": "soon"}])
    assert partly.status_code == 400 and "[1].endsAt" in partly.text
    org("POST", f"/api/user/using/{org.id}")
    url = node.url.replace("//", f"//admin:{PASSWORD}@") + "/api/alertmanager/grafana"
    subprocess.run(["amtool", f"--alertmanager.url={url}", "alert", "add", "ByHand"], check=True, timeout=10)
    wait_until(lambda: len(notified(receiver, "/posted")) >= 3, 40, "the resolved notification")
    assert notified(receiver, "/posted") == [("ByHand", "firing"), ("Often", "firing"), ("Often", "resolved")]


def test_shadow_mode_inhibits_nothing_else_and_leaves_nothing_when_discarded(org):
    inhibition = {"source_matchers": ['alertname="Tried"'], "target_matchers": ['alertname="Own"'], "equal": []}
    before = {**org("GET", CONFIG)["alertmanager_config"], "inhibit_rules": [inhibition]}
    org("POST", CONFIG, {"alertmanager_config": before})
    org("POST", ALERTS, [alert("Own")])
    shadow_mode = org.import_files(FILES, SHADOW_MODE)
    assert counts(shadow_mode["report"]) == COUNTS and org.rules()["disk:sum"]["isPaused"]
    org("DELETE", "/api/v1/provisioning/policies")  # as a tool that is unaware of shadow mode would
    assert len(org("GET", CONFIG)["alertmanager_config"]["route"]["routes"]) == 1
    assert requests.post(shadow_mode["alertsUrl"], json=[alert("Tried")], timeout=10).ok
    assert [each["status"]["state"] for each in org("GET", ALERTS)] == ["active", "active"]
    org("DELETE", SHADOW_MODE)
    assert org.rules() == {} and org("GET", CONFIG)["alertmanager_config"] == before
    assert org("GET", SHADOW_MODE)["state"] == "none" and [each["labels"] for each in org("GET", ALERTS)] == [{"alertname": "Own"}]
    assert requests.post(shadow_mode["alertsUrl"], json=[alert("Tried")], timeout=10).status_code == 401


def test_prometheus_yml_provides_the_interval_and_the_external_labels(org):
    rules = "groups: [{name: g, rules: [{alert: A, expr: up, annotations: {where: '{{ $externalLabels.site }}'}}]}]"
    report = org.import_files({"rules.yml": rules, "broken.tmpl": '{{ define "open" }}',
                               "prometheus.yml": "global: {evaluation_interval: 30s, external_labels: {site: eu}}\nrule_files: []"})
    assert [len(file["notes"]) for file in report["files"]] == [0, 1, 0]
    form = org("GET", f"/api/alerting/rules/{org.rules()['A']['uid']}")
    form["rule"]["data"][0].update(datasourceUid="__expr__", model={"type": "math", "expression": "1"})
    [instance] = org("POST", "/api/alerting/preview", {"rule": form["rule"]})["instances"]
    assert (form["intervalSeconds"], instance["labels"]["site"], instance["annotations"]["where"]) == (30, "eu", "eu")


def test_an_external_label_applies_where_the_label_of_a_rule_is_empty_and_a_pair_is_recognised(org):
    texts = {"byIndex": '{{ index $externalLabels "site" }}', "whole": "{{ with $externalLabels }}{{ .site }}{{ end }}"}
    rules = {"groups": [{"name": "g", "rules": [{"alert": "A", "expr": "up", "labels": {"site": "{{ $labels.site }}"},
                                                 "annotations": texts},
                                                {"alert": "B", "expr": "up[1m]"}]}]}
    settings = {"global": {"external_labels": {"site": "eu", "replica": "a"}}, "rule_files": [],
                "alerting": {"alert_relabel_configs": [{"action": "labeldrop", "regex": "replica"}]}}
    report = org.import_files({"rules.yml": json.dumps(rules), "prometheus.yml": json.dumps(settings)})
    [range_vector], [pair] = (file["notes"] for file in report["files"])
    assert "range vector" in range_vector["text"] and "replicas" in pair["text"]
    form = org("GET", f"/api/alerting/rules/{org.rules()['A']['uid']}")
    form["rule"]["data"][0].update(datasourceUid="__expr__", model={"type": "math", "expression": "1"})
    [instance] = org("POST", "/api/alerting/preview", {"rule": form["rule"]})["instances"]
    assert {name: value for name, value in instance["labels"].items() if "site" in name or name == "replica"} == {"site": "eu"}
    assert instance["annotations"] == {"byIndex": "eu", "whole": "eu"}


@pytest.fixture
def old_system(tmp_path):
    """Starts Prometheus on a given port, and its Alertmanager. Both files include the additions that shadow mode requires."""
    running = []

    def start(port, rules, url, shadow_mode):
        manager = f"127.0.0.1:{free_port()}"
        (tmp_path / "rules.yml").write_text(rules)
        (tmp_path / "alertmanager.yml").write_text(config_with_webhooks(url, shadow_mode["webhookUrl"]))
        (tmp_path / "prometheus.yml").write_text(
            "global: {evaluation_interval: 1s, external_labels: {site: eu}}\nrule_files: [rules.yml]\n"
            f"{shadow_mode['prometheusSnippet']}    - static_configs: [{{targets: ['{manager}']}}]\n")
        for command in (["prometheus-alertmanager", "--config.file=alertmanager.yml", f"--web.listen-address={manager}",
                         "--storage.path=told", "--cluster.listen-address="],
                        ["prometheus", "--config.file=prometheus.yml", f"--web.listen-address=127.0.0.1:{port}",
                         "--storage.tsdb.path=series", "--rules.alert.resend-delay=1s"]):
            running.append(Process(command, tmp_path / "log", tmp_path).start())

    yield start
    for process in running:
        process.kill()


def test_shadow_mode_alongside_prometheus_and_alertmanager(node, receiver, old_system):
    def send(name):
        assert requests.post(shadow_mode["alertsUrl"], json=[alert(name)], timeout=10).ok

    def compared():
        state = org("GET", SHADOW_MODE)
        return state["paired"], state["waiting"], *([one["labels"]["alertname"] for one in state[side]]
                                                    for side in ("onlyOurs", "onlyTheirs"))

    port = free_port()
    org = Organisation(node, f"http://127.0.0.1:{port}")
    rules = "groups:\n- name: old\n  interval: 1s\n  rules:\n  - {alert: Imported, expr: vector(0)}\n"
    shadow_mode = org.import_files({"rules.yml": rules, "alertmanager.yml": config_with_webhooks(receiver.url + "/new")}, SHADOW_MODE)
    old_system(port, rules + "  - {alert: Posted, expr: vector(1)}\n", receiver.url + "/old", shadow_mode)
    send("Ours")
    assert requests.post(shadow_mode["webhookUrl"], json={"receiver": "ops", "status": "firing", "alerts": [alert("Theirs")]},
                         timeout=10).ok
    wait_until(lambda: compared() == (2, 0, ["Ours"], ["Theirs"]), 40, "what both told is paired", interval=0.5)
    wait_until(lambda: len(notified(receiver, "/old")) >= 2, 40, "Alertmanager has notified its own receiver too")
    assert notified(receiver, "/old") == [("Imported", "firing"), ("Posted", "firing")] and notified(receiver, "/new") == []

    org("POST", f"{SHADOW_MODE}/promote")
    send("Real")
    wait_until(lambda: notified(receiver, "/new"), 40, "it sends")
    org("POST", f"{SHADOW_MODE}/revert")
    send("TakenBack")
    wait_until(lambda: compared()[1] == 1, 40, "shadow mode is on again", interval=0.2)
    assert notified(receiver, "/new") == [("Real", "firing")]


def receivers_of(org, **labels):
    return [route["receiver"] for route in org("POST", "/api/alerting/routes", {"labels": labels})["routes"]]


PAGER = {"alertmanager.yml": """
route: {receiver: inbox, repeat_interval: 7h, routes: [{matchers: ['severity="critical"'], receiver: pager}]}
receivers: [{name: inbox}, {name: pager}]
"""}


@pytest.mark.parametrize("routes, critical, own, other", [
    ({}, "grafana-default-email", "grafana-default-email", "grafana-default-email"),
    ({"routes": "separate"}, "grafana-default-email", "grafana-default-email", "grafana-default-email"),
    ({"routes": "merge"}, "pager", "grafana-default-email", "inbox"),
    ({"routes": "replace"}, "pager", "pager", "inbox")])
def test_imported_routes_join_an_edited_tree_as_chosen(org, routes, critical, own, other):
    mine = {"receiver": "grafana-default-email", "object_matchers": [["team", "=", "web"]]}
    org("PUT", f"{PROVISIONING}/policies", {"receiver": "grafana-default-email", "routes": [mine]})
    org.import_files(PAGER)  # a later choice corrects this one
    org.import_files(PAGER, **routes)
    once = org("GET", f"{PROVISIONING}/policies")
    org.import_files(PAGER, **routes)
    assert org("GET", f"{PROVISIONING}/policies") == once
    assert receivers_of(org, severity="critical") == [critical]
    assert receivers_of(org, severity="critical", team="web") == [own]
    assert receivers_of(org, severity="info") == [other]
    [imported] = org("POST", "/api/alerting/routes", {"labels": {"severity": "critical", "__origin__": "import"}})["routes"]
    assert (imported["receiver"], imported["repeatInterval"]) == ("pager", 7 * 3_600_000)


def test_a_provisioned_tree_is_not_replaced_and_an_unknown_choice_is_rejected(org):
    org.api("PUT", f"{PROVISIONING}/policies", json={"receiver": "grafana-default-email", "group_by": ["team"]},
            headers={"X-Grafana-Org-Id": str(org.id)}).raise_for_status()
    assert "is provisioned" in notes(org.import_files(PAGER, routes="replace"))["route"]
    assert receivers_of(org, severity="critical") == ["grafana-default-email"]
    refused = org.request("POST", "/api/alerting/import", {"files": [{"name": "a", "content": ""}], "routes": "both"})
    assert refused.status_code == 400 and "expected separate, merge or replace" in refused.text


def test_the_routing_preview_uses_the_folder_path_and_the_rule_uid(org):
    org("POST", "/api/folders", {"uid": "teams", "title": "Teams"})
    org("POST", "/api/folders", {"uid": "net", "title": "Network", "parentUid": "teams"})
    routes = [{"object_matchers": [["__alert_rule_uid__", "=", "lag"]]}, {"object_matchers": [["grafana_folder", "=", "Teams/Network"]]}]
    question = {"labels": {}, "folderUid": "net", "policies": {"receiver": "grafana-default-email", "routes": routes}}
    assert org("POST", "/api/alerting/routes", question)["routes"][0]["path"] == [1]
    assert org("POST", "/api/alerting/routes", {**question, "ruleUid": "lag"})["routes"][0]["path"] == [0]
