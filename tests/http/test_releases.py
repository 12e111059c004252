"""Databases of earlier releases open, and the API returns the same responses as it did then. tests/releases/record.py recorded the data."""
import contextlib
import json
import sqlite3
import subprocess
import time
import urllib.parse

import pytest
import requests

from fakeprometheus import fake_prometheus
from node import ROOT
from ports import wait_until

RELEASES = ROOT / "tests/releases"


def restore(node, release):
    """Restores the release's database or backup file, and returns its recorded responses."""
    if release.suffix == ".backup":
        restored = node.run("restore", str(release))
        assert restored.returncode == 0, restored.stderr
        return json.loads(release.with_suffix(".json").read_text())
    url = urllib.parse.urlsplit(node.settings.get("database.url", "sqlite:"))
    kind = url.scheme.replace("postgresql", "postgres")
    dump = (release / f"{kind}.sql").read_text()
    if (release.name, kind) == ("3", "postgres"):
        # Recorded between the deletion of the rule "Gone" and the resolution of its alert, while its group was still waiting.
        dump += f"UPDATE public.alert_group SET next_flush_at = {int(time.time() + 3600) * 1000} WHERE group_labels LIKE '%Gone%';"
    if kind == "sqlite":
        (node.folder / "data").mkdir()
        with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db")) as database:
            database.executescript(dump)
    else:
        command = (["psql", "-q", "-v", "ON_ERROR_STOP=1", url.geturl()] if kind == "postgres" else
                   ["mariadb", "--default-character-set=utf8mb4", "-h", "127.0.0.1", "-P", str(url.port), "-u", "root", url.path[1:]])
        subprocess.run(command, input=dump, text=True, check=True, timeout=120)
    return json.loads((release / f"{kind}.json").read_text())


def in_old_format(now, then):
    """Removes the fields that were added since, and uses the old values of time-dependent fields."""
    if isinstance(now, dict) and isinstance(then, dict):
        return {key: then[key] if key.startswith("lastSeen") else in_old_format(now[key], then[key]) for key in then if key in now}
    if isinstance(now, list) and isinstance(then, list) and len(now) == len(then):
        return list(map(in_old_format, now, then))
    return now


def without_milliseconds(silences):
    """The times of silences had none, unlike Alertmanager's."""
    return [each | {key: each[key][:19] + "Z" for key in ("startsAt", "endsAt", "updatedAt")} for each in silences]


def assert_alerts_and_audit_log_are_kept(api, recorded):
    wait_until(lambda: api("GET", "/api/alerting/rules").json()["rules"][0].get("tookMs") is not None, 25, "the rule is evaluated", 0.2)
    assert in_old_format(api("GET", "/api/alertmanager/grafana/api/v2/alerts").json(), recorded["alerts"]) == recorded["alerts"]
    active = [alert for alert in recorded["alerts"] if alert["status"]["state"] == "active"]  # recorded before its first notification
    assert len(api("GET", "/api/alerting/notifications").json()["notifications"]) <= len(active)
    assert "sealed-word" in api("GET", "/api/v1/provisioning/contact-points/export?decrypt=true").text
    events = recorded["audit"]["events"]
    assert in_old_format(api("GET", "/api/audit?limit=1000").json()["events"][-len(events):], events) == events


@pytest.mark.parametrize("release", [*sorted(RELEASES.glob("[0-9]*")), *sorted(RELEASES.glob("*/*.backup"))],
                         ids=lambda path: str(path.relative_to(RELEASES)))
def test_all_responses_are_unchanged(make_node, release):
    node = make_node(**{"quota.enabled": "true", "audit.retention": "3660d", "server.root_url": "http://recorded.example/"})
    recorded = restore(node, release)
    api = node.start().api()
    for path, then in recorded["answers"].items():
        now = api("GET", "/api/" + path).json()
        assert in_old_format(without_milliseconds(now) if path.endswith("/silences") else now, then) == then, path
    for token in recorded["tokens"]:
        assert requests.get(node.url + "/api/search", headers={"Authorization": "Bearer " + token}, timeout=10).status_code == 200

    assert api("GET", "/api/health").json()["version"] == "10.4.19"
    assert api("GET", "/api/admin/compatibility").json()["legacyAlerting"] == (release.name in ("1", "2"))
    if "alerts" in recorded:
        assert_alerts_and_audit_log_are_kept(api, recorded)

    dashboard = recorded["answers"]["dashboards/uid/ovens"]["dashboard"]
    saved = node.api("editor", "word-of-the-editor")("POST", "/api/dashboards/db", json={"dashboard": dashboard, "folderUid": "inner"})
    assert saved.json()["version"] == 3
    received = []
    with fake_prometheus(received=received) as url:
        api("PUT", "/api/datasources/uid/p", json=recorded["answers"]["datasources/uid/p"] | {"url": url}).raise_for_status()
        api("GET", "/api/datasources/uid/p/health")
    assert received[0]["X-Tenant"] == "sealed-tenant"
