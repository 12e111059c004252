"""Jaeger with the responses of the real server, and Tempo as its manual describes it, on the same spans.

Jaeger. The steps of the plugin's browser half:
- Done: variables with one value are written into the trace ID, service, operation, tags and durations.
- Refused by name: a variable with several values as the service or operation.
- Refused by name: an uploaded trace.
- Without effect here: dropping all queries but the first, because each query is sent by itself.

Tempo. The steps of the plugin's browser half:
- Done: hidden and empty queries are not sent, unless an expression needs a hidden one.
- Done: the text of a query decides whether it is a trace ID, a search or a query for metrics.
- Done: variables are written into TraceQL, the builder's filters and the service graph's selector. In TraceQL, `|` joins a list.
- Done: the builder's filters become TraceQL, with their scopes, types, lists and the kind of duration.
- Done: an older `nativeSearch` becomes TraceQL.
- Done: a trace ID is looked up without a time range, or with the shifted one if the data source asks for that.
- Done: each trace of a search has a nested table of its spans.
- Done: the service graph's nodes and edges come from rates in Prometheus.
- Done: a variable's query lists the names or the values of tags.
- Done: tags are looked up in the time of `timeRangeForTags`.
- Without effect here: exemplars, the table of span metrics, a trace's node graph and links to profiles, because they are not shown.
- Refused by name: ad hoc filters. The query runs without them, and the panel warns of that.
- Refused by name: an uploaded trace, the query type `clear`, and the builder's `groupBy`.
- Without effect here: streaming, because the same search is made over HTTP and shown when it is complete.
- Without effect here: serviceMapUseNativeHistograms, because the graph reads no buckets.
"""
import json
import random
from urllib.parse import parse_qs, urlsplit

import pytest
from mockservices.httpmock import HttpMock
from node import PASSWORD
from sourceservers.largesources import Jaeger, tempo
from sourceservers.recordings import recorded, sent
from sourceclient import BEGIN, SourceClient, custom_variable, lines_of

pytestmark = pytest.mark.only_on("sqlite")
SLOW, FAST = "ab" * 16, "cd" * 16


def attributes(**values):
    kinds = {str: "stringValue", int: "intValue", float: "doubleValue", bool: "boolValue"}
    return [{"key": key.replace("_", "."), "value": {kinds[type(value)]: value}} for key, value in values.items()]


def span(number, parent, start, end, service="shop", trace=SLOW, **more):
    """A batch with one span. Times are milliseconds after BEGIN."""
    own = {"traceId": trace, "spanId": f"{number:016x}", "parentSpanId": f"{parent:016x}" if parent else "", "name": f"step {number}",
           "startTimeUnixNano": str((BEGIN + start) * 10**6), "endTimeUnixNano": str((BEGIN + end) * 10**6), "kind": 2, **more}
    return {"resource": {"attributes": attributes(service_name=service)}, "scopeSpans": [{"spans": [own]}]}


TRACES = {SLOW: {"resourceSpans": [
    span(1, 0, 10, 110), span(2, 1, 20, 50), span(3, 1, 30, 100, "pay/bank", status={"code": 2}, attributes=attributes(code=502, at=0.5),
                                                  events=[{"name": "retry", "timeUnixNano": str((BEGIN + 40) * 10**6)}])]},
    FAST: {"resourceSpans": [span(9, 0, 500, 502, trace=FAST)]}}
BROKEN_TRACE = {"status": "PARTIAL", "message": "too large", "trace": {"resourceSpans": [
    span(1, 0, 5, 9), span(2, 1, 0, 1), span(2, 1, 6, 7), span(3, 99, 7, 8), span(4, 5, 8, 9), span(5, 4, 9, 9)]}}
FOUND_SPAN = {"spanID": "03", "startTimeUnixNano": str(BEGIN * 10**6), "durationNanos": "700", "attributes": attributes(code=502)}
SEARCH = {"traces": [{"traceID": "ab", "startTimeUnixNano": "1000000", "spanSets": [{"spans": [FOUND_SPAN]}]},
                     {"traceID": "cd", "startTimeUnixNano": "2000000", "durationMs": 5}]}
METRICS = {"series": [{"labels": attributes(name="pay"), "samples": [{"timestampMs": "2000", "value": 7}, {"timestampMs": "1000"}]}]}


def service_graph_metrics(request):
    value = "1" if "failed" in request.target else "2" if "seconds" in request.target else "4"
    result = [{"metric": {"client": "a", "server": "b"}, "value": [1, value]}]
    return 200, {"status": "success", "data": {"resultType": "vector", "result": result}}


@pytest.fixture(scope="module")
def sources(node):
    def without(mock, is_gone):
        return HttpMock(lambda request: (404, "404 page not found") if is_gone(request.target) else mock.respond(request))

    with (recorded("jaeger", lambda: Jaeger(TRACES.values())) as jaeger, without(jaeger, lambda path: "/v3/" not in path) as newer,
          recorded("tempo", lambda: tempo(TRACES)) as current, without(current, lambda path: "/v2/" in path) as older):
        mocks = {"jaeger": jaeger, "jaeger v3": newer, "tempo": current, "tempo v1": older}
        yield {name: SourceClient(node, name.split()[0], mock.url) for name, mock in mocks.items()}


@pytest.fixture
def scripted(node):
    """A Tempo that returns `body`."""
    with HttpMock(lambda _: (200, mock.body)) as mock:
        mock.body, mock.source = {}, SourceClient(node, "tempo", mock.url)
        yield mock


def pane_of(link):
    return json.loads(parse_qs(urlsplit(link["url"]).query)["panes"][0])["a"]


@pytest.mark.parametrize("name", ["jaeger", "jaeger v3", "tempo", "tempo v1"])
def test_each_api_gives_the_same_trace(sources, name):
    source = sources[name]
    table = source.view({"query": SLOW}, kind="traces")["table"]
    trace = table["trace"]
    assert (trace["start"], trace["duration"], len(table["rows"])) == (BEGIN + 10, 100, 3)
    assert [(trace["services"][each["service"]]["name"], each["depth"], each["start"], each.get("isError"), each.get("critical"))
            for each in trace["spans"]] == [("shop", 0, 0, None, [90, 100, 0, 20]), ("shop", 1, 10, None, None),
                                            ("pay/bank", 1, 20, True, [20, 90])]
    columns = source.columns(query=SLOW)
    row = columns["operationName"].index("step 3")
    assert {tag["key"]: tag["value"] for tag in columns["tags"][row]}.items() >= {"code": 502, "at": 0.5}.items()
    assert columns["logs"][row][0]["timestamp"] == BEGIN + 40
    assert "was not found" in source.query(query="ef" * 16)["error"]


@pytest.mark.parametrize("name", ["jaeger", "jaeger v3"])
def test_jaeger_searches(sources, name):
    source, search = sources[name], {"queryType": "search", "service": "shop"}
    assert source.columns(**search) == {"traceID": [FAST, SLOW], "traceName": ["shop: step 9", "shop: step 1"],
                                        "startTime": [BEGIN + 500, BEGIN + 10], "duration": [2000, 100_000]}
    for more, found in [({"minDuration": "50ms"}, [SLOW]), ({"operation": "step 9"}, [FAST]), ({"service": "none"}, []),
                        ({"service": "pay/bank", "tags": 'code="502"'}, [SLOW])]:
        assert source.columns(**search | more)["traceID"] == found, more
    # The node lists what the server finds. The recorded one ignores tags in version 3, but would be asked through its older API.
    assert source.columns(**search, tags="code=200")["traceID"] == ([FAST, SLOW] if name == "jaeger v3" else [])
    assert pane_of(source.view(search)["table"]["rows"][0][0]["l"][0])["queries"][0]["query"] == FAST
    assert (list(source.options("services()")), list(source.options("operations(pay/bank)"))) == (["pay/bank", "shop"], ["step 3"])
    assert "tags" in source.query(**search, tags="error")["error"] and "trace ID" in source.query(query="../x")["error"]


def test_jaegers_dependencies_are_a_graph(sources):
    edges = sources["jaeger"].columns(queryType="dependencyGraph")
    assert ("shop", "pay/bank", 1) in zip(edges["source"], edges["target"], edges["mainstat"])


def test_a_span_that_follows_from_another_is_its_child(node, scripted):
    first = {"traceID": "ab", "spanID": "01", "startTime": 1, "duration": 1, "tags": []}
    second = first | {"spanID": "02", "references": [{"refType": "FOLLOWS_FROM", "traceID": "ab", "spanID": "01"}]}
    scripted.body = {"data": [{"traceID": "ab", "spans": [first, second]}]}
    assert SourceClient(node, "jaeger", scripted.url).columns(query="ab")["parentSpanID"] == [None, "01"]


def test_a_gateways_error_is_no_result(scripted):
    scripted.body = {"error": "login needed"}
    assert "error" in scripted.source.query(query="{} | rate()") and "success" not in scripted.source.health()


def test_a_broken_trace_says_what_is_wrong(scripted):
    scripted.body = BROKEN_TRACE
    view = scripted.source.view({"query": SLOW}, kind="traces")
    assert [each.get("defect") for each in view["table"]["trace"]["spans"]] == [
        None, "beforeParent", "repeatedId", "missingParent", "cycle", None]
    assert "too large" in view["notices"][0]["text"] and "3 roots" in view["notices"][-1]["text"]


@pytest.mark.parametrize("seed", range(5))
def test_every_span_appears_once_and_the_critical_path_has_the_length_of_its_root(scripted, seed):
    pick = random.Random(seed).randint
    scripted.body = {"trace": {"resourceSpans": [span(pick(1, 60), pick(0, 60), pick(0, 50), pick(0, 99), name=str(n)) for n in range(99)]}}
    spans = scripted.source.view({"query": SLOW}, kind="traces")["table"]["trace"]["spans"]
    assert sorted(int(each["name"]) for each in spans) == list(range(99))
    times = [time for each in spans for time in each.get("critical", [])]
    assert sum(times[1::2]) - sum(times[::2]) == max(each["duration"] for each in spans if each["depth"] == 0)


@pytest.mark.parametrize("model, text", [
    ({"query": '{name=~"$v"}'}, r'{name=~"a|b\""}'),
    ({"queryType": "traceqlSearch", "filters": [{"tag": "a", "operator": "=", "value": ["$v"]}]}, r'{(.a="a" || .a="b\"")}'),
    ({"queryType": "traceqlSearch", "filters": [{"tag": "a", "operator": "=~", "value": ["$v", "c"]}]}, r'{.a=~"a|b\"|c"}'),
    ({"queryType": "traceqlSearch", "filters": [{"tag": tag, "operator": "=", "value": value, "valueType": kind} for tag, value, kind in [
        ("a", "1.2.3", ""), ("b", "server", ""), ("c", "2", "int"), ("status", "error", "string")]]},
     '{.a="1.2.3" && .b="server" && .c=2 && status=error}'),
    ({"queryType": "nativeSearch", "serviceName": "a", "minDuration": "1s", "search": "code=500"},
     '{resource.service.name="a" && traceDuration>1s && .code=500}'),
    ({"queryType": "traceqlSearch", "filters": [
        {"tag": "status", "scope": "span", "operator": "=", "value": "error"}, {"id": "duration-type", "value": "trace"}, {"operator": "="},
        {"tag": "duration", "operator": ">", "value": "1s"}, {"tag": "a", "scope": "span", "operator": "!=", "value": ["1", "x}"]},
        {"tag": "b", "operator": "=~", "value": ["x.y", "z"], "valueType": "string"}]},
     r'{status=error && traceDuration>1s && ((span.a!=1 || span.a!="1") && span.a!="x}") && .b=~"x\\.y|z"}')])
def test_each_kind_of_search_becomes_traceql(scripted, model, text):
    scripted.source.shown(model, custom_variable("v", "a", 'b"'))
    assert sent(scripted) == {"q": text, "start": "1700000100", "end": "1700000400", "limit": "20", "spss": "3"}


def test_a_search_links_its_traces_and_spans(scripted):
    scripted.body = SEARCH
    table = scripted.source.columns(query="{}")
    assert (table["Trace ID"], table["Duration"]) == (["cd", "ab"], [5, None])
    assert table["nested"][1][0]["data"]["values"] == [["ab"], ["03"], [BEGIN], [""], [502], [700]]
    [row] = scripted.source.view({"query": "{}", "tableType": "spans"})["table"]["rows"]
    pane = pane_of(row[2]["l"][0])
    assert (pane["queries"][0]["query"], pane["panelsState"]) == ("ab", {"trace": {"spanId": "03"}})

    traces = scripted.source.view({"query": "{}"})["table"]
    assert [row[0]["t"] for row in traces["rows"]] == ["cd", "ab"]
    [[span_row]] = [spans["rows"] for spans in traces["nested"]]
    assert pane_of(span_row[0]["l"][0]) == pane


@pytest.mark.parametrize("matched, is_cut", [(1, False), (2, True)])
def test_a_table_of_spans_says_if_a_trace_has_more(scripted, matched, is_cut):
    scripted.body = {"traces": [{"traceID": "ab", "spanSets": [{"matched": matched, "spans": [{"spanID": "03"}]}]}]}
    assert ("spss is 1" in str(scripted.source.view({"query": "{}", "tableType": "spans", "spss": 1}).get("notices"))) == is_cut


@pytest.mark.parametrize("table", ["traces", "spans", "raw"])
def test_every_panel_type_shows_a_search(scripted, table):
    scripted.body = {"traces": [{"traceID": "ab", "spanSets": [{"spans": [{"spanID": "03"}]}]}, {"traceID": "cd"}]}
    kinds = scripted.source.api("GET", "/api/frontend/settings").json()["dashboardCapabilities"]["panels"]
    for kind in sorted(set(kinds) - {"row"}):
        assert scripted.source.view({"query": "{}", "tableType": table}, kind=kind)["state"] != "error", kind


def test_metrics_count_an_omitted_value_as_zero_and_rules_need_all_of_them(scripted):
    scripted.body, model = dict(METRICS), {"query": "{} | rate() by (name)"}
    assert scripted.source.columns(**model) == {"time": [1000, 2000], "pay": [0, 7]}
    assert scripted.source.states(**model) == {'"pay"': "Alerting"}
    scripted.body |= {"status": "PARTIAL", "message": "too many series"}
    assert "too many series" in str(scripted.source.alerts(**model))


def test_a_panel_says_that_it_omits_exemplars(scripted):
    for exemplars in [], [{"value": 1, "timestampMs": "1000"}]:
        scripted.body = {"series": [each | {"exemplars": exemplars} for each in METRICS["series"]]}
        view = scripted.source.view({"query": "{} | rate()", "exemplars": len(exemplars)})
        assert ("exemplars, which are not drawn" in str(view.get("notices"))) == bool(exemplars)


def test_the_service_graph_comes_from_prometheus(node, scripted):
    assert "serviceMap" in scripted.source.query(queryType="serviceMap")["error"]
    with HttpMock(service_graph_metrics) as metrics:
        settings = {"serviceMap": {"datasourceUid": SourceClient(node, "prometheus", metrics.url).uid}}
        graph = SourceClient(node, "tempo", scripted.url, jsonData=settings).columns(queryType="serviceMap", serviceMapQuery='{a="b"}')
        assert (graph["mainstat"], graph["secondarystat"], graph["arc__failed"]) == ([500], [4], [0, 0.25])
        assert sent(metrics)["query"] == 'sum by (client, server) (rate(traces_service_graph_request_server_seconds_sum{a="b"}[300s]))'


@pytest.mark.parametrize("kind, settings, text", [
    ("loki", {}, r'{pod="a\"}", service_name="shop"}'),
    ("elasticsearch", {"filterBySpanID": True, "tags": [{"key": "pod", "value": "p"}]}, r'p:"a\"}" AND "03"'),
    ("victoriametrics-logs-datasource", {"filterByTraceID": True}, r'pod:="a\"}" AND service.name:="shop" AND (trace_id:="ab" OR "ab")'),
    ("loki", {"customQuery": True, "query": '{${__tags}} |= "${__trace.traceId}"', "tags": [{"key": "pod"}]}, r'{pod="a\"}"} |= "ab"'),
    ("loki", {"customQuery": True, "query": "${__span.tags.pod}"}, "cannot be inserted safely"),
    ("loki", {"customQuery": True, "query": '{a="${__span.tags.none}"}'}, "no value for tags.none")])
def test_a_span_links_to_its_logs(node, scripted, kind, settings, text):
    logs = {"datasourceUid": SourceClient(node, kind, scripted.url).uid, "spanStartTimeShift": "-1s", **settings}
    source = SourceClient(node, "jaeger", scripted.url, jsonData={"tracesToLogsV2": logs})
    body = {"traceId": "ab", "spanId": "03", "name": "x", "service": "shop", "start": BEGIN, "duration": 0.5, "tags": {"pod": 'a"}'}}
    [link] = source.api("POST", source.path + "/span-links", json=body).json()
    assert text in (link.get("problem") or pane_of(link)["queries"][0].values())
    assert link.get("problem") or pane_of(link)["range"] == {"from": str(BEGIN - 1000), "to": str(BEGIN + 1000)}


def test_a_viewer_opens_a_trace_by_its_id_and_cannot_search(node, sources):
    node.api()("POST", "/api/admin/users", json={"login": "reader", "password": PASSWORD}).raise_for_status()
    viewer = node.api("reader")
    for source in sources.values():
        found, search = (lines_of(viewer("GET", f"{source.path}/traces/{text}"))["panel"]["view"] for text in (SLOW, "{}"))
        assert len(found["table"]["trace"]["spans"]) == 3 and "queries" not in found
        assert search["state"] == "error"
    metrics = SourceClient(node, "prometheus", "http://127.0.0.1:9")
    assert viewer("GET", f"{metrics.path}/traces/ab").status_code == 404
