"""An incident has one Jira issue, whatever happens to the node that creates it."""
import hashlib
import re

import pytest
from mockservices.httpmock import HttpMock
from mockservices.jiramock import Jira
from ports import wait_until
from test_alertmanager_receivers import moment
from test_integrations import POINTS, request, states
from test_service_rules import send_test

pytestmark = pytest.mark.once_on("postgres")


def connect(node, mock, **settings):
    request(node, "POST", POINTS, {"uid": "jira", "name": "jira", "type": "jira", "settings": {
        "api_url": f"{mock.url}/rest/api/3", "api_token": "t", "project": "OPS", "issue_type": "Bug", "resolve_transition": "Close",
        **settings}})
    request(node, "PUT", "/api/v1/provisioning/policies", {"receiver": "jira", "group_wait": "0s", "group_interval": "1s"})


def post_alert(node, is_firing):
    alert = {"labels": {"alertname": "Disk"}} | ({} if is_firing else {"endsAt": moment(0)})
    assert node.api()("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[alert]).ok


def wait_for_sent(node, count):
    wait_until(lambda: states(node, "jira") == ["sent"] * count, 90, f"{count} notifications are sent", 0.2)


@pytest.mark.parametrize("settings, expected", [({}, ["done", "new"]), ({"reopen_transition": "Reopen"}, ["new"])])
def test_an_issue_follows_its_alert_although_the_search_never_finds_it(make_node, settings, expected):
    node, jira = make_node().start(), Jira(lag=100)
    with HttpMock(jira) as mock:
        connect(node, mock, **settings)
        for count, wanted in enumerate((["new"], ["done"], expected), 1):
            post_alert(node, count != 2)
            wait_for_sent(node, count)
            assert jira.states() == wanted
    assert jira.issues["OPS-1"]["fields"]["labels"] == ["ALERT{" + hashlib.sha256(b"{}:{}").hexdigest() + "}"]  # of the group key


@pytest.mark.parametrize("written", [str, lambda text: {"template": text}], ids=["as text", "as in Alertmanager"])
def test_an_issue_gets_the_summary_and_description_of_its_contact_point(node, written):
    jira = Jira()
    with HttpMock(jira) as mock:
        settings = {"api_url": f"{mock.url}/rest/api/2", "api_token": "t", "project": "OPS", "issue_type": "Bug",
                    "summary": written("Now {{ .Status }}"), "description": written("Look")}
        assert send_test(node, {"type": "jira", "settings": settings})["status"] == "ok"
    assert [jira.issues["OPS-1"]["fields"][name] for name in ("summary", "description")] == ["Now firing", "Look"]


def regroup(node, *policies, **root):
    """Changes the policies, and waits until the alert has a new group."""
    def groups():
        return str(request(node, "GET", "/api/alerting/groups"))

    before = set(re.findall("[0-9a-f]{16,}", groups()))
    request(node, "PUT", "/api/v1/provisioning/policies", {"receiver": "jira", "group_wait": "0s", "group_interval": "1s",
                                                           "routes": policies, **root})
    wait_until(lambda: set(re.findall("[0-9a-f]{16,}", groups())) - before, 60, "the alert has moved", 0.2)


@pytest.mark.on_each_database
@pytest.mark.parametrize("has_lost_its_route", [False, True])
def test_an_issue_is_closed_when_its_alert_resolves_in_another_group(make_node, has_lost_its_route):
    node, jira = make_node().start(), Jira()
    with HttpMock(jira) as mock:
        connect(node, mock)
        request(node, "PUT", "/api/v1/provisioning/policies", {"receiver": "jira", "group_wait": "0s", "group_interval": "1s",
                                                               "routes": [{"matchers": ["alertname=Disk"]}] * has_lost_its_route})
        post_alert(node, True)
        wait_for_sent(node, 1)
        regroup(node, group_by=["alertname"])
        assert (states(node, "jira"), jira.states()) == (["sent"], ["new"])
        post_alert(node, False)
        wait_until(lambda: jira.states() == ["done"], 60, "the issue is closed", 0.2)


def test_an_issue_is_closed_as_moved_when_its_alert_goes_to_another_receiver(make_node):
    node, jira = make_node().start(), Jira()
    with HttpMock(jira) as mock, HttpMock() as other:
        connect(node, mock)
        request(node, "POST", POINTS, {"name": "other", "type": "webhook", "settings": {"url": other.url}})
        post_alert(node, True)
        wait_for_sent(node, 1)
        regroup(node, {"matchers": ["alertname=Disk"], "receiver": "other"})
        wait_until(lambda: jira.states() == ["done"] and other.requests, 60, "both are notified", 0.2)
        assert "Moved, not recovered" in str(jira.issues["OPS-1"]["fields"]["description"])
        request(node, "PUT", "/api/v1/provisioning/policies", {"receiver": "jira", "group_wait": "0s", "group_interval": "1s"})
        wait_until(lambda: jira.states() == ["done", "new"], 60, "the alert that returns has a new issue", 0.2)


@pytest.mark.only_on("postgres")
def test_a_takeover_in_outage_mode_causes_no_second_issue(make_outage):
    outage = make_outage(count=2)
    jira = Jira(lag=1, on_created=lambda: sender.kill())
    with HttpMock(jira) as mock:
        connect(outage.nodes[0], mock)
        outage.wait_for_copies()
        outage.begin_outage()
        sender = outage.sender()
        outage.post(next(node for node in outage.nodes if node is not sender), "Disk")
        wait_until(lambda: len(jira.issues) > 1 or any(each.method == "PUT" for each in mock.requests), 90, "the other node sends", 0.3)
        assert jira.states() == ["new"]


@pytest.mark.only_on("postgres")
def test_a_node_that_dies_before_the_confirmation_causes_no_second_issue(make_cluster):
    first, second = make_cluster(2, start=False).nodes
    jira = Jira(lag=1, on_created=first.kill)
    with HttpMock(jira) as mock:
        connect(first.start(), mock, timeout="5s")
        post_alert(first, True)
        wait_until(lambda: not first.is_running, 30, "the issue is created")
        wait_for_sent(second.start(), 1)
        post_alert(second, False)
        wait_for_sent(second, 2)
        assert jira.states() == ["done"]


def test_a_resolution_with_an_expired_token_does_not_count_as_sent(make_node):
    node = make_node().start()
    with HttpMock(Jira()) as mock:
        connect(node, mock)
        post_alert(node, True)
        wait_for_sent(node, 1)
        mock.respond = lambda request: (*((200, {"issues": []}) if "search" in request.target else (404, {})),
                                        ("X-Seraph-LoginReason", "AUTHENTICATED_FAILED"))
        post_alert(node, False)
        wait_until(lambda: "dead" in states(node, "jira"), 60, "the resolution has failed", 0.2)
        assert states(node, "jira").count("sent") == 1


@pytest.mark.parametrize("settings, expected", [
    ({}, {"name": "High"}), ({"priority": ""}, {"name": "High"}), ({"priority": " "}, "none"), ({"priority": '{{ "" }}'}, "none"),
    ({"priority": '{{ if eq .CommonLabels.team "db" }}Low{{ end }}'}, "none"), ({"fields": {"priority": None}}, "none")])
def test_a_test_notification_has_a_priority_unless_that_is_left_empty_on_purpose(node, settings, expected):
    with HttpMock(jira := Jira()) as mock:
        send_test(node, {"type": "jira", "settings": {"api_url": f"{mock.url}/rest/api/3", "api_token": "t", "project": "OPS",
                                                      "issue_type": "Bug", **settings}})
    assert jira.issues["OPS-1"]["fields"].get("priority", "none") == expected
