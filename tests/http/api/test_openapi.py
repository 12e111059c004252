"""The OpenAPI document. conftest.py validates the responses against it after every test."""
import json
import re

import pytest
from node import PASSWORD, ROOT
from openapi import OpenApi

pytestmark = pytest.mark.only_on("sqlite")
UNDESCRIBED_ROUTES = 352


def operations(document):
    return {(method.upper(), path): one for path, methods in document["paths"].items() for method, one in methods.items()}


def test_every_route_is_documented_with_its_permission(node, openapi_document):
    """Except for the routes that catch unknown paths. Where api.txt has `needs`, the handler requires more than the router."""
    def shape(path):
        return re.sub(r"{\w+}|[:*]\w+", ":", path)

    documented = {(method, shape(path)): one["x-permission"] for (method, path), one in operations(openapi_document).items()}
    routes = {(one["method"], shape(one["path"])): one["who"] for one in node.api()("GET", "/api/routes").json()
              if shape(one["path"]) not in ("/", "/:", "/public/:", "/apis/:")}
    assert set(routes) | {("GET", path) for path in ("/api/health", "/healthz", "/livez", "/readyz")} <= set(documented)
    stricter = set(re.findall(r"needs '([^']+)'", (ROOT / "server/features/api/openapi/api.txt").read_text()))
    assert [route for route, who in routes.items() if documented[route] not in {who, *stricter}] == []


def test_a_viewer_can_use_every_dashboard_and_folder_route_that_is_documented_for_viewers(node, openapi_document):
    admin, viewer = node.api(), node.api("vera")
    admin("POST", "/api/admin/users", json={"login": "vera", "password": PASSWORD}).raise_for_status()
    admin("POST", "/api/folders", json={"uid": "one", "title": "Folder"}).raise_for_status()
    admin("POST", "/api/dashboards/db", json={"dashboard": {"uid": "one", "title": "Dashboard"}}).raise_for_status()
    of_viewers = {"signed in", "members", *viewer("GET", "/api/access-control/user/actions").json()}
    body = {"title": "New", "overwrite": True, "version": 1, "items": [], "permissions": []}
    tested = {}
    for (method, path), one in operations(openapi_document).items():
        if re.match(r"/api/(folders|dashboards/uid|access-control/{resource})/{\w+}", path) and one["x-permission"] in of_viewers:
            url = re.sub(r"{\w+}", "1", re.sub(r"{(uid|id)}", "one", path.replace("{resource}", "folders")))
            tested[method, path] = viewer(method, url, json=None if method == "GET" else body).status_code
    assert tested["GET", "/api/folders/{uid}"] == 200
    assert [route for route, status in tested.items() if status == 403] == []


def test_every_route_is_described(openapi_document):
    lacking = [route for route, one in operations(openapi_document).items() if not one["summary"]]
    assert lacking == [], "add them to server/features/api/openapi/api.txt"


def test_the_number_of_routes_without_a_described_type_only_falls(openapi_document):
    """Their JSON is written by hand three times: in the handler, in api.txt and in the browser's decoder."""
    by_hand = set(re.findall(r"^type (\w+)", (ROOT / "server/features/api/openapi/api.txt").read_text(), re.M)) - {"Message"}

    def is_undescribed(operation):
        results = json.dumps([result for status, result in operation["responses"].items() if status.startswith("2")])
        return '"properties"' in results or by_hand & set(re.findall(r'"#/components/schemas/([^"]*)', results))

    count = sum(1 for one in operations(openapi_document).values() if is_undescribed(one))
    assert count == UNDESCRIBED_ROUTES, "describe a new route's response in shared/api, or lower the number if you have converted one"


def test_generators_find_each_type_and_a_name_for_each_operation(openapi_document):
    names = [one["operationId"] for one in operations(openapi_document).values()]
    assert len(set(names)) == len(names)
    assert set(re.findall(r'"#/components/schemas/([^"]*)', json.dumps(openapi_document))) <= set(openapi_document["components"]["schemas"])


@pytest.mark.parametrize("status, body, problem", [
    (200, [{"term": "a", "count": "1"}], "$[].count: expected integer"),
    (200, [{"count": 1}], "$[].term is missing"),
    (201, [], "not in the document"),
    (404, {}, "$.message is missing"),
])
def test_a_response_that_differs_is_detected(openapi_document, status, body, problem):
    assert problem in OpenApi(openapi_document).problem_of_response("GET", "/api/dashboards/tags", status, "application/json",
                                                                    json.dumps(body))
