"""ClickHouse, with the responses of a current engine and of Debian 12's server.

The steps of the plugin's browser half:
- Done: hidden and empty queries are not sent, unless an expression needs a hidden one.
- Done: `$__conditionalAll` becomes `1=1` if its variable is All or empty, and otherwise its condition.
- Done: variables are written into rawSql, and a list becomes quoted strings. Unlike in the plugin, they are escaped.
- Done: the viewer's zone goes with the query, and places a `Date` at its midnight.
- Done: a variable's query takes its values from the first of two columns, and its texts from the second.
- Done: an annotation's query gives events by the names of its columns.
- Done: a span's tags that are a Map become a list.
- Without effect here: the links, names and unit that the plugin adds to a search for traces, because they change no value.
- Refused by name: ad hoc filters. The query runs without them, and the panel warns of that.
- Refused by name: the macro `$__adHocFilters`.
- Refused by name: a builder's query that has no rawSql.
- Without effect here: converting queries of version 3, because that keeps rawSql and format, which are all that we run.
- Without effect here: pointing a span's link at another trace, because it only changes the plugin's own links.
"""
import json

import pytest
from mockservices.httpmock import HttpMock
from sourceservers.largesources import OldClickHouse, current_clickhouse
from sourceservers.recordings import recorded, sent
from sourceclient import BEGIN, END, MINUTE, SourceClient, custom_variable

pytestmark = pytest.mark.only_on("sqlite")
DATA = ["CREATE DATABASE shop",
        "CREATE TABLE shop.hits (at DateTime('Asia/Tokyo'), host LowCardinality(String), ms Nullable(UInt64)) ENGINE = Memory",
        "INSERT INTO shop.hits VALUES (1600000000, 'a', 99), (1700000110, 'a', 1), (1700000120, 'a', 2), (1700000170, 'b', 7)"]
SERIES = "SELECT $__timeInterval(at) AS t, host, sum(ms) AS ms FROM hits WHERE $__timeFilter(at) GROUP BY t, host ORDER BY t"


def client(node, server, password="", **settings):
    return SourceClient(node, "grafana-clickhouse-datasource", server.url, secureJsonData={"password": password},
                        jsonData={"host": "127.0.0.1", "port": server.server_port, "protocol": "http", **settings})


@pytest.fixture(scope="module")
def server():
    with recorded("clickhouse", lambda: current_clickhouse(DATA)) as mock:
        yield mock


@pytest.fixture(scope="module")
def source(node, server):
    return client(node, server, defaultDatabase="shop")


@pytest.mark.parametrize("selected, value", [
    ("count() FROM hits WHERE $__timeFilter(at)", 3), ("count() FROM hits WHERE $__timeFilter_ms(at)", 3), ("$__fromTime", BEGIN),
    ("count() FROM hits WHERE $__dt(toDate(at, 'UTC'), at) -- $__unknown", 3), ("$__toTime_ms", BEGIN + 5 * MINUTE), ("$__interval_s", 60),
    ("max($__timeGroup(at, '1m')) FROM hits", BEGIN + MINUTE), ("toDecimal64(1.25, 2);", 1.25), ("true", True), ("toInt128(-5)", -5),
    ("toDate('2023-11-14')", 1_699_920_000_000), ("map('a', [1])", '{"a":[1]}'), ("CAST(NULL AS Nullable(Int8))", None),
    ("'$__fromTime; INSERT INTO'", "$__fromTime; INSERT INTO"), ("2e19", 2e19), ("-1e19", -1e19)])
def test_macros_and_types(source, selected, value):
    assert list(source.columns(rawSql="SELECT " + selected, format=1, intervalMs=MINUTE).values()) == [[value]]


def test_text_columns_become_labels_in_panels_and_rules(source):
    [frame] = source.query(rawSql=SERIES, format=0, intervalMs=MINUTE)["frames"]
    assert [(field["name"], field.get("labels")) for field in frame["schema"]["fields"]] == [
        ("t", None), ("ms", {"host": "a"}), ("ms", {"host": "b"})]
    assert frame["data"]["values"] == [[BEGIN, BEGIN + MINUTE], [3, None], [None, 7]]
    assert source.states(now=END, rawSql=SERIES) == {"a": "Normal", "b": "Alerting"}
    assert source.query(rawSql="SELECT 0/0, -1/0", format=1)["frames"][0]["data"]["entities"] == [{"NaN": [0]}, {"NegInf": [0]}]


def test_the_row_of_totals_is_left_out_with_a_notice(node):
    with HttpMock(lambda request: (200, {"meta": [{"name": "n", "type": "UInt8"}], "data": [[1], [2]], "totals": [3]})) as mock:
        [frame] = client(node, mock).query(rawSql="SELECT count() AS n FROM hits GROUP BY host WITH TOTALS", format=1)["frames"]
    assert "WITH TOTALS is not shown" in frame["schema"]["meta"]["notices"][0]["text"]


def test_variables_stay_text(source):
    text = r"x\' OR 1 -- $__fromTime"
    target = {"format": 1, "rawSql": "SELECT '$text' AS text, count() AS n FROM hits WHERE $__conditionalAll(host IN ($v), $v)"}
    for chosen, count in (["b", "it's"], 1), ("$__all", 4):
        hosts = custom_variable("v", "b", "it's") | {"includeAll": True, "current": {"value": chosen}}
        assert source.shown(target, hosts, {"name": "text", "type": "textbox", "query": text}) == {"text": [text], "n": [count]}
    assert source.options("SELECT 18446744073709551615, 'largest'") == {"largest": "18446744073709551615"}
    assert [event["text"] for event in source.events(target={"rawSql": "SELECT at AS time, host AS text FROM hits WHERE ms = 7"})] == ["b"]


@pytest.mark.parametrize("statement", [
    "DROP TABLE hits", "/* select */ insert into function null() select 1", "WITH 1 AS a INSERT /**/ INTO hits SELECT * FROM hits",
    "SELECT 1; TRUNCATE hits", "# select\nKILL QUERY WHERE 1", "SELECT 1 PARALLEL WITH DROP TABLE hits", "-- a\rselect\nDROP TABLE hits"])
def test_a_statement_that_writes_is_not_sent(source, server, statement):
    server.requests.clear()
    assert "read-only" in source.query(rawSql=statement)["error"] and not server.requests


def test_nothing_lifts_the_read_only_mode(node, source, server):
    assert "HTTP" in source.health() and sent(server)["readonly"] == "2"
    assert "readonly" in source.query(rawSql="SELECT 1 SETTINGS readonly=0")["error"]
    server.requests.clear()
    for name in "readonly", "profile", "query", "a&readonly":
        assert name in client(node, server, customSettings=[{"setting": name, "value": "0"}]).health()
    assert source.api("POST", f"/api/datasources/proxy/uid/{source.uid}/", data="DROP TABLE hits").status_code == 403
    assert not server.requests


def test_failures_name_their_cause(node, source, server):
    assert "nothing" in source.query(rawSql="SELECT * FROM nothing")["error"]
    assert "__adHocFilters" in source.query(rawSql="SELECT 1 SETTINGS $__adHocFilters('t')")["error"]
    assert "jsonData.port" in client(node, server, protocol="native").health()
    assert "jsonData.host" in client(node, server, host="127.0.0.1/?readonly=0#").health()


def test_an_old_server_and_a_read_only_account_give_the_same_times(node):
    with recorded("clickhouse18", OldClickHouse) as old:
        for name in "writer", "reader":
            source = client(node, old, name, username=name)
            assert source.columns(rawSql="SELECT $__fromTime AS a, toDateTime(a, 'Asia/Tokyo') AS b, toUInt64(5) AS n", format=1) == {
                "a": [BEGIN], "b": [BEGIN], "n": [5]}
            assert "Syntax error" in source.query(rawSql="SELECT 1 1")["error"]
        assert "credentials" in client(node, old, "wrong", username="reader").health()


@pytest.mark.parametrize("kind, value, notice", [
    ("Float64", None, "may be NaN"), ("Float64", 1, None), ("Nullable(Int8)", None, None),
    ("DateTime", "2023-10-29 02:30:00", "an hour off"), ("DateTime", "2023-10-29 01:59:59", None),
    ("DateTime", "2023-10-29 03:00:00", None), ("DateTime('UTC')", "2023-10-29 00:30:00", None)])
def test_a_server_that_refuses_the_settings_gets_a_notice_for_an_ambiguous_value(node, kind, value, notice):
    def table(of, cell):
        return 200, json.dumps({"meta": [{"name": "v", "type": of}], "data": [[cell]]})

    responses = iter([(500, "Code: 164. Cannot modify 'readonly' setting"), table("String", "Europe/Berlin"), table(kind, value)])
    with HttpMock(lambda _: next(responses)) as old:
        [frame] = client(node, old).query(rawSql="SELECT v", format=1)["frames"]
    assert [notice in each["text"] for each in frame["schema"]["meta"].get("notices", [])] == ([True] if notice else [])
