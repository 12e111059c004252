"""The upgrade from 0.5.0 renames the routes of stored audit events, and drops the compatibility switches, however often it is killed."""
import itertools
import time

import pytest
from test_releases import RELEASES, has_ended_or_upgraded, restore, run_script

from ports import wait_until

pytestmark = pytest.mark.starts_empty

RENAMED = {
    "POST /api/login/console/end": "POST /api/login/console/logout",
    "DELETE /api/admin/database/move": "DELETE /api/admin/database/migration",
    "POST /api/alerting/trial/promote": "POST /api/alerting/shadow/promote",
    "POST /api/alerting/bin/settle/restore": "POST /api/alerting/trash/settle/restore",
    "POST /api/alerting/notifications/k/settle": "POST /api/alerting/notifications/k/resolve",
    "POST /api/folders/trial/move": "POST /api/folders/trial/move",
}


def test_an_upgrade_that_is_killed_again_and_again_renames_the_routes_of_stored_events(make_node):
    node = make_node(**{"audit.retention": "3660d"})
    recorded = restore(node, RELEASES / "4-ffa9b4e6")
    run_script(node, "".join(
        "INSERT INTO audit_event (created_at, actor, actor_kind, user_id, org_id, node, address, operation, reason, trace_id, object_kind,"
        f" object_key, status, message) VALUES ({int(time.time() * 1000)}, 'former', 'user', 1, 1, 'a', '', '{action}', '', '', 'alerting',"
        " '', 200, '');" for action in RENAMED))

    for kills in itertools.count():
        node.environment["MD_FAILPOINT"] = f"migration.statement:exit@{kills + 1}"
        node.launch()
        wait_until(lambda: has_ended_or_upgraded(node), 90, "the kill, or the end of the upgrade", 0.3)
        if node.is_running:
            break
    assert kills > 3

    events = {each["action"]: each for each in node.api()("GET", "/api/audit?actor=former").json()["events"]}
    assert set(events) == set(RENAMED.values())
    assert "promoted shadow mode" in str(events["POST /api/alerting/shadow/promote"]["wording"])
    assert node.api()("GET", "/api/dashboards/uid/ovens").json()["dashboard"] == recorded["answers"]["dashboards/uid/ovens"]["dashboard"]
