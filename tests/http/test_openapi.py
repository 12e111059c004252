"""The OpenAPI document. That answers are as it says is checked after every test, in conftest.py."""
import json
import re

import pytest
from openapi import OpenApi

pytestmark = pytest.mark.only_on("sqlite")


def operations(document):
    return {(method.upper(), path): one for path, methods in document["paths"].items() for method, one in methods.items()}


def test_every_route_of_the_api_is_in_it_with_its_permission(node, openapi_document):
    listed = {(method, re.sub(r"{\w+}", ":", path), one["x-permission"]) for (method, path), one in operations(openapi_document).items()}
    routes = [one for one in node.api()("GET", "/api/routes").json() if one["path"].startswith("/api/")]
    assert {(one["method"], re.sub(r"[:*]\w+", ":", one["path"]), one["who"]) for one in routes} <= listed


def test_every_route_is_described(openapi_document):
    lacking = [route for route, one in operations(openapi_document).items() if not one["summary"]]
    assert lacking == [], "add them to server/features/openapi/api.txt"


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
def test_an_answer_that_differs_is_noticed(openapi_document, status, body, problem):
    assert problem in OpenApi(openapi_document).problem_of_answer("GET", "/api/dashboards/tags", status, "application/json", json.dumps(body))
