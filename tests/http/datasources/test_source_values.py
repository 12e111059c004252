"""Data sources give the values that their documents mean, in the forms in which people serve them.

The static data source. The steps of the plugin's browser half:
- Done: hidden queries are left out, and one without fields gives no data.
- Done: the query's frame is its result, with the types and settings of its fields.
- Done: variables are written into texts, and commas join a list.
- Done: an annotation's frame gives events by the names of its fields.
- Done: a variable's fields `text` and `value` are pairs.
- Refused by name: values that JavaScript computes, if the data source allows code.
- Without effect here: asking a language model, because only that JavaScript can read its response.

Amazon's Prometheus, whose plugin uses the code of Prometheus's. The steps of the plugin's browser half:
- Done: hidden and empty queries are not sent, unless an expression needs a hidden one.
- Done: variables are written into the expression, min step and legend. A list becomes escaped alternatives.
- Done: ad hoc filters are added to each selector.
- Done: the offset of the viewer's zone aligns the steps.
- Done: a query that is both instant and range makes both requests.
- Done: the formats `table` and `heatmap` reshape the series.
- Done: exemplars are fetched only where they are drawn, and get their links.
- Done: an annotation's series become events, with their titles and tags.
- Without effect here: incremental querying, because the whole range is always requested, which gives the same values.

VictoriaMetrics. The steps of the plugin's browser half:
- Done: hidden and empty queries are not sent, unless an expression needs a hidden one.
- Done: variables are written into the expression, min step and legend. A list becomes escaped alternatives.
- Done: ad hoc filters are added to each selector.
- Done: the offset of the viewer's zone aligns the steps, except for an absolute range in the browser's zone.
- Done: a query that is both instant and range makes both requests.
- Done: the formats `table` and `heatmap` reshape the series.
- Done: an annotation's series become events, with their titles and tags. Any value above 0 counts, not only those from 1.
- Done: the WITH templates in the constant `withTemplate` precede the expression.
- Without effect here: `trace`, because it only adds a report on the query.
"""
import json

import pytest
from mockservices.scriptedprometheus import ScriptedPrometheus
from sourceclient import lines_of

pytestmark = pytest.mark.only_on("sqlite")

INFINITY = {"type": "yesoreyeram-infinity-datasource", "uid": "inline"}
COLUMNS = [{"selector": "day", "type": "timestamp"}, {"selector": "host", "type": "string"}, {"selector": "kwh", "type": "number"}]
MARCH_14, DAY = 1773446400000, 86_400_000
CLEAN = {"day": [MARCH_14, MARCH_14 + DAY], "host": ["a", "b"], "kwh": [1234.5, 7]}
FORMS = {
    "clean": "day,host,kwh\n2026-03-14,a,1234.5\n2026-03-15,b,7\n",
    "tabs": "day\thost\tkwh\n2026-03-14\ta\t1234.5\n2026-03-15\tb\t7\n",
    "German": "sep=;\nday;host;kwh\n14.03.2026;a;1.234,5\n15.03.2026;b;7\n;;\n",
    "French": "day;host;kwh\n14/03/2026;a;1\u202f234,5\n15/03/2026;b;7\n",
    "American": 'day,host,kwh\n3/14/2026,a,"1,234.5"\n3/15/2026,b,7\n',
    "typed": "Day, HOST, kwh \n14 Mar 2026, a, 1234.5\n   \n15 Mar 2026, b, 7\n",
    "with notes": "Meter readings,,\nExported on Monday\n\nday,host,kwh\n2026-03-14,a,1234.5\n2026-03-15,b,7\n,,\n",
}


@pytest.fixture(scope="module")
def api(node):
    node.api()("POST", "/api/datasources", json={"name": "inline", "access": "proxy", **INFINITY}).raise_for_status()
    return node.api()


def model(text, **more):
    return {"refId": "A", "datasource": INFINITY, "type": "csv", "source": "inline", "parser": "backend", "data": text,
            "columns": COLUMNS, **more}


def read(api, text, **more):
    result = api("POST", "/api/ds/query", json={"from": "now-1h", "to": "now", "queries": [model(text, **more)]}).json()["results"]["A"]
    [frame] = result["frames"]
    columns = dict(zip((field["name"] for field in frame["schema"]["fields"]), frame["data"]["values"], strict=True))
    return columns, " ".join(notice["text"] for notice in frame["schema"].get("meta", {}).get("notices", []))


def preview(api, dashboard, **more):
    body = {"from": "now-1h", "to": "now", "dashboard": {"title": "t", "schemaVersion": 39, **dashboard}, **more}
    return api("POST", "/api/panels/preview", json=body).text


@pytest.mark.parametrize("parser", ["backend", "simple"])
@pytest.mark.parametrize("form", FORMS)
def test_each_form_of_a_table_gives_the_clean_result(api, form, parser):
    assert read(api, FORMS[form], parser=parser) == (CLEAN, "")


@pytest.mark.parametrize("parser", ["backend", "simple"])
@pytest.mark.parametrize("cell, value", [
    ("0.25-", -0.25), ("\u22120.25", -0.25), ("(0.25)", -0.25), ("$1,234.5", 1234.5), ("-1.234,5 €", -1234.5), ("($7)", -7),
    ("12.-", 12), ("1h 30m", None), ("5%-", None),
    ("12:30", None), ("3/4", None), ("10-20", None), ("1.5 M", None), ("2,5 Mio.", None), ("5$3", None)])
def test_a_number_keeps_its_sign_and_size_or_is_named(api, cell, value, parser):
    columns, notices = read(api, f'day,host,kwh\n2026-03-14,a,"{cell}"\n', parser=parser)
    assert (columns["kwh"], cell in notices) == ([value], value is None)


@pytest.mark.parametrize("separator, cell, parser, value, words", [
    (",", "1,234", "simple", 1234, "decimalMark"), (";", "12.500", "backend", 12.5, "decimalMark"),
    (";", "1,234", "backend", 1.234, "decimalMark"), (",", "12,- €", "simple", 12, "read as 12"),
    (",", "12.500 €", "simple", 12.5, "decimalMark"), (",", "1.2 GB", "simple", 1.2, "read as 1.2"), (",", "1.234", "simple", 1.234, "")])
def test_a_number_that_could_mean_another_says_how_it_was_read(api, separator, cell, parser, value, words):
    columns, notices = read(api, f'day{separator}host{separator}kwh\n2026-03-14{separator}a{separator}"{cell}"\n', parser=parser)
    assert columns["kwh"] == [value] and words in notices and bool(notices) == bool(words)


@pytest.mark.parametrize("cell, layout, time", [("2026-10-25 02:30", "", 1792888200000), ("2026-10-25 04:00", "", 1792897200000),
                                                ("20261025T003000Z", "20060102T150405Z07:00", 1792888200000)])
def test_a_repeated_hour_is_its_first_and_a_named_zone_holds(api, cell, layout, time):
    columns = [{"selector": "day", "type": "timestamp", "timestampFormat": layout}]
    assert read(api, f"day,host\n{cell},a\n", columns=columns, timeZone="Europe/Berlin")[0]["day"] == [time]


@pytest.mark.parametrize("cell, layout, hours, words", [
    ("3/14/2026, 10:00:00 PM", "", 22, ""), ("14.03.2026, 10:00", "", 10, ""), ("2026-03-14 10:00:00 +0000 UTC", "", 10, ""),
    ("03/04/2026", "2006-01-02", -240, "dateOrder"), ("2026-03-14 10:00:00 EST", "2006-01-02 15:04:05 MST", None, "left empty"),
    ("2026-03-14 10:00:00 GMT", "2006-01-02 15:04:05 MST", 10, "")])
def test_a_time_is_read_or_its_doubt_is_named(api, cell, layout, hours, words):
    columns, notices = read(api, f'day,host\n"{cell}",a\n', columns=[{"selector": "day", "type": "timestamp", "timestampFormat": layout}])
    assert columns["day"] == [hours and MARCH_14 + hours * 3_600_000] and words in notices and bool(notices) == bool(words)


@pytest.mark.parametrize("text, selectors, value, is_sure", [
    ('kwh,price\n12.500,"1,25"', "kwh price", 12500, False), ("kwh;price\n12.500;1,25", "kwh price", 12500, True),
    ('kwh,price\n"12,500",1.25', "kwh price", 12500, True), ('kwh,price\n12.500,"1,25"', "kwh", 12.5, False),
    ('kwh,price,tax\n12.500,"1,25",0.5', "kwh price tax", 12.5, False)])
def test_the_other_columns_show_the_decimal_mark_or_cast_doubt_on_it(api, text, selectors, value, is_sure):
    columns, notices = read(api, text, columns=[{"selector": each, "type": "number"} for each in selectors.split()])
    assert (columns["kwh"], '"Decimal mark"' in notices) == ([value], not is_sure)


@pytest.mark.parametrize("cells, order, layout, words", [
    ("14/03/26", "", "", 'read as 2026-03-14. Set "Date order"'), ("14.03.26 01.04.26", "", "", "read as 2026-03-14"),
    ("26/03/14", "ymd", "", ""), ("26-03-14 99-01-01", "", "", ""), ("14/03/26 1/4/26", "", "", ""), ("3/14/26", "", "", ""),
    ("26/03/14", "", "06/01/02", ""), ("26/03/14", "", "YY/MM/DD", ""), ("26/03/14 03/04/2026", "ymd", "", "left empty")])
def test_a_year_of_two_digits_may_come_first(api, cells, order, layout, words):
    column = {"selector": "day", "type": "timestamp", "timestampFormat": layout}
    columns, notices = read(api, "\n".join(["day", *cells.split()]), columns=[column], dateOrder=order)
    assert columns["day"][0] == MARCH_14 and words in notices and bool(notices) == bool(words)


@pytest.mark.parametrize("cell, viewer, chosen, is_named", [
    ("14.03.2026 12:02", "Europe/Berlin", "", True), ("14.03.2026 12:02", "Europe/Berlin", "UTC", False),
    ("14.03.2026 12:02", "utc", "", False), ("2026-03-14T12:02:00Z", "Europe/Berlin", "", False)])
def test_a_viewer_in_another_zone_is_told_that_a_time_was_read_as_utc(api, cell, viewer, chosen, is_named):
    panel = {"id": 1, "type": "table", "datasource": INFINITY, "targets": [model(f"day,host,kwh\n{cell},a,1", timeZone=chosen)]}
    text = preview(api, {"timezone": viewer, "panels": [panel]})
    assert ":02:00" in text and ("was read as UTC" in text) == is_named


def test_columns_of_one_name_are_all_kept(api):
    columns, notices = read(api, "value,value 1,value\n1,2,3", columns=[])
    assert columns == {"value 2": ["1"], "value 1": ["2"], "value": ["3"]} and 'the first is "value 2"' in notices
    assert read(api, "day,host,kwh,note,note\n2026-03-14,a,1234.5,,\n2026-03-15,b,7,,") == (CLEAN, "")


def test_a_public_link_transforms_a_borrowed_result_in_the_dashboards_zone(api):
    as_text = {"id": "formatTime", "options": {"timeField": "day", "outputFormat": "YYYY-MM-DD HH:mm", "useTimezone": True}}
    borrowing = {"refId": "A", "panelId": 1, "withTransforms": True}
    panels = [{"id": 1, "type": "table", "datasource": INFINITY, "transformations": [as_text],
               "targets": [model("day,host,kwh\n2026-10-23T22:30:00Z,a,1\n")]},
              {"id": 2, "type": "table", "datasource": {"type": "datasource", "uid": "-- Dashboard --"}, "targets": [borrowing]}]
    api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "zone", "title": "Zone", "timezone": "Europe/Berlin", "panels": panels}})
    token = api("POST", "/api/dashboards/uid/zone/public-dashboards", json={"isEnabled": True}).json()["accessToken"]
    text = api("POST", f"/api/public/dashboards/{token}/view", json={"panels": [{"id": 2}]}).text
    assert "2026-10-24 00:30" in text and "2026-10-23 22:30" not in text


def test_an_ambiguous_value_names_the_option_that_settles_it(api):
    text = 'day,host,kwh\n03/04/2026,a,"1,234"\n'
    columns, notices = read(api, text)
    assert columns["kwh"] == [None] and "dateOrder" in notices and "decimalMark" in notices
    assert read(api, text, dateOrder="dmy", decimalMark=",") == ({"day": [MARCH_14 + 20 * DAY], "host": ["a"], "kwh": [1.234]}, "")
    assert read(api, text, dateOrder="mdy", decimalMark=".") == ({"day": [MARCH_14 - 10 * DAY], "host": ["a"], "kwh": [1234]}, "")


def test_a_time_without_an_offset_is_in_the_viewers_zone_but_not_in_what_is_exported(api):
    text = "day,host,kwh\n2026-05-01 10:00:00,a,1\n2026-05-01T10:00:00Z,b,1\n"

    def view(zone, **more):
        panel = {"id": 1, "type": "table", "datasource": INFINITY, "targets": [model(text, parser="simple")]}
        return preview(api, {"timezone": zone, "panels": [panel]}, **more)

    assert all(time in view("Europe/Berlin") for time in ("2026-05-01 10:00:00", "2026-05-01 12:00:00"))
    assert all(time in view("America/New_York") for time in ("2026-05-01 10:00:00", "2026-05-01 06:00:00"))
    exported = view("Europe/Berlin", exportTo="explore")
    assert json.dumps("exported") in exported and "viewerZone" not in exported
    first, second = read(api, text, parser="simple", timeZone="Europe/Berlin")[0]["day"]
    assert (second - first, len(set(read(api, text, parser="simple")[0]["day"]))) == (7_200_000, 1)


@pytest.mark.parametrize("zone, hours", [("America/New_York", 5), ("Europe/Berlin", -1), ("utc", 0)])
def test_annotations_and_variables_read_a_time_in_the_viewers_zone_too(api, zone, hours):
    query = model("time,text\n2026-03-01 00:00:00,deployed\n", parser="simple",
                  columns=[{"selector": "time", "type": "timestamp"}, {"selector": "text", "type": "string"}])
    time = MARCH_14 - 13 * DAY + hours * 3_600_000
    variable = {"name": "v", "type": "query", "datasource": INFINITY,
                "query": {"queryType": "infinity", "infinityQuery": query | {"columns": query["columns"][:1]}}}
    dashboard = {"title": "t", "timezone": zone, "panels": [], "templating": {"list": [variable]},
                 "annotations": {"list": [{"name": "Events", "enable": True, "datasource": INFINITY, "target": query}]}}
    lines = lines_of(api("POST", "/api/panels/preview", json={"from": str(time - DAY), "to": str(time + DAY), "dashboard": dashboard}))
    assert [item["time"] for item in lines["annotations"]["items"]] == [time]
    assert [option["value"] for option in lines["variable"]["options"]] == [str(time)]


def test_a_static_query_shows_its_table_with_variables_and_refuses_code(api):
    source = {"type": "marcusolsson-static-datasource", "uid": "static"}
    api("POST", "/api/datasources", json={"name": "static", "access": "proxy", "jsonData": {"codeEditorEnabled": True}, **source})
    fields = [{"name": "site", "type": "string", "values": ["in $site", 12]}, {"name": "load", "type": "number", "values": ["77.50", ""]}]
    variable = {"name": "site", "type": "custom", "query": "a,b", "multi": True, "current": {"value": ["a", "b"]}}

    def view(**frame):
        panel = {"id": 1, "type": "table", "datasource": source, "targets": [{"refId": "A", "frame": frame}], "timeShift": "1d"}
        return preview(api, {"templating": {"list": [variable]}, "panels": [panel]})

    assert all(text in view(fields=fields) for text in ('"in a,b"', '"12"', "77.5", f'"timeShiftMs":{DAY}'))
    assert "expected a number" in view(fields=[{"name": "load", "type": "number", "values": ["many"]}])
    assert "customCode" in view(fields=fields, meta={"custom": {"valuesEditor": "custom", "customCode": "return frame"}})
    assert api("GET", "/api/datasources/uid/static/health").json()["status"] == "OK"


def test_the_slashes_of_a_resource_can_be_encoded(api):
    with ScriptedPrometheus() as prometheus:
        source = {"name": "aws", "uid": "aws", "type": "grafana-amazonprometheus-datasource", "access": "proxy", "url": prometheus.url}
        api("POST", "/api/datasources", json=source)
        prometheus.set(load=1)
        path = "/api/datasources/uid/aws/resources/api%2Fv1%2F"
        assert api("POST", f"{path}query", data={"query": "load"}).json()["status"] == "success"
        assert api("POST", f"{path}admin%2Ftsdb%2Fclean_tombstones").status_code == 403
        assert api("GET", f"{path}..%2F..%2F-%2Freload").status_code == 400


def test_a_minimum_refresh_interval_that_is_too_short_is_raised(make_node):
    node = make_node(**{"dashboards.min_refresh_interval": "100ms"}).start()
    assert node.api()("GET", "/api/frontend/settings").json()["minRefreshInterval"] == "1s"
    assert "the minimum applies instead" in node.process.text()
