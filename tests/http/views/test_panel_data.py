"""The rows behind a panel, for CSV and the inspector, and what callers who may not query get of them."""
import contextlib
import json
import sqlite3

import pytest
import requests

pytestmark = pytest.mark.only_on("sqlite")

START = 1_767_225_600_000
STAGES = ("query", "transformed", "response")
STAFF = ("time,card,amount,dropped,note\n"
         f"{START},secret-1234,1.23456789012,secret-a,secret-b\n{START + 1000},secret-5678,2,secret-c,secret-d")


def panel(kind, *tables, **more):
    targets = [{"refId": "AB"[i], "scenarioId": "csv_content", "csvContent": text} for i, text in enumerate(tables)]
    return {"type": kind, "datasource": {"uid": "rows"}, "targets": targets, **more}


def override(name, option, value):
    return {"matcher": {"id": "byName", "options": name}, "properties": [{"id": option, "value": value}]}


def staff_panel(kind):
    mask = [{"type": "regex", "options": {"pattern": ".*-(.*)", "result": {"text": "x$1"}}}]
    overrides = [override("note", "custom.hidden", True), override("card", "mappings", mask), override("amount", "decimals", 1)]
    return panel(kind, STAFF, fieldConfig={"overrides": overrides},
                 transformations=[{"id": "organize", "options": {"excludeByName": {"dropped": True}}}])


@pytest.fixture(scope="module")
def api(node):
    call = node.api()
    assert call("POST", "/api/datasources", json={"name": "Rows", "uid": "rows", "type": "testdata", "access": "proxy"}).ok
    return call


def save(api, *panels):
    dashboard = {"uid": "data", "title": "Data", "schemaVersion": 41, "panels": [{"id": i + 1, **one} for i, one in enumerate(panels)]}
    assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).ok


def ask(api, path="/api/dashboards/uid/data/view", **body):
    response = api("POST", path, json=body)
    assert response.ok, response.text
    lines = [json.loads(line) for line in response.content.splitlines()]
    assert lines[-1]["kind"] == "end"
    return lines


def first(lines, kind):
    return next(line for line in lines if line["kind"] == kind)


def columns(lines, member="v"):
    table = first(lines, "panel")["view"]["table"]
    rows = table["rows"] + [row for line in lines if line["kind"] == "rows" for row in line["rows"]]
    return {column["name"]: [row[i].get(member, row[i].get("t")) for row in rows] for i, column in enumerate(table["columns"])}


@pytest.mark.parametrize("kind", ["timeseries", "table", "stat"])
def test_data_has_every_row_at_its_own_time(api, kind):
    wanted = {"time": [START + i * 1000 for i in range(12_000)], "amount": [i * 7919 % 1000 / 7 for i in range(12_000)]}
    save(api, panel(kind, "time,amount\n" + "\n".join(f"{at},{value}" for at, value in zip(*wanted.values(), strict=True))))
    lines = ask(api, data={"stage": "transformed"})
    assert columns(lines) == wanted
    assert "notices" not in first(lines, "panel")["view"]


def test_a_table_sends_all_rows_on_request_and_again_when_the_last_one_changes(api):
    def save_ending_with(last):
        save(api, panel("table", "n\n" + "1\n" * 10_000 + last))

    save_ending_with("2")
    wanted = {"id": 1, "allRows": True}
    for _ in range(2):  # neither form is served from the cache in place of the other
        assert columns(ask(api, panels=[{"id": 1}]))["n"] == [1] * 10_000
        lines = ask(api, panels=[wanted])
        assert columns(lines)["n"] == [1] * 10_000 + [2]
    wanted["etag"] = first(lines, "panel")["etag"]
    assert [line["kind"] for line in ask(api, panels=[wanted], panelsOnly=True)] == ["panel", "end"]
    save_ending_with("3")
    assert columns(ask(api, panels=[wanted]))["n"][-1] == 3


def test_series_are_joined_without_losing_a_repeated_time(api):
    save(api, panel("timeseries", f"time,a\n{START + 2},1\n{START},2\n{START},3", f"time,b\n{START},4\n{START + 1},5"))
    joined = [[START, START, START + 1, START + 2], [2, 3, None, 1], [4, None, 5, None]]
    assert list(columns(ask(api, data={"stage": "query"})).values()) == joined
    assert columns(ask(api, data={"stage": "query"}, panels=[{"id": 1, "frame": 1}]))["b"] == [4, 5]


def test_other_frames_stand_below_each_other(api):
    save(api, panel("piechart", "name,a\np,1", "b,name\n2,q"))
    assert columns(ask(api, data={"stage": "query"})) == {"name": ["p", "q"], "a": [1, None], "b": [None, 2]}


def test_each_stage_has_its_own_columns(api):
    save(api, staff_panel("table"))
    assert list(columns(ask(api, data={"stage": "query"}))) == ["time", "card", "amount", "dropped", "note"]
    assert list(columns(ask(api, data={"stage": "transformed"}))) == ["time", "card", "amount"]
    assert columns(ask(api, data={"stage": "transformed", "formatted": True}), "t")["amount"] == ["1.2", "2.0"]
    response = json.loads(first(ask(api, data={"stage": "response"}), "response")["json"])
    assert response["results"]["A"]["frames"][0]["data"]["values"][3] == ["secret-a", "secret-c"]
    refused = api("POST", "/api/dashboards/uid/data/view", json={"data": {"stage": "raw"}})
    assert refused.status_code == 400 and "query, transformed or response" in refused.text


def test_callers_who_may_not_query_get_only_what_the_panels_show(node, api):
    def anonymous(method, path, **options):
        return requests.request(method, node.url + path, timeout=60, **options)

    save(api, *map(staff_panel, ["table", "timeseries", "stat", "gauge", "heatmap", "unknown-plugin"]))
    assert api("POST", "/api/admin/users", json={"login": "viewer", "password": "a-long-password-7"}).ok
    viewer = node.api("viewer", "a-long-password-7")
    assert api("PUT", "/api/org/access", json={"viewersMayQuery": True}).ok
    assert "dropped" in columns(ask(viewer, data={"stage": "query"}, panels=[{"id": 1}]))
    assert not any(line["kind"] == "response" or "queries" in line.get("view", {}) for line in ask(viewer, data={"stage": "response"}))
    assert api("PUT", "/api/org/access", json={"viewersMayQuery": False}).ok
    token = api("POST", "/api/dashboards/uid/data/public-dashboards", json={"isEnabled": True}).json()["accessToken"]
    key = api("POST", "/api/dashboards/uid/data/snapshots", json={}).json()["key"]
    for caller, place in [(viewer, "dashboards/uid/data"), (anonymous, f"public/dashboards/{token}"), (anonymous, f"snapshots/{key}"),
                          (api, f"public/dashboards/{token}"), (api, f"snapshots/{key}")]:
        path = f"/api/{place}/view"
        for stage in STAGES:
            assert "secret" not in json.dumps(ask(caller, path, data={"stage": stage}))
        table, series, stat = (ask(caller, path, data={"stage": "query"}, panels=[{"id": number}]) for number in (1, 2, 3))
        assert columns(table) == {"time": [START, START + 1000], "card": ["x1234", "x5678"], "amount": [1.23456789012, 2]}
        assert columns(series) == {"Time": [START, START + 1000], "amount": [1.23456789012, 2]}
        assert "table" not in first(stat, "panel")["view"]
    save(api, panel("table", targets=[{"refId": "A", "scenarioId": "secret"}]))
    assert "secret" in json.dumps(ask(api, data={"stage": "query"}))
    for stage in STAGES:
        assert "secret" not in json.dumps(ask(anonymous, f"/api/public/dashboards/{token}/view", data={"stage": stage}))


def test_hidden_slices_and_bars_are_withheld_from_viewers_and_visitors(node, api):
    config = {"overrides": [override("secret", "custom.hideFrom", {"viz": True})]}
    save(api, *(panel(kind, "name,shown,secret\na,1,2", fieldConfig=config) for kind in ("piechart", "barchart")))
    assert ["secret" in json.dumps(line) for line in ask(api) if line["kind"] == "panel"] == [True, True]
    assert api("POST", "/api/admin/users", json={"login": "reader", "password": "a-long-password-7"}).ok
    assert "secret" not in json.dumps(ask(node.api("reader", "a-long-password-7")))
    api("POST", "/api/dashboards/uid/data/public-dashboards", json={"isEnabled": True})  # an earlier test may have created it
    token = api("GET", "/api/dashboards/uid/data/public-dashboards").json()["accessToken"]
    key = api("POST", "/api/dashboards/uid/data/snapshots", json={}).json()["key"]
    for place in (f"public/dashboards/{token}", f"snapshots/{key}"):
        assert "secret" not in json.dumps(ask(api, f"/api/{place}/view"))


def test_rows_beyond_the_memory_limit_are_reported(make_node):
    small = make_node(**{"memory.request_limit_mb": "16"}).start().api()
    assert small("POST", "/api/datasources", json={"name": "Rows", "uid": "rows", "type": "testdata", "access": "proxy"}).ok
    save(small, panel("table", "n\n" + "1\n" * 20_000, fieldConfig={"defaults": {"unit": "suffix:" + "x" * 1000}}))
    lines = ask(small, data={"stage": "query", "formatted": True})
    notices = first(lines, "panel")["view"]["notices"]
    assert [notice["text"] for notice in notices] == [f"The first {len(columns(lines)['n'])} of 20000 rows are shown."]


def test_frames_are_not_combined_beyond_the_memory_limit(make_node):
    small = make_node(**{"memory.request_limit_mb": "16"}).start().api()
    assert small("POST", "/api/datasources", json={"name": "Rows", "uid": "rows", "type": "testdata", "access": "proxy"}).ok
    wide = ",".join(f"c{i}" for i in range(200)) + "\n" + ",".join("1" * 200)
    save(small, panel("stat", "n\n" + "1\n" * 5_000, wide))
    lines = ask(small, data={"stage": "query"})
    assert "too large for one table" in first(lines, "panel")["view"]["notices"][0]["text"]
    assert len(columns(lines)["n"]) == 5_000


def test_a_table_says_when_its_correlations_cannot_be_read(node, api):
    save(api, staff_panel("table"))
    with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db", timeout=20)) as database:
        database.execute("ALTER TABLE correlation RENAME TO unreadable")
        try:
            view = first(ask(api), "panel")["view"]
        finally:
            database.execute("ALTER TABLE unreadable RENAME TO correlation")
    assert view["table"]["rows"] and view["notices"][0]["text"].startswith("Some links are missing.")


def shown(api, one):
    save(api, one)
    return first(ask(api, **{"from": str(START), "to": str(START + 2000)}), "panel")["view"]


def notices(view):
    return [notice["text"] for notice in view.get("notices", [])]


GAP = f"time,load\n{START},6\n{START + 1000},\n{START + 2000},3"


@pytest.mark.parametrize("options", [{"mode": "binary", "binary": {"left": "load", "operator": "*", "right": "2"}},
                                     {"mode": "unary", "unary": {"operator": "abs", "fieldName": "load"}},
                                     {"mode": "cumulativeFunctions", "cumulative": {"reducer": "mean"}}])
def test_a_calculation_says_when_it_takes_an_empty_value_as_zero(api, options):
    steps = [{"id": "calculateField", "options": options}]
    assert "takes empty values as 0" in notices(shown(api, panel("table", GAP, transformations=steps)))[0]
    assert notices(shown(api, panel("table", GAP.replace(",\n", ",1\n"), transformations=steps))) == []


@pytest.mark.parametrize("values, expected", [
    ([20, 20, 60], []), ([60, 20], ["An option is ignored: the threshold 60 comes before 20, expected ascending order."])])
def test_thresholds_out_of_order_have_a_notice(api, values, expected):
    steps = [{"color": "red", "value": value} for value in [None, *values]]
    assert notices(shown(api, panel("stat", GAP, fieldConfig={"defaults": {"thresholds": {"steps": steps}}}))) == expected


@pytest.mark.parametrize("mode, mean", [("null", "4.50"), ("null as zero", "3")])
def test_the_legend_of_a_legacy_graph_counts_nulls_as_its_line_does(api, mode, mean):
    view = shown(api, panel("graph", GAP, nullPointMode=mode, legend={"show": True, "values": True, "avg": True}))
    assert view["timeseries"]["series"][0]["legend"] == [mean]


def test_a_singlestat_shows_the_time_of_the_last_point(api):
    [item] = shown(api, panel("singlestat", GAP, valueName="last_time", format="dateTimeAsIso"))["stats"]["items"]
    assert item["number"] == START + 2000
