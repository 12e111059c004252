"""Databases of earlier releases open, and the API returns the same responses as it did then. tests/releases/record.py recorded the data."""
import contextlib
import json
import sqlite3
import subprocess
import time
import urllib.parse

import pytest
import requests

from sampledata import datadirectory
from mockservices.fakeprometheus import fake_prometheus
from node import ROOT
from outagecluster import DASHBOARD, V2, ask, outage_of
from ports import wait_until

pytestmark = pytest.mark.starts_empty

RELEASES = ROOT / "tests/releases"


def database_url(node):
    return urllib.parse.urlsplit(node.settings.get("database.url", "sqlite:"))


def run_script(node, script):
    url = database_url(node)
    if url.scheme == "sqlite":
        (node.folder / "data").mkdir(exist_ok=True)
        with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db")) as database:
            database.executescript(script)
        return
    command = (["psql", "-q", "-v", "ON_ERROR_STOP=1", url.geturl()] if url.scheme.startswith("postgres") else
               ["mariadb", "--default-character-set=utf8mb4", "-h", "127.0.0.1", "-P", str(url.port), "-u", "root", url.path[1:]])
    subprocess.run(command, input=script, text=True, check=True, timeout=120)


def restore(node, release):
    """Restores the release's database or backup file, and returns its recorded responses."""
    if release.suffix == ".backup":
        restored = node.run("restore", str(release))
        assert restored.returncode == 0, restored.stderr
        return json.loads(release.with_suffix(".json").read_text())
    kind = database_url(node).scheme.replace("postgresql", "postgres")
    dump = (release / f"{kind}.sql").read_text()
    if (release.name, kind) == ("3", "postgres"):
        # Recorded between the deletion of the rule "Gone" and the resolution of its alert, while its group was still waiting.
        dump += f"UPDATE public.alert_group SET next_flush_at = {int(time.time() + 3600) * 1000} WHERE group_labels LIKE '%Gone%';"
    run_script(node, dump)
    return json.loads((release / f"{kind}.json").read_text())


def has_ended_or_upgraded(node):
    """Orders the contract phase, which would otherwise wait for a day."""
    with contextlib.suppress(requests.RequestException):
        if (cluster := node.api()("GET", "/api/cluster")).ok:
            jobs = {each["name"] for each in cluster.json()["jobs"] if each["name"].startswith("schema-")}
            for name in jobs:
                node.api()("POST", f"/api/cluster/jobs/{name}/run")
            return "up to date" in node.run("migrate", "--dry-run").stdout
    return not node.is_running


def in_old_format(now, then):
    """Removes the fields that were added since, and uses the old values of time-dependent fields."""
    if isinstance(now, dict) and isinstance(then, dict):
        return {key: then[key] if key.startswith("lastSeen") else in_old_format(now[key], then[key]) for key in then if key in now}
    if isinstance(now, list) and isinstance(then, list) and len(now) == len(then):
        return list(map(in_old_format, now, then))
    return now


def without_milliseconds(silences):
    """Before schema release 4, the times of silences had none, unlike Alertmanager's."""
    return [each | {key: each[key][:19] + "Z" for key in ("startsAt", "endsAt", "updatedAt")} for each in silences]


def assert_alerts_and_audit_log_are_kept(api, recorded, changes_labels):
    wait_until(lambda: api("GET", "/api/alerting/rules").json()["rules"][0].get("tookMs") is not None, 25, "the rule is evaluated", 0.2)

    def alerts():
        return api("GET", "/api/alertmanager/grafana/api/v2/alerts").json()

    if changes_labels:  # as the upgrade has announced, the silence for the folder's title no longer matches
        wait_until(lambda: ("Top/Inner", "active") in [(each["labels"]["grafana_folder"], each["status"]["state"]) for each in alerts()],
                   25, "the alert fires with its new label", 0.2)
    else:
        assert in_old_format(alerts(), recorded["alerts"]) == recorded["alerts"]
        active = [alert for alert in recorded["alerts"] if alert["status"]["state"] == "active"]  # recorded before its first notification
        assert len(api("GET", "/api/alerting/notifications").json()["notifications"]) <= len(active)
    assert "sealed-word" in api("GET", "/api/v1/provisioning/contact-points/export?decrypt=true").text
    # The states of contact points are now shown without the paths of their URLs.
    events = [{key: value for key, value in each.items() if each["kind"] != "contact-point" or key not in ("before", "after")}
              for each in recorded["audit"]["events"]]
    assert in_old_format(api("GET", "/api/audit?limit=1000").json()["events"][-len(events):], events) == events


@pytest.mark.parametrize("release", [*sorted(RELEASES.glob("[0-9]*")), *sorted(RELEASES.glob("*/*.backup"))],
                         ids=lambda path: str(path.relative_to(RELEASES)))
def test_all_responses_are_unchanged(make_node, release):
    node = make_node(**{"quota.enabled": "true", "audit.retention": "3660d", "server.root_url": "http://recorded.example/"})
    recorded = restore(node, release)
    schema_release = int(release.relative_to(RELEASES).parts[0].partition("-")[0])
    if schema_release < 3:
        assert node.run("migrate", "--accept-changes").returncode == 0
    api = node.start().api()
    for path, then in recorded["answers"].items():
        now = api("GET", urllib.parse.urljoin("/api/", path)).json()
        if path.startswith("ruler/") and schema_release < 3:  # an accepted change: folders are named by their path
            then = {"Top/" + title: groups for title, groups in then.items()}
        assert in_old_format(without_milliseconds(now) if path.endswith("/silences") and schema_release < 4 else now, then) == then, path
    for token in recorded["tokens"]:
        assert requests.get(node.url + "/api/search", headers={"Authorization": "Bearer " + token}, timeout=10).status_code == 200

    assert api("GET", "/api/health").json()["version"] == "13.2.3"
    if "alerts" in recorded:
        assert_alerts_and_audit_log_are_kept(api, recorded, schema_release < 3)

    dashboard = recorded["answers"]["dashboards/uid/ovens"]["dashboard"]
    saved = node.api("editor", "word-of-the-editor")("POST", "/api/dashboards/db", json={"dashboard": dashboard, "folderUid": "inner"})
    assert saved.json()["version"] == 3
    received = []
    with fake_prometheus(received=received) as url:
        api("PUT", "/api/datasources/uid/p", json=recorded["answers"]["datasources/uid/p"] | {"url": url}).raise_for_status()
        api("GET", "/api/datasources/uid/p/health")
    assert received[0]["X-Tenant"] == "sealed-tenant"


def test_an_upgrade_that_changes_labels_stops_before_it_changes_anything(make_node):
    node = make_node()
    title = restore(node, RELEASES / "2")["answers"]["v1/provisioning/alert-rules"][0]["title"]
    steps = node.run("migrate", "--dry-run").stdout
    assert "needs --accept-changes: Alerts get Grafana's labels" in steps and "3_001_" in steps

    node.launch()
    wait_until(lambda: not node.is_running, 60, "the node refuses to start")
    for told in (node.text(), node.run("migrate").stderr):
        assert "migrate --accept-changes" in told and title in told
    assert node.run("migrate", "--dry-run").stdout == steps

    assert node.run("migrate", "--accept-changes").returncode == 0
    assert "accept" not in node.run("migrate", "--dry-run").stdout
    node.start()


def test_an_upgrade_stops_beside_a_node_of_0_4_0_although_it_has_the_schema_of_0_5_0(make_node):
    node = make_node()
    restore(node, RELEASES / "4-ffa9b4e6")
    live = f"UPDATE cluster_node SET state = 'ready', heartbeat_at = {int(time.time() + 3600) * 1000}, detail = "
    steps = node.run("migrate", "--dry-run").stdout

    run_script(node, live + """'{"featureLevel":2}';""")
    assert "recorded (0.3.0 or 0.4.0, expected 0.5.0) is still running" in node.run("migrate").stderr
    assert node.run("migrate", "--dry-run").stdout == steps
    run_script(node, live + """'{"featureLevel":3}';""")
    assert node.run("migrate").returncode == 0


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("directory", sorted(RELEASES.glob("*/delivery")), ids=lambda path: path.parent.name)
def test_a_notification_in_a_delivery_journal_is_not_sent_again(make_node, directory):
    node = make_node(instance_name="recorded")
    datadirectory.load(node, directory)
    api = node.start().api()

    def states():
        return [each["state"] for each in api("GET", "/api/alerting/notifications").json()["notifications"]]

    wait_until(lambda: states() == ["sent"], 45, "only the journal can say so, because the receiver is gone", 0.2)
    assert node.stop() == 0


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("directory", sorted(RELEASES.glob("*/outage")), ids=lambda path: path.parent.name)
def test_a_node_that_is_upgraded_during_an_outage_continues_from_the_copy_and_its_journal(make_node, directory):
    node = make_node(**{"database.outage_after": "4s"})
    recorded = datadirectory.load(node, directory)
    node.settings["database.url"] = recorded["databaseUrl"]
    node.launch()
    wait_until(lambda: outage_of(node).get("silences"), 60, "outage mode", 0.3)
    assert ask(node, recorded["headers"], "GET", "/api/dashboards/uid/shop").json()["dashboard"]["panels"] == DASHBOARD["panels"]
    wait_until(lambda: [each["comment"] for each in ask(node, recorded["headers"], "GET", f"{V2}/silences").json()] == ["known: known ✓"],
               20, "the silence of the journal", 0.3)
    assert node.stop() == 0
