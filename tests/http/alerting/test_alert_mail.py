"""E-mail notifications: address lists, rejected addresses, authentication and custom HTML."""
import re

import pytest
from aiosmtpd.smtp import AuthResult

from mockservices.mailbox import Mailbox, html_of, text_of
from ports import wait_until

pytestmark = pytest.mark.once_on("sqlite")

ADA, BOB, GONE, FULL = (f"{name}@example.org" for name in ("ada", "bob", "gone", "full"))


class Exchange(Mailbox):
    """Offers GSSAPI and NTLM in addition to LOGIN, and rejects two addresses."""
    replies = {GONE: "550-5.1.1 no such\r\n550 5.1.1 user", FULL: "452 4.2.2 mailbox is full"}

    async def auth_GSSAPI(self, _server, _arguments):  # noqa: N802, the library's name
        return AuthResult(success=False, handled=False)

    auth_NTLM = auth_GSSAPI  # noqa: N815

    async def handle_RCPT(self, _server, _session, envelope, address, _options):  # noqa: N802
        if address not in self.replies:
            envelope.rcpt_tos.append(address)
        return self.replies.get(address, "250 OK")


@pytest.fixture(scope="module")
def server():
    with Exchange(password="secret") as one:
        yield one


@pytest.fixture(scope="module")
def node(module_node, server):
    return module_node(**server.settings(user="alerts@example.org", password="secret"))


@pytest.fixture
def mailbox(server):
    server.messages.clear()
    return server


def send_test(node, annotations=None, **settings):
    receiver = {"name": "tried", "grafana_managed_receiver_configs": [{"type": "email", "settings": settings}]}
    body = {"alert": {"labels": {"owner": "ada"}, "annotations": annotations or {}}, "receivers": [receiver]}
    return node.api()("POST", "/api/alertmanager/grafana/config/api/v1/receivers/test", json=body)


def receivers(mailbox):
    return [each.receivers for each in mailbox.messages]


@pytest.mark.parametrize("settings, expected", [({}, [[ADA], [BOB]]), ({"singleEmail": True}, [[ADA, BOB]])])
@pytest.mark.parametrize("refused", [GONE, FULL, "nonsense"])
def test_a_rejected_address_does_not_block_the_others(node, mailbox, refused, settings, expected):
    response = send_test(node, addresses=f"{ADA};{refused};{BOB}", **settings)
    assert receivers(mailbox) == expected
    assert response.status_code == 207 and refused in response.text


def test_the_reply_of_the_mail_server_is_logged(node, mailbox):
    assert "rejected the message" in send_test(node, addresses=GONE).text
    assert "550-5.1.1 no such 5.1.1 user" in node.text() and receivers(mailbox) == []


def test_addresses_may_have_names_and_templates(node, mailbox):
    assert send_test(node, addresses=f'{{{{ .CommonLabels.owner }}}}@example.org, "Doe, Bob" <{BOB}>').status_code == 200
    assert receivers(mailbox) == [[ADA], [BOB]]


def test_an_imported_receiver_sends_one_mail_and_repeats_it_only_to_a_full_mailbox(node, mailbox, monkeypatch):
    config = f"""
route: {{receiver: owner, group_by: [owner], group_wait: 0s}}
receivers: [{{name: owner, email_configs: [{{to: '{{{{ .GroupLabels.owner }}}}@example.org, {FULL}, {GONE}, {BOB}'}}]}}]
"""
    node.api()("POST", "/api/alerting/import", json={"files": [{"name": "alertmanager.yml", "content": config}]}).raise_for_status()
    node.api()("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "A", "owner": "ada"}}]).raise_for_status()
    mailbox.wait_for(1)
    monkeypatch.delitem(mailbox.replies, FULL)
    wait_until(lambda: node.api()("GET", "/api/alerting/notifications?state=sent").text.count(GONE) > 0, 20, "it is sent")
    assert receivers(mailbox) == [[ADA, BOB], [FULL]]


# The results match Go 1.26's html/template, except for the last three. Go lets a value complete a scheme, writes hexadecimal digits in
# lower case, and escapes a stray `<` in the template.
PLACES = [
    ('<a href="{}">', "javascript:alert(1)", "#ZgotmplZ"),
    ("<a HREF = '{}'>", " JaVaScRiPt:alert(1)", "#ZgotmplZ"),
    ("<img src={}>", "data:text/html,x", "#ZgotmplZ"),
    ('<a href="{}">', 'https://example.org/a b?c=1&d="2"', "https://example.org/a%20b?c=1&amp;d=%222%22"),
    ('<a href="{}">', "/run%20book/a:1", "/run%20book/a:1"),
    ('<a href="https://example.org/?q={}">', "a%26b", "a%26b"),  # as `urlquery` returns it
    ("<td title={}>", "a onclick=b", "a&#32;onclick&#61;b"),
    ('<td title="a>b" {}>', "onclick=b", "ZgotmplZ"),
    ('<td style="color: {}">', "red;background:url(x)", "ZgotmplZ"),
    ('<td style="color: {}">', "#D63232", "#D63232"),
    ("""<td style="background: url('{}')">""", "javascript:a", "#ZgotmplZ"),
    ("<style>p { color: {} }</style>", "</style><b>", "ZgotmplZ"),
    ('<script>a = "{}"</script>', '"<', "\\u0022\\u003c"),
    ('<a href="java{}">', "script:alert(1)", "#ZgotmplZ"),
    ('<a href="https://example.org/?q={}">', "a&b=c#d", "a%26b%3Dc%23d"),
    ("<p>1 < 2 {}</p>", "javascript:<b>", "javascript:&lt;b&gt;"),
]


def test_values_in_html_are_escaped_for_their_context(node, mailbox):
    html = "\n".join(markup.replace("{}", f"{{{{ .CommonAnnotations.v{at} }}}}") for at, (markup, _, _) in enumerate(PLACES))
    values = {f"v{at}": value for at, (_, value, _) in enumerate(PLACES)}
    assert send_test(node, values, addresses=ADA, html=html).status_code == 200
    assert html_of(mailbox.messages[0]).splitlines() == [markup.replace("{}", escaped) for markup, _, escaped in PLACES]


@pytest.mark.parametrize(("panel", "viewed"), [("2", "db%3A9100%24panel-2"), ("3", "3")])
def test_links_have_the_variables_and_the_repeat_encoded_once(node, mailbox, panel, viewed):
    variables = "var-host=%24__all&var-share=5%25"
    annotations = {"__dashboardUid__": "disks", "__panelId__": panel,
                   "__dashboardVariables__": f"viewPanel=db%3A9100%24panel-2&{variables}"}
    send_test(node, annotations, addresses=ADA)
    [mail] = mailbox.messages
    assert re.findall(r"/d/disks\?orgId=1&(\S+)", text_of(mail)) == [variables, f"{variables}&viewPanel={viewed}"]


def test_the_built_in_mail_begins_with_the_summary_and_has_buttons(node, mailbox):
    annotations = {"summary": "Disk <b>full</b>", "description": "On db-1", "hint": "a & b", "runbook_url": "javascript:alert(1)",
                   "__dashboardUid__": "disks", "__panelId__": "2", "__dashboardVariables__": 'var-host=db+1&from=0&var-a="<'}
    [tested] = send_test(node, annotations, addresses=ADA).json()["receivers"][0]["grafana_managed_receiver_configs"]
    [mail] = mailbox.messages
    html, text = html_of(mail), text_of(mail).replace("\r", "")
    for body in (html, text):
        places = [body.index(part) for part in ("Firing: TestAlert", "Disk ", "On db-1", "22 (B)", " UTC", "Labels", "Annotations", "hint")]
        assert places == sorted(places) and "var='" not in body
    assert "Disk &lt;b&gt;full" in html and "<b>" not in html and "Disk <b>full</b>" in text
    links = {caption: url.replace("&amp;", "&") for url, caption in re.findall(r'<a href="([^"]*)"[^>]*>([^<]*)</a>', html)}
    assert list(links) == ["View dashboard", "Acknowledge", "Silence", "View alert", "View panel", "All active alerts"]
    assert links["View panel"].endswith("/d/disks?orgId=1&var-host=db+1&var-a=%22%3C&viewPanel=2")
    assert all(f"{caption}: {url}" in text for caption, url in links.items())
    assert (tested["title"], tested["message"]) == (mail["Subject"], text.strip())


CONFIG = "/api/alertmanager/grafana/config/api/v1/alerts"


@pytest.fixture
def templates(node):
    before = node.api()("GET", CONFIG).json()

    def put(files, **settings):
        point = {"name": "ops", "grafana_managed_receiver_configs": [{"type": "email", "settings": {"addresses": ADA, **settings}}]}
        config = {"template_files": files, "alertmanager_config": {"route": {"receiver": "ops"}, "receivers": [point]}}
        return node.api()("POST", CONFIG, json=config).json()
    yield put
    node.api()("POST", CONFIG, json=before).raise_for_status()


@pytest.mark.parametrize("name, problem", [("short", None), ("ops", 'call a template that it defines ("short")'), ("absent", '"absent"')])
def test_a_template_call_without_output_is_reported_on_save_and_in_a_test(node, mailbox, templates, name, problem):
    message = f'{{{{ template "{name}" . }}}}'
    saved = templates({"ops": '{{ define "short" }}It is {{ .Status }}{{ end }}\n'}, message=message)
    [stored] = node.api()("GET", CONFIG).json()["alertmanager_config"]["receivers"][0]["grafana_managed_receiver_configs"]
    [tested] = send_test(node, addresses=ADA, message=message).json()["receivers"][0]["grafana_managed_receiver_configs"]
    for found in (saved.get("warnings", []), stored.get("warnings", []), tested.get("templateProblems", [])):
        assert [problem in each for each in found] == ([True] if problem else [])
    assert (tested["message"] == "It is firing") == (problem is None)


def test_a_redefined_default_message_is_the_text_part(node, mailbox, templates):
    templates({"own": '{{ define "default.message" }}Ours: {{ .Status }}{{ end }}'})
    send_test(node, addresses=ADA)
    assert text_of(mailbox.messages[0]).strip() == "Ours: firing"
