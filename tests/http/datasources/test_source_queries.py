"""Graphite and Elasticsearch, mixed panels, oversized responses, and data source reports.

Elasticsearch and OpenSearch
The steps of the plugin's browser half:
- Done: hidden queries are not sent, unless the panel has an expression.
- Done: variables are escaped for Lucene in the query and in a `filters` aggregation; several values become `("a" OR "b")`.
- Done: an empty query, or an empty filter of a `filters` aggregation, matches every document.
- Done: variables are written into the other members, such as fields, intervals and the alias.
- Done: ad hoc filters with `=`, `!=`, `<`, `>`, `=~` and `!~` narrow a panel's query; one without a value is left out.
- Done: fields get the links of `dataLinks`.
- Done: variable queries find `terms` or `fields`, or are a panel's query whose `meta` names the columns.
- Done: annotations take their time, end, title, text and tags from the fields that they name.
- Done: annotations take the ad hoc filters, and their old `query` wins over the new one.
- Done: the ad hoc key `level` means the level field, and a date among terms has its epoch milliseconds as its value.
- Refused by name: an annotation's own `index`, unless it is that of the data source.
- Refused by name: PPL, ES|QL, raw DSL and trace queries, and with them their own checks, escapes and filters.
- Without effect here: the second query for the log volume and its level labels, because Explore counts the lines that it fetched.

Loki
The steps of the plugin's browser half:
- Done: empty queries are not sent, nor are hidden ones unless the panel has an expression.
- Done: the old `instant` stands for `queryType` if that is missing.
- Done: a query without `maxLines` takes that of the data source, or 1,000.
- Done: variables are written into the expression, the step and the legend; `$__interval`, `$__range` and `$__auto` are filled in last.
- Done: an ad hoc filter follows the parser, or joins the selector if there is no parser or the selector has its label.
- Done: the numbers of an instant query become one table, with sorted label columns and `Value #A`.
- Done: log lines are marked as logs, and get the fields and links of `derivedFields`.
- Done: variable queries for label names and values, as the old text or as the editor's object.
- Done: each log line is an annotation, with a title and text from its labels, and the tags that `tagKeys` names.
- Done: without `tagKeys`, all label values are tags.
- Done: an instant query for lines searches the range, and lines with `__error__` cause a warning.
- Without effect here: highlighting the words of line filters, and the order of mixed results, because they change no value.
- Refused by name: an ad hoc filter with `<` or `>`.
- Without effect here: splitting a query by time or by shard, because one request asks for the whole range.
- Without effect here: live tailing and the query type `stream`, because logs are not streamed; such a query asks for the range.
- Without effect here: the second query for the log volume, because Explore counts the lines that it fetched.
- Without effect here: the hint that is added to an error about escapes, because Loki's own message is shown.
- Without effect here: the filters of scopes, because there are no scopes to select.

TestData
The steps of the plugin's browser half:
- Done: hidden queries are not run, unless the panel has an expression.
- Done: a panel without a query shows a random walk.
- Done: variables are written into the scenario, the alias, the labels, the string input, and CSV and frame content.
- Done: `raw_frame` reads frames from JSON, and reports text that is not JSON.
- Done: `server_error_500` fails if its input is empty.
- Done: `node_graph` makes random nodes and edges.
- Done: a variable whose query is a text, such as `A.*`, lists names of the made-up tree.
- Refused by name: the other scenarios that run in the browser, such as `streaming_client`, `trace` and `flame_graph`.
- Without effect here: the kind of `node_graph`, because the sample graphs are not included.
- Without effect here: `errorType` of `server_error_500`, because no query runs in the browser; each kind is a server error.
"""
import contextlib
import http.server
import json
import socket
import threading
import urllib.parse

import pytest

from apiclients.alertscenario import threshold_rule
from sourceclient import BEGIN, SourceClient, columns_of

pytestmark = pytest.mark.once_on("sqlite")

sqlite_only = pytest.mark.only_on("sqlite")
OVER_TIME = {"id": "t", "type": "date_histogram", "settings": {"interval": "auto"}}
BY_HOST = {"id": "h", "type": "terms", "field": "host", "settings": {"size": "0", "orderBy": "1"}}
AVERAGE = {"id": "1", "type": "avg", "field": "load"}
BUCKET = {"key": BEGIN, "doc_count": 2, "1": {"value": 7}}
BUCKETS = {"responses": [{"aggregations": {"h": {"buckets": [{**BUCKET, "key": "a", "t": {"buckets": [BUCKET]}}]}}}]}
DOCUMENTS = {"responses": [{"hits": {"hits": [{"_source": each, "fields": {"@timestamp": [str(BEGIN)]}}
                                              for each in ({"log": {"text": "started"}, "code": 1}, {"code": "none"})]}}]}
GRAPHITE_SERIES = [{"target": "a.load", "datapoints": [[9, BEGIN // 1000], [None, BEGIN // 1000 + 60]]}]
FLUX_EVENTS = ("#datatype,string,long,dateTime:RFC3339,string,string,string\n#group,false,false,false,false,false,true\n"
               ",result,table,_time,_value,title,tags\n,,0,2023-11-14T22:15:00Z,deployed,v1,shop\n")


class Scripted(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.requests.append((self.path, self.rfile.read(int(self.headers.get("Content-Length") or 0)).decode()))
        response, self.server.authorization = self.server.response, self.headers["Authorization"]
        self.send_response(self.server.status)
        self.end_headers()
        with contextlib.suppress(ConnectionError):
            self.wfile.write(response if isinstance(response, bytes) else json.dumps(response).encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


@pytest.fixture
def upstream():
    """Returns its `response` to every request, and records the requests in `requests`."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Scripted) as server:
        server.requests, server.response, server.url = [], [], f"http://127.0.0.1:{server.server_port}"
        server.status = 200
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def graphite(node, upstream):
    upstream.response = GRAPHITE_SERIES
    return SourceClient(node, "graphite", upstream.url)


@pytest.fixture
def elastic(node, upstream):
    return SourceClient(node, "elasticsearch", upstream.url,
                        jsonData={"index": "[logs-]YYYY.MM.DD", "interval": "Daily", "logMessageField": "log.text"})


@sqlite_only
def test_graphite_gets_complete_targets_in_its_own_units(graphite, upstream):
    hosts = {"name": "h", "type": "custom", "query": "a,b", "multi": True, "current": {"value": ["a", "b"]}}
    targets = [{"refId": "A", "target": "$h.load", "hide": True}, {"refId": "B", "target": "alias(summarize(#A, '5m'), '5m')"}]
    graphite.preview(graphite.dashboard(targets, [hosts]))
    [(_, form)] = upstream.requests
    assert urllib.parse.parse_qs(form)["target"] == ["alias(summarize({a,b}.load, '5min'), '5m')"]
    assert graphite.columns(target="a.load")["a.load"] == [9, None]
    assert graphite.states(target="a.load") == {"a.load": "Alerting"}
    assert "circular reference" in graphite.query(target="sum(#A)")["error"]
    upstream.status, upstream.response = 500, b"<body>Traceback"
    assert "Graphite failed with HTTP status 500" in graphite.query(target="scale(a.load)")["error"]


@sqlite_only
def test_graphite_has_variables_and_events(graphite, upstream):
    assert [event["time"] for event in graphite.events(target="a.load")] == [BEGIN]
    upstream.response = [{"when": BEGIN // 1000, "what": "Deployed", "data": "v2", "tags": ["web"]}]
    [event] = graphite.events(target={"tags": ["web"]})
    assert (event["title"], event["text"], event["tags"]) == ("Deployed", "v2", ["web"])
    upstream.response = ["a"]
    assert graphite.options("tag_values(host, dc=west)") == {"a": "a"} and "tag=host&expr=dc%3Dwest" in upstream.requests[-1][0]


@sqlite_only
def test_buckets_become_series_or_a_table(elastic, upstream):
    upstream.response = BUCKETS
    metrics = [AVERAGE, {"id": "2", "type": "derivative", "field": "1"}]
    assert elastic.columns(metrics=metrics, bucketAggs=[BY_HOST, OVER_TIME]) == {
        "Time": [BEGIN], "a Average load": [7], "a Derivative Average load": [None]}
    head, search = map(json.loads, upstream.requests[0][1].splitlines())
    hosts = search["aggs"]["h"]
    assert (head["index"], hosts["terms"]["order"], hosts["aggs"]["1"]) == ("logs-2023.11.14", {"1": "desc"}, {"avg": {"field": "load"}})
    assert hosts["aggs"]["t"]["aggs"]["2"] == {"derivative": {"buckets_path": "1"}}
    assert "a: Count" in elastic.columns(alias="{{term host}}: {{metric}}", bucketAggs=[BY_HOST, OVER_TIME])
    assert elastic.columns(metrics=[AVERAGE], bucketAggs=[BY_HOST]) == {"host": ["a"], "Average": [7]}
    assert elastic.states(metrics=[AVERAGE], bucketAggs=[BY_HOST, OVER_TIME]) == {"a": "Alerting"}


@sqlite_only
def test_documents_become_rows_lines_and_events(elastic, upstream):
    upstream.response = DOCUMENTS
    rows = elastic.columns(metrics=[{"type": "raw_data"}])
    assert (rows["@timestamp"], rows["log.text"], rows["code"]) == ([BEGIN] * 2, ["started", None], ["1", "none"])
    assert elastic.preview(elastic.dashboard([{"metrics": [{"type": "logs"}]}],
                                             kind="logs"))["panel"]["view"]["logs"]["lines"][0]["text"] == "started"
    assert elastic.events(query="*", textField="log.text")[0]["text"] == "started"


@sqlite_only
def test_elasticsearch_supports_api_keys_full_variable_queries_and_regions(node, upstream):
    source = SourceClient(node, "elasticsearch", upstream.url, jsonData={"apiKeyAuth": True}, secureJsonData={"apiKey": "made-up"})
    document = {"message": "slow", "status": 500, "cached": False}
    upstream.response = {"responses": [{"aggregations": {"h": {"buckets": [{"key": "web", "doc_count": 3}]}},
                                        "hits": {"hits": [{"_source": document}]}}]}
    assert source.options({"metrics": [{"type": "count"}], "bucketAggs": [BY_HOST],
                           "meta": {"textField": "host", "valueField": "Count"}}) == {"web": "3"}
    assert upstream.authorization == "ApiKey made-up"
    [line] = source.preview(source.dashboard([{"metrics": [{"type": "logs"}]}], kind="logs"))["panel"]["view"]["logs"]["lines"]
    assert (line["labels"]["status"], line["labels"]["cached"]) == ("500", "false")
    source.events(query="*", timeEndField="until")
    assert '{"range":{"until":{"gte":' in upstream.requests[-1][1]


@sqlite_only
@pytest.mark.parametrize("model, path", [
    ({"metrics": [{"type": "cuont"}]}, "metrics.type"),
    ({"metrics": [{"type": "logs", "settings": {"sortDirection": "up"}}]}, "sortDirection"),
    ({"bucketAggs": [{**BY_HOST, "settings": {"size": "ten"}}]}, "size"),
    ({"bucketAggs": [{**BY_HOST, "settings": {"orderBy": "name"}}]}, "orderBy")])
def test_elasticsearch_uses_no_default_for_unsupported_input(elastic, model, path):
    assert f"{path}: expected" in elastic.query(**model)["error"]


@sqlite_only
def test_settings_without_effect_are_reported_on_save_read_and_test(node, upstream):
    settings = {"sigV4Auth": True, "timeout": "soon", "oauthPassThru": False, "derivedFields": [{"name": "trace"}], "maxLines": "50"}
    body = {"uid": "warned", "name": "warned", "type": "loki", "access": "proxy", "url": upstream.url, "jsonData": settings}
    warnings = ["jsonData.derivedFields[0]: matcherRegex: expected a string, got null",
                "jsonData.sigV4Auth is not supported and has no effect", 'jsonData.timeout: expected a number, got "soon"']
    api, path = node.api(), "/api/datasources/uid/warned"
    for response in (api("POST", "/api/datasources", json=body), api("GET", path), api("GET", path + "/health")):
        assert response.json()["warnings"] == warnings
    assert "warnings" not in api("PUT", path, json={**body, "jsonData": {"maxLines": 50}}).json()


@sqlite_only
def test_a_failed_annotation_query_is_reported(node, upstream):
    upstream.response = {"results": [{"error": "shard is closed"}]}
    source = SourceClient(node, "influxdb", upstream.url)
    line = source.preview(source.dashboard(annotations=[{"name": "Deployments", "enable": True,
                                                         "query": "SELECT * FROM d"}]))["annotations"]
    [notice] = line["notices"]
    assert notice["text"].startswith('The annotations "Deployments" could not be loaded: ') and "shard is closed" in notice["text"]


@sqlite_only
def test_an_annotation_query_that_cannot_be_sent_is_reported(node, upstream):
    source = SourceClient(node, "zipkin", upstream.url)
    [notice] = source.preview(source.dashboard(annotations=[{"name": "Alarms", "enable": True}]))["annotations"]["notices"]
    assert "Alarms" in notice["text"] and "cannot query data sources of type zipkin" in notice["text"]


@sqlite_only
def test_a_flux_table_becomes_annotations(node, upstream):
    upstream.response = FLUX_EVENTS.encode()
    [event] = SourceClient(node, "influxdb", upstream.url, jsonData={"version": "Flux"}).events(target={"query": 'from(bucket: "b")'})
    assert (event["time"], event["title"], event["text"], event["tags"]) == (BEGIN, "v1", "deployed", ["shop"])


@sqlite_only
def test_elasticsearch_gets_escaped_values_and_its_errors_are_reported(elastic, upstream):
    upstream.response = {"responses": [{"status": 400, "error": {"root_cause": [{"reason": "No mapping found"}]}}]}
    terms = {"name": "t", "type": "query", "query": '{"find": "terms", "field": "host", "query": "path:$v"}'}
    elastic.preview(elastic.dashboard(variables=[{"name": "v", "type": "constant", "query": '/a "b"'}, terms]))
    assert json.dumps('path:\\/a\\ \\"b\\"') in upstream.requests[0][1]
    assert elastic.health() == "Elasticsearch: No mapping found"


@sqlite_only
@pytest.mark.parametrize("shards", [{"failed": 1}, {"total": 2, "successful": 1, "failed": 0}])
def test_a_partial_response_warns_users_and_fails_a_rule(elastic, upstream, shards):
    buckets = {"t": {"buckets": [{"key": BEGIN, "doc_count": 2}]}}
    upstream.response = {"responses": [{"_shards": shards, "aggregations": buckets}]}
    view = elastic.preview(elastic.dashboard([{"bucketAggs": [OVER_TIME]}]))["panel"]["view"]
    assert view["state"] == "done" and "Partial response" in view["notices"][0]["text"]
    assert "Partial response" in json.dumps(elastic.alerts(bucketAggs=[OVER_TIME]))


@sqlite_only
def test_a_search_that_only_stopped_counting_hits_is_complete(elastic, upstream):
    upstream.response = {"responses": [{"timed_out": False, "terminated_early": True,  # as OpenSearch 3.3.2 responds
                                        "_shards": {"total": 2, "successful": 2, "skipped": 1, "failed": 0},
                                        "aggregations": {"t": {"buckets": [{"key": BEGIN, "doc_count": 33}]}}}]}
    assert not elastic.view({"bucketAggs": [OVER_TIME]}).get("notices")
    assert list(elastic.states(bucketAggs=[OVER_TIME]).values()) == ["Alerting"]


@sqlite_only
def test_the_full_query_is_reported_for_explore_and_new_rules(elastic):
    dashboard = elastic.dashboard([{"query": "host:$v", "metrics": [AVERAGE]}], [{"name": "v", "type": "constant", "query": "a"}])
    [query] = elastic.preview(dashboard, inspect=True)["panel"]["view"]["queries"]
    assert json.loads(query["expression"]) == {"query": "host:a", "metrics": [AVERAGE]}


@sqlite_only
def test_a_panel_mixes_sources_other_panels_and_expressions(node, graphite):
    created = {"refId": "A", "datasource": SourceClient(node, "testdata", "").ref, "scenarioId": "csv_metric_values", "stringInput": "4"}
    dashboard = graphite.dashboard([{"refId": "A", "target": "a.load"}])
    dashboard["panels"].append({"id": 2, "type": "table", "datasource": {"uid": "-- Mixed --"}, "targets": [
        created, {"refId": "B", "datasource": {"uid": "-- Dashboard --"}, "panelId": 1},
        {"refId": "C", "datasource": {"uid": "__expr__"}, "type": "math", "expression": "$B * 2"}]})
    [frames] = graphite.preview(dashboard, stages=True, panels=[{"id": 2, "width": 600, "height": 300}])["stages"]["stages"]
    assert [frame["data"]["values"][1][0] for frame in frames] == [4, 9, 18]


@sqlite_only
def test_a_preview_can_fix_the_current_time(graphite, upstream):
    dashboard = graphite.dashboard([{"target": "a.load"}])
    dashboard["panels"][0].update(timeFrom="1m", maxDataPoints=100_000)
    moving = {"from": "now-1h", "to": "now", "reuse": True}
    for _ in range(2):
        assert graphite.preview(dashboard, **moving, now=BEGIN)["dashboard"]["range"]["to"] == BEGIN
    assert len(upstream.requests) == 1 and f"until={BEGIN // 1000}" in "".join(upstream.requests[0])
    refused = graphite.api("POST", "/api/panels/preview", json={"dashboard": dashboard, **moving, "now": 2**63 - 1})
    assert refused.status_code == 400 and "before the year 2200" in refused.text


@sqlite_only
def test_a_preview_returns_each_stage_without_another_query(graphite, upstream):
    dashboard = graphite.dashboard([{"target": "a.load"}])
    dashboard["panels"][0]["maxDataPoints"] = 100_000  # otherwise the response is cached for one step anyway
    graphite.preview(dashboard, reuse=True)
    dashboard["panels"][0]["transformations"] = [{"id": "limit", "options": {"limitField": 1}}]
    stages = graphite.preview(dashboard, reuse=True, stages=True)["stages"]["stages"]
    assert [columns_of(frame)["a.load"] for [frame] in stages] == [[9, None], [9]] and len(upstream.requests) == 1


@sqlite_only
def test_ten_million_points_are_truncated(node, upstream):
    series = json.dumps({"metric": {}, "values": [[BEGIN // 1000 + i, "1.2345678"] for i in range(10_000)]}).encode()
    upstream.response = b'{"status":"success","data":{"resultType":"matrix","result":[' + b",".join([series] * 1000) + b"]}}"
    source = SourceClient(node, "prometheus", upstream.url)
    view = source.preview(source.dashboard([{"expr": "up"}], kind="stat"))["panel"]["view"]
    assert view["state"] == "done" and "first 2,000,000 points" in json.dumps(view["notices"])


@sqlite_only
@pytest.mark.parametrize("shape, rows", [("table", 1332), ("heatmap", 1333)])
def test_a_small_response_that_expands_to_a_huge_table_is_truncated(node, upstream, shape, rows):
    series = [{"metric": {f"l{i}" if shape == "table" else "le": str(i)}, "values": [[BEGIN // 1000 + i, "1"]]} for i in range(1500)]
    upstream.response = {"status": "success", "data": {"resultType": "matrix", "result": series}}
    source = SourceClient(node, "prometheus", upstream.url)
    view = source.preview(source.dashboard([{"expr": "up", "format": shape}], kind="stat"))["panel"]["view"]
    assert f"first {rows} rows" in json.dumps(view["notices"])


@sqlite_only
def test_the_series_limit_of_rules_applies_to_influxdb(node, upstream):
    upstream.response = {"results": [{"series": [{}] * 10_001}]}
    assert "exceeds the limit of 10000 series" in json.dumps(SourceClient(node, "influxdb", upstream.url).alerts(query="SELECT * FROM m"))


@sqlite_only
def test_a_node_exits_cleanly_while_rules_wait_for_their_sources(make_node):
    node = make_node().start()
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(60)
        rules = [threshold_rule(kind, SourceClient(node, kind, f"http://127.0.0.1:{silent.getsockname()[1]}").uid)
                 for kind in ("prometheus", "elasticsearch")]
        node.api()("POST", "/api/folders", json={"uid": "ops", "title": "Ops"})
        node.api()("PUT", "/api/v1/provisioning/folder/ops/rule-groups/all", json={"interval": 10, "rules": rules}).raise_for_status()
        with silent.accept()[0], silent.accept()[0]:
            assert node.stop() == 0


def test_administrators_see_the_connectivity_and_usage_of_a_source(graphite, elastic):
    api = graphite.api
    for source, status in ((graphite, "OK"), (elastic, "ERROR")):
        response = api("GET", source.path + "/health/nodes")
        assert [(each["name"], each["status"]) for each in response.json()["nodes"]] == [(response.headers["X-Mdash-Node"], status)]
    api("POST", "/api/folders", json={"uid": "ops", "title": "Ops"})
    api("POST", "/api/v1/provisioning/alert-rules", json=threshold_rule("busy", graphite.uid, isPaused=True)).raise_for_status()
    for source in (graphite, elastic):
        api("POST", "/api/dashboards/db", json={"dashboard": {**source.dashboard([{"refId": "A"}]), "description": graphite.uid}})
        [panel] = source.dashboard([{"refId": "A"}])["panels"]
        api("POST", "/api/library-elements", json={"uid": source.uid, "name": source.uid, "kind": 1, "model": panel}).raise_for_status()
    own = [{"uid": graphite.uid, "title": graphite.uid}]
    assert api("GET", graphite.path + "/usage").json() == {
        "dashboards": own, "libraryPanels": own, "rules": [{"uid": "busy", "title": "busy"}], "more": False}
    api("DELETE", "/api/v1/provisioning/alert-rules/busy").raise_for_status()
    assert [(each["kind"], each["titles"]) for each in api("GET", graphite.path + "/usage").json()["uses"]] == [("trash", ["busy"])]
    beyond = api("GET", "/api/datasources", params={"query": graphite.uid.upper(), "limit": 1, "page": 2})
    assert (beyond.json(), beyond.headers["X-Total-Count"]) == ([], "1")
