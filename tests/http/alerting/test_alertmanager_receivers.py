"""Imported receivers get the same requests as Debian's Alertmanager sends for the same file and the same alerts."""
import datetime
import json

import pytest
import requests
from mockservices.httpmock import HttpMock
from ports import accepts, free_port, wait_until
from processes import Process

pytestmark = pytest.mark.once_on("sqlite")

NOTIFICATION_LOG = "/api/alerting/notifications"
LABELS = [{"alertname": "Disk", "team": "db", "site": 'Köln "2"', "env": "prod", **more} for more in (
    {"instance": "b", "job": "node"}, {"instance": "a", "job": "node"}, {"instance": "c", "job": "api"}, {"instance": "a"},
    {"mount": "/", "disk": "1"}, {"mount": "/var"}, {"disk": "2"})] + [{"alertname": "Other"}]
GROUPS = 2
ATTACHED = {"links": [{"href": "https://example.org/{{ .Status }}", "text": "Runbook"},
                      {"href": "{{ .CommonLabels.absent }}", "text": "None"}],
            "images": [{"src": "https://example.org/a.png", "alt": "{{ .Status }}", "href": "https://example.org/"}]}


def configuration(url):
    nested = {"matchers": ['site=~"K.*"', 'env!="a\\"b"'], "group_by": ["site", "alertname"], "receiver": "db.team"}
    integrations = {"webhook_configs": [{"url": f"{url}/all"}, {"url": f"{url}/few", "max_alerts": 2}],
                    "pagerduty_configs": [{"routing_key": "k", "url": f"{url}/pagerduty", **ATTACHED}],
                    "opsgenie_configs": [{"api_key": "k", "api_url": f"{url}/opsgenie/"}],
                    "victorops_configs": [{"api_key": "k", "routing_key": "r", "api_url": f"{url}/victorops/"}]}
    return json.dumps({"route": {"receiver": "rest", "group_wait": "1s", "group_interval": "1s",
                                 "routes": [{"match": {"env": "prod"}, "match_re": {"team": "db|web"}, "routes": [nested]}]},
                       "receivers": [{"name": name, **integrations} for name in ("rest", "db.team")]})


def alerts(starts, ends=None):
    return [{"labels": labels, "annotations": {"summary": "full", "place": str(place)}, "generatorURL": "http://127.0.0.1:9/graph",
             "startsAt": starts, **({"endsAt": ends} if ends else {})} for place, labels in enumerate(LABELS)]


def moment(minutes_ago):
    return (datetime.datetime.now(datetime.UTC) - datetime.timedelta(minutes=minutes_ago)).strftime("%Y-%m-%dT%H:%M:%SZ")


def bodies(mock, path):
    return [json.loads(each.body) for each in mock.requests if each.target.startswith(path)]


def post_together(url, posted):
    """Alertmanager flushes a group as soon as it has one old alert, so a silence holds the groups back until they are complete."""
    silence = {"matchers": [{"name": "alertname", "value": ".+", "isRegex": True}], "startsAt": moment(0), "endsAt": moment(-60),
               "createdBy": "test", "comment": "incomplete"}
    created = requests.post(f"{url}/silences", json=silence, timeout=30).json()
    assert requests.post(f"{url}/alerts", json=posted, timeout=30).ok
    wait_until(lambda: sum(len(each["alerts"]) for each in requests.get(f"{url}/alerts/groups", timeout=30).json()) == len(posted), 30,
               "the groups are complete")
    assert requests.delete(f"{url}/silence/{created['silenceID']}", timeout=30).ok


@pytest.fixture(scope="module")
def sent(node, tmp_path_factory):
    """Mocks that received the notifications of Alertmanager, of an import, and of an import in shadow mode that was promoted before the
    alerts resolved."""
    folder, port, starts = tmp_path_factory.mktemp("alertmanager"), free_port(), moment(5)
    root = node.api()("GET", "/api/frontend/settings").json()["appUrl"]

    def post(org, path, body=None):
        response = node.api()("POST", path, json=body, headers={"X-Grafana-Org-Id": str(org)})
        assert response.ok, response.text

    def shadowed():
        return node.api()("GET", f"{NOTIFICATION_LOG}?state=withheld", headers={"X-Grafana-Org-Id": str(shadow)}).json()["notifications"]

    with HttpMock() as theirs, HttpMock() as ours, HttpMock() as promoted:
        (folder / "alertmanager.yml").write_text(configuration(theirs.url))
        manager = Process(["prometheus-alertmanager", "--config.file=alertmanager.yml", f"--web.listen-address=127.0.0.1:{port}",
                           f"--web.external-url={root}", "--storage.path=data", "--cluster.listen-address="], folder / "log",
                          folder).start()
        try:
            shadow = node.api()("POST", "/api/orgs", json={"name": "shadow"}).json()["orgId"]
            for org, path, mock in (1, "/api/alerting/import", ours), (shadow, "/api/alerting/shadow", promoted):
                post(org, path, {"files": [{"name": "alertmanager.yml", "content": configuration(mock.url)}]})
                post(org, "/api/alertmanager/grafana/api/v2/alerts", alerts(starts))
            wait_until(lambda: accepts(port), 20, "Alertmanager listens")
            post_together(f"http://127.0.0.1:{port}/api/v2", alerts(starts))
            wait_until(lambda: min(len(theirs.requests), len(ours.requests), len(shadowed())) == 5 * GROUPS, 30, "all have fired", 0.2)
        finally:
            manager.kill()
        post(shadow, "/api/alerting/shadow/promote")
        post(shadow, "/api/alertmanager/grafana/api/v2/alerts", alerts(starts, moment(1)))
        wait_until(lambda: len(promoted.requests) == 5 * GROUPS, 30, "all have resolved")
    return theirs, ours, promoted


@pytest.mark.parametrize("path", ["/all", "/few"])
def test_a_webhook_gets_the_body_of_alertmanager(sent, path):
    theirs, ours = ({body["groupKey"]: body for body in bodies(mock, path)} for mock in sent[:2])
    assert len(theirs) == GROUPS and ours.keys() == theirs.keys()
    for key, expected in theirs.items():  # the node's body also has Grafana's fields
        body = ours[key] | {"alerts": [{field: alert[field] for field in expected["alerts"][0]} for alert in ours[key]["alerts"]]}
        assert {field: body[field] for field in expected} == expected


@pytest.mark.parametrize("field", ATTACHED)
def test_pagerduty_gets_the_links_and_images_of_alertmanager(sent, field):
    theirs, ours = ([body[field] for body in bodies(mock, "/pagerduty")] for mock in sent[:2])
    assert ours == theirs


@pytest.mark.parametrize("path, field", [("/pagerduty", "dedup_key"), ("/opsgenie", "alias"), ("/victorops", "entity_id")])
def test_incidents_have_the_keys_of_alertmanager_and_are_closed_after_a_promotion(sent, path, field):
    theirs, ours, promoted = sent
    opened = {body[field] for body in bodies(theirs, path)}
    assert len(opened) == GROUPS and {body[field] for body in bodies(ours, path)} == opened
    closing = [each.target + each.body for each in promoted.requests if each.target.startswith(path)]
    assert all(any(key in request for request in closing) for key in opened)
