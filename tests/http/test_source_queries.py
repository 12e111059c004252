"""Graphite and Elasticsearch, panels of several sources, answers that are too large, and what is reported about a data source."""
import contextlib
import http.server
import json
import socket
import threading
import urllib.parse

import pytest

from alertscene import threshold_rule
from askedsources import BEGIN, Asked, columns_of

once = pytest.mark.only_on("sqlite")
OVER_TIME = {"id": "t", "type": "date_histogram", "settings": {"interval": "auto"}}
BY_HOST = {"id": "h", "type": "terms", "field": "host", "settings": {"size": "0", "orderBy": "1"}}
AVERAGE = {"id": "1", "type": "avg", "field": "load"}


class Scripted(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.asked.append((self.path, self.rfile.read(int(self.headers.get("Content-Length") or 0)).decode()))
        answer, self.server.authorization = self.server.answer, self.headers["Authorization"]
        self.send_response(self.server.status)
        self.end_headers()
        with contextlib.suppress(ConnectionError):
            self.wfile.write(answer if isinstance(answer, bytes) else json.dumps(answer).encode())

    do_POST = do_GET

    def log_message(self, *_):
        pass


@pytest.fixture
def upstream():
    """Gives its `answer` to everything, and notes what it was `asked`."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Scripted) as server:
        server.asked, server.answer, server.url = [], [], f"http://127.0.0.1:{server.server_port}"
        server.status = 200
        threading.Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def graphite(node, upstream):
    upstream.answer = [{"target": "a.load", "datapoints": [[9, BEGIN // 1000], [None, BEGIN // 1000 + 60]]}]
    return Asked(node, "graphite", upstream.url)


@pytest.fixture
def elastic(node, upstream):
    return Asked(node, "elasticsearch", upstream.url, jsonData={"index": "[logs-]YYYY.MM.DD", "interval": "Daily", "logMessageField": "log.text"})


@once
def test_graphite_gets_targets_whole_and_in_its_own_units(graphite, upstream):
    hosts = {"name": "h", "type": "custom", "query": "a,b", "multi": True, "current": {"value": ["a", "b"]}}
    targets = [{"refId": "A", "target": "$h.load", "hide": True}, {"refId": "B", "target": "alias(summarize(#A, '5m'), '5m')"}]
    graphite.preview(graphite.dashboard(targets, [hosts]))
    [(_, form)] = upstream.asked
    assert urllib.parse.parse_qs(form)["target"] == ["alias(summarize({a,b}.load, '5min'), '5m')"]
    assert graphite.columns(target="a.load")["a.load"] == [9, None]
    assert graphite.states(target="a.load") == {"a.load": "Alerting"}
    assert "circle" in graphite.query(target="sum(#A)")["error"]
    upstream.status, upstream.answer = 500, b"<body>Traceback"
    assert "Graphite failed with HTTP status 500" in graphite.query(target="scale(a.load)")["error"]


@once
def test_graphite_has_variables_and_events(graphite, upstream):
    assert [event["time"] for event in graphite.events(target="a.load")] == [BEGIN]
    upstream.answer = [{"when": BEGIN // 1000, "what": "Deployed", "data": "v2", "tags": ["web"]}]
    [event] = graphite.events(target={"tags": ["web"]})
    assert (event["title"], event["text"], event["tags"]) == ("Deployed", "v2", ["web"])
    upstream.answer = ["a"]
    assert graphite.options("tag_values(host, dc=west)") == {"a": "a"} and "tag=host&expr=dc%3Dwest" in upstream.asked[-1][0]


@once
def test_buckets_become_series_or_a_table(elastic, upstream):
    step = {"key": BEGIN, "doc_count": 2, "1": {"value": 7}}
    upstream.answer = {"responses": [{"aggregations": {"h": {"buckets": [{**step, "key": "a", "t": {"buckets": [step]}}]}}}]}
    metrics = [AVERAGE, {"id": "2", "type": "derivative", "field": "1"}]
    assert elastic.columns(metrics=metrics, bucketAggs=[BY_HOST, OVER_TIME]) == {
        "Time": [BEGIN], "a Average load": [7], "a Derivative Average load": [None]}
    head, search = map(json.loads, upstream.asked[0][1].splitlines())
    hosts = search["aggs"]["h"]
    assert (head["index"], hosts["terms"]["order"], hosts["aggs"]["1"]) == ("logs-2023.11.14", {"1": "desc"}, {"avg": {"field": "load"}})
    assert hosts["aggs"]["t"]["aggs"]["2"] == {"derivative": {"buckets_path": "1"}}
    assert "a: Count" in elastic.columns(alias="{{term host}}: {{metric}}", bucketAggs=[BY_HOST, OVER_TIME])
    assert elastic.columns(metrics=[AVERAGE], bucketAggs=[BY_HOST]) == {"host": ["a"], "Average": [7]}
    assert elastic.states(metrics=[AVERAGE], bucketAggs=[BY_HOST, OVER_TIME]) == {"a": "Alerting"}


@once
def test_documents_become_rows_lines_and_events(elastic, upstream):
    documents = [{"log": {"text": "started"}, "code": 1}, {"code": "none"}]
    upstream.answer = {"responses": [{"hits": {"hits": [{"_source": each, "fields": {"@timestamp": [str(BEGIN)]}} for each in documents]}}]}
    rows = elastic.columns(metrics=[{"type": "raw_data"}])
    assert (rows["@timestamp"], rows["log.text"], rows["code"]) == ([BEGIN] * 2, ["started", None], ["1", "none"])
    assert elastic.preview(elastic.dashboard([{"metrics": [{"type": "logs"}]}], kind="logs"))["panel"]["view"]["logs"]["lines"][0]["text"] == "started"
    assert elastic.events(query="*", textField="log.text")[0]["text"] == "started"


@once
def test_elasticsearch_takes_api_keys_whole_variable_queries_and_regions(node, upstream):
    source = Asked(node, "elasticsearch", upstream.url, jsonData={"apiKeyAuth": True}, secureJsonData={"apiKey": "made-up"})
    document = {"message": "slow", "status": 500, "cached": False}
    upstream.answer = {"responses": [{"aggregations": {"h": {"buckets": [{"key": "web", "doc_count": 3}]}}, "hits": {"hits": [{"_source": document}]}}]}
    assert source.options({"metrics": [{"type": "count"}], "bucketAggs": [BY_HOST], "meta": {"textField": "host", "valueField": "Count"}}) == {"web": "3"}
    assert upstream.authorization == "ApiKey made-up"
    [line] = source.preview(source.dashboard([{"metrics": [{"type": "logs"}]}], kind="logs"))["panel"]["view"]["logs"]["lines"]
    assert (line["labels"]["status"], line["labels"]["cached"]) == ("500", "false")
    source.events(query="*", timeEndField="until")
    assert '{"range":{"until":{"gte":' in upstream.asked[-1][1]


@once
@pytest.mark.parametrize("model, path", [
    ({"metrics": [{"type": "cuont"}]}, "metrics.type"), ({"metrics": [{"type": "logs", "settings": {"sortDirection": "up"}}]}, "sortDirection"),
    ({"bucketAggs": [{**BY_HOST, "settings": {"size": "ten"}}]}, "size"), ({"bucketAggs": [{**BY_HOST, "settings": {"orderBy": "name"}}]}, "orderBy")])
def test_elasticsearch_has_no_default_for_what_it_does_not_understand(elastic, model, path):
    assert f"{path}: expected" in elastic.query(**model)["error"]


@once
def test_settings_without_effect_are_named_at_save_read_and_test(node, upstream):
    settings = {"sigV4Auth": True, "timeout": "soon", "oauthPassThru": False, "derivedFields": [{"name": "trace"}], "maxLines": "50"}
    body = {"uid": "warned", "name": "warned", "type": "loki", "access": "proxy", "url": upstream.url, "jsonData": settings}
    warnings = ["jsonData.sigV4Auth is not supported and has no effect", 'jsonData.timeout: expected a number, got "soon"']
    api, path = node.api(), "/api/datasources/uid/warned"
    for response in (api("POST", "/api/datasources", json=body), api("GET", path), api("GET", path + "/health")):
        assert response.json()["warnings"] == warnings
    assert "warnings" not in api("PUT", path, json={**body, "jsonData": {"maxLines": 50}}).json()


@once
def test_an_annotation_query_that_fails_is_named(node, upstream):
    upstream.answer = {"results": [{"error": "shard is closed"}]}
    source = Asked(node, "influxdb", upstream.url)
    line = source.preview(source.dashboard(annotations=[{"name": "Deployments", "enable": True, "query": "SELECT * FROM d"}]))["annotations"]
    [notice] = line["notices"]
    assert notice["text"].startswith('The annotations "Deployments" could not be loaded: ') and "shard is closed" in notice["text"]


@once
def test_a_flux_table_becomes_annotations(node, upstream):
    upstream.answer = b"#datatype,string,long,dateTime:RFC3339,string,string,string\n#group,false,false,false,false,false,true\n" \
                      b",result,table,_time,_value,title,tags\n,,0,2023-11-14T22:15:00Z,deployed,v1,shop\n"
    [event] = Asked(node, "influxdb", upstream.url, jsonData={"version": "Flux"}).events(target={"query": 'from(bucket: "b")'})
    assert (event["time"], event["title"], event["text"], event["tags"]) == (BEGIN, "v1", "deployed", ["shop"])


@once
def test_elasticsearch_gets_values_escaped_and_its_errors_are_told(elastic, upstream):
    upstream.answer = {"responses": [{"status": 400, "error": {"root_cause": [{"reason": "No mapping found"}]}}]}
    terms = {"name": "t", "type": "query", "query": '{"find": "terms", "field": "host", "query": "path:$v"}'}
    elastic.preview(elastic.dashboard(variables=[{"name": "v", "type": "constant", "query": '/a "b"'}, terms]))
    assert json.dumps('path:\\/a\\ \\"b\\"') in upstream.asked[0][1]
    assert elastic.health() == "Elasticsearch: No mapping found"


@once
def test_a_partial_answer_is_said_to_people_and_fails_a_rule(elastic, upstream):
    buckets = {"t": {"buckets": [{"key": BEGIN, "doc_count": 2}]}}
    upstream.answer = {"responses": [{"_shards": {"failed": 1}, "aggregations": buckets}]}
    view = elastic.preview(elastic.dashboard([{"bucketAggs": [OVER_TIME]}]))["panel"]["view"]
    assert view["state"] == "done" and "partial" in view["notices"][0]["text"]
    assert "partial" in json.dumps(elastic.alerts(bucketAggs=[OVER_TIME]))


@once
def test_a_query_is_reported_whole_for_explore_and_new_rules(elastic):
    dashboard = elastic.dashboard([{"query": "host:$v", "metrics": [AVERAGE]}], [{"name": "v", "type": "constant", "query": "a"}])
    [query] = elastic.preview(dashboard, inspect=True)["panel"]["view"]["queries"]
    assert json.loads(query["expression"]) == {"query": "host:a", "metrics": [AVERAGE]}


@once
def test_a_panel_mixes_sources_other_panels_and_expressions(node, graphite):
    made = {"refId": "A", "datasource": Asked(node, "testdata", "").ref, "scenarioId": "csv_metric_values", "stringInput": "4"}
    dashboard = graphite.dashboard([{"refId": "A", "target": "a.load"}])
    dashboard["panels"].append({"id": 2, "type": "table", "datasource": {"uid": "-- Mixed --"}, "targets": [
        made, {"refId": "B", "datasource": {"uid": "-- Dashboard --"}, "panelId": 1},
        {"refId": "C", "datasource": {"uid": "__expr__"}, "type": "math", "expression": "$B * 2"}]})
    [frames] = graphite.preview(dashboard, stages=True, panels=[{"id": 2, "width": 600, "height": 300}])["stages"]["stages"]
    assert [frame["data"]["values"][1][0] for frame in frames] == [4, 9, 18]


@once
def test_an_editor_stops_the_clock(graphite, upstream):
    dashboard = graphite.dashboard([{"target": "a.load"}])
    dashboard["panels"][0].update(timeFrom="1m", maxDataPoints=100_000)
    moving = {"from": "now-1h", "to": "now", "reuse": True}
    for _ in range(2):
        assert graphite.preview(dashboard, **moving, now=BEGIN)["dashboard"]["range"]["to"] == BEGIN
    assert len(upstream.asked) == 1 and f"until={BEGIN // 1000}" in "".join(upstream.asked[0])
    refused = graphite.api("POST", "/api/panels/preview", json={"dashboard": dashboard, **moving, "now": 2**63 - 1})
    assert refused.status_code == 400 and "before the year 2200" in refused.text


@once
def test_an_editor_sees_each_stage_without_another_query(graphite, upstream):
    dashboard = graphite.dashboard([{"target": "a.load"}])
    dashboard["panels"][0]["maxDataPoints"] = 100_000  # else the answer is kept for a step anyway
    graphite.preview(dashboard, reuse=True)
    dashboard["panels"][0]["transformations"] = [{"id": "limit", "options": {"limitField": 1}}]
    stages = graphite.preview(dashboard, reuse=True, stages=True)["stages"]["stages"]
    assert [columns_of(frame)["a.load"] for [frame] in stages] == [[9, None], [9]] and len(upstream.asked) == 1


@once
def test_of_ten_million_points_the_first_are_shown(node, upstream):
    series = json.dumps({"metric": {}, "values": [[BEGIN // 1000 + i, "1.2345678"] for i in range(10_000)]}).encode()
    upstream.answer = b'{"status":"success","data":{"resultType":"matrix","result":[' + b",".join([series] * 1000) + b"]}}"
    source = Asked(node, "prometheus", upstream.url)
    view = source.preview(source.dashboard([{"expr": "up"}], kind="stat"))["panel"]["view"]
    assert view["state"] == "done" and "first 2,000,000 points" in json.dumps(view["notices"])


@once
@pytest.mark.parametrize("shape, rows", [("table", 1332), ("heatmap", 1333)])
def test_a_small_answer_that_would_be_a_huge_table_is_cut(node, upstream, shape, rows):
    series = [{"metric": {f"l{i}" if shape == "table" else "le": str(i)}, "values": [[BEGIN // 1000 + i, "1"]]} for i in range(1500)]
    upstream.answer = {"status": "success", "data": {"resultType": "matrix", "result": series}}
    source = Asked(node, "prometheus", upstream.url)
    view = source.preview(source.dashboard([{"expr": "up", "format": shape}], kind="stat"))["panel"]["view"]
    assert f"first {rows} rows" in json.dumps(view["notices"])


@once
def test_a_rule_takes_no_more_series_of_influxdb_than_of_others(node, upstream):
    upstream.answer = {"results": [{"series": [{}] * 10_001}]}
    assert "more than the 10000 series" in json.dumps(Asked(node, "influxdb", upstream.url).alerts(query="SELECT * FROM m"))


@once
def test_a_node_ends_well_while_rules_wait_for_their_sources(make_node):
    node = make_node().start()
    with socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(60)
        rules = [threshold_rule(kind, Asked(node, kind, f"http://127.0.0.1:{silent.getsockname()[1]}").uid) for kind in ("prometheus", "elasticsearch")]
        node.api()("POST", "/api/folders", json={"uid": "ops", "title": "Ops"})
        node.api()("PUT", "/api/v1/provisioning/folder/ops/rule-groups/all", json={"interval": 10, "rules": rules}).raise_for_status()
        with silent.accept()[0], silent.accept()[0]:
            assert node.stop() == 0


def test_administrators_learn_who_reaches_a_source_and_what_uses_it(graphite, elastic):
    api = graphite.api
    for source, status in ((graphite, "OK"), (elastic, "ERROR")):
        answer = api("GET", source.path + "/health/nodes")
        assert [(each["name"], each["status"]) for each in answer.json()["nodes"]] == [(answer.headers["X-Mdash-Node"], status)]
    api("POST", "/api/folders", json={"uid": "ops", "title": "Ops"})
    api("POST", "/api/v1/provisioning/alert-rules", json=threshold_rule("busy", graphite.uid, isPaused=True)).raise_for_status()
    for source in (graphite, elastic):
        api("POST", "/api/dashboards/db", json={"dashboard": {**source.dashboard([{"refId": "A"}]), "description": graphite.uid}})
        [panel] = source.dashboard([{"refId": "A"}])["panels"]
        api("POST", "/api/library-elements", json={"uid": source.uid, "name": source.uid, "kind": 1, "model": panel}).raise_for_status()
    own = [{"uid": graphite.uid, "title": graphite.uid}]
    assert api("GET", graphite.path + "/usage").json() == {
        "dashboards": own, "libraryPanels": own, "rules": [{"uid": "busy", "title": "busy"}], "more": False}
    beyond = api("GET", "/api/datasources", params={"query": graphite.uid.upper(), "limit": 1, "page": 2})
    assert (beyond.json(), beyond.headers["X-Total-Count"]) == ([], "1")
