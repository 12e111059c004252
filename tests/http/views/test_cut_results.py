"""A result that reaches a limit says so wherever it is used, and a complete one does not."""
import json
import subprocess
import urllib.parse

import pytest
from mockservices.httpmock import HttpMock
from sourceclient import BEGIN, SourceClient, lines_of

pytestmark = pytest.mark.only_on("sqlite")

LINES = 3
LOKI, EXPRESSION, OTHER_PANEL = {"expr": '{a="b"}'}, {"uid": "__expr__", "type": "__expr__"}, {"uid": "-- Dashboard --"}
COUNT = [{"id": "reduce", "options": {"reducers": ["count"]}}]
OVER_TIME = {"id": "t", "type": "date_histogram"}


def by_host(size):
    return {"bucketAggs": [{"id": "h", "type": "terms", "field": "host", "settings": {"size": size}}, OVER_TIME]}


def respond(request):
    """Has LINES log lines, documents and hosts."""
    if request.target.startswith("/loki"):
        limit = int(urllib.parse.parse_qs(urllib.parse.urlsplit(request.target).query)["limit"][0])
        values = [[f"{BEGIN + line}000000", "text"] for line in range(LINES)][:limit]
        return 200, {"status": "success", "data": {"resultType": "streams", "result": [{"stream": {"a": "b"}, "values": values}]}}
    search = json.loads(request.body.splitlines()[1])
    result = {"hits": {"total": {"value": LINES, "relation": "eq"}, "hits": [{"_source": {"n": 1}}] * min(search["size"], LINES)}}
    for name, group in search.get("aggs", {}).items():
        hosts = [{"key": f"host{n}", "t": {"buckets": [{"key": BEGIN, "doc_count": 9}]}} for n in range(LINES)][:group["terms"]["size"]]
        result["aggregations"] = {name: {"sum_other_doc_count": LINES - len(hosts), "buckets": hosts}}
    return 200, {"responses": [result]}


@pytest.fixture(scope="module")
def node(module_node):
    return module_node()


@pytest.fixture(scope="module")
def sources(node):
    with HttpMock(respond) as mock:
        yield {"loki": SourceClient(node, "loki", mock.url), "es": SourceClient(node, "elasticsearch", mock.url, jsonData={"index": "a"})}


def publish(source, dashboard):
    """Saves the dashboard. Returns its lines for the owner, for a visitor and as a snapshot."""
    api, path = source.api, f"/api/dashboards/uid/{dashboard['uid']}"
    api("POST", "/api/dashboards/db", json={"dashboard": dashboard | {"time": source.range}}).raise_for_status()
    link = api("POST", path + "/public-dashboards", json={"isEnabled": True, "annotationsEnabled": True}).json()["accessToken"]
    key = api("POST", path + "/snapshots", json={}).json()["key"]
    return [lines_of(api("POST", each + "/view", json={"panels": [{"id": 1}]}))
            for each in (path, f"/api/public/dashboards/{link}", f"/api/snapshots/{key}")]


def dashboard_of(source, name, **parts):
    return source.dashboard(**parts) | {"uid": name, "title": name}


def warnings_of(line):
    return [notice["text"] for notice in line.get("notices", []) if notice["severity"] == "warning"]


def pdf_text(source, uid):
    pdf = source.api("GET", f"/render/d/{uid}?encoding=pdf").content
    return subprocess.run(["pdftotext", "-", "-"], input=pdf, capture_output=True, check=True).stdout.decode()


PANELS = {
    "lines": ("loki", lambda limit: [{"type": "stat", "targets": [LOKI | {"maxLines": limit}], "transformations": COUNT}]),
    "documents": ("es", lambda limit: [{"targets": [{"metrics": [{"id": "1", "type": "raw_data", "settings": {"size": limit}}]}]}]),
    "terms": ("es", lambda limit: [{"targets": [by_host(limit)]}]),
    "hidden-input": ("es", lambda limit: [{"targets": [by_host(limit) | {"refId": "A", "hide": True},
                                                       {"refId": "B", "datasource": EXPRESSION, "type": "math", "expression": "$A"}]}]),
    "other-panel": ("loki", lambda limit: [{"datasource": OTHER_PANEL, "targets": [{"panelId": 2, "withTransforms": True}]},
                                           {"targets": [LOKI | {"maxLines": limit}], "transformations": COUNT}]),
}


@pytest.mark.parametrize("limit, warnings", [(LINES - 1, 1), (LINES + 1, 0)])
@pytest.mark.parametrize("case", PANELS)
def test_owners_visitors_and_snapshots_are_told_of_a_cut_panel(sources, case, limit, warnings):
    kind, panels_with = PANELS[case]
    source = sources[kind]
    panels = [{"id": number, "type": "table", "datasource": source.ref} | panel for number, panel in enumerate(panels_with(limit), 1)]

    for lines in publish(source, dashboard_of(source, f"{case}{limit}") | {"panels": panels}):
        assert (lines["panel"]["view"]["state"], len(warnings_of(lines["panel"]["view"]))) == ("done", warnings)


@pytest.mark.parametrize("size, is_cut", [(LINES - 1, True), (LINES, False)])
def test_a_rule_on_cut_terms_is_evaluated_with_a_warning(sources, size, is_cut):
    steps = [("A", sources["es"].uid, by_host(size)), ("B", "__expr__", {"type": "reduce", "expression": "A", "reducer": "max"})]
    data = [{"refId": ref, "datasourceUid": uid, "relativeTimeRange": {"from": 600, "to": 0}, "model": step} for ref, uid, step in steps]
    preview = sources["es"].api("POST", "/api/alerting/preview", json={"rule": {"condition": "B", "data": data}}).json()
    assert (preview["health"], len(preview["instances"]), "values of host" in preview.get("warning", "")) == ("ok", size, is_cut)


def test_the_api_gives_an_expression_the_notice_of_its_hidden_input(sources):
    queries = [by_host(2) | {"refId": "A", "datasource": sources["es"].ref, "hide": True},
               {"refId": "B", "datasource": EXPRESSION, "type": "math", "expression": "$A"}]
    results = sources["es"].api("POST", "/api/ds/query", json={**SourceClient.range, "queries": queries}).json()["results"]
    assert "only 2 values of host" in warnings_of(results["B"]["frames"][0]["schema"]["meta"])[0]


@pytest.mark.parametrize("size, warnings", [(LINES - 1, 1), (LINES, 0)])
def test_a_cut_variable_is_reported_and_so_is_a_panel_of_all_its_values(sources, size, warnings):
    hosts = {"name": "h", "type": "query", "refresh": 1, "includeAll": True, "current": {"value": "$__all"},
             "query": json.dumps({"find": "terms", "field": "host", "size": size})}
    views = publish(sources["es"], dashboard_of(sources["es"], f"hosts{size}", variables=[hosts], targets=[by_host(9) | {"query": "$h"}]))

    assert [option["value"] for option in views[0]["variable"]["options"]] == [f"host{n}" for n in range(size)]
    assert len(warnings_of(views[0]["dashboard"])) == warnings
    assert [len(warnings_of(lines["panel"]["view"])) for lines in views] == [warnings] * 3


@pytest.mark.parametrize("limit, warnings", [(LINES - 1, 1), (LINES + 1, 0)])
def test_cut_annotations_are_reported(sources, limit, warnings):
    events = {"name": "Events", "enable": True, "target": LOKI | {"maxLines": limit}}
    views = publish(sources["loki"], dashboard_of(sources["loki"], f"events{limit}", annotations=[events], kind="text"))
    assert [len(warnings_of(lines["annotations"])) for lines in views] == [warnings] * 3


def test_stored_annotations_beyond_their_limit_are_reported(sources):
    source = sources["loki"]
    for number in range(LINES):
        source.api("POST", "/api/annotations", json={"time": BEGIN + number, "tags": ["x"], "text": str(number)}).raise_for_status()

    def shown(limit):
        notes = {"name": "Notes", "enable": True, "datasource": {"uid": "grafana", "type": "grafana"},
                 "target": {"type": "tags", "tags": ["x"], "limit": limit}}
        line = source.preview(source.dashboard(annotations=[notes], kind="text"))["annotations"]
        return [item["title"] for item in line["items"]], len(warnings_of(line))

    assert (shown(LINES - 1), shown(LINES)) == ((["1", "2"], 1), (["0", "1", "2"], 0))


def test_a_pdf_has_the_warnings_of_a_panel_and_of_the_annotations(sources):
    source, cut = sources["loki"], LOKI | {"maxLines": 2}
    dashboard = dashboard_of(source, "printed", targets=[cut], annotations=[{"name": "Events", "enable": True, "target": cut}])
    dashboard["panels"][0] |= {"gridPos": {"x": 0, "y": 0, "w": 24, "h": 8}, "fieldConfig": {"defaults": {"color": {"mode": "odd"}}}}
    publish(source, dashboard)

    text = pdf_text(source, "printed")
    assert "An option is ignored" in text and "maxLines is 2" in text and "may lack events" in text
