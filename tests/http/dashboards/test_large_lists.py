"""Searches among more dashboards than a node checks one by one, and the rule list of a node that evaluates nothing."""
import contextlib
import itertools
import sqlite3

import pytest
from apiclients.alertscenario import AlertScenario, threshold_rule
from node import PASSWORD, Node

pytestmark = pytest.mark.only_on("sqlite")
DASHBOARDS = [(f"d{n}", f"f{n % 50}", f"Service {n * 7919 % 2000:04}", f"tag{n % 3}") for n in range(2000)]


def insert(node: Node, statement: str, rows: list[tuple]) -> None:
    with contextlib.closing(sqlite3.connect(next((node.folder / "data").glob("*.db")))) as database, database:
        database.executemany(statement, rows)


@pytest.fixture(scope="module")
def filled():
    node = Node(settings={"unified_alerting.execute_alerts": "false"}).start()
    stamps = "org_id, version, changed_seq, created_at, created_by, updated_at, updated_by) VALUES (?, ?, ?, ?, 1, 1, 9, 1, 1, 1, 1)"
    insert(node, f"INSERT INTO folder (uid, parent_uid, title, description, {stamps}", [(f"f{n}", "", f"F{n}", "") for n in range(50)])
    insert(node, f"INSERT INTO dashboard (uid, folder_uid, title, tags, {stamps}", [(*each[:3], f'["{each[3]}"]') for each in DASHBOARDS])
    insert(node,
           "INSERT INTO dashboard_version (dashboard_id, version, parent_version, restored_from, created_at, created_by, message, data)"
           " SELECT id, 1, 0, 0, 1, 1, '', ? FROM dashboard", [("{}",)])
    insert(node, "REPLACE INTO content_seq (org_id, seq) VALUES (1, ?)", [(9,)])
    yield node
    node.remove()


def test_each_combination_of_filters_gives_the_page_of_a_plain_scan(filled):
    admin = filled.api()
    user = admin("POST", "/api/admin/users", json={"login": "reader", "password": PASSWORD}).json()["id"]
    assert admin("PATCH", f"/api/org/users/{user}", json={"role": "None"}).ok
    for place in ("folders/f1", "folders/f2", "dashboards/d1", "dashboards/d4"):
        assert admin("POST", f"/api/access-control/{place}/users/{user}", json={"permission": "View"}).ok
    callers = [(admin, DASHBOARDS), (filled.api("reader"), [each for each in DASHBOARDS if each[1] in ("f1", "f2") or each[0] == "d4"])]
    for (api, visible), text, tag, folders, sort, page in itertools.product(
            callers, ["", "ICE 1", "19"], ["", "tag1"], [[], ["f1"], ["f1", "f4"]], ["alpha-asc", "alpha-desc"], [1, 2]):
        params = {"type": "dash-db", "query": text, "tag": tag, "folderUIDs": folders, "sort": sort, "limit": 45, "page": page}
        titles = sorted((title for _, folder, title, own in visible
                         if text.lower() in title and tag in own and (not folders or folder in folders)), reverse=sort == "alpha-desc")
        assert [hit["title"] for hit in api("GET", "/api/search", params=params).json()] == titles[(page - 1) * 45:page * 45], params


def test_a_rule_counts_as_unknown_until_it_has_a_stored_state(filled):
    scenario = AlertScenario(filled, None, prom="http://127.0.0.1:1")
    scenario.put_rules([threshold_rule("first"), threshold_rule("second"), threshold_rule("paused", isPaused=True)])
    page = scenario.call("GET", "/api/alerting/rules", state="normal")
    assert (page["totals"], page["rules"]) == ({"unknown": 2, "paused": 1}, [])

    insert(filled, "INSERT INTO alert_rule_state (org_id, rule_uid, version, epoch, last_tick, rule_version, config_version, health,"
           " last_error, normal) VALUES (1, ?, 1, 1, 1, 1, 0, 'ok', '', x'')", [("first",)])
    page = scenario.call("GET", "/api/alerting/rules", state="unknown")
    assert page["totals"] == {"normal": 1, "unknown": 1, "paused": 1}
    assert [(each["uid"], each["state"], each["notEvaluated"]) for each in page["rules"]] == [("second", "unknown", True)]
    assert scenario.call("GET", "/api/prometheus/grafana/api/v1/rules")["data"]["totals"] == {"inactive": 3, "unknown": 2}
