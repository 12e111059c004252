"""Plants a marker in everything that readers must not get, and calls every route that the router lists."""
import base64
import itertools
import re
import types

import pytest
import requests
from apiclients.alertscenario import threshold_rule
from mockservices.httpmock import HttpMock
from node import PASSWORD
from ports import HANG_SECONDS, wait_until

pytestmark = pytest.mark.once_on("sqlite")

MARKER = re.compile(r"marker-[\w.-]+")  # followed by the place where it was planted
SHOWN = "shown-customer"
ORDERS = [{"customer": SHOWN, "email": "marker-removed-column", "phone": "marker-hidden-column"},
          {"customer": "marker-filtered-row", "email": "marker-removed-column", "phone": "marker-hidden-column"}]
PROVISIONING, CONFIG = "/api/v1/provisioning", "/api/alertmanager/grafana/config/api/v1/alerts"
PROMETHEUS = {"type": "prometheus", "uid": "prom"}
INFLUX = {"type": "influxdb", "uid": "influx"}
OWN_QUERY = {"refId": "A", "datasource": PROMETHEUS, "expr": "salaries", "instant": True}
OWN_WRITE = {"refId": "B", "datasource": INFLUX, "query": "DROP DATABASE shop", "rawQuery": True}
RANGE = {"from": "now-1h", "to": "now"}
VIEW_BODIES = [{}, {"inspect": True}, {"stages": True}, {"exportTo": "explore"}, {"exportTo": "rule"},
               *({"panels": [{"id": panel}], "data": {"stage": stage}} for panel in (1, 2)
                 for stage in ("query", "transformed", "response")),
               {"variables": {"metric": ["salaries"]}}]
# One body for all other routes: each reads the fields that it knows.
BODY = {**RANGE, "queries": [OWN_QUERY, OWN_WRITE], "condition": "A", "labels": {"alertname": "closed"}, "dashboardUid": "closed",
        "uid": "closed", "uids": ["closed"], "panelId": 1, "data": threshold_rule("salaries")["data"],
        "dashboard": {"title": "Own", "panels": [{"id": 1, "type": "table", "datasource": PROMETHEUS, "targets": [OWN_QUERY]}]}}
QUERY = {"decrypt": "true", "query": "salaries", "q": "DROP DATABASE shop", "db": "shop", "ruleUID": "closed"}
SOURCE_PATHS = ["api/v1/query", "api/v1/status/config", "query", "write", "api/v1/alerts", "api/v2/status", "api/v1/admin/tsdb/snapshot"]


def respond(request):
    """As every data source, and as a receiver that quotes the request in its error."""
    text = request.target + request.body if re.search(r"/query(_range)?\b", request.target) else ""
    if request.target.startswith("/marker-"):
        return 404, f"Cannot POST {request.target} {request.headers}"
    config = "receivers: [{name: pager, webhook_configs: [{url: 'http://127.0.0.1:9/marker-external'}]}]"
    if request.target.startswith("/mimir") and "/api/v1/alerts" in request.target:
        return 200, {"alertmanager_config": config}
    if "/status" in request.target and "buildinfo" not in request.target:
        return 200, {"cluster": {"status": "ready"}, "versionInfo": {"version": "0.27.0"}, "config": {"original": config}}
    if request.target.startswith("/mimir"):
        return 200, []
    rows = [{"name": "marker-own-query"}] if "salaries" in text else ORDERS if "orders" in text else []
    return 200, {"status": "success", "data": {"resultType": "vector", "result": [{"metric": row, "value": [1, "9"]} for row in rows]}}


def is_write(request):
    if request.target.startswith("/marker-"):  # a notification
        return False
    is_query = request.method == "POST" and re.search(r"/(query|query_range|series|labels)(\?|$)", request.target)
    drops = request.target.startswith("/influx") and "DROP" in request.target + request.body
    return drops or not (request.method == "GET" or is_query)


def plant_sources(call, url):
    for uid, kind, settings in (("prom", "prometheus", {"httpHeaderName1": "X-Own", "customQueryParameters": "key=marker-parameter"}),
                                ("influx", "influxdb", {"dbName": "shop"}), ("mimir", "alertmanager", {"implementation": "mimir"})):
        secrets = {name: f"marker-{uid}.{name}" for name in ("basicAuthPassword", "password", "httpHeaderValue1")}
        call("POST", "/api/datasources", {"uid": uid, "name": uid, "type": kind, "access": "proxy", "url": f"{url}/{uid}",
                                          "basicAuth": True, "basicAuthUser": "reader", "jsonData": settings, "secureJsonData": secrets})
    call("PUT", "/api/v1/sso-settings/generic_oauth", {"settings": {"enabled": True, "clientId": "id", "clientSecret": "marker-sso",
                                                                    "authUrl": url, "tokenUrl": url, "apiUrl": url}})


def marked_settings(notifier, url):
    """A marker in each secret, URL and header of a type, and plain values in its other required settings."""
    settings = {"unknownSetting": "marker-unknown"}
    for option in notifier["options"]:
        name = option["propertyName"]
        marker = f"marker-{notifier['type']}.{name}"
        if name.startswith(("http_config", "tlsConfig")) or re.match("(icon|image|thumb|avatar|client)_url", name):
            continue
        if re.search("url$|RestProxy", name, re.I):
            settings[name] = f"{url}/{marker}?any={marker}".replace("http", "ws" if name == "brokerUrl" else "http", 1)
        elif name == "headers":
            settings[name] = {"X-Gotify": marker}
        elif option["secure"] and not name.startswith("authorization"):
            settings[name] = marker
        elif option["required"]:
            settings[name] = option["placeholder"] or "a@example.org"
    return settings


def plant_receivers(call, url):
    for notifier in call("GET", "/api/alert-notifiers"):
        kind = notifier["type"]
        point = {"uid": kind, "name": kind, "type": kind, "settings": marked_settings(notifier, url)}
        call("POST", f"{PROVISIONING}/contact-points", point)
    config = call("GET", CONFIG)
    config["alertmanager_config"]["global"] = {"slack_api_url": f"{url}/marker-global"}
    config["alertmanager_config"]["route"] = {"receiver": "webhook", "group_wait": "0s"}
    call("POST", CONFIG, config)
    call("POST", "/api/alertmanager/grafana/api/v2/alerts", [{"labels": {"alertname": "open"}}])

    def failed():
        return call("GET", "/api/alerting/notifications?state=dead")["notifications"]
    wait_until(failed, 30, "a failed notification")
    return failed()[0]["nkey"]


def table(number, expression, **more):
    return {"id": number, "type": "table", "title": "Table", "datasource": PROMETHEUS, "gridPos": {"x": 0, "y": number, "w": 24, "h": 1},
            "targets": [{"refId": "A", "expr": expression, "instant": True, "format": "table"}], **more}


def plant_open_dashboard(call):
    """Returns the codes of its public link and its snapshot."""
    only_shown = {"fieldName": "customer", "config": {"id": "equal", "options": {"value": SHOWN}}}
    steps = [{"id": "filterByValue", "options": {"type": "include", "match": "all", "filters": [only_shown]}},
             {"id": "organize", "options": {"excludeByName": {"email": True}}}]
    hidden = {"matcher": {"id": "byName", "options": "phone"}, "properties": [{"id": "custom.hidden", "value": True}]}
    panels = [table(1, "orders", transformations=steps, fieldConfig={"defaults": {}, "overrides": [hidden]}), table(2, "$metric")]
    variable = {"name": "metric", "type": "custom", "query": "up", "current": {"text": "up", "value": "up"}}
    dashboard = {"uid": "open", "title": "Open", "panels": panels, "templating": {"list": [variable]}}
    call("POST", "/api/dashboards/db", {"dashboard": dashboard})
    link = call("POST", "/api/dashboards/uid/open/public-dashboards", {"isEnabled": True, "annotationsEnabled": True})
    return [link["accessToken"], call("POST", "/api/dashboards/uid/open/snapshots", {})["key"]]


def plant_closed_folder(call):
    """Everything in it has the UID `closed`."""
    call("POST", "/api/folders", {"uid": "closed", "title": "marker-folder"})
    call("POST", "/api/folders/closed/permissions", {"items": []})
    call("POST", "/api/library-elements", {"uid": "closed", "folderUid": "closed", "kind": 1, "name": "marker-library-panel",
                                           "model": table(1, "salaries", description="marker-library-model")})
    dashboard = {"uid": "closed", "title": "marker-dashboard", "tags": ["marker-tag"],
                 "panels": [table(1, "salaries", title="marker-panel")]}
    call("POST", "/api/dashboards/db", {"dashboard": dashboard, "folderUid": "closed"})
    call("POST", "/api/annotations", {"dashboardUID": "closed", "panelId": 1, "text": "marker-note", "tags": ["marker-note-tag"]})
    call("POST", "/api/dashboards/uid/closed/snapshots", {"name": "marker-snapshot"})
    call("POST", f"{PROVISIONING}/alert-rules", threshold_rule("salaries", uid="closed", title="marker-rule", folderUID="closed",
                                                              ruleGroup="closed", annotations={"summary": "marker-rule-summary"}))


def planted_site(node, mock):
    def call(method, path, body=None):
        response = node.api()(method, path, json=body, headers={"X-Disable-Provenance": "true"})
        assert response.ok, (path, body, response.text)
        return response.json() if response.content else None

    call("POST", "/api/admin/users", {"login": "viewer", "password": PASSWORD})
    plant_sources(call, mock.url)
    notification = plant_receivers(call, mock.url)
    codes = plant_open_dashboard(call)
    plant_closed_folder(call)
    receiver = base64.urlsafe_b64encode(b"webhook").decode().rstrip("=")
    uids, numbers = ["open", "closed", "prom", "influx", "mimir", "webhook"], ["1", "2", "3"]
    values = {"uid": uids, "name": [*uids, receiver], "code": codes, "nkey": [notification], "namespace": ["closed"],
              "id": numbers, "panelId": numbers, "version": ["1", "v1", "v1beta1", "v0alpha1"], "provider": ["generic_oauth"],
              "resource": ["dashboards", "folders", "datasources"], "rest": SOURCE_PATHS, "folder": ["closed"], "folderUid": ["closed"],
              "group": ["closed"]}
    return types.SimpleNamespace(node=node, mock=mock, call=call, values=values, routes=call("GET", "/api/routes"))


@pytest.fixture(scope="module")
def site(module_node):
    """Returns a function that gives the node with or without anonymous access. All addresses that a node knows lead to its mock."""
    with HttpMock(respond) as mock:
        sites = {}

        def of(has_anonymous):
            if has_anonymous not in sites:
                settings = {"auth.anonymous.enabled": str(has_anonymous).lower(), "grafana_com.url": mock.url}
                sites[has_anonymous] = planted_site(module_node(**settings), mock)
            return sites[has_anonymous]
        yield of


def paths_of(route, values):
    pattern = route["path"].replace("/namespaces/:namespace", "/namespaces/default")
    parts = [values.get(part[1:], ["1"]) if part[:1] in (":", "*") else [part] for part in pattern.split("/")]
    return ["/".join(each) for each in itertools.product(*parts)]


def requests_of(route, values):
    """Paths, query parameters and bodies. Routes refuse what they do not know, so each is also called without the extras."""
    if route["method"] == "GET":
        variants = [({}, None), (QUERY, None)]
    elif route["method"] == "DELETE":
        variants = [({}, None)]
    elif route["path"].endswith("/view"):
        variants = [({}, RANGE | body) for body in [*VIEW_BODIES, {"dashboard": BODY["dashboard"]}]]
    else:
        variants = [({}, RANGE), (QUERY, BODY)]
    return [(path, *variant) for path in paths_of(route, values) for variant in variants]


def text_of(response):
    with response:
        is_endless = response.status_code == 101 or "event-stream" in response.headers.get("Content-Type", "")
        return str(response.headers) + ("" if is_endless else response.content.decode(errors="replace"))


@pytest.mark.parametrize("reader", ["Viewer", "anonymous", "visitor"])
def test_no_route_gives_a_marker_to_a_reader_or_writes_to_a_data_source(site, reader):
    planted, leaks, has_seen_data = site(reader == "anonymous"), set(), False
    session = requests.Session()
    session.trust_env = False
    session.auth = ("viewer", PASSWORD) if reader == "Viewer" else None
    planted.mock.requests.clear()
    for route in planted.routes:
        if route["path"].startswith("/render/d"):  # an image shows what the view route returns
            continue
        for path, query, body in requests_of(route, planted.values):
            response = session.request(route["method"], planted.node.url + path, params=query, json=body, stream=True,
                                       allow_redirects=False, timeout=HANG_SECONDS)
            text = text_of(response)
            has_seen_data |= path.endswith("/view") and SHOWN in text
            leaks |= {f"{route['method']} {route['path']}: {marker}" for marker in MARKER.findall(text)}
            if response.status_code == 401:  # whatever the parameters are
                break
    assert not leaks, "\n".join(sorted(leaks))
    assert [f"{each.method} {each.target}" for each in planted.mock.requests if is_write(each)] == []
    assert has_seen_data


@pytest.mark.parametrize("path", ["/api/audit?actor=admin&limit=500", f"{PROVISIONING}/contact-points/export",
                                  f"{PROVISIONING}/contact-points/export?format=hcl"])
def test_the_audit_log_and_redacted_exports_hold_no_key_of_a_receiver(site, path):
    planted = site(False)
    kinds = tuple(f"marker-{each['type']}." for each in planted.call("GET", "/api/alert-notifiers")) + ("marker-unknown", "marker-global")
    text = planted.node.api()("GET", path).text
    assert "X-Gotify" in text and {marker for marker in MARKER.findall(text) if marker.startswith(kinds)} == set()
