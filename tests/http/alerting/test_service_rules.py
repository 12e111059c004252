"""What individual services require of a sender, beyond the format of a request."""
import json
import re
import ssl
import threading

import pytest

from sampledata.certificates import make_certificates
from mockservices.httpmock import HttpMock
from ports import wait_until
from mockservices.services import KEY, Services

pytestmark = pytest.mark.only_on("sqlite")
LONG_URL = "https://example.org/" + "x" * 400


@pytest.fixture(scope="module")
def server():
    with Services() as one:
        yield one


@pytest.fixture
def services(server):
    server.calls.clear()
    server.responses.clear()
    return server


def send_test(node, integration, **alert):
    body = {"alert": alert, "receivers": [{"name": "tried", "grafana_managed_receiver_configs": [integration]}]}
    response = node.api()("POST", "/api/alertmanager/grafana/config/api/v1/receivers/test", json=body)
    return response.json()["receivers"][0]["grafana_managed_receiver_configs"][0]


def sent(node, services, kind, **settings):
    result = send_test(node, services.integration(kind, "tried", **settings))
    assert result["status"] == "ok", result
    return services.calls["tried"][-1]


def test_the_default_message_starts_with_the_summary(node, services):
    text = send_test(node, services.integration("pushover", "tried"), annotations={"summary": "Disk is full"})["message"]
    assert text.startswith("Disk is full\n\n**Firing**\n\nValue: B=22, C=1\nLabels:\n - alertname = TestAlert\n")


def test_teams_gets_empty_lines_except_within_lists(node, services):
    text = sent(node, services, "teams").body["attachments"][0]["content"]["body"][1]["text"]
    assert not re.search(r"[^\n]\n\w", text) and "TestAlert\n - " in text and "\n\nAcknowledge or silence:" in text


@pytest.mark.parametrize("path, reply, status", [
    ("/webhookb2/a/IncomingWebhook/b", (200, "1"), "ok"), ("/webhookb2/a/IncomingWebhook/b", (200, ""), "failed"),
    ("/workflows/a", (202, ""), "ok")])
def test_a_teams_connector_must_confirm_and_causes_a_warning(node, services, path, reply, status):
    services.responses["tried", 0] = reply
    result = send_test(node, services.integration("teams", "tried", url=services.url("teams", "tried") + path))
    assert (result["status"], "Workflows" in str(result.get("warnings"))) == (status, "webhookb2" in path)


def test_discord_is_asked_to_confirm_and_gets_only_links_that_it_accepts(node, services):
    call = sent(node, services, "discord", url=services.url("discord", "tried") + "/a?wait=false&thread_id=7", avatar_url="http://intranet/a")
    assert call.path == "/a?thread_id=7&wait=true" and "avatar_url" not in call.body
    assert sent(node, services, "discord", avatar_url=LONG_URL).body["avatar_url"] == LONG_URL


def test_sensu_gets_names_that_it_accepts_and_that_stay_different(node, services):
    written = "disk.1", "High CPU", "磁盘", "内存"
    names = [sent(node, services, "sensugo", check=name).body["check"]["metadata"]["name"] for name in written]
    assert names[0] == "disk.1" and len(set(names)) == 4 and all(re.fullmatch(r"[\w.:-]+", name, re.ASCII) for name in names)


def test_rocket_chat_gets_no_link_or_field_that_it_refuses(node, services):
    buttons = [{"text": "Runbook", "url": "wiki/db"}, {"text": "Graph", "url": LONG_URL}]
    call = sent(node, services, "rocketchat", image_url="a.png", fields=[{"title": "", "value": "1"}], actions=buttons)
    [attachment] = call.body["attachments"]
    assert not {"image_url", "fields"} & set(attachment) and [each["text"] for each in attachment["actions"]] == ["Graph"]


def test_an_urgent_message_is_sent_without_repetition_if_mattermost_refuses_that(make_node, services):
    services.responses["urgent", 0] = 500, {"id": "api.post.post_priority.min_recipients_persistent_notification_post.request_error"}
    priority = {"priority": "urgent", "persistent_notifications": True}
    api, integration = make_node().start().api(), services.integration("mattermost", "urgent", priority=priority)
    api("POST", "/api/v1/provisioning/contact-points", json={"name": "urgent", **integration}).raise_for_status()
    api("PUT", "/api/v1/provisioning/policies", json={"receiver": "urgent", "group_wait": "0s"}).raise_for_status()
    api("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "A"}}]).raise_for_status()
    assert [call.body["priority"] for call in services.wait_for("urgent", 2)] == [priority, {"priority": "urgent"}]


@pytest.mark.parametrize("mode, line", [("HTML", f'<a href="{LONG_URL}">graph</a>'), ("MarkdownV2", f"[graph]({LONG_URL})")], ids=len)
def test_telegram_counts_only_visible_text(node, services, mode, line):
    body = sent(node, services, "telegram", parse_mode=mode, message=line * 15).body
    assert (body["text"], body["parse_mode"]) == (line * 15, mode)


def test_truncated_telegram_html_keeps_its_markup(node, services):
    assert sent(node, services, "telegram", message=f"<b>{'&lt;🔥' * 2000}</b>").body["text"] == f"<b>{'&lt;🔥' * 1365}…</b>"


def test_a_migrated_telegram_group_is_notified(node, services):
    for call in 0, 2:
        services.responses["moved", call] = 400, {"ok": False, "error_code": 400, "parameters": {"migrate_to_chat_id": -1001234567890}}
    integration = services.integration("telegram", "moved")
    assert "change the chat ID to -1001234567890" in send_test(node, integration)["warnings"][0]
    api = node.api()
    api("POST", "/api/v1/provisioning/contact-points", json={"name": "moved", **integration}).raise_for_status()
    api("PUT", "/api/v1/provisioning/policies", json={"receiver": "moved", "group_wait": "0s"}).raise_for_status()
    api("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "A"}}]).raise_for_status()
    assert [call.body["chat_id"] for call in services.wait_for("moved", 4)] == ["-100123", "-1001234567890"] * 2


@pytest.mark.parametrize("alert, reply, status, words", [
    ({}, (200, {"data": {"isSuccess": True, "status": "Created alert"}}), "ok", ""),
    ({}, (200, {"data": {"isSuccess": False, "status": f"Message can not be empty {KEY}"}}), "failed", "Message can not be empty"),
    ({"status": "resolved"}, (200, {"data": {"isSuccess": False, "status": "Alert does not exist"}}), "ok", ""),
    ({}, (403, {}), "ok", "did not confirm")])
def test_the_outcome_of_an_opsgenie_request_is_checked(node, alert, reply, status, words):
    replies = iter([(202, {"requestId": "r1"}), (404, {}, ("X-Opsgenie-Errortype", "RequestNotProcessed")), reply])
    with HttpMock(lambda _: next(replies)) as mock:
        result = send_test(node, {"type": "opsgenie", "settings": {"apiKey": KEY, "apiUrl": mock.url}}, **alert)
    assert result["status"] == status and words in str(result) and KEY not in str(result)
    polls = [(each.method, each.target, each.headers["Authorization"]) for each in mock.requests[1:]]
    assert polls == [("GET", "/v2/alerts/requests/r1", f"GenieKey {KEY}")] * 2


@pytest.mark.parametrize("timeout, has_token, error", [
    ("", False, "The receiver did not respond within 5 s"), ("1s", True, "The OAuth2 server did not respond within 1 s")])
def test_timeouts_can_be_set(make_node, timeout, has_token, error):
    node = make_node(**{"unified_alerting.notification_timeout": "5s"}).start()
    ended = threading.Event()
    with HttpMock(lambda _: (200, ended.wait(30))) as mock:
        oauth2 = {"token_url": mock.url, "client_id": "a", "client_secret": "b"} if has_token else {}
        result = send_test(node, {"type": "webhook", "settings": {"url": mock.url, "timeout": timeout, "http_config": {"oauth2": oauth2}}})
        ended.set()
    assert error in result["error"]


def test_imported_receivers_inherit_tls_settings_and_report_what_they_drop(make_node, tmp_path):
    make_certificates(tmp_path)
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=tmp_path / "ca.pem")
    context.load_cert_chain(tmp_path / "server.pem", tmp_path / "server.key")
    context.verify_mode = ssl.CERT_REQUIRED
    mock = HttpMock()
    mock.socket, url = context.wrap_socket(mock.socket, server_side=True), mock.url.replace("http:", "https:")
    tls = {name: (tmp_path / file).read_text() for name, file in (("ca", "ca.pem"), ("cert", "server.pem"), ("key", "server.key"))}
    kinds = {"webhook": {"url": url}, "slack": {"api_url": url}, "discord": {"webhook_url": url}, "msteams": {"webhook_url": url},
             "pagerduty": {"url": url, "routing_key": KEY}, "opsgenie": {"api_url": url, "api_key": KEY},
             "telegram": {"api_url": url, "bot_token": KEY, "chat_id": 1},
             "victorops": {"api_url": url, "api_key": KEY, "routing_key": "r"}}
    config = {"global": {"http_config": {"tls_config": tls, "bearer_token": KEY}}, "route": {"receiver": "all", "group_wait": "0s"},
              "receivers": [{"name": "all", **{f"{kind}_configs": [each] for kind, each in kinds.items()}}]}
    with mock:
        api = make_node().start().api()
        report = api("POST", "/api/alerting/import", json={"files": [{"name": "alertmanager.yml", "content": json.dumps(config)}]}).text
        assert set(re.findall(r"no effect on (\w+)_configs", report)) == kinds.keys() - {"webhook"} and "tls_config" not in report
        api("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "A"}}]).raise_for_status()
        wait_until(lambda: len(mock.requests) == len(kinds), 30, "all receivers are notified")


def test_rocket_chat_gets_no_overlong_text_and_no_field_without_a_value(node, services):
    fields = [{"title": "Team", "value": "{{ .CommonLabels.team }}"}, {"title": "Name", "value": "{{ .CommonLabels.alertname }}"}]
    [attachment] = sent(node, services, "rocketchat", text="长" * 6000, fields=fields).body["attachments"]
    assert ([each["title"] for each in attachment["fields"]], attachment["text"][-1]) == (["Name"], "…")


def test_optional_fields_can_be_left_out(node, services):
    body = sent(node, services, "pagerduty", component=" ", client="{{ .CommonLabels.team }}", source='{{ "" }}').body
    assert "component" not in body["payload"] and "client" not in body and body["payload"]["source"] and body["payload"]["group"]


def test_the_names_of_sns_attributes_are_templates(node, services):
    body = sent(node, services, "sns", attributes={"{{ .CommonLabels.severity }}": "yes"}).body
    assert body["MessageAttributes.entry.1.Name"] == "critical"


def test_an_sns_attribute_has_a_reserved_prefix_only_if_it_is_one_of_sns(node, services):
    body = sent(node, services, "sns", attributes={"aws.region": "a", "Amazon.id": "b", "AWS.SNS.SMS.SenderID": "c"}).body
    assert {value for key, value in body.items() if key.endswith(".Name")} == {"aws_region", "Amazon_id", "AWS.SNS.SMS.SenderID"}
