"""A node's log and diagnostics."""
import json

import pytest

from node import PASSWORD
from ports import free_port, wait_until

pytestmark = pytest.mark.once_on("sqlite")

SECRETS = {
    "security.secret_key": "key-that-seals-0123456789abcdefghij",
    "smtp.password": 'mail"pass\\word',
    "metrics.basic_auth_password": "scrape-password",
    "live.ha_engine_password": "redis-password",
}
IN_URL = "password-in-a-url"


@pytest.fixture(scope="module")
def node(module_node):
    address = f"redis://md:{IN_URL}@127.0.0.1:{free_port()}"
    settings = {"live.ha_engine_address": address, "server.router_logging": "true", "metrics.basic_auth_username": "scraper"}
    return module_node(**SECRETS, **settings, instance_name="<b>a</b>")


@pytest.fixture(scope="module")
def get(node):
    api = node.api()
    own = api("GET", "/api/cluster").json()["nodes"][0]["id"]
    return lambda what, **params: api("GET", f"/api/cluster/nodes/{own}/{what}", params=params)


def lines_with(get, text, **params):
    return [line for line in get("log", **params).json()["lines"] if text in line["message"]]


def test_the_log_is_read_after_a_line_and_from_a_level(node, get):
    node.status_of("/api/first-mark")
    wait_until(lambda: lines_with(get, "first-mark"), 10, "the first line")
    first = lines_with(get, "first-mark")[0]
    assert (first["level"], first["logger"]) == ("info", "mdash.access")
    node.status_of("/api/second-mark")
    wait_until(lambda: lines_with(get, "second-mark", after=first["number"]), 10, "the second line")
    assert not lines_with(get, "first-mark", after=first["number"])
    assert not lines_with(get, "-mark", level="warn")
    newest = get("log", limit=1).json()
    assert newest["skipped"] and [line["number"] > first["number"] for line in newest["lines"]] == [True]


def test_an_invalid_request_is_reported(node, get):
    assert get("log", level="loud").json()["message"] == 'level is "loud", expected debug, info, warn or error'
    assert get("log", limit=0).json()["message"] == 'limit is "0", expected a number from 1 to 2000'
    for what in ("log", "diagnostics"):
        assert node.api()("GET", f"/api/cluster/nodes/nobody/{what}").json()["messageId"] == "cluster.nodeNotFound"


def test_only_server_administrators_have_access(node):
    created = node.api()("POST", "/api/admin/users", json={"login": "olga", "password": "olga-password-1"}).json()
    node.api()("PATCH", f"/api/org/users/{created['id']}", json={"role": "Admin"})
    olga = node.api("olga", "olga-password-1")
    for path in ("connectivity", "live", "nodes/any/log", "nodes/any/diagnostics"):
        assert olga("GET", f"/api/cluster/{path}").status_code == 403


def test_diagnostics_have_no_configured_secret_even_if_the_log_has(node, get):
    for secret in (PASSWORD, IN_URL):
        node.status_of(f"/api/slip/{secret}")
    wait_until(lambda: len(lines_with(get, "/api/slip/*********")) == 2, 10, "both masked")
    response = get("diagnostics")
    whole = response.json()
    assert whole["config"]["node"]["name"] == "<b>a</b>" and whole["answer"]["readiness"]["state"] == "ready"
    assert whole["answer"]["log"]["lines"] and whole["events"] and whole["answer"]["reach"]["databaseMs"] >= 0
    everything = response.text + node.api()("GET", "/api/admin/settings").text
    assert "redis://md:*********@127.0.0.1" in response.text
    for secret in (*SECRETS.values(), IN_URL, PASSWORD, node.settings.get("database.url", IN_URL)):
        assert json.dumps(secret)[1:-1] not in everything
