"""A data source with `oauthPassThru` gets the tokens of the caller's own session. No outgoing request has the auth proxy's headers."""
import concurrent.futures
import json

import pytest
from apiclients.alertscenario import AlertScenario, threshold_rule
from mockservices.httpmock import HttpMock
from identityproviders.oauthmock import OAuthMock, account
from ports import wait_until
from sourceclient import SourceClient
from test_integrations import send_test
from test_legacy_alerts import panel

from apiclients.livesocket import LiveSocket
from node import PASSWORD
from apiclients.person import Person

pytestmark = pytest.mark.only_on("sqlite")
STORED = (("Bearer stored",), None)
PROXY = {"auth.proxy.enabled": "true", "auth.proxy.whitelist": "127.0.0.1", "auth.proxy.headers": "Email:X-Mail Role:X-Role"}


def prometheus(request):
    data = {"resultType": "matrix", "result": []} if "query" in request.target else ["value"]
    return 200, {"status": "success", "data": data}, ("Cache-Control", "public, max-age=600"), ("CDN-Cache-Control", "max-age=600")


@pytest.fixture(scope="module")
def provider():
    with OAuthMock() as mock:
        yield mock


@pytest.fixture(scope="module")
def node(module_node, provider):
    return module_node(**provider.settings(role_attribute_path="'Admin'", use_refresh_token=True), **PROXY,
                       **{"server.worker_threads": "1"})


@pytest.fixture
def upstream():
    with HttpMock(prometheus) as mock:
        yield mock


@pytest.fixture
def sign_in(node, provider):
    """Returns a visitor and their grant."""
    provider.requests, provider.overrides, provider.lifetime = [], {}, 3600
    return lambda login=None: (provider.sign_in(node, account(login)), provider.grants[-1])


def source_with_header(node, upstream, header="authorization", **settings):
    source = SourceClient(node, "prometheus", upstream.url, jsonData={"httpHeaderName1": header, **settings},
                          secureJsonData={"httpHeaderValue1": "Bearer stored"})
    dashboard = source.dashboard([{"expr": "up"}], [{"name": "v", "type": "query", "query": "label_values(job)"}])
    source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard}).raise_for_status()
    return source


@pytest.fixture
def source(node, upstream):
    return source_with_header(node, upstream, oauthPassThru=True)


def tokens_of(grant):
    return ("Bearer " + grant.issued[-1]["access_token"],), grant.issued[-1]["id_token"]


def received(upstream):
    """The credentials of the requests since the last call."""
    requests, upstream.requests = upstream.requests, []
    return {(tuple(request.headers.get_all("Authorization", [])), request.headers["X-ID-Token"]) for request in requests}


def preview(source, **parts):
    return "/api/panels/preview", {**source.range, "reuse": True, "dashboard": source.dashboard(**parts)}


def draft(source):
    return threshold_rule("up", source.uid, folderUID="")


USES = {
    "query": lambda source: ("/api/ds/query", {**source.range, "queries": [{"datasource": source.ref, "expr": "up"}]}),
    "dashboard": lambda source: (f"/api/dashboards/uid/{source.uid}/view", source.range),
    "panel": lambda source: preview(source, targets=[{"expr": "up"}]),
    "annotation": lambda source: preview(source, annotations=[{"name": "Events", "enable": True, "expr": "up"}], kind="timeseries"),
    "variable": lambda source: (f"/api/dashboards/uid/{source.uid}/variables/v/options", None),
    "resource": lambda source: (source.path + "/resources/api/v1/labels", None),
    "proxy": lambda source: (f"/api/datasources/proxy/uid/{source.uid}/api/v1/labels", None),
    "rules": lambda source: (f"/api/prometheus/{source.uid}/api/v1/rules", None),
    "health": lambda source: (source.path + "/health", None),
    "health on each node": lambda source: (source.path + "/health/nodes", None),
    "rule queries": lambda source: ("/api/v1/eval", draft(source)),
    "rule test": lambda source: ("/api/v1/rule/test/grafana", {"grafana_condition": draft(source)}),
    "backtest": lambda source: ("/api/alerting/backtest", {"rule": draft(source)}),
    "panel alert": lambda source: ("/api/alerts/test", {"panelId": 1, "dashboard": {"panels": [
        panel(1, "Up", source.ref) | {"targets": [{"refId": "A", "expr": "up"}]}]}}),
}


def use(caller, source, kind, **options):
    path, body = USES[kind](source)
    return caller.request("POST" if body else "GET", path, json=body, **options)


@pytest.mark.parametrize("kind", USES)
def test_each_caller_reaches_the_data_source_with_their_own_credentials(node, source, upstream, sign_in, kind):
    for visitor, grant in [sign_in("ann"), sign_in("ann"), sign_in("bob")]:
        assert use(visitor, source, kind).status == 200
        assert received(upstream) == {tokens_of(grant)}
    use(Person(node.url).sign_in("admin", PASSWORD), source, kind)
    use(Person(node.url), source, kind, auth=("admin", PASSWORD))
    assert not upstream.requests  # people without a token are refused


def test_a_query_over_the_live_socket_has_the_tokens_of_its_session(source, upstream, sign_in):
    visitor, grant = sign_in()
    with LiveSocket.of_person(visitor) as socket:
        socket.connect().ask("rpc", method="grafana.query", data=USES["query"](source)[1])
    assert received(upstream) == {tokens_of(grant)}


def test_a_session_reuses_its_own_results(source, upstream, sign_in):
    visitor, _ = sign_in()
    for _ in range(2):
        use(visitor, source, "panel")
    assert len(upstream.requests) == 1


def test_simultaneous_queries_of_two_users_are_not_merged(source, upstream, sign_in):
    def when_both_are_waiting(request):
        wait_until(lambda: len(upstream.requests) == 2, 10, "a request for each user")
        return prometheus(request)

    upstream.respond, callers = when_both_are_waiting, [sign_in(), sign_in()]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(lambda caller: use(caller[0], source, "panel"), callers))
    assert received(upstream) == {tokens_of(grant) for _, grant in callers}


def test_other_data_sources_get_no_tokens_and_still_share_results(node, upstream, sign_in):
    plain = source_with_header(node, upstream)
    for _ in range(2):
        use(sign_in()[0], plain, "panel")
    assert len(upstream.requests) == 1 and received(upstream) == {STORED}


def test_service_accounts_public_links_and_alert_rules_get_no_tokens(node, source, upstream, sign_in):
    visitor, _ = sign_in()
    robot = visitor.request("POST", "/api/serviceaccounts", json={"name": "robot", "role": "Editor"}).body["id"]
    key = visitor.request("POST", f"/api/serviceaccounts/{robot}/tokens", json={"name": "ci"}).body["key"]
    use(Person(node.url), source, "query", headers={"Authorization": "Bearer " + key})
    assert received(upstream) == {STORED}
    link = visitor.request("POST", f"/api/dashboards/uid/{source.uid}/public-dashboards", json={"isEnabled": True}).body["accessToken"]
    visitor.request("POST", f"/api/public/dashboards/{link}/view", json={})
    assert received(upstream) == {STORED}
    visitor.request("POST", "/api/folders", json={"uid": "rules", "title": "Rules"})
    visitor.request("PUT", "/api/v1/provisioning/folder/rules/rule-groups/all", json={"interval": 10, "rules": [draft(source)]})
    wait_until(lambda: upstream.requests, 30, "the stored rule is evaluated")
    visitor.request("DELETE", "/api/v1/provisioning/alert-rules/up")
    assert received(upstream) == {STORED}


@pytest.mark.parametrize(("kind", "settings"), [("loki", {}), ("graphite", {}), ("influxdb", {"dbName": "db"}),
                                                ("influxdb", {"version": "Flux"}),
                                                ("elasticsearch", {"index": "logs", "apiKeyAuth": True})])
def test_the_token_replaces_the_stored_credentials_of_every_type(node, upstream, sign_in, kind, settings):
    source = SourceClient(node, kind, upstream.url, basicAuth=True, basicAuthUser="stored", jsonData={"oauthPassThru": True, **settings},
                          secureJsonData={"basicAuthPassword": "stored", "token": "stored", "apiKey": "stored"})
    visitor, grant = sign_in()
    assert not use(visitor, source, "health").body.get("warnings")
    assert received(upstream) == {tokens_of(grant)}


def test_proxied_responses_cannot_be_cached(source, sign_in):
    headers = use(sign_in()[0], source, "proxy").headers
    assert headers["Cache-Control"] == "no-store" and "CDN-Cache-Control" not in headers


def test_tokens_do_not_follow_redirects(source, upstream, sign_in):
    visitor, grant = sign_in()
    with HttpMock() as elsewhere:
        upstream.respond = lambda _: (307, "", ("Location", elsewhere.url))
        for kind in USES:
            assert "Location" not in use(visitor, source, kind).headers
        assert received(upstream) == {tokens_of(grant)} and not elsewhere.requests


def test_a_query_waits_for_the_refresh_of_an_expired_token_without_a_worker(node, provider, source, upstream, sign_in):
    provider.lifetime = 1
    visitor, grant = sign_in()
    provider.lifetime = 3600
    with concurrent.futures.ThreadPoolExecutor() as pool, provider.stalled(provider.token_path):
        queries = []

        def is_waiting():
            upstream.requests.clear()
            queries.append(pool.submit(use, visitor, source, "query"))
            return concurrent.futures.wait(queries, 0.5).not_done and provider.refreshes() and not upstream.requests

        wait_until(is_waiting, 10, "a query that waits for the refresh", 0.2)
        assert node.api()("GET", "/api/user", timeout=30).status_code == 200
    assert queries[-1].result().status == 200
    assert len(grant.issued) == 2 and tokens_of(grant) in received(upstream)


def test_a_failed_refresh_does_not_fall_back_to_the_stored_credentials(provider, source, upstream, sign_in):
    provider.lifetime = 1
    visitor, _ = sign_in()
    provider.overrides[provider.token_path] = 503, "down"
    wait_until(lambda: use(visitor, source, "query").status != 200, 30, "the token to expire", 0.2)
    assert STORED not in received(upstream)


def test_a_query_that_outlasts_its_session_does_not_get_the_stored_credentials(source, upstream, sign_in):
    visitor, grant = sign_in()

    def after_signing_out(request):
        visitor.get("/logout")
        return prometheus(request)

    upstream.respond = after_signing_out
    variable = {"name": "v", "type": "query", "query": "label_values(job)", "refresh": 1}
    path, body = preview(source, targets=[{"expr": 'up{job="$v"}'}], variables=[variable])
    response = visitor.request("POST", path, json=body)
    assert received(upstream) == {tokens_of(grant)} and "session has ended" in str(response.body)


@pytest.mark.parametrize("header", ["X-WEBAUTH-USER", "x_webauth_user ", "X-Role"])
def test_auth_proxy_headers_are_refused_for_data_sources_and_test_notifications(node, upstream, sign_in, header):
    source, visitor = source_with_header(node, upstream, header), sign_in()[0]
    for kind in ("query", "panel", "proxy", "health"):
        assert "reserved for [auth.proxy]" in str(use(visitor, source, kind).body)
    webhook = {"type": "webhook", "settings": {"url": upstream.url, "headers": {header.strip(): "ann"}}}
    assert "reserved for [auth.proxy]" in send_test(node, webhook).text
    assert not upstream.requests


def test_auth_proxy_headers_are_refused_for_notifications(node, upstream):
    scenario = AlertScenario(node, upstream)
    scenario.configure({"team": [{"headers": {"X-Mail": "ann@example.org"}}]})
    scenario.call("POST", "/api/alertmanager/grafana/api/v2/alerts", [{"labels": {"alertname": "Posted"}}])
    wait_until(lambda: "reserved for [auth.proxy]" in json.dumps(scenario.call("GET", "/api/alerting/notifications")), 30,
               "a failed attempt")
    assert not upstream.requests


def test_the_header_can_be_sent_while_the_auth_proxy_is_disabled(make_node, upstream):
    source_with_header(make_node().start(), upstream, "X-WEBAUTH-USER").health()
    assert upstream.requests[0].headers["X-WEBAUTH-USER"] == "Bearer stored"
