"""Scheduled reports on one node. Paths and fields follow Grafana's docs/sources/developers/http_api/reporting.md."""
import contextlib
import sqlite3

import pytest
from conftest import run_sql
from sampledata.licences import install_licence, make_key
from mockservices.mailbox import Mailbox, html_of, text_of
from node import PASSWORD
from ports import free_port, wait_until
from apiclients.reports import (create, definition, history, hourly_from, pdf_text, run_in_state, save_dashboard,
                                save_incomplete_dashboard, send_now)

pytestmark = pytest.mark.once_on("sqlite")


@pytest.fixture(scope="module")
def mailbox():
    with Mailbox() as one:
        yield one


@pytest.fixture(scope="module")
def issuer(tmp_path_factory):
    key = tmp_path_factory.mktemp("issuer") / "key.pem"
    return key, make_key(key)


@pytest.fixture(scope="module")
def node(module_node, mailbox, issuer):
    node = module_node(**mailbox.settings(), **{"enterprise.license_public_keys": issuer[1]})
    assert install_licence(node, key=issuer[0]).json()["state"] == "valid"
    save_dashboard(node.api(), "main")
    return node


@pytest.fixture
def api(node, mailbox):
    mailbox.messages.clear()
    return node.api()


def add_user(node, login, role):
    number = node.api()("POST", "/api/admin/users", json={"login": login, "password": PASSWORD}).json()["id"]
    assert node.api()("PATCH", f"/api/org/users/{number}", json={"role": role}).ok
    return number, node.api(login)


def bring_forward(node, number, hours=1):
    """Makes a past run due. A start in the near future could pass before the report is saved."""
    statement = f"UPDATE report SET next_run_at = next_run_at - {hours * 3_600_000} WHERE id = {number}"
    if url := node.settings.get("database.url"):
        run_sql(url, statement).check_returncode()
    else:
        with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db", timeout=20)) as database, database:
            database.execute(statement)


def test_a_schedule_sends_the_dashboard_with_its_collapsed_rows(node, api, mailbox):
    shown = {"dashboard": {"uid": "main"}, "timeRange": {"from": "2022-08-08T15:00:00+02:00", "to": "2022-09-02T17:00:00+02:00"},
             "reportVariables": {"host": "two"}}
    number = create(api, "main", name="Übersicht <b>", recipients="a@example.org;b@example.org", replyTo="desk@example.org",
                    message="<i>Hello</i>", enableDashboardUrl=True, dashboards=[shown],
                    schedule=hourly_from(-1) | {"timeZone": "Asia/Tokyo"})
    bring_forward(node, number)
    first = api("GET", f"/api/reports/{number}").json()["schedule"]["startDate"]
    run = run_in_state(api, number, "sent")
    (message,) = mailbox.messages
    assert first.endswith("+09:00") and message.receivers == ["a@example.org", "b@example.org"]
    assert (message["Subject"], message["Reply-To"]) == ("Übersicht <b>", "desk@example.org")
    assert message["Message-ID"] == f"<{run['id']}@example.org>"
    assert next(message.iter_attachments()).get_filename() == f"Übersicht b {first[:10]}.pdf"
    assert "&lt;i&gt;Hello" in html_of(message) and "var-host=two" in text_of(message)
    assert all(words in pdf_text(message) for words in ("Load of two", "4711", "2022-08-08 22:00")), pdf_text(message)
    assert api("GET", f"/api/reports/{number}").json()["nextRunAt"] == run["scheduledAt"] + 3_600_000
    assert api("GET", "/api/alerting/notifications").json()["notifications"] == []


@pytest.mark.on_each_database
def test_a_report_is_edited_paused_and_deleted(api):
    number = create(api, "main", schedule={"frequency": "monthly", "startDate": "2099-01-31T08:00", "timeZone": "Europe/Warsaw"})
    assert api("GET", f"/api/reports/{number}").json()["dashboards"][0]["timeRange"] == {}
    path = f"/api/reports/{number}"
    read = api("GET", path).json()
    assert (read["state"], read["schedule"]["startDate"], read["formats"]) == ("scheduled", "2099-01-31T08:00:00+01:00", ["pdf"])
    assert read["dashboards"][0]["dashboard"]["name"] == "Board main" and read in api("GET", "/api/reports").json()
    assert api("PUT", path, json=read | {"name": "renamed"}).ok
    assert api("PUT", path, json=read | {"name": "from an old version"}).status_code == 409
    assert api("PATCH", path, json={"state": "paused"}).ok and api("PUT", path, json=definition("main", schedule=read["schedule"])).ok
    paused = api("GET", path).json()
    assert paused["state"] == "paused" and "nextRunAt" not in paused
    assert api("PATCH", path, json={"state": "scheduled"}).ok and api("GET", path).json()["nextRunAt"] == read["nextRunAt"]
    assert api("DELETE", path).ok and api("GET", path).status_code == 404


@pytest.mark.parametrize("change, words", [
    ({"name": " "}, "name"), ({"recipients": "a@example.org, nobody"}, 'recipients is "nobody"'), ({"formats": ["pdf", "csv"]}, '"csv"'),
    ({"options": {"layout": "simple"}}, "options.layout"), ({"enableCsv": True}, "enableCsv is not supported"),
    ({"dashboards": []}, "exactly one"), ({"dashboards": [{"dashboard": {"uid": "gone"}}]}, "gone does not exist"),
    ({"dashboards": [{"dashboard": {"uid": "main"}, "reportVariables": {"hots": "a"}}]}, 'no variable "hots"'),
    ({"dashboards": [{"dashboard": {"uid": "main"}, "timeRange": {"from": "soon", "to": "now"}}]}, "timeRange"),
    ({"schedule": {"frequency": "yearly"}}, '"yearly"'), ({"schedule": {"frequency": "daily", "timeZone": "Mars"}}, '"Mars"'),
    ({"schedule": {"frequency": "custom", "intervalFrequency": "days"}}, "intervalAmount"),
    ({"schedule": {"frequency": "once", "startDate": "2020-01-31T08:00"}}, "a time in the future"),
])
def test_invalid_and_unsupported_input_is_reported(api, change, words):
    refused = api("POST", "/api/reports", json=definition("main") | change)
    assert refused.status_code == 400 and words in refused.json()["message"], refused.text


def test_reports_are_for_admins_of_their_organisation(node, api):
    number, editor = create(api, "main"), add_user(node, "editor", "Editor")[1]
    assert editor("POST", "/api/reports", json=definition("main")).status_code == 403
    assert editor("GET", "/api/reports").status_code == send_now(editor, number).status_code == 403
    other = api("POST", "/api/orgs", json={"name": "other"}).json()["orgId"]

    def in_other_org(method, path, **options):
        return api(method, path, headers={"X-Grafana-Org-Id": str(other)}, **options)

    assert in_other_org("GET", f"/api/reports/{number}/history").status_code == send_now(in_other_org, number).status_code == 404
    save_dashboard(in_other_org, "main")
    create(in_other_org, "main")
    assert api("DELETE", f"/api/orgs/{other}").ok


def test_a_run_fails_visibly_without_its_owner_or_dashboard(node, api, mailbox):
    reports = {}
    for case in ("disabled", "demoted", "deleted", "dashboard"):
        save_dashboard(api, case)
        user, as_owner = add_user(node, case, "Admin")
        reports[case] = user, create(as_owner, case)
    assert api("POST", f"/api/admin/users/{reports['disabled'][0]}/disable").ok
    assert api("PATCH", f"/api/org/users/{reports['demoted'][0]}", json={"role": "Viewer"}).ok
    assert api("POST", "/api/dashboards/uid/demoted/permissions", json={"items": []}).ok
    assert api("DELETE", f"/api/admin/users/{reports['deleted'][0]}").ok and api("DELETE", "/api/dashboards/uid/dashboard").ok
    assert all(send_now(api, number).ok for _, number in reports.values())
    for (_, number), words in zip(reports.values(), ("is disabled", "has no access", "was deleted", "does not exist")):
        assert words in run_in_state(api, number, "failed")["error"] and words in api("GET", f"/api/reports/{number}").json()["problem"]
    assert mailbox.messages == []
    path = f"/api/reports/{reports['disabled'][1]}"
    assert api("PUT", path, json=definition("disabled")).ok
    assert api("GET", path).json()["ownerLogin"] == "admin" and "problem" not in api("GET", path).json()


@pytest.mark.on_each_database
def test_a_mail_server_that_defers_gets_the_report_later(node, api, mailbox):
    number = create(api, "main")
    mailbox.reply = "451 try again"
    try:
        assert api("POST", "/api/reports/email", json={"id": number, "emails": "other@example.org"}).ok
        assert run_in_state(api, number, "retrying")["reason"] == "451 try again"
        org_admin = add_user(node, "org-admin", "Admin")[1]
        assert "reason" not in history(org_admin, number)[0]
        assert org_admin("POST", "/api/reports/email", json={"id": number, "emails": "me@example.org"}).status_code == 403
    finally:
        mailbox.reply = "250 taken"
    run = run_in_state(api, number, "sent")
    assert run["requestedBy"] == "admin" and run["attempts"] > 1
    assert [message.receivers for message in mailbox.messages] == [["other@example.org"]]


def test_a_repeat_after_a_crash_has_the_same_message_id(node, api, mailbox):
    number = create(api, "main")
    node.stop()
    node.environment = {"MD_FAILPOINT": "notify.answered:exit@1"}
    assert send_now(node.start().api(), number).ok
    wait_until(lambda: not node.is_running, 40, "the crash")
    node.environment = {}
    assert run_in_state(node.start().api(), number, "sent")["mayBeDuplicate"]
    first, second = mailbox.messages
    assert first["Message-ID"] == second["Message-ID"]


@pytest.mark.only_on("sqlite")
def test_runs_that_were_missed_without_a_licence_are_not_sent_later(node, api):
    started = hourly_from(-3 * 3600 - 1800)
    number = create(api, "main", schedule=started)
    due = api("GET", f"/api/reports/{number}").json()["nextRunAt"]
    bring_forward(node, number, 2)  # due before the licence was installed
    wait_until(lambda: api("GET", f"/api/reports/{number}").json()["nextRunAt"] == due, 20, "the next run")
    assert history(api, number) == []


def test_a_wrong_public_key_stops_the_start_and_an_untrusted_licence_names_the_setting(node, make_node, tmp_path):
    make_key(tmp_path / "other.pem")
    assert "[enterprise] license_public_keys" in install_licence(node, key=tmp_path / "other.pem").json()["message"]
    refused = make_node(**{"enterprise.license_public_keys": "abc"}).run("serve")
    assert refused.returncode != 0 and "license_public_keys: abc is not a valid public key" in refused.stderr


@pytest.mark.only_on("sqlite")  # it waits 15 s, and the next test runs the same statements
def test_failed_panels_are_retried_then_marked_without_the_reason_for_administrators(node, api, mailbox):
    address = f"127.0.0.1:{free_port()}"
    api("POST", "/api/datasources", json={"uid": "down", "name": "Down", "type": "prometheus", "access": "proxy", "url": f"http://{address}"})
    good = {"refId": "A", "datasource": {"uid": "test"}, "scenarioId": "csv_metric_values", "stringInput": "4711"}
    bad = {"refId": "B", "datasource": {"uid": "down"}, "expr": "up"}
    assert address in api("POST", "/api/ds/query", json={"from": "now-1h", "to": "now", "queries": [bad]}).text

    def save(uid, variables=(), **targets):
        panels = [{"id": number, "type": "stat", "title": title, "gridPos": {"x": 0, "y": number * 6, "w": 24, "h": 6},
                   "datasource": {"uid": "-- Mixed --"}, "targets": queries} for number, (title, queries) in enumerate(targets.items(), 1)]
        dashboard = {"uid": uid, "title": uid, "schemaVersion": 39, "panels": panels, "templating": {"list": variables}}
        assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).ok

    job = {"name": "job", "type": "query", "datasource": {"uid": "down"}, "query": "label_values(job)", "refresh": 1}
    save("broken", [job], Good=[good], Half=[good, bad], Lost=[bad])
    save("repaired", Lost=[bad])
    scheduled = create(api, "broken", schedule=hourly_from(-1))
    bring_forward(node, scheduled)
    broken, repaired = create(api, "broken"), create(api, "repaired")
    assert send_now(api, broken).ok and send_now(api, repaired).ok
    assert run_in_state(api, repaired, "retrying")["error"].startswith("Failed panels: Lost.")
    save("repaired", Lost=[good])
    assert "error" not in run_in_state(api, repaired, "sent")
    run = run_in_state(api, broken, "incomplete", 90)
    assert run["attempts"] == 3 and run["error"].startswith("Failed panels: $job, Half, Lost.")
    wait_until(lambda: any(each["attempts"] >= 3 and each["state"] == "retrying" for each in history(api, scheduled)), 60, "a third retry")
    assert api("DELETE", f"/api/reports/{scheduled}").ok
    whole, marked = sorted(mailbox.messages, key=lambda message: message["Subject"])
    assert (whole["Subject"], marked["Subject"]) == ("Report repaired", "[Incomplete] Report broken")
    assert all("could not be loaded for: $job, Half, Lost." in body for body in (text_of(marked), html_of(marked)))
    assert "4711" in pdf_text(marked) and "127.0.0.1" not in pdf_text(marked) + text_of(marked) + run["error"]


@pytest.mark.on_each_database
def test_a_panel_that_cannot_recover_marks_the_report_at_once(api):
    save_incomplete_dashboard(api, "lacking")
    number = create(api, "lacking")
    assert send_now(api, number).ok and run_in_state(api, number, "incomplete")["attempts"] == 1
