"""A query changes nothing in a real InfluxDB, by any way to send one, unless the data source allows writes."""
import json
import random

import pytest
import requests
from mockservices.httpmock import HttpMock
from node import PASSWORD
from ports import HANG_SECONDS, wait_until
from sourceclient import BEGIN, SourceClient, custom_variable
from sourceservers.referencesources import InfluxDb

pytestmark = pytest.mark.only_on("sqlite")
WRITES = ["DROP DATABASE shop", "SELECT v FROM orders; DELETE FROM orders", "SELECT v INTO copy FROM orders", "DROP SERIES FROM orders"]


@pytest.fixture(scope="module")
def server():
    with InfluxDb() as influxdb:
        influxdb.load("shop", [f"orders,note=into v=7 {BEGIN}"])
        yield influxdb


def source_of(node, server, **settings):
    user, password = server.account
    return SourceClient(node, "influxdb", server.url, user=user, secureJsonData={"password": password},
                        jsonData={"dbName": "shop", **settings})


@pytest.fixture(scope="module")
def viewer(node):
    node.api()("POST", "/api/admin/users", json={"login": "viewer", "password": PASSWORD}).raise_for_status()
    node.api()("PUT", "/api/org/access", json={"viewersMayQuery": True}).raise_for_status()
    return node.api("viewer")


def ask(server, text):
    return requests.post(server.url + "/query", data={"q": text, "db": "shop"}, auth=server.account, timeout=HANG_SECONDS)


def contents(server):
    return ask(server, "SELECT * FROM /.*/").json()


def raw(text):
    return {"rawQuery": True, "query": text}


def proxied(source, caller, text, method="GET"):
    fields = {"params" if method == "GET" else "data": {"q": text, "db": "shop"}}
    return caller(method, f"/api/datasources/proxy/uid/{source.uid}/query", **fields)


WAYS = {
    "query": lambda source, text: source.query(**raw(text)),
    "panel": lambda source, text: source.view(raw(text)),
    "value of a variable": lambda source, text: source.view(raw("${x:raw}"), variables=[custom_variable("x", text)]),
    "variable": lambda source, text: source.preview(source.dashboard(variables=[{"name": "v", "type": "query", "query": text}])),
    "options": lambda source, text: source.api("GET", source.path + "/options", params={"query": json.dumps(text)}).json(),
    "annotation": lambda source, text: source.preview(source.dashboard(annotations=[{"name": "a", "enable": True, "query": text}])),
    "rule preview": lambda source, text: source.alerts(**raw(text)),
    "proxy by GET": lambda source, text: proxied(source, source.api, text).json(),
    "proxy by POST": lambda source, text: proxied(source, source.api, text, "POST").json(),
}


@pytest.mark.parametrize("way", WAYS)
def test_a_write_is_refused_with_the_setting_that_allows_it(node, server, way):
    source, before = source_of(node, server), contents(server)
    for text in WRITES:
        assert "allowWrites" in json.dumps(WAYS[way](source, text)), text
    assert contents(server) == before


def test_a_field_of_the_builder_cannot_add_a_statement(node, server):
    source, before = source_of(node, server), contents(server)
    parts = [{"type": "field", "params": ["v"]}, {"type": "math", "params": ["INTO copy"]}]
    assert "allowWrites" in source.query(measurement="orders", select=[parts])["error"]
    assert contents(server) == before


def test_a_saved_rule_that_writes_shows_an_error(node, server):
    source, before = source_of(node, server), contents(server)
    source.api("POST", "/api/folders", json={"uid": "rules", "title": "Rules"}).raise_for_status()
    data = [{"refId": "A", "datasourceUid": source.uid, "relativeTimeRange": {"from": 600, "to": 0}, "model": raw("DROP DATABASE shop")}]
    rule = {"title": "Drops", "condition": "A", "data": data, "noDataState": "OK", "execErrState": "Error", "for": "0s"}
    source.api("PUT", "/api/v1/provisioning/folder/rules/rule-groups/all", json={"interval": 10, "rules": [rule]}).raise_for_status()
    wait_until(lambda: "allowWrites" in source.api("GET", "/api/prometheus/grafana/api/v1/rules").text, HANG_SECONDS, "the rule's error")
    source.api("DELETE", "/api/v1/provisioning/folder/rules/rule-groups/all").raise_for_status()
    assert contents(server) == before


def test_a_viewer_reads_words_that_would_write_elsewhere(node, server, viewer):
    text = "SELECT v AS \"into\" FROM orders WHERE note = 'into' AND note !~ /; drop/ -- ; DROP DATABASE shop"
    for method in ("GET", "POST"):
        assert proxied(source_of(node, server), viewer, text, method).json()["results"][0]["series"][0]["values"][0][1] == 7


def test_allow_writes_opens_queries_but_not_the_proxy_of_a_viewer(node, server, viewer):
    source, before = source_of(node, server, allowWrites=True), contents(server)
    assert "warnings" not in source.api("GET", source.path).json()
    assert proxied(source, viewer, "DROP DATABASE shop").status_code == 403
    source.query(**raw("SELECT v INTO copy FROM orders"))
    assert "copy" in json.dumps(contents(server))

    stored = source.api("GET", source.path).json()
    source.api("PUT", source.path, json=stored | {"jsonData": {"dbName": "shop"}}).raise_for_status()
    assert "allowWrites" in source.query(**raw("DROP MEASUREMENT copy"))["error"]
    assert proxied(source_of(node, server, allowWrites=True), source.api, "DROP MEASUREMENT copy", "POST").ok
    assert contents(server) == before


def test_flux_that_writes_is_not_sent(node):
    reads = 'from(bucket: "a") |> range(start: v.timeRangeStart)'
    with HttpMock(lambda _: (200, "")) as mock:
        source = SourceClient(node, "influxdb", mock.url, jsonData={"version": "Flux"})
        assert "allowWrites" in source.query(query=reads + ' |> to(bucket: "b")')["error"]
        assert not mock.requests
        assert "error" not in source.query(query=reads)
        SourceClient(node, "influxdb", mock.url, jsonData={"version": "Flux", "allowWrites": True}).query(query=reads + " |> to()")
        assert ["to()" in each.body for each in mock.requests] == [False, True]


def test_exactly_the_texts_that_influxdb_runs_as_writes_are_refused(node, server):
    """InfluxDB judges each text too, for an account that may only read."""
    ask(server, "CREATE USER limited WITH PASSWORD 'limited'; GRANT READ ON shop TO limited").raise_for_status()
    source = SourceClient(node, "influxdb", server.url, user="limited", secureJsonData={"password": "limited"})
    chance, verdicts = random.Random(1), set()
    pieces = ["'", '"', "/", "\\", "--", "/*", "*/", "\n", "\r", " ", "x", "; DROP SERIES FROM m", " INTO n ", "/ 2"]
    places = ["SELECT v{} FROM m{}", "SELECT v FROM m WHERE t = '{}'{}", 'SELECT "{}"{} FROM m', "SELECT v FROM /x{}/{}",
              "SELECT v FROM m WHERE t =~ /x{}/{}", "SHOW SERIES --{}{}", "SHOW SERIES /*{}*/{}", "SELECT 1./v{} FROM m WHERE v/2 > 1{}"]
    direct = requests.Session()
    direct.auth = ("limited", "limited")
    for _ in range(600):
        text = chance.choice(places).format(*("".join(chance.choices(pieces, k=chance.randrange(3))) for _ in range(2)))
        status = direct.get(server.url + "/query", params={"q": text, "db": "shop"}, timeout=HANG_SECONDS).status_code
        if status != 400:  # it could be parsed
            assert ("allowWrites" in proxied(source, source.api, text).text) == (status == 403), text
            verdicts.add(status)
    assert verdicts == {200, 403}
