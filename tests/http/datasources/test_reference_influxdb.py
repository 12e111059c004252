"""InfluxQL against a real InfluxDB. Series names and the query builder follow Grafana's plugin.

The steps of the plugin's browser half:
- Done: hidden queries are not sent, unless the panel has an expression.
- Done: variables are written into InfluxQL text, escaped inside a regular expression; several values become `(a|b)`.
- Done: variables are written into the builder's measurement, policy, fields, tags, groups, limits, `tz` and alias.
- Done: a tag value loses the editor's `/^` and `$/` if its operator takes no regular expression.
- Done: ad hoc filters join the conditions of the builder, and their values may name variables.
- Done: variables are written into Flux text, also with a format such as `json` or `regex`.
- Done: `$__interval` and `$__interval_ms` are filled in after the variables.
- Done: a variable query lists each value of the first text column once, or else of the first column that is not the time.
- Done: the keys and values of ad hoc filters come from `SHOW TAG KEYS` and `SHOW TAG VALUES`.
- Done: InfluxQL annotations read their query, and the columns for title, text, tags and end, in the old and the new place.
- Done: the rows of a Flux table become annotations.
- Refused by name: `showTagTime`, with a warning on the data source.
- Refused by name: the query language SQL, and with it its quoting of variables and its annotations.
- Refused by name: an empty Flux query, which the plugin skips.
- Without effect here: the error for browser access, because the nodes send every query.
- Without effect here: the viewer's time zone in the `$timeFilter` of browser access, because the range is sent as Unix milliseconds.
"""
import json

import pytest
import requests

from sourceclient import BEGIN, SourceClient, custom_variable, ad_hoc_variable, lines_of
from sourceservers.referencesources import InfluxDb

pytestmark = pytest.mark.only_on("sqlite")
WEB, DB = "web-1.example.org", "db1"
POINTS = [f"cpu,host={WEB},path=/var/log value=30,up=true,code=200i {BEGIN}",
          f'cpu,host={DB},path=/ value=10,up=false,code=201i {BEGIN}',
          f"mem,host={DB} value=7 {BEGIN}",
          f"disk,host=a,path=/var used=1 {BEGIN}",
          f'disk,host=b,path=/home used=2,note="full" {BEGIN}',
          f'deploys,host={DB},kind=hotfix text="v2" {BEGIN}']


@pytest.fixture(scope="module")
def server():
    with InfluxDb() as influxdb:
        influxdb.load("metrics", POINTS)
        yield influxdb


@pytest.fixture(scope="module")
def source(node, server):
    user, password = server.account
    return SourceClient(node, "influxdb", server.url, user=user, secureJsonData={"password": password}, jsonData={"dbName": "metrics"})


def built(*tags, field="value", math=(), **more):
    parts = [{"type": "field", "params": [field]}, *({"type": "math", "params": [each]} for each in math)]
    return {"measurement": "cpu", "select": [parts], "groupBy": [{"type": "tag", "params": ["host::tag"]}], "alias": "$tag_host",
            "tags": [dict(zip(("key", "operator", "value"), tag)) for tag in tags], **more}


def raw(text, **more):
    return {"rawQuery": True, "query": text, **more}


def series(columns):
    return {name: values for name, values in columns.items() if name != "Time"}


@pytest.mark.parametrize("tag, values, hosts", [
    (("host", "=", "$x"), [WEB], {WEB}), (("host", "!=", "$x"), [WEB], {DB}), (("path::tag", "=", "$x"), ["/var/log"], {WEB}),
    (("host::tag", "=", "/^$x$/"), [WEB], {WEB}), (("value::field", ">", "$x"), ["20.5"], {WEB}),
    (("value", "<", "/^$x$/"), ["20.5"], {DB}),
    (("host", "=~", "/^$x$/"), [WEB, DB], {WEB, DB}), (("path", "=~", "/^$x$/"), ["/var/log"], {WEB}),
    (("host", "=~", "/^$x$/"), ["d.1"], set()),
    (("host", "=~", "$x"), ["/^web/"], {WEB}), (("host", "Is Not", "$x"), [DB], {WEB}), (("up::field", "Is", "$x"), ["False"], {DB}),
    (("code", "Is", "$x"), ["201"], {DB})])
def test_a_condition_of_the_builder_selects_hosts(source, tag, values, hosts):
    assert set(series(source.shown(built(tag), custom_variable("x", *values)))) == hosts


def test_names_and_parameters_take_variables(source):
    assert series(source.shown(built(field="value::field", math=["/ $x"]), custom_variable("x", "2.5"))) == {WEB: [12], DB: [4]}
    assert series(source.shown(built(("host", "=", DB), measurement="/^$x$/", alias="$m"),
                               custom_variable("x", "cpu", "mem"))) == {"cpu": [10], "mem": [7]}
    for place in ["/disk.*/", '"autogen"./disk.*/']:
        assert series(source.shown(raw(f"SELECT used FROM {place} WHERE path =~ /^$x$/"),
                                   custom_variable("x", "/var"))) == {"disk.used": [1]}


def test_series_are_named_as_in_grafana(source):
    assert series(source.columns(**raw("SELECT mean(value) FROM mem GROUP BY host"))) == {"mem.mean { host: db1 }": [7]}
    assert series(source.columns(**raw("SELECT value FROM mem"))) == {"mem.value": [7]}


def test_a_table_has_the_columns_of_all_series(source):
    assert series(source.columns(**raw("SELECT used, note FROM disk GROUP BY host", resultFormat="table"))) == {
        "host": ["a", "b"], "used": [1, 2], "note": [None, "full"]}
    assert series(source.columns(**raw("SELECT value FROM mem; SELECT text FROM deploys", resultFormat="table"))) == {
        "value": [7, None], "text": [None, "v2"]}


@pytest.mark.parametrize("query, options", [
    ("SHOW FIELD KEYS FROM cpu", ["code", "up", "value"]), ("SHOW RETENTION POLICIES", ["autogen"]),
    ("SELECT up FROM cpu WHERE up = true", ["true"]),
    ("SHOW TAG VALUES FROM cpu WITH KEY = host", [DB, WEB]), ("label_names()", ["host", "kind", "path"]),
    ("label_values(kind)", ["hotfix"])])
def test_a_variable_offers_one_column(source, query, options):
    assert sorted(source.options(query)) == options


def test_ad_hoc_filters_narrow_the_query_or_cause_a_notice(source):
    assert series(source.shown(built(), ad_hoc_variable(("host", "!=", DB)))) == {WEB: [30]}
    text = raw("SELECT value AS \"where\" FROM cpu WHERE $timeFilter", alias="v")
    assert series(source.shown(text, ad_hoc_variable(("path", "=~", "^/var"), ("value", ">", "5")))) == {"v": [30]}
    assert series(source.shown(text, ad_hoc_variable(("host", "=", "' OR 1 = 1 --")))) == {}
    view = source.preview(source.dashboard([raw("SELECT value FROM cpu")], [ad_hoc_variable(("host", "=", DB))]))["panel"]["view"]
    assert "WHERE" in view["notices"][0]["text"]


def test_an_annotation_takes_tags_from_several_columns(source):
    [event] = source.events(query="SELECT * FROM deploys WHERE $timeFilter", textColumn="text", tagsColumn="host,kind")
    assert (event["text"], event["tags"]) == ("v2", [DB, "hotfix"])


def test_a_viewer_can_enter_values_but_not_identifiers(node, source):
    source.api("POST", "/api/admin/users", json={"login": "viewer", "password": "a-password"})
    viewer = node.api("viewer", "a-password")

    def shown(target, typed):
        dashboard = source.dashboard([target], [{"name": "x", "type": "textbox"}])
        source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True})
        response = viewer("POST", f"/api/dashboards/uid/{source.uid}/view", json={**source.range, "variables": {"x": [typed]}})
        return json.dumps(lines_of(response)["panel"])

    for target in [built(measurement="$x"), built(measurement="/$x/"), built(policy="$x"), built(field="$x"), built(("$x", "=", "a")),
                   built(math=["/ $x"]), raw('SELECT value FROM "$x"'), raw("SELECT value FROM /$x/")]:
        assert "untrustedVariable" in shown(target, "mem"), target
    for tag in [("host", "=", "$x"), ("host", "=~", "/^$x$/")]:
        assert '"done"' in shown(built(tag), WEB), tag


def test_a_misspelt_database_fails_the_test_but_an_empty_one_passes(source, server):
    requests.post(server.url + "/query", params={"q": "CREATE DATABASE empty"}, auth=server.account).raise_for_status()
    stored = source.api("GET", source.path).json()
    misspelt, empty = (source.api("POST", source.path + "/test", json=stored | {"jsonData": {"dbName": name}}).json()
                       for name in ("metrcs", "empty"))
    assert misspelt["status"] == "ERROR" and "database not found: metrcs" in misspelt["message"]
    assert empty["status"] == "OK"


def test_the_password_is_not_in_the_url(source, server):
    assert source.health() == "datasource is working. 4 measurements found"
    assert source.api("GET", f"/api/datasources/proxy/uid/{source.uid}/query", params={"q": "SHOW DATABASES"}).ok
    assert "GET /query?db=metrics" in server.process.text() and "&p=" not in server.process.text()


@pytest.fixture(scope="module")
def limited(node):
    """Two series of 12,000 points. The server sends them in chunks of 10,000, and cuts a result at 23,000."""
    with InfluxDb(max_row_limit=23_000) as influxdb:
        influxdb.load("metrics", [f"load,host={host} value={number} {BEGIN + number}" for host in "ab" for number in range(12_000)])
        user, password = influxdb.account
        yield SourceClient(node, "influxdb", influxdb.url, user=user, secureJsonData={"password": password}, jsonData={"dbName": "metrics"})


@pytest.mark.parametrize("query, points, is_cut", [
    ("SELECT value FROM load WHERE host = 'a'", [12_000], False),
    ("SELECT value FROM load WHERE host = 'a' OR value < 5 GROUP BY host", [12_000, 5], False),
    ("SELECT value FROM load GROUP BY host LIMIT 10000", [10_000, 10_000], False),
    ("SELECT value FROM load GROUP BY host", [12_000, 12_000], False),  # the limit lies in the last chunk, where it leaves no sign
    ("SELECT value FROM load WHERE host = 'a'; SELECT value FROM load LIMIT 10000; SELECT value FROM load LIMIT 5000",
     [12_000, 10_000, 1000], True)])
def test_a_result_is_either_whole_or_marked_as_cut(limited, query, points, is_cut):
    frames = limited.query(**raw(query))["frames"]
    assert [len(frame["data"]["values"][0]) for frame in frames] == points
    assert ("max-row-limit" in json.dumps([frame["schema"] for frame in frames])) == is_cut
    assert ("Partial response" in json.dumps(limited.alerts(**raw(query)))) == is_cut
