"""Each reader of YAML gives what the writer meant, or names the line and the cause. A mistake changes nothing that was working."""
import contextlib
import json
import sqlite3

import pytest
import yaml
from apiclients.alertscenario import PROVISIONING, AlertScenario, threshold_rule
from mockservices.httpmock import HttpMock
from ports import wait_until
from test_unread_input import checked, write

pytestmark = pytest.mark.only_on("sqlite")

SOURCES = """\
apiVersion: 1
prune: true
datasources:
  - name: First
    type: prometheus
    user: "reader"
    database: 'main'
  - name: Second
    type: loki
    basicAuthUser: "#ops"
"""
RULES = """\
groups:
  - name: disks
    interval: 1m
    rules:
      - alert: Full
        expr: up == 0
        for: 5m
"""
ROUTES = """\
receivers: [{name: team}, {name: pager}]
route:
  receiver: team
  routes:
    - receiver: pager
      group_wait: 30s
    - receiver: team
"""


@pytest.fixture(scope="module")
def scenario(node):
    return AlertScenario(node, None, prom="http://127.0.0.1:9")


def imported(scenario, text, is_dry_run=True):
    return scenario.call("POST", "/api/alerting/import", {"dryRun": is_dry_run, "files": [{"name": "a.yml", "content": text}]})


def test_a_mistake_in_a_provisioning_file_is_named_and_deletes_nothing(make_node):
    node = make_node()
    write(node, "datasources/a.yaml", SOURCES)
    api = node.start().api()
    before = api("GET", "/api/datasources").json()
    for right, wrong, message in [("'main'", "'main", "line 7: the quote that begins in this line is not closed"),
                                  ('"reader"', '"reader', "line 6: the quote"),
                                  ('"#ops"\n', '"#ops', "line 10: the quote"),
                                  ("'main'", "&db !!str 'main", "line 7: the quote"),
                                  ("  - name: Second", "    name: Second", "line 8: the key name is written twice, first in line 4"),
                                  ("  - name: Second", "datasources:\n  - name: Second", "line 8: the key datasources is written twice"),
                                  (': "#ops"', ':ops', "line 10: expected a key, a colon and a space"),
                                  ("  - name: Second", "---\n  - name: Second", "only the first of its 2 YAML documents"),
                                  ("'main'", "!Xy7abc", "line 7: a value that begins with ! must be in quotes"),
                                  ("'main'", "!important text", "line 7: a value that begins with ! must be in quotes"),
                                  ("database: 'main'", "password: &Xy7abc", "line 7: a value that begins with & must be in quotes"),
                                  ("apiVersion", ",apiVersion", "line 1: unknown token"),
                                  ("apiVersion", " apiVersion", "line 2: the document ends before this line")]:
        write(node, "datasources/a.yaml", SOURCES.replace(right, wrong))
        assert message in checked(node)
        api("POST", "/api/admin/provisioning/datasources/reload")
        assert api("GET", "/api/datasources").json() == before


@pytest.mark.parametrize("text", ['a: "one\n  two"\n', "a: 'it''s\n  so'  # a \"comment\n", 'a: ["x\n  y", "\\""]\n', "a: |\n  \"open\n",
                                  "a: [1]\na: [1]\n", "a: 5\" disk\n...\n# the end\n", '\ufeffa: "b"', "a: !unsafe '{{ b }}'\n",
                                  "a: &none\n", "a:\n- b\n  =~ c\n",
                                  "a:\n- b =~\n  c\n", yaml.safe_dump({"a": ["long text - " * 30 + "end"]})])
def test_what_only_looks_like_a_mistake_is_read(scenario, text):
    assert imported(scenario, text.replace("...", RULES + "...") if "..." in text else text + "\n" + RULES)["rules"] == 1


@pytest.mark.parametrize(("text", "right", "wrong", "message"), [
    (RULES, "for: 5m", "for: 5M", 'for: \\"5M\\" would be months: write 5m for minutes, or use d for days (line 7)'),
    (RULES, "interval: 1m", "interval: 1M", "write 1m for minutes"),
    (RULES, "for: 5m", "for: 5", "5 has no unit, and is read as seconds (line 7)"),
    (RULES, "    rules:", "    rules: []\n    rules:", "the key rules is written twice"),
    (ROUTES, "30s", "1h30M", "write 1h30m for minutes, or use d for days (line 6)"),
    (ROUTES, "group_wait: 30s", "matchers:\n      - a = b\n        c = d", "line 8: this line would continue the item above it"),
    (ROUTES, "group_wait: 30s", "group_by:\n      - a\n        - b", "line 8: this line would continue the item above it"),
    (ROUTES, "group_wait: 30s", f"matchers:\n      - a =~ {'b' * 80}\n        c = d", "line 8: this line would continue"),
    (ROUTES, "30s", "5min", "(line 6)"),
    (ROUTES, "30s", "#soon", "a value that begins with # must be in quotes (line 6)"),
    (ROUTES, "- receiver: team", "  receiver: team", "line 7: the key receiver is written twice, first in line 5"),
    (json.dumps(yaml.safe_load(RULES)), "{", '{"groups": [], ', "written twice")])
def test_the_import_names_a_mistake(scenario, text, right, wrong, message):
    assert message not in json.dumps(imported(scenario, text))
    assert message in json.dumps(imported(scenario, text.replace(right, wrong, 1)))


def test_a_list_item_may_continue_on_a_second_line_however_short(scenario):
    text = ROUTES.replace("group_wait: 30s", "mute_time_intervals:\n      - long weekend\n        and holidays")
    text += "time_intervals:\n  - {name: long weekend and holidays, time_intervals: [{weekdays: [sunday]}]}\n"
    result = imported(scenario, text)
    assert (result["timings"], result["files"][0]["notes"]) == (1, [])


def test_the_api_refuses_waits_in_months_but_not_time_ranges(scenario):
    for path, body in [("alert-rules", threshold_rule("a", **{"for": "5M"})),
                       ("alert-rules", threshold_rule("a", notification_settings={"receiver": "empty", "group_wait": "5M"})),
                       ("policies", {"receiver": "empty", "repeat_interval": "5M"})]:
        response = scenario.api("PUT" if path == "policies" else "POST", f"{PROVISIONING}/{path}", json=body)
        assert (response.status_code, "write 5m for minutes" in response.text) == (400, True)
    point = {"name": "late", "type": "webhook", "settings": {"url": "http://127.0.0.1:9", "fallbackAfter": "5M"}}
    assert "such as 5m" in scenario.api("POST", f"{PROVISIONING}/contact-points", json=point).json()["message"]
    rule = threshold_rule("a", isPaused=True)
    rule["data"][0]["relativeTimeRange"]["from"] = "1M"
    assert scenario.call("POST", f"{PROVISIONING}/alert-rules", rule)["data"][0]["relativeTimeRange"]["from"] == 30 * 86_400


def test_stored_waits_in_months_stay_editable(make_node):
    node = make_node().start()
    scenario = AlertScenario(node, None, prom="http://127.0.0.1:9")
    scenario.put_rules([threshold_rule("own", notification_settings={"receiver": "empty", "group_wait": "7m"})])
    node.stop()
    with contextlib.closing(sqlite3.connect(next(node.folder.rglob("*.db")))) as database, database:
        database.execute("UPDATE alert_rule SET definition = replace(definition, '7m', '1M')")
        database.execute("UPDATE schema_state SET data_steps = 0")  # as before the upgrade
    node.start()
    own = scenario.call("GET", f"{PROVISIONING}/alert-rules/own")
    assert own["notification_settings"]["group_wait"] == "30d"
    scenario.call("PUT", f"{PROVISIONING}/alert-rules/own", own | {"title": "edited"})


def test_both_merge_keys_and_all_escapes_apply(scenario):
    imported(scenario, """\
receivers: [{name: merged}]
route:
  receiver: merged
  routes: [&a {group_wait: 1s, group_interval: 1m}, &b {continue: true, group_wait: 2s}, {<<: *a, <<: *b, match: {team: "ä\\_\\N"}}]
""", is_dry_run=False)
    route = scenario.call("GET", f"{PROVISIONING}/policies")["routes"][-1]
    assert (route["continue"], route["group_wait"], route["group_interval"]) == (True, "2s", "1m")
    assert route["object_matchers"] == [["team", "=", "ä\u00a0\u0085"]]


def test_texts_that_look_like_numbers_are_sent_as_typed(make_node):
    with HttpMock() as hook:
        node = make_node()
        node.environment["KEY"] = "1e3"
        write(node, "alerting/a.yaml", f"""
policies: [{{orgId: 0, receiver: hook, group_wait: 0s}}]
contactPoints:
  - name: hook
    receivers:
      - type: webhook
        settings:
          url: {hook.url}
          authorization_credentials: 1234.50
          headers:
            X-Long: 123456789012345678901234567890
            X-Key: $KEY
""")
        assert node.start().api()("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "Down"}}]).ok
        wait_until(lambda: hook.requests, 60, "the notification")
    assert [hook.requests[0].headers[name] for name in ("Authorization", "X-Long", "X-Key")] == ["Bearer 1234.50", "1234567890" * 3, "1e3"]


def test_a_contact_point_that_is_empty_by_mistake_replaces_no_route(make_node):
    def provision(**points):
        listed = [{"name": name, key: [{"type": "webhook", "settings": {"url": "http://127.0.0.1:9"}}]} for name, key in points.items()]
        write(node, "alerting/a.yaml", yaml.safe_dump({"contactPoints": listed, "policies": [{"receiver": listed[-1]["name"]}]}))

    node = make_node()
    provision(old="receivers")
    api = node.start().api()
    for points in ({"old": "receivers", "new": "receiver"}, {"old": "receiver"}):
        provision(**points)
        assert "lists no receivers" in api("POST", "/api/admin/provisioning/alerting/reload").text
        assert api("GET", f"{PROVISIONING}/policies").json()["receiver"] == "old"
        assert len(api("GET", f"{PROVISIONING}/contact-points?name=old").json()) == 1


def test_check_config_names_doubtful_values(make_node):
    node = make_node()
    group = {"orgId": 0, "name": "g", "folder": "F", "rules": [threshold_rule("a", **{"for": 5})]}
    write(node, "alerting/a.yaml", yaml.safe_dump({"groups": [group]}).replace("instant: true", "instant: yes"))
    write(node, "datasources/a.yaml", "datasources: [{name: P, type: loki, jsonData: {tlsSkipVerify: no, quoted: 'no'}}]")
    write(node, "dashboards/a.yaml", "providers: [{name: files}]")
    output = checked(node)
    for message in "for: 5 has no unit", "model.instant: yes is read as text", "tlsSkipVerify: no is read", "options.path: expected":
        assert message in output
    assert "quoted: no" not in output
