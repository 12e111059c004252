"""Each integration follows the API contract of its service, from the firing notification to the resolved one."""
import hmac
import json

import pytest
from mockservices.mailbox import Mailbox, html_of, text_of
from ports import wait_until
from mockservices.services import KEY, SERVICES, Services

pytestmark = pytest.mark.once_on("sqlite")

POINTS, NOTIFICATION_LOG, CHOICE = "/api/v1/provisioning/contact-points", "/api/alerting/notifications", "/api/v1/ngalert/admin_config"
ALERTMANAGER = "prometheus-alertmanager"
MARKUP = "<!channel> <b>a & b_ [x](y) @everyone"
LOOP = "{{ range 1000000000 }}{{ end }}"
# By name: a service, and its response that means "retry after three seconds".
BUSY = {
    "seconds": ("slack", (429, {"ok": False, "error": "ratelimited"}, ("Retry-After", "3"))),
    "date": ("webhook", (503, "", ("Date", "Sun, 05 May 2024 10:00:00 GMT"), ("Retry-After", "Sun, 05 May 2024 10:00:03 GMT"))),
    "body": ("discord", (429, {"retry_after": 3.0})),
    "parameters": ("telegram", (429, {"ok": False, "parameters": {"retry_after": 3}})),
}


class DeferringMailbox(Mailbox):
    """Defers late@example.org once."""
    has_deferred = False

    async def handle_RCPT(self, _server, _session, envelope, address, _options):  # noqa: N802, the library's name
        if address == "late@example.org" and not self.has_deferred:
            self.has_deferred = True
            return "451 later"
        envelope.rcpt_tos.append(address)
        return "250 OK"


@pytest.fixture(scope="module")
def services():
    with Services() as one:
        yield one


@pytest.fixture(scope="module")
def mailbox():
    with DeferringMailbox() as one:
        yield one


@pytest.fixture(scope="module")
def node(module_node, mailbox):
    return module_node(**mailbox.settings())


def request(node, method, path, body=None):
    response = node.api()(method, path, json=body)
    assert response.ok, f"{path}: {response.text}"
    return response.json()


def states(node, uid):
    return [each["state"] for each in request(node, "GET", f"{NOTIFICATION_LOG}?integration={uid}")["notifications"]]


def send_test(node, integration, **alert):
    body = {"alert": alert, "receivers": [{"name": "tried", "grafana_managed_receiver_configs": [integration]}]}
    return node.api()("POST", "/api/alertmanager/grafana/config/api/v1/receivers/test", json=body)


def sent(node, services, kind, alert=None, **settings):
    """The request that the service receives for a test notification."""
    response = send_test(node, services.integration(kind, "tried", **settings), **alert or {})
    assert response.status_code == 200, response.text
    return services.calls["tried"][-1]


def set_firing(node, fires):
    step = {"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": str(int(fires))}}
    rule = {"uid": "load", "title": "Load", "condition": "A", "for": "0s", "noDataState": "OK", "execErrState": "Error", "data": [step]}
    request(node, "PUT", "/api/v1/provisioning/folder/alerts/rule-groups/load", {"interval": 10, "rules": [rule]})


@pytest.fixture(scope="module")
def incident(node, services):
    """The calls by integration, after an alert has fired, the node has restarted, and the alert has resolved."""
    integrations = [services.integration(kind, kind) for kind in SERVICES] + [
        *(services.integration(kind, name) for name, (kind, _) in BUSY.items()),
        *(services.integration("slack", name, editInPlace=True) for name in ("edited", "deleted")),
        services.integration("slack", "thread", replyInThread=True),
        services.integration("telegram", "markup", message="<b>{{ .Status }}"),
        services.integration("opsgenie", "open", autoClose=False),
        {"uid": "each", "type": "email", "settings": {"addresses": "early@example.org; late@example.org", "singleEmail": False}}]
    services.responses.update({(name, 0): response for name, (_, response) in BUSY.items()})
    services.responses["deleted", 1] = 200, {"ok": False, "error": "message_not_found"}
    for each in integrations:
        request(node, "POST", POINTS, {"name": "all", **each})
    request(node, "PUT", "/api/v1/provisioning/policies", {"receiver": "all", "group_wait": "1s", "group_interval": "5s"})
    request(node, "POST", "/api/folders", {"uid": "alerts", "title": "alerts"})
    request(node, "POST", "/api/datasources", {"name": "outside", "type": "alertmanager", "access": "proxy",
                                               "url": services.url(ALERTMANAGER, "source"),
                                               "jsonData": {"handleGrafanaManagedAlerts": True}})

    def wait_for_messages(count):
        def are_sent():
            return len(request(node, "GET", f"{NOTIFICATION_LOG}?rule=load&state=sent&limit=100")["notifications"]) == count
        wait_until(are_sent, 60, f"{count} messages are sent", 0.2)

    set_firing(node, True)
    wait_for_messages(len(integrations))
    node.stop()
    node.start()
    services.wait_for(ALERTMANAGER, 2)
    set_firing(node, False)
    wait_for_messages(2 * len(integrations))
    return services.calls


@pytest.mark.on_each_database
@pytest.mark.parametrize("kind, read, expected", [
    ("webhook", lambda body: body["title"], ["[FIRING:1] (Load alerts)", "[RULE CHANGED] (Load alerts)"]),
    ("slack", lambda body: body["attachments"][0]["color"], ["#D63232", "#36a64f"]),
    ("discord", lambda body: body["embeds"][0]["color"], [0xD63232, 0x36A64F]),
    ("teams", lambda body: body["attachments"][0]["content"]["body"][0]["color"], ["attention", "good"]),
    ("pagerduty", lambda body: body["event_action"], ["trigger", "resolve"]),
    ("victorops", lambda body: body["message_type"], ["CRITICAL", "RECOVERY"]),
    ("telegram", lambda body: body["text"].splitlines()[0], ["**Firing**", "**Rule changed**"]),
    ("pushover", lambda body: body["title"].split(" (")[0], ["[FIRING:1]", "[RULE CHANGED]"]),
    ("googlechat", lambda body: body["fallbackText"].split(" (")[0], ["[FIRING:1]", "[RULE CHANGED]"]),
    ("oncall", lambda body: body["state"], ["alerting", "ok"]),
    ("incidentio", lambda body: body["status"], ["firing", "resolved"]),
    ("webex", lambda body: "**Rule changed**" in body["markdown"], [False, True]),
    ("mattermost", lambda body: body["attachments"][0]["color"], ["danger", "good"]),
    ("rocketchat", lambda body: body["attachments"][0]["color"], ["red", "green"]),
    ("sns", lambda body: body["Subject"].split(" (")[0], ["[FIRING:1]", "[RULE CHANGED]"]),
    ("dingding", lambda body: body["link"]["title"].split(" (")[0], ["[FIRING:1]", "[RULE CHANGED]"]),
    ("wecom", lambda body: "[RULE CHANGED]" in body["markdown"]["content"], [False, True]),
    ("wechat", lambda body: body and "**Rule changed**" in body["text"]["content"], [None, False, None, True]),  # a token for each process
    ("kafka", lambda body: body["records"][0]["value"]["alert_state"], ["alerting", "ok"]),
    ("sensugo", lambda body: body["check"]["status"], [2, 0]),
    ("threema", lambda body: body["text"].split(" (")[0].split(" ", 1)[1], ["[FIRING:1]", "[RULE CHANGED]"]),
])
def test_each_service_gets_one_firing_and_one_resolved_notification(incident, kind, read, expected):
    """An edit of its rule ends the alert. The texts say so, and the fields that a service acts on say "resolved"."""
    assert [read(call.body) for call in incident[kind]] == expected


def test_pagers_close_the_incidents_that_they_opened(incident):
    for kind, key in ("pagerduty", "dedup_key"), ("victorops", "entity_id"):
        assert len({call.body[key] for call in incident[kind]}) == 1
    opened, closed = incident["opsgenie"]
    assert f"/{opened.body['alias']}/close" in closed.path
    assert len(incident["open"]) == 1


@pytest.mark.parametrize("name", BUSY)
def test_a_rate_limited_service_is_not_retried_before_the_requested_time(incident, name):
    refused, taken, _ = incident[name]
    assert taken.at - refused.at >= 3 and taken.raw == refused.raw


def test_a_slack_message_is_edited_by_another_process_or_posted_again(incident):
    posted, edited = incident["edited"]
    assert (edited.path, edited.body["ts"]) == ("/chat.update", str(posted.at))
    assert [call.path for call in incident["deleted"]] == ["/chat.postMessage", "/chat.update", "/chat.postMessage"]


def test_another_process_replies_in_the_slack_thread(incident):
    posted, reply = incident["thread"]
    assert (reply.path, reply.body["channel"], reply.body["thread_ts"]) == ("/chat.postMessage", "C1", str(posted.at))


@pytest.mark.parametrize("kind, body", [
    ("dingding", {"errcode": 310000, "errmsg": "refused"}), ("wecom", {"errcode": 93000, "errmsg": "refused"}),
    ("wechat", {"errcode": 40013, "errmsg": "refused"}), ("rocketchat", {"success": False, "error": "refused"}),
    ("kafka", {"offsets": [{"error_code": 1, "error": "refused"}]}), ("sns", "<Code>Denied</Code><Message>refused</Message>"),
    *((kind, {"error": "refused"}) for kind in ("oncall", "incidentio", "webex", "mattermost", "sensugo", "threema"))])
def test_an_error_inside_status_200_is_a_failure(node, services, kind, body):
    services.responses[f"{kind}-200", 0] = 200, body
    [result] = send_test(node, services.integration(kind, f"{kind}-200")).json()["receivers"][0]["grafana_managed_receiver_configs"]
    assert result["status"] == "failed" and "refused" in result["error"] and KEY not in result["error"]


def test_markup_that_telegram_rejects_arrives_as_plain_text(incident):
    assert [(call.body["text"], call.body.get("parse_mode"))
            for call in incident["markup"][:2]] == [("<b>firing", "HTML"), ("firing", None)]


def test_a_deferred_address_causes_no_duplicate_for_the_others(incident, mailbox):
    assert [each.receivers for each in mailbox.messages if "Load" in each["Subject"]] == [["early@example.org"], ["late@example.org"]] * 2


@pytest.mark.on_each_database
@pytest.mark.parametrize("name", [ALERTMANAGER, "source"])
def test_firing_alerts_are_resent_to_alertmanagers_until_they_resolve(node, incident, name):
    def end(place):
        return incident[name][place].body[0]["endsAt"]
    wait_until(lambda: end(-1) < end(0), 10, "the alert has ended")
    assert end(0) <= end(1) and not any(call.problem for call in incident[name])
    assert states(node, ALERTMANAGER) == ["sent", "sent"]


def test_the_notification_log_contains_no_secret(node, incident):
    for each in request(node, "GET", f"{NOTIFICATION_LOG}?rule=load&limit=100")["notifications"]:
        assert KEY not in json.dumps(request(node, "GET", f"{NOTIFICATION_LOG}/{each['nkey']}"))


def test_administrators_choose_who_gets_alerts(node, incident):
    def active():
        return len(request(node, "GET", "/api/v1/ngalert/alertmanagers")["data"]["activeAlertManagers"])
    assert request(node, "GET", "/api/v1/ngalert") == {"alertmanagersChoice": "all", "numExternalAlertmanagers": 1}
    assert node.api()("POST", CHOICE, json={"alertmanagersChoice": "some"}).status_code == 400
    request(node, "POST", CHOICE, {"alertmanagersChoice": "internal"})
    assert (request(node, "GET", CHOICE), active()) == ({"alertmanagersChoice": "internal"}, 0)
    request(node, "DELETE", CHOICE)
    assert (node.api()("GET", CHOICE).status_code, active()) == (404, 1)


@pytest.mark.parametrize("kind", SERVICES)
def test_a_huge_alert_is_truncated_to_the_limit_of_the_service(node, services, kind):
    alert = {"labels": {f"k8s.label-{i}": "🔥<" * 60 for i in range(30)}, "annotations": {"summary": '"é\n' * 15000}}
    priority = {"opsgenie": "P2", "mattermost": {"priority": "urgent"}}.get(kind, "2")
    assert not sent(node, services, kind, alert, sendTagsAs="both", priority=priority).problem


def test_labels_stay_text(node, services):
    alert = {"labels": {"note": MARKUP}}
    assert b"<" not in sent(node, services, "slack", alert).raw
    assert b"<b>" not in sent(node, services, "googlechat", alert).raw.partition(b"textParagraph")[2]
    assert sent(node, services, "discord", alert).body["allowed_mentions"] == {"parse": []}
    own = {"message": "<i>{{ .CommonLabels.note }}</i>"}
    assert sent(node, services, "telegram", alert, **own, escapeValues=True).body["text"].startswith("<i>&lt;!channel")
    assert "&lt;!channel" in sent(node, services, "telegram", alert).body["text"]
    assert "&lt;!channel" in sent(node, services, "pushover", alert).body["message"]
    for mode in "Markdown", "MarkdownV2":
        assert "b\\_" in sent(node, services, "telegram", alert, parse_mode=mode).body["text"]


def test_a_custom_template_can_write_markup(node, services):
    alert, own = {"annotations": {"note": "see <b>this</b>"}}, "{{ .CommonAnnotations.note }}"
    assert sent(node, services, "telegram", alert, message=own).body["text"] == "see <b>this</b>"
    form = sent(node, services, "pushover", alert, message=own).body
    assert (form["message"], form["html"]) == ("see <b>this</b>", "1")


def test_grafana_settings_take_effect(node, services):
    assert sent(node, services, "slack", footer="{{ .Status }}!").body["attachments"][0]["footer"] == "firing!"
    assert b"buttonList" not in sent(node, services, "googlechat", hide_open_button=True).raw
    body = sent(node, services, "discord", message="text", use_embed_description=True).body
    assert (body["content"], body["embeds"][0]["description"]) == ("", "text")
    assert sent(node, services, "victorops", messageType="acknowledgement").body["message_type"] == "ACKNOWLEDGEMENT"
    responders = [{"type": '{{ "team" }}', "name": "Ops, EU"}, {"type": "teams", "name": "a,b"}, {"type": "user", "id": "7"}]
    assert sent(node, services, "opsgenie", responders=responders).body["responders"] == [
        *({"type": "team", "name": name} for name in ("Ops, EU", "a", "b")), {"type": "user", "id": "7"}]


@pytest.mark.parametrize("kind", ["webhook", "teams", "discord", "googlechat", "victorops"])
def test_the_url_is_a_template(node, services, kind):
    url = services.url(kind, "tried") + "/{{ .CommonLabels.team }}?n={{ len .Alerts }}"
    assert sent(node, services, kind, {"labels": {"team": "db ü"}}, url=url).path.removesuffix("&wait=true") == "/db%20%C3%BC?n=1"


def test_a_url_template_is_encoded_once(node, services):
    url = services.url("webhook", "tried") + "/a%2Fb?plain={{ .CommonLabels.used }}&escaped={{ urlquery .CommonLabels.used }}"
    assert sent(node, services, "webhook", {"labels": {"used": "95%"}}, url=url).path == "/a%2Fb?plain=95%25&escaped=95%25"


def test_a_webhook_names_the_rule(incident):
    assert [(alert["ruleUID"], alert["orgId"]) for alert in incident["webhook"][0].body["alerts"]] == [("load", 1)]


def test_settings_are_templates(node, services):
    alert, team = {"labels": {"team": "db", "level": "Warning", "og_priority": "P2"}}, "{{ .CommonLabels.team }}"
    slack = sent(node, services, "slack", alert, url=services.url("slack", "tried"), token="", recipient=f"#{team}",
                 mentionUsers="U1, U2").body
    assert (slack["channel"], slack["attachments"][0]["pretext"]) == ("#db", "<@U1> <@U2>")
    event = sent(node, services, "pagerduty", alert, severity="{{ .CommonLabels.level }}", details={"team": team}).body["payload"]
    assert (event["severity"], event["custom_details"]["team"], event["custom_details"]["num_firing"]) == ("warning", "db", "1")
    opened = sent(node, services, "opsgenie", alert, responders=[{"type": "team", "name": team}]).body
    assert (opened["priority"], opened["responders"]) == ("P2", [{"type": "team", "name": "db"}])


def test_a_template_that_loops_gives_the_built_in_text_with_a_note(node, services):
    body = sent(node, services, "webhook", title=LOOP, payload={"template": "{{ .Nope }}"}).body
    assert body["title"].startswith("[FIRING:1] TestAlert") and body["message"].startswith('The template of "title" failed')
    assert "line 1: cannot evaluate the field .Nope" in body["notes"][1]


def test_mail_has_its_own_subject_and_message(node, mailbox):
    settings = {"addresses": "Ops <ops@example.org>, db@example.org", "singleEmail": True, "subject": "{{ .Status }}\n!",
                "message": "{{ .CommonLabels.note }}"}
    assert send_test(node, {"type": "email", "settings": settings}, labels={"note": MARKUP}).status_code == 200
    mail = mailbox.messages[-1]
    assert (mail["Subject"], text_of(mail).strip(), mail.receivers) == ("firing !", MARKUP, ["ops@example.org", "db@example.org"])
    assert "&lt;b&gt;a &amp; b" in html_of(mail)


@pytest.mark.parametrize("kind, reply", [
    ("slack", {"ok": False, "error": f"invalid_auth {KEY}"}), ("teams", "Microsoft Teams endpoint returned HTTP error 413"),
    ("pushover", {"status": 0}), ("victorops", {"result": "failure"}), ("slack", "channel_not_found"),
    ("slack", {"success": False}), ("teams", "Summary or Text is required.")])
def test_a_rejection_with_status_200_is_a_failure(node, services, kind, reply):
    name = f"no-{len(services.calls)}"
    services.responses[name, 0] = 200, reply
    response = send_test(node, services.integration(kind, name))
    assert response.status_code == 207 and "returned 200" in response.text and KEY not in response.text
    assert states(node, name) == ["dead"]


def test_a_stored_secret_signs_a_custom_payload_and_is_not_sent_to_another_url(node, services):
    hook = services.integration("webhook", "signed", headers={"X-Team": "db"}, hmacConfig={"secret": KEY, "timestampHeader": "X-At"},
                                payload={"template": '{{ dict "env" .Vars.env | toJson }}', "vars": {"env": "prod"}})
    stored = request(node, "POST", POINTS, {"name": "signed", **hook})
    assert stored["settings"]["hmacConfig"] == {"secret": "[REDACTED]", "timestampHeader": "X-At"}
    assert send_test(node, stored).status_code == 200
    [call] = services.calls["signed"]
    assert (call.body, call.headers["X-Team"]) == ({"env": "prod"}, "db")
    signature = hmac.digest(KEY.encode(), call.headers["X-At"].encode() + b":" + call.raw, "sha256")
    assert call.headers["X-Grafana-Alerting-Signature"] == signature.hex()
    assert [each["kind"] for each in request(node, "GET", f"{NOTIFICATION_LOG}?integration=signed")["notifications"]] == ["test"]

    stored["settings"]["url"] = services.url("webhook", "elsewhere")
    slack = request(node, "POST", POINTS, {"name": "signed", **services.integration("slack", "token")})
    for moved in stored, {**slack, "secureSettings": {"url": services.url("slack", "elsewhere")}}:
        assert "the URL changed" in send_test(node, moved).json()["message"]
    assert "elsewhere" not in services.calls


@pytest.mark.parametrize("kind, name, value", [
    ("webhook", "delivery", "twice"), ("webhook", "fallbackAfter", "soon"), ("webhook", "maxAlerts", -1), ("webhook", "maxAlerts", "many"),
    ("webhook", "headers", {"a b": "c"}), ("webhook", "headers", 5), ("webhook", "title", {"a": "b"}), ("webhook", "password", ["a"]),
    ("slack", "timeout", "long"),
    ("webhook", "hmacConfig", "key"), ("webhook", "url", "http://127.0.0.1:9/{{ end }}"),
    ("webhook", "http_config", {"oauth2": {"client_id": "a"}}),
    ("pagerduty", "severity", "page"), ("pushover", "priority", "high"), ("opsgenie", "responders", [{"type": "gang", "name": "a"}])])
def test_an_invalid_setting_is_rejected_with_its_name(node, services, kind, name, value):
    response = node.api()("POST", POINTS, json={"name": "wrong", **services.integration(kind, "wrong", **{name: value})})
    assert response.status_code == 400 and name in response.json()["message"]
