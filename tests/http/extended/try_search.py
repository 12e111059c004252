"""Queries, variables, annotations and rules against real Elasticsearch and OpenSearch servers. Run by tests/extended.sh."""
import os
import pathlib
import time

import pytest

from node import PASSWORD
from sourceclient import BEGIN, MINUTE, SourceClient, custom_variable, ad_hoc_variable
from sourceservers.referencesources import SearchServer

TYPES = {"@timestamp": "date", "until": "date", "host": "keyword", "load": "double", "status": "long", "cached": "boolean",
         "message": "text"}
DOCUMENTS = [{"@timestamp": BEGIN, "host": "web-1", "load": 2, "status": 200, "cached": True, "message": "fast"},
             {"@timestamp": BEGIN + MINUTE, "host": "web-1", "load": 6, "status": 500, "cached": False, "message": "slow"},
             {"@timestamp": BEGIN + MINUTE, "host": "db:1", "load": 1, "status": 200, "cached": True, "message": "idle"},
             {"@timestamp": BEGIN - 60 * MINUTE, "until": BEGIN + MINUTE, "message": "outage that ends"},
             {"@timestamp": BEGIN - 60 * MINUTE, "until": BEGIN + 60 * MINUTE, "message": "outage that lasts"},
             {"@timestamp": BEGIN - 60 * MINUTE, "until": BEGIN - MINUTE, "message": "outage that is over"}]
BY_MINUTE = {"id": "t", "type": "date_histogram", "settings": {"interval": "1m", "min_doc_count": "1"}}
BY_HOST = {"id": "h", "type": "terms", "field": "host", "settings": {"size": "10", "orderBy": "_term", "order": "asc"}}


@pytest.fixture(scope="module", params=["elasticsearch", "opensearch2", "opensearch3"])
def server(request):
    archive = pathlib.Path(os.environ["MDASH_EXTENDED"]) / f"{request.param}.zip"
    with SearchServer(request.param.rstrip("23"), archive, os.environ["MDASH_JAVA_HOME"]) as running:
        yield running


def client_of(node, server, index):
    kind = "elasticsearch" if server.product == "elasticsearch" else "grafana-opensearch-datasource"
    return SourceClient(node, kind, server.url, jsonData={"index": index, "timeField": "@timestamp"})


@pytest.fixture(scope="module")
def source(node, server):
    now = [{"@timestamp": int(time.time()) * 1000, "host": host, "load": load} for host, load in (("busy", 9), ("calm", 1))]
    server.load("logs", TYPES, DOCUMENTS + now)
    return client_of(node, server, "logs")


def metric(kind, **more):
    return {"id": "1", "type": kind, "field": "load", **more}


def test_the_health_check_passes(source):
    assert source.health().endswith("data source is healthy.")


@pytest.mark.parametrize("metrics, expected", [
    ([metric("count")], {"Count": [1, 2]}), ([metric("avg")], {"Average load": [2, 3.5]}),
    ([metric("cardinality")], {"Unique Count load": [1, 2]}),
    ([metric("percentiles", settings={"percents": ["100"]})], {"p100.0 load": [2, 6]}),
    ([metric("extended_stats", meta={"max": True})], {"Max load": [2, 6]}),
    ([metric("sum", hide="true"), {"id": "2", "type": "max", "field": "status"}], {"Max status": [200, 500]})])
def test_metrics_become_series(source, metrics, expected):
    assert source.columns(metrics=metrics, bucketAggs=[BY_MINUTE]) == {"Time": [BEGIN, BEGIN + MINUTE], **expected}


def test_terms_become_a_table_and_take_variables_and_filters(source):
    target = {"metrics": [metric("sum")], "bucketAggs": [BY_HOST]}
    assert source.shown(target) == {"host": ["db:1", "web-1"], "Sum": [1, 8]}
    assert source.shown({**target, "query": "host:$x"}, custom_variable("x", "db:1")) == {"host": ["db:1"], "Sum": [1]}
    assert source.shown(target, ad_hoc_variable(("status", ">", "200"))) == {"host": ["web-1"], "Sum": [6]}


@pytest.mark.parametrize("query, options", [
    ('{"find": "terms", "field": "host"}', {"db:1": "db:1", "web-1": "web-1"}),
    ('{"find": "fields", "type": "number"}', {"load": "load", "status": "status"}),
    ({"query": "", "metrics": [metric("max")], "bucketAggs": [BY_HOST], "meta": {"textField": "host", "valueField": "Max"}},
     {"db:1": "1", "web-1": "6"})])
def test_variables_have_both_forms(source, query, options):
    assert source.options(query) == options


def test_a_log_line_has_all_its_fields(source):
    dashboard = source.dashboard([{"query": "slow", "metrics": [{"id": "1", "type": "logs"}]}], kind="logs")
    [line] = source.preview(dashboard)["panel"]["view"]["logs"]["lines"]
    assert (line["text"], line["labels"]["status"], line["labels"]["cached"]) == ("slow", "500", "false")


def test_regions_that_began_before_the_range_are_found(source):
    events = source.events(query="outage", timeEndField="until", textField="message")
    assert {each["text"]: each["timeEnd"]
            for each in events} == {"outage that ends": BEGIN + MINUTE, "outage that lasts": BEGIN + 60 * MINUTE}


def test_a_rule_has_an_alert_for_each_term(source):
    assert source.states(metrics=[metric("max")], bucketAggs=[BY_HOST, BY_MINUTE]) == {"busy": "Alerting", "calm": "Normal"}


def test_a_rule_fires_after_a_rollover(node, server):
    errors = [{"@timestamp": (int(time.time()) - 60) * 1000, "host": "web-1", "message": "error"}] * 15
    server.load("rolled-000001", TYPES, errors)
    server.send("PUT", "/rolled-000001/_alias/rolled", json={"is_write_index": True})
    server.send("POST", "/rolled/_rollover", json={"mappings": {"properties": {name: {"type": kind} for name, kind in TYPES.items()}}})
    for document in errors:
        server.send("POST", "/rolled/_doc?refresh", json=document)
    for query in ("", "message:error"):
        states = client_of(node, server, "rolled-*").states(query=query, metrics=[metric("count")], bucketAggs=[BY_MINUTE])
        assert list(states.values()) == ["Alerting"]


def test_a_query_error_of_the_server_is_reported(source):
    assert "median" in source.query(metrics=[metric("median")], bucketAggs=[BY_MINUTE])["error"]


def test_a_viewer_searches_only_the_indices_of_the_data_source(node, server, source):
    server.load("salaries", TYPES, [{"message": "private"}])
    source.api("POST", "/api/admin/users", json={"login": "viewer", "password": PASSWORD})
    viewer, proxy = node.api("viewer"), f"/api/datasources/proxy/uid/{source.uid}"

    def search(caller, index):
        body = f'{{"search_type": "query_then_fetch", "ignore_unavailable": true, "index": ["{index}"]}}\n{{}}\n'
        return caller("POST", proxy + "/_msearch", data=body, headers={"Content-Type": "application/x-ndjson"})

    assert "web-1" in search(viewer, "logs").text and "load" in viewer("GET", source.path + "/resources/_mapping").text
    assert search(viewer, "salaries").status_code == 403
    assert source.api("DELETE", proxy + "/salaries").status_code == 403
    assert "private" in search(source.api, "salaries").text
