"""How contact points send their requests, and who may see or change their settings. Only the mock proxy serves `.invalid` host names."""
import base64
import json
import urllib.parse
import uuid

import pytest
from mockservices.httpmock import HttpMock
from ports import free_port, wait_until

pytestmark = pytest.mark.once_on("sqlite")

POINTS = "/api/v1/provisioning/contact-points"
CONFIG = "/api/alertmanager/grafana/config/api/v1/alerts"
RECEIVERS = "/api/alertmanager/grafana/config/api/v1/receivers"
INTEGRATIONS = "grafana_managed_receiver_configs"


@pytest.fixture(scope="module")
def proxy():
    with HttpMock(lambda request: (403, "") if request.method == "CONNECT" else (200, "ok")) as one:
        yield one


@pytest.fixture(scope="module")
def node(module_node, proxy):
    url = proxy.url.replace("://", "://node:proxy-word@")
    return module_node(environment={"HTTP_PROXY": url, "HTTPS_PROXY": url, "NO_PROXY": "other.invalid"})


@pytest.fixture(scope="module")
def users(node):
    """Users by organisation role. None of them is a server administrator."""
    for role in "Viewer", "Editor", "Admin":
        created = node.api()("POST", "/api/admin/users", json={"login": f"an-{role}", "password": "a-password"}).json()
        assert node.api()("PATCH", f"/api/org/users/{created['id']}", json={"role": role}).ok
    return {role: node.api(f"an-{role}", "a-password") for role in ("Viewer", "Editor", "Admin")}


def send_test(api, integration, **labels):
    body = {"alert": {"labels": labels}, "receivers": [{"name": "tried", INTEGRATIONS: [integration]}]}
    return api("POST", f"{RECEIVERS}/test", json=body).json()["receivers"][0][INTEGRATIONS][0]


def webhook(url, **settings):
    return {"type": "webhook", "settings": {"url": url, **settings}}


def saved(node, integration, is_provisioned=False):
    name = uuid.uuid4().hex
    response = node.api()("POST", POINTS, json={"name": name, "uid": name, **integration},
                          headers={} if is_provisioned else {"X-Disable-Provenance": "true"})
    assert response.status_code == 202, response.text
    return response.json()


def integration_in(config, name):
    return next(each for each in config["alertmanager_config"]["receivers"] if each["name"] == name)[INTEGRATIONS][0]


def edit(api, name, **settings):
    config = api("GET", CONFIG).json()
    integration_in(config, name)["settings"].update(settings)
    return api("POST", CONFIG, json=config)


def exported(node, name, decrypt):
    file = node.api()("GET", f"{POINTS}/export?format=json&name={name}&decrypt={decrypt}").json()
    return file["contactPoints"][0]["receivers"][0]["settings"]


def route_to(node, name):
    route = {"receiver": name, "group_by": ["team"], "group_wait": "0s", "object_matchers": [["alertname", "=", name]]}
    tree = {"receiver": "grafana-default-email", "routes": [route]}
    assert node.api()("PUT", "/api/v1/provisioning/policies", json=tree, headers={"X-Disable-Provenance": "true"}).ok


def fire(node, name, team):
    assert node.api()("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": name, "team": team}}]).ok


def basic(credentials):
    return "Basic " + base64.b64encode(credentials.encode()).decode()


def test_the_proxy_of_the_environment_is_used_but_not_for_loopback(node, proxy):
    assert send_test(node.api(), webhook("http://hook.invalid/in"))["status"] == "ok"
    assert (proxy.requests[-1].target, proxy.requests[-1].headers["Proxy-Authorization"]) == ("http://hook.invalid/in",
                                                                                              basic("node:proxy-word"))
    assert "403" in send_test(node.api(), webhook("https://hook.invalid/in"))["error"]
    assert (proxy.requests[-1].method, proxy.requests[-1].target) == ("CONNECT", "hook.invalid:443")
    with HttpMock() as near:
        assert send_test(node.api(), webhook(near.url))["status"] == "ok" and len(near.requests) == 1
    log = (node.folder / "node.log").read_text()
    assert "use a proxy" in log and "proxy-word" not in log


def test_only_administrators_set_the_proxy_of_a_contact_point(node, users):
    with HttpMock() as own:
        config = {"proxy_url": own.url.replace("://", "://own:own-word@"), "proxy_connect_header": {"X-Site": "eu"}}
        hook = webhook("http://hook.invalid/in", http_config=config)
        assert "only administrators" in send_test(users["Editor"], hook)["error"] and not own.requests
        name = saved(node, hook)["name"]
        shown = users["Editor"]("GET", CONFIG)
        assert "own-word" not in shown.text and send_test(users["Editor"], integration_in(shown.json(), name))["status"] == "ok"
        assert (own.requests[0].headers["Proxy-Authorization"], own.requests[0].headers["X-Site"]) == (basic("own:own-word"), "eu")
    assert edit(users["Editor"], name, title="new").status_code == 202
    assert exported(node, name, "true")["http_config"] == config
    assert edit(users["Editor"], name, http_config={"proxy_url": "http://127.0.0.1:9"}).status_code == 403


def test_a_webhook_gets_a_token_and_renews_one_that_is_revoked(node):
    def grant(request):  # accepts the credentials only in the form body
        is_known = dict(urllib.parse.parse_qsl(request.body)).get("client_secret") == "a&b"
        return (200, {"access_token": f"token-{len(tokens.requests)}", "expires_in": "600"}) if is_known else (401,
                                                                                                               {"error": "invalid_client"})

    with HttpMock(grant) as tokens, HttpMock(lambda _: (401, "") if len(hook.requests) == 3 else (200, "")) as hook:
        oauth2 = {"client_id": "me", "client_secret": "a&b", "token_url": tokens.url, "scopes": ["a", "b"],
                  "endpoint_params": {"audience": "x"}}
        name = saved(node, webhook(hook.url + "/{{ .CommonLabels.team }}", http_config={"oauth2": oauth2}))["name"]
        route_to(node, name)
        for team, count in ("db", 1), ("web", 2), ("ops", 4):
            fire(node, name, team)
            wait_until(lambda count=count: len(hook.requests) >= count, 20, f"{count} requests")
        assert [(each.target, each.headers["Authorization"]) for each in hook.requests] == [
            ("/db", "Bearer token-2"), ("/web", "Bearer token-2"), ("/ops", "Bearer token-2"), ("/ops", "Bearer token-4")]
        assert tokens.requests[0].headers["Authorization"] == basic("me:a%26b")
        assert tokens.requests[0].body == "grant_type=client_credentials&scope=a%20b&audience=x"
        refused = send_test(node.api(), webhook(hook.url, http_config={"oauth2": oauth2 | {"client_secret": "wrong"}}))
        assert refused["error"].endswith("status 401 without an access token: invalid_client") and len(hook.requests) == 4


def test_stored_secrets_are_not_sent_to_another_token_url_proxy_or_host(node, users):
    oauth2 = {"client_id": "me", "client_secret": "client-word", "token_url": "http://127.0.0.1:9/token"}
    stored = saved(node, webhook("http://127.0.0.1:9/in", http_config={"oauth2": oauth2}))
    kept = stored["settings"]["http_config"]["oauth2"]
    assert kept["client_secret"] == "[REDACTED]" and "client-word" not in users["Editor"]("GET", CONFIG).text
    with HttpMock() as other:
        for config in ({"oauth2": kept | {"token_url": other.url}}, {"oauth2": kept, "proxy_url": other.url},
                       {"oauth2": kept | {"proxy_config": {"proxy_url": other.url}}}):
            assert "URL changed" in send_test(node.api(), stored | webhook("http://127.0.0.1:9/in", http_config=config))["error"]
            assert edit(node.api(), stored["name"], http_config=config).status_code == 400
        assert edit(users["Editor"], stored["name"], http_config={"oauth2": kept | {"token_url": other.url}}).status_code == 400
        for url in "{{ .CommonLabels.to }}", "http://{{ .CommonLabels.to }}/in", "http://127.0.0.1{{ .CommonLabels.to }}":
            for integration in webhook(url, password="a-word"), webhook(url + "?token=a-word"), {"type": "discord",
                                                                                                 "settings": {"url": url}}:
                assert "expected a fixed host" in send_test(node.api(), integration, to=other.url)["error"]
        assert not other.requests
        assert send_test(node.api(), webhook("{{ .CommonLabels.to }}"), to=other.url)["status"] == "ok" and len(other.requests) == 1


@pytest.mark.parametrize("status, method", [(301, "GET"), (302, "GET"), (303, "GET"), (307, "POST"), (308, "POST")])
def test_redirects_are_followed_and_credentials_stay_at_their_origin(node, status, method):
    with HttpMock() as far, HttpMock(lambda request: (status, "", ("Location", "/next" if request.target == "/in" else far.url))) as near:
        hook = webhook(near.url + "/in", username="ada", password="a-word", headers={"X-Team": "db"}, hmacConfig={"secret": "a-key"})
        assert send_test(node.api(), hook)["status"] == "ok"
    [first, second], [third] = near.requests, far.requests
    assert (second.headers["Authorization"], second.headers["X-Team"]) == (basic("ada:a-word"), "db")
    assert not {"Authorization", "X-Team", "X-Grafana-Alerting-Signature"} & set(third.headers)
    assert (third.method, third.body) == (method, first.body if method == "POST" else "")


def test_a_key_in_the_body_is_not_redirected_to_another_origin(node):
    with HttpMock() as far, HttpMock(lambda _: (307, "", ("Location", far.url))) as near:
        assert "307" in send_test(node.api(), {"type": "pagerduty", "settings": {"url": near.url, "integrationKey": "a-key"}})["error"]
    assert not far.requests


def test_credentials_in_urls_are_shown_only_with_the_edit_permission(node, users):
    url, shown = "http://bot:canary@127.0.0.1:9/in?team=db&token=canary", "http://127.0.0.1:9/[REDACTED]"
    stored = saved(node, webhook(url))
    name = stored["name"]
    assert stored["settings"]["url"] == node.api()("GET", f"{POINTS}?name={name}").json()[0]["settings"]["url"] == url
    assert [integration_in(users[role]("GET", CONFIG).json(), name)["settings"]["url"] for role in ("Editor", "Viewer")] == [url, shown]
    assert exported(node, name, "false")["url"] == shown
    source = {"name": name, "type": "prometheus", "access": "proxy", "url": url, "jsonData": {"customQueryParameters": "api_key=canary"}}
    assert node.api()("POST", "/api/datasources", json=source).ok
    for path in "/api/audit", "/api/alertmanager/grafana/api/v2/status":
        assert "canary" not in node.api()("GET", path).text
    assert edit(users["Editor"], name, url=shown, title="new").status_code == 202 and exported(node, name, "true")["url"] == url
    assert edit(users["Editor"], name, url=shown.replace(":9", ":10")).status_code == 400
    with HttpMock(lambda request: (400, f"no such path: {request.target}")) as echo:
        assert "canary" not in send_test(node.api(), {"type": "teams", "settings": {"url": echo.url + "/canary?sig=canary"}})["error"]


@pytest.mark.parametrize("kind, settings", [("oncall", {"url": "http://127.0.0.1:9/integrations/v1/hidden-key/"}),
                                            ("mqtt", {"brokerUrl": "me:hidden-key@127.0.0.1:9", "topic": "t"})])
def test_viewers_see_no_key_in_a_path_or_in_an_address_without_a_scheme(node, users, kind, settings):
    name = saved(node, {"type": kind, "settings": settings})["name"]
    assert ["hidden-key" in str(integration_in(users[role]("GET", CONFIG).json(), name)) for role in ("Editor", "Viewer")] == [True, False]


def test_redacted_values_keep_the_stored_ones_and_are_refused_without_them(node):
    settings = {"url": "http://127.0.0.1:9/key?token=key", "headers": {"X-Gotify": "key", "X-Team": "db"}}
    name = saved(node, {"type": "webhook", "settings": settings})["name"]
    shown = exported(node, name, "false")
    assert shown == {"url": "http://127.0.0.1:9/[REDACTED]", "headers": {"X-Gotify": "[REDACTED]", "X-Team": "[REDACTED]"}}
    as_earlier_releases_redacted = {"url": "http://127.0.0.1:9/key?token=[REDACTED]", "headers": {"X-Gotify": "[REDACTED]", "X-Team": "db"}}
    for sent in shown, as_earlier_releases_redacted:
        assert node.api()("PUT", f"{POINTS}/{name}", json={"name": name, "type": "webhook", "settings": sent}).status_code == 202
        assert exported(node, name, "true") == settings
    refused = node.api()("POST", POINTS, json={"name": "new", "type": "webhook", "settings": shown})
    assert refused.status_code == 400 and "replace [REDACTED]" in refused.text


@pytest.mark.parametrize("url, status", [("http://127.0.0.1:9/other", 202), ("http://127.0.0.1:10/", 400)])
def test_a_form_keeps_a_secret_only_on_the_same_host(node, url, status):
    name = saved(node, webhook("http://127.0.0.1:9/", username="bot", password="a-password"))["name"]
    config = node.api()("GET", CONFIG).json()
    integration_in(config, name).update(edited=True, settings={"url": url, "username": "bot"})
    assert node.api()("POST", CONFIG, json=config).status_code == status


def test_only_server_administrators_see_the_body_of_an_error(node, users):
    with HttpMock(lambda _: (400, "an internal page")) as service:
        errors = [send_test(api, webhook(service.url))["error"] for api in (users["Admin"], node.api())]
    assert errors == ["the receiver returned 400", "the receiver returned 400: an internal page"]


@pytest.mark.parametrize("settings, count", [({"resolve_timeout": "5m"}, 0), ({"smtp_from": "ops@example.org"}, 1)])
def test_global_settings_without_effect_cause_a_warning(node, settings, count):
    path = "/api/alertmanager/grafana/config/api/v1/alerts"
    config = node.api()("GET", path).json()
    config["alertmanager_config"]["global"] = settings
    warnings = node.api()("POST", path, json=config).json().get("warnings", [])
    assert sum("only resolve_timeout has an effect" in each for each in warnings) == count


def test_unused_members_of_lists_cause_a_warning(node):
    settings = {"url": "http://127.0.0.1:9", "fields": [{"title": "a", "vaule": "b"}], "actions": ["open"]}
    actions, fields = saved(node, {"type": "slack", "settings": settings})["warnings"]
    assert "expected a list of objects" in actions and "fields[].vaule" in fields


def test_an_editor_neither_sees_nor_loses_the_hidden_settings_of_a_provisioned_contact_point(node, users):
    settings = {"url": "http://127.0.0.1:9/?token=provided", "extra": "provided"}
    name = saved(node, {"type": "webhook", "settings": settings}, is_provisioned=True)["name"]
    assert "provided" not in users["Editor"]("GET", CONFIG).text
    assert edit(users["Editor"], name).status_code == 202 and exported(node, name, "true") == settings


def test_unknown_settings_and_unsupported_types_are_stored_with_a_warning(node, users):
    with HttpMock() as hook:
        odd = webhook(hook.url, colour="odd-value", hmacConfig={"algorithm": "odd-value"})
        stored = saved(node, odd)
        assert [each.split('"')[1] for each in stored["warnings"]] == ["colour", "hmacConfig.algorithm"]
        assert send_test(node.api(), odd)["warnings"] == stored["warnings"]
    assert integration_in(users["Editor"]("GET", CONFIG).json(), stored["name"])["warnings"] == stored["warnings"]
    assert "odd-value" not in users["Viewer"]("GET", CONFIG).text
    sns = saved(node, {"type": "sns", "settings": {"topic_arn": "a", "sigv4": {"secret_key": "a-key"}}})
    assert "cannot send: sigv4.access_key" in sns["warnings"][0] and sns["settings"]["sigv4"] == {"secret_key": "[REDACTED]"}
    assert node.api()("POST", POINTS, json={"name": "typo", "type": "slak", "settings": {}}).status_code == 400
    file = {"apiVersion": 1, "contactPoints": [{"name": "future", "receivers": [{"uid": "future", "type": "hologram", "settings": {}}]}]}
    report = node.api()("POST", "/api/alerting/import", json={"files": [{"name": "a.json", "content": json.dumps(file)}]}).json()
    assert report["contactPoints"] == 1 and "send no notifications" in report["files"][0]["notes"][0]["text"]
    assert edit(users["Editor"], "future").status_code == 202


def test_only_server_administrators_see_why_a_connection_failed(node, users):
    closed = f"http://127.0.0.1:{free_port()}"
    name = saved(node, webhook(closed))["name"]
    route_to(node, name)
    fire(node, name, "db")
    assert node.api()("POST", "/api/datasources",
                      json={"name": "down", "uid": "down", "type": "prometheus", "access": "proxy", "url": closed}).ok
    query = {"refId": "A", "datasource": {"uid": "down"}, "expr": "up"}
    dashboard = {"uid": "down", "title": "down", "panels": [{"id": 1, "type": "stat", "datasource": {"uid": "down"}, "targets": [query]}]}
    assert node.api()("POST", "/api/dashboards/db", json={"dashboard": dashboard}).ok
    log = f"/api/alerting/notifications?integration={name}"
    wait_until(lambda: "reached" in node.api()("GET", log).text, 20, "an attempt has failed")
    nkey = node.api()("GET", log).json()["notifications"][0]["nkey"]
    for method, path, body in [
            ("GET", log, None), ("GET", f"/api/alerting/notifications/{nkey}", None), ("GET", RECEIVERS, None),
            ("POST", f"{RECEIVERS}/test", {"receivers": [{"name": "a", INTEGRATIONS: [webhook(closed)]}]}),
            ("GET", f"/api/alerting/integrations/{name}/connectivity", None),
            ("GET", "/api/datasources/uid/down/health", None), ("GET", "/api/datasources/uid/down/health/nodes", None),
            ("GET", "/api/datasources/proxy/uid/down/api/v1/labels", None),
            ("POST", "/api/ds/query", {"from": "now-1h", "to": "now", "queries": [query]}), ("POST", "/api/dashboards/uid/down/view", {})]:
        assert "connection refused" in node.api()(method, path, json=body).text, path
        general = users["Admin"](method, path, json=body).text
        assert "could not be reached" in general and "connection refused" not in general, path
    assert send_test(node.api(), webhook(node.url))["error"] == "The receiver could not be reached"
