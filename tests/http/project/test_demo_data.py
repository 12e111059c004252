"""resources/demo/demodata.py fills a node, and can be run again. resources/demo/demomail.py receives its e-mails."""
import smtplib
import subprocess
import sys
from email.message import EmailMessage

import pytest

from mockservices.httpmock import HttpMock
from node import PASSWORD, ROOT
from ports import accepts, free_port, wait_until
from processes import Process

pytestmark = pytest.mark.once_on("sqlite")


def test_a_second_run_adds_nothing(make_node, tmp_path):
    node = make_node().start()
    (tmp_path / "password").write_text(PASSWORD + "\n")
    (tmp_path / "own.json").write_text('{"uid": "own", "title": "Own"}')
    (tmp_path / "broken.json").write_text("{")
    with HttpMock() as receiver:
        for _ in range(2):
            run = subprocess.run([sys.executable, "-B", ROOT / "resources/demo/demodata.py", "--node", node.url, "--password-file",
                                  tmp_path / "password",
                                  "--receiver", f"http://127.0.0.1:{receiver.server_port}/", "--users", "6", "--dashboards", tmp_path],
                                 capture_output=True, text=True, timeout=120)
            assert run.returncode == 0 and "broken.json: skipped" in run.stderr, run.stderr
            stats = node.api()("GET", "/api/admin/stats").json()
            assert [stats[name] for name in ("orgs", "users", "dashboards", "alerts")] == [2, 7, 101, 60]
        assert len(node.api()("GET", "/api/alertmanager/grafana/api/v2/silences").json()) == 3
        policies = "/api/v1/provisioning/policies"
        assert node.api()("PUT", policies, json=node.api()("GET", policies).json()).ok  # makes the tree read-only
        code = node.api()("POST", "/api/login/code").json()["code"]
        subprocess.run([sys.executable, "-B", ROOT / "resources/demo/demoalert.py", "--node", node.url, "--code", code, "set-up",
                        "--receiver", f"http://127.0.0.1:{receiver.server_port}/"], check=True, timeout=60)
        tree = node.api()("GET", policies).json()
        assert tree.get("routes") and not tree.get("provenance"), "the demo alert must keep the routes, and make them editable"
        node.kill()


def test_the_mail_server_saves_a_report_with_its_pdf(tmp_path, request):
    port, inbox = free_port(), tmp_path / "inbox"
    command = [sys.executable, "-B", "resources/demo/demomail.py", "--port", str(port), "--directory", str(inbox)]
    request.addfinalizer(Process(command, tmp_path / "log", folder=ROOT).start().kill)
    wait_until(lambda: accepts(port), 30, "the mail server listens")
    message = EmailMessage()
    message.add_attachment(b"%PDF", maintype="application", subtype="pdf", filename="Weekly / capacity.pdf")

    with smtplib.SMTP("127.0.0.1", port, "localhost", timeout=30) as client:
        client.send_message(message, "metrics@example.com", "ops@example.com")

    mail, pdf = sorted(inbox.iterdir())
    assert (mail.suffix, pdf.read_bytes()) == (".eml", b"%PDF")
