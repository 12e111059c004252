"""Stored audit events that name a route by a former path get the standard one, and so keep their wording."""
import contextlib
import sqlite3

import pytest
from ports import wait_until

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.starts_empty]

RENAMED = {
    "POST /api/login/console/end": "POST /api/login/console/logout",
    "DELETE /api/admin/database/move": "DELETE /api/admin/database/migration",
    "POST /api/alerting/trial/promote": "POST /api/alerting/shadow/promote",
    "POST /api/alerting/bin/settle/restore": "POST /api/alerting/trash/settle/restore",
    "POST /api/alerting/notifications/k/settle": "POST /api/alerting/notifications/k/resolve",
    "POST /api/folders/trial/move": "POST /api/folders/trial/move",
}


def test_an_upgrade_renames_the_routes_of_stored_events(make_node):
    node = make_node()
    assert node.run("migrate").returncode == 0
    with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db")) as database, database:
        database.execute("UPDATE schema_state SET contracted = 4")
        database.execute("DELETE FROM schema_step WHERE release_no = 5 AND phase <> 'expand'")
        database.executemany(
            "INSERT INTO audit_event (created_at, actor, actor_kind, user_id, org_id, node, address, operation, reason, trace_id,"
            " object_kind, object_key, status, message)"
            " VALUES (strftime('%s', 'now') * 1000, 'ana', 'user', 1, 1, 'a', '', ?, '', '', 'alerting', '', 200, '')",
            [(action,) for action in RENAMED])
    api = node.start().api()

    def events():
        return {each["action"]: each for each in api("GET", "/api/audit?kind=alerting").json()["events"]}

    wait_until(lambda: set(events()) == set(RENAMED.values()), 30, "the backfill")
    assert "promoted shadow mode" in str(events()["POST /api/alerting/shadow/promote"]["wording"])
