"""The upgrade turns what earlier releases assumed about stored rules and contact points into settings, however often it is killed."""
import contextlib
import itertools
import json
import re
import sqlite3
import subprocess

import pytest
from test_releases import RELEASES, database_url, has_ended_or_upgraded, restore, run_script

from ports import wait_until

pytestmark = pytest.mark.starts_empty

PROXY = {"http_config": {"proxy_url": "http://127.0.0.1:9"}}
JIRA = {"api_url": "http://127.0.0.1:9", "project": "OPS", "issue_type": "Bug"}
TELEGRAM = {"chatid": "1"}
# The type, the stored settings, the hidden switches, and the settings after the upgrade.
INTEGRATIONS = {
    "old-pushover": ("pushover", {}, {}, {"html": "false"}),
    "new-pushover": ("pushover", {}, {"origin": "created"}, {}),
    "old-telegram": ("telegram", TELEGRAM, {}, TELEGRAM | {"escapeValues": "true"}),
    "chosen-telegram": ("telegram", TELEGRAM | {"escapeValues": "false"}, {}, TELEGRAM | {"escapeValues": "false"}),
    "imported": ("pagerduty", {}, {"origin": "imported"}, {"incidentKey": "alertmanager"}),
    "old-blank": ("pagerduty", {"class": " "}, {"origin": "created"}, {"class": ""}),
    "new-blank": ("pagerduty", {"class": " "}, {"origin": "created", "keepsEmptyTexts": True}, {"class": " "}),
    "approved": ("jira", JIRA | PROXY, {"origin": "created", "proxyApproved": True}, JIRA | PROXY),
    "unapproved": ("jira", JIRA | PROXY, {}, JIRA | {"http_config": {}, "http_config.unapproved_proxy_url": "http://127.0.0.1:9"}),
    "plain-secret": ("jira", JIRA | {"api_token": "plain-word"}, {}, JIRA | {"api_token": "plain-word"}),
}
PATTERN, SPELT = r"[\w-.]+", r"(?#re2:W1x3LS5dKw==)[\w\-.]+"
WEEKEND = [{"weekdays": ["saturday:sunday"]}]
DOCUMENT = {
    "contactPoints": [{"name": uid, "integrations": [{"uid": uid, "type": kind, "settings": settings, "secrets": {}, **switches}]}
                      for uid, (kind, settings, switches, _) in INTEGRATIONS.items()],
    "policies": {"receiver": "imported", "routes": [{"object_matchers": [["host", "=~", SPELT]]}]},
    "muteTimings": [{"name": "weekend", "intervals": [{"weekdays": ["saturday", "sunday"]}], "intervalsAsWritten": WEEKEND}],
    "templates": [], "other": {}}


def definition(limit, operator, wait):
    condition = {"query": {"params": ["A"]}, "evaluator": {"type": "gt", "params": [limit]}, "operator": {"type": operator}}
    return {"condition": "B", "noDataState": "OK", "execErrState": "OK",
            "data": [{"refId": "A", "datasourceUid": "p", "from": 600, "model": {"expr": "up"}},
                     {"refId": "B", "datasourceUid": "__expr__", "model": {"type": "classic_conditions", "conditions": [condition] * 2}}],
            "other": {"notification_settings": {"receiver": "imported", "repeat_interval": wait}}}


def literal(node, value):
    text = json.dumps(value, separators=(",", ":"))
    return "'" + (text.replace("\\", "\\\\") if database_url(node).scheme == "mysql" else text) + "'"


def stored_text(node, sql):
    url = database_url(node)
    if url.scheme == "sqlite":
        with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db", timeout=20)) as database:
            return " ".join(str(row[0]) for row in database.execute(sql))
    command = (["psql", "-At", url.geturl()] if url.scheme.startswith("postgres") else
               ["mariadb", "-N", "-h", "127.0.0.1", "-P", str(url.port), "-u", "root", url.path[1:]])
    return subprocess.run(command, input=sql, text=True, check=True, capture_output=True, timeout=120).stdout.strip()


def assert_is_converted(api, uid):
    points = api("GET", "/api/v1/provisioning/contact-points/export?format=json&decrypt=true").json()["contactPoints"]
    assert {each["name"]: each["receivers"][0]["settings"] for each in points if each["receivers"]} == {
        name: each[3] for name, each in INTEGRATIONS.items()}
    assert api("GET", "/api/v1/provisioning/policies").json()["routes"][0]["object_matchers"] == [["host", "=~", PATTERN]]
    assert api("GET", "/api/v1/provisioning/mute-timings/weekend").json()["time_intervals"] == WEEKEND
    assert {each["matchers"][0]["value"] for each in api("GET", "/api/alertmanager/grafana/api/v2/silences").json()} == {PATTERN}
    rule = api("GET", f"/api/v1/provisioning/alert-rules/{uid}").json()
    assert rule["data"][1]["model"] == definition(0, "and", "")["data"][1]["model"]
    assert rule["notification_settings"]["repeat_interval"] == "150d"


def test_hidden_switches_become_settings_and_old_formats_are_rewritten_once(make_node):
    node = make_node()
    uid = restore(node, RELEASES / "4-ffa9b4e6")["answers"]["v1/provisioning/alert-rules"][0]["uid"]
    rule = literal(node, definition(None, "when", "5M"))
    matchers = literal(node, [{"name": "host", "value": SPELT, "isRegex": True, "isEqual": True}])
    run_script(node, "DELETE FROM alert_config WHERE version > 2 OR org_id > 1;"
                     f"UPDATE alert_config SET config = {literal(node, DOCUMENT)}; UPDATE alert_silence SET matchers = {matchers};"
                     f"UPDATE alert_rule SET definition = {rule} WHERE uid = '{uid}'; UPDATE alert_rule_version SET definition = {rule};")
    assert node.run("migrate").returncode == 0
    assert_is_converted(node.start().api(), uid)
    assert node.stop() == 0
    run_script(node, f"UPDATE schema_state SET data_steps = 0; UPDATE alert_rule SET definition = {rule} WHERE uid = '{uid}';")

    def is_done():
        return has_ended_or_upgraded(node) and (not node.is_running or stored_text(node, "SELECT data_steps FROM schema_state") == "2")

    for kills in itertools.count():
        node.environment["MD_FAILPOINT"] = f"migration.statement:exit@{kills + 1}"
        node.launch()
        wait_until(is_done, 90, "the kill, or the end of the upgrade", 0.3)
        if node.is_running:
            break
    assert kills > 3

    assert_is_converted(node.api(), uid)
    stored = stored_text(node, "SELECT config FROM alert_config UNION ALL SELECT matchers FROM alert_silence"
                               " UNION ALL SELECT definition FROM alert_rule_version")
    assert not re.search(r'#re2|AsWritten|plain-word|"5M"|"when"', stored)
