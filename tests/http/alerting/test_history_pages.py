"""The alert history is read in pages, and only for the rules that the caller may read."""
import contextlib
import sqlite3
import time

import pytest

pytestmark = pytest.mark.once_on("sqlite")


@pytest.fixture(scope="module")
def node(module_node):
    """Has three changes of received alerts, and 250,000 later ones of a deleted rule, a thousand at each instant."""
    started = module_node()
    insert = ("WITH RECURSIVE s(n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM s WHERE n + 1 < ?) INSERT INTO alert_transition"
              " (org_id, rule_uid, labels_hash, tick, from_state, to_state, reason, value, labels)"
              " SELECT 1, ?, printf('%016x', n / 250), ? - n % 250, 'Pending', 'Normal', '', '', '{}' FROM s")
    now = int(time.time() * 1000)
    with contextlib.closing(sqlite3.connect(next((started.folder / "data").glob("*.db")), timeout=60, isolation_level=None)) as database:
        database.execute(insert, (3, "(received)", now - 7_200_000))
        database.execute(insert, (250_000, "deleted", now - 3_600_000))
    return started


def test_pages_neither_skip_nor_repeat_changes_of_one_instant(node):
    changes = node.api()("GET", "/api/alerting/history?limit=2000").json()["transitions"]
    newest = changes[0]["at"]
    expected = [(newest - age, f"{alert:016x}") for age in (0, 1) for alert in reversed(range(1000))]
    assert [(each["at"], each["fingerprint"]) for each in changes] == expected


def test_the_changes_of_unreadable_rules_are_not_searched(node):
    node.api()("POST", "/api/admin/users", json={"login": "viewer", "password": "a-long-password-7"}).raise_for_status()
    assert len(node.api("viewer", "a-long-password-7")("GET", "/api/alerting/history").json()["transitions"]) == 3
