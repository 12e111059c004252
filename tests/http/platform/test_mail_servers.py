"""Mail servers that are slow, require OAuth2, or accept international addresses."""
import asyncio
import socket
import urllib.parse

import pytest
from aiosmtpd.smtp import AuthResult

from mockservices.httpmock import HttpMock
from mockservices.mailbox import Mailbox
from ports import wait_until

pytestmark = pytest.mark.only_on("sqlite")
OPS = "ops@example.org"


class TokenMailbox(Mailbox):
    """Accepts only `token`, in the exchange that Microsoft 365 uses."""
    token = "token-1"

    async def auth_XOAUTH2(self, server, _arguments):  # noqa: N802, the library's name
        expected = f"user=metrics@example.org\1auth=Bearer {self.token}\1\1".encode()
        return AuthResult(success=await server.challenge_auth("") == expected, handled=False, auth_data=self.token)


class SlowMailbox(Mailbox):
    """Never replies to QUIT. Confirms a message for `slow…` after 7 s, and one for `stuck…` never."""

    async def handle_DATA(self, server, session, envelope):  # noqa: N802
        reply = await super().handle_DATA(server, session, envelope)
        await asyncio.sleep({"slow": 7, "stuc": 600}.get(envelope.rcpt_tos[0][:4], 0))
        return reply

    async def handle_QUIT(self, *_):  # noqa: N802
        await asyncio.sleep(600)


def error_of_test(node, address):
    receiver = {"name": "tried", "grafana_managed_receiver_configs": [{"type": "email", "settings": {"addresses": address}}]}
    response = node.api()("POST", "/api/alertmanager/grafana/config/api/v1/receivers/test", json={"receivers": [receiver]})
    return response.json()["receivers"][0]["grafana_managed_receiver_configs"][0].get("error", "")


def test_all_mail_uses_one_token_until_it_is_rejected(make_node):
    with TokenMailbox(password="unused") as mailbox, HttpMock(lambda _: (200,
                                                                         {"access_token": mailbox.token, "expires_in": 3599})) as tokens:
        node = make_node(**mailbox.settings(oauth2_token_url=tokens.url, oauth2_client_id="app", oauth2_client_secret="s3cret",
                                            oauth2_scopes="https://example.org/.default")).start()
        assert error_of_test(node, "jörg@example.org") == ""
        assert node.api()("POST", "/api/org/invites", json={"loginOrEmail": OPS, "role": "Viewer", "sendEmail": True}).ok
        assert [each.receivers for each in mailbox.messages] == [["jörg@example.org"], [OPS]]
        [request] = tokens.requests
        assert dict(urllib.parse.parse_qsl(request.body)) == {"grant_type": "client_credentials", "scope": "https://example.org/.default"}

        mailbox.token = "token-2"
        assert (error_of_test(node, OPS), len(tokens.requests), len(mailbox.messages)) == ("", 2, 3)
        mailbox.token = "token-3"
        tokens.respond = lambda request: (200, {"access_token": "token-2"}) if "client_secret=s3cret" in request.body else (401, "")
        assert "rejected the OAuth2 token" in error_of_test(node, OPS)
        tokens.respond = lambda _: (401, {"error": "invalid_client", "error_description": "s3cret"})
        assert "invalid_client" in error_of_test(node, OPS)
        assert "s3cret" not in node.process.text() and "token-2" not in node.process.text()


def test_too_many_recipients_are_tried_again_but_not_a_full_mailbox(make_node):
    class Refusing(Mailbox):
        async def handle_RCPT(self, _server, _session, _envelope, address, _options):  # noqa: N802
            return "552 5.2.2 Mailbox full" if address.startswith("full") else "552 Too many recipients"

    with Refusing() as mailbox:
        node = make_node(**mailbox.settings()).start()
        assert ["temporarily" in error_of_test(node, address) for address in (OPS, "full@example.org")] == [True, False]


def test_the_timeout_of_the_greeting_can_be_set(make_node):
    with socket.create_server(("127.0.0.1", 0)) as silent:
        node = make_node(**{"smtp.enabled": "true", "smtp.host": f"127.0.0.1:{silent.getsockname()[1]}", "smtp.timeout": "1s"}).start()
        assert "not responding" in error_of_test(node, OPS)


def test_the_timeout_of_the_confirmation_can_be_set(make_node):
    with SlowMailbox() as mailbox:
        assert "did not confirm" in error_of_test(make_node(**mailbox.settings(data_timeout="1s")).start(), "stuck@example.org")


def test_slow_mail_holds_up_neither_other_mail_nor_the_shutdown(make_node):
    with SlowMailbox() as mailbox:
        node = make_node(**mailbox.settings(timeout="6s")).start()
        api = node.api()
        for number in range(4):
            point = {"name": "all", "type": "email", "settings": {"addresses": f"stuck{number}@example.org, {OPS}"}}
            api("POST", "/api/v1/provisioning/contact-points", json=point).raise_for_status()
        api("PUT", "/api/v1/provisioning/policies", json={"receiver": "all", "group_wait": "0s"}).raise_for_status()
        api("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "A"}}]).raise_for_status()
        mailbox.wait_for(4)
        assert error_of_test(node, "slow@example.org") == ""
        wait_until(lambda: [each.receivers for each in mailbox.messages].count([OPS]) == 4, 20, "the second addresses have their mail")
        assert node.stop() == 0 and len(mailbox.messages) == 9
