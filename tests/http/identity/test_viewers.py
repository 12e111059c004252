"""What people and pages learn and change that may only look."""
import http.server
import json
import threading
import time

import pytest
import requests

from ports import time_limit

pytestmark = pytest.mark.once_on("sqlite")


class Source(http.server.BaseHTTPRequestHandler):
    """Answers every call with nothing, as a Prometheus without series."""

    def answer(self):
        self.rfile.read(int(self.headers.get("Content-Length") or 0))
        body = json.dumps({"status": "success", "data": {"resultType": "matrix", "result": []}}).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.send_header("X-Accel-Redirect", "/private/file")
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST = do_DELETE = answer

    def log_message(self, *_):
        pass


@pytest.fixture(scope="module")
def source(node):
    """A data source with keys in its address and its parameters."""
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Source)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    place = f"127.0.0.1:{server.server_port}/base"
    made = node.api()("POST", "/api/datasources", json={
        "name": "guarded", "uid": "guarded", "type": "prometheus", "access": "proxy", "url": f"http://ada:canary@{place}?token=canary",
        "jsonData": {"httpMethod": "GET", "customQueryParameters": "key=canary"}})
    assert made.status_code == 200, made.text
    yield f"http://{place}"
    server.shutdown()


def person(node, role):
    made = node.api()("POST", "/api/admin/users", json={"login": role.lower(), "password": "a-password", "OrgId": 1})
    if made.status_code == 200:
        node.api()("PATCH", f"/api/org/users/{made.json()['id']}", json={"role": role})
    return node.api(role.lower(), "a-password")


def test_keys_of_a_data_source_are_for_those_who_can_change_it(node, source):
    viewer = person(node, "Viewer")
    for path in ("/api/datasources", "/api/datasources/uid/guarded", "/api/datasources/name/guarded", "/api/frontend/settings"):
        assert "canary" in node.api()("GET", path).text, path
        shown = viewer("GET", path)
        assert shown.status_code == 200 and "guarded" in shown.text and "canary" not in shown.text, path
    shown = viewer("GET", "/api/datasources/uid/guarded").json()
    assert shown["url"] == source.replace("://", "://[REDACTED]@") + "?token=[REDACTED]"
    assert shown["jsonData"] == {"httpMethod": "GET", "customQueryParameters": ""}


def test_who_has_no_role_learns_of_no_data_source(node, source):
    assert "guarded" not in person(node, "None")("GET", "/api/frontend/settings").text


def test_only_editors_change_what_is_behind_a_data_source(node, source):
    viewer, editor = person(node, "Viewer"), person(node, "Editor")
    assert node.api()("PUT", "/api/org/access", json={"viewersMayQuery": True}).ok
    for place in ("/api/datasources/proxy/uid/guarded", "/api/datasources/uid/guarded/resources"):
        assert viewer("POST", f"{place}/api/v1/query", data="query=up").status_code == 200
        assert viewer("DELETE", f"{place}/rules/alerts").status_code == 403
        assert editor("DELETE", f"{place}/rules/alerts").status_code == 200


def test_a_data_source_gives_no_orders_to_the_balancer(node, source):
    answer = node.api()("GET", "/api/datasources/proxy/uid/guarded/api/v1/labels")
    assert answer.status_code == 200 and "X-Accel-Redirect" not in answer.headers


def test_a_picture_signs_nobody_out(node):
    browser = requests.Session()
    browser.trust_env = False
    browser.post(node.url + "/login", json={"user": "admin", "password": "a-password-for-tests"}, timeout=30)
    browser.get(node.url + "/logout", headers={"Sec-Fetch-Site": "same-origin", "Sec-Fetch-Dest": "image"}, timeout=10)
    assert browser.get(node.url + "/api/user", timeout=10).status_code == 200


def test_a_runaway_pattern_does_not_hold_a_worker_for_minutes(node):
    cells = "name\n" + "\n".join(f"{'a' * 40}{row}!" for row in range(1_000))
    mapping = {"type": "regex", "options": {"pattern": "^(a+)+$", "result": {"text": "x"}}}
    panel = {"id": 1, "type": "table", "datasource": {"type": "testdata", "uid": "made-up"}, "fieldConfig": {"defaults": {"mappings": [mapping]}},
             "targets": [{"refId": "A", "scenarioId": "csv_content", "csvContent": cells}]}
    node.api()("POST", "/api/datasources", json={"name": "made up", "uid": "made-up", "type": "testdata", "access": "proxy"})
    node.api()("POST", "/api/dashboards/db", json={"dashboard": {"uid": "runaway", "title": "Runaway", "panels": [panel]}})
    begun = time.monotonic()
    shown = node.api()("POST", "/api/dashboards/uid/runaway/view", json={"from": "now-1h", "to": "now"})
    assert '"regex.limit"' in shown.text and "^(a+)+$" in shown.text
    assert time.monotonic() - begun < time_limit(20)
