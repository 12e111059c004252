"""/api/convert, which mimirtool uses. Expected values are from Grafana's api_convert_prometheus.go and prom/convert.go."""
import concurrent.futures
import uuid

import pytest
import yaml
from apiclients.alertscenario import PROVISIONING, AlertScenario, threshold_rule
from mockservices.httpmock import HttpMock
from node import PASSWORD
from receiver import Receiver

RULES = "/api/convert/prometheus/config/v1/rules"
DOWN = {"alert": "Down", "expr": "up == 0\n", "for": "5m", "labels": {"tier": "1"}, "annotations": {"summary": "🔥 {{ $labels.job }}"}}
FULL = {"alert": "Full", "expr": "disk > 9"}
SUM = {"record": "job:up", "expr": "sum by (job) (up)"}
on_sqlite = pytest.mark.only_on("sqlite")


def group_of(*rules, **more):
    return {"name": "hosts", "interval": "1m", "rules": list(rules), **more}


@pytest.fixture(scope="module")
def scenario(node, tmp_path_factory):
    vector = {"status": "success", "data": {"resultType": "vector", "result": [{"metric": {"job": "db"}, "value": [1, "0"]}]}}
    with Receiver(tmp_path_factory.mktemp("convert") / "receiver") as receiver, HttpMock(lambda _: (200, vector)) as prometheus:
        made = AlertScenario(node, receiver, prom=prometheus.url, target=prometheus.url)
        for kind in "loki", "graphite":
            made.call("POST", "/api/datasources", {"name": kind, "uid": kind, "type": kind, "access": "proxy", "url": prometheus.url})
        made.configure({"team": [{}], "pager": [{}]})
        yield made


class Client:
    """Works in a parent folder of its own. Keyword arguments are the headers X-Grafana-Alerting-*."""

    def __init__(self, api):
        self.api = api
        self.parent = api("POST", "/api/folders", json={"title": uuid.uuid4().hex}).json()["uid"]

    def __call__(self, method, path="", body=None, headers=None, **options):
        options = {"datasource_uid": "prom", "folder_uid": self.parent, **options}
        headers = {"X-Grafana-Alerting-" + name.replace("_", "-"): value for name, value in options.items()} | (headers or {})
        content = {"data": yaml.safe_dump(body)} if path and body else {"json": body}
        return self.api(method, RULES + path, headers=headers, **content)

    def folders(self):
        return [each["uid"] for each in self.api("GET", "/api/folders", params={"parentUid": self.parent}).json()]

    def stored(self):
        folders = self.folders()
        return {each["title"]: each for each in self.api("GET", PROVISIONING + "/alert-rules").json() if each["folderUID"] in folders}


@pytest.fixture
def client(scenario):
    return Client(scenario.api)


@on_sqlite
def test_only_a_recording_rule_can_have_metadata(client):
    metadata = {"metadata": {"type": "gauge", "help": "Targets that are up", "unit": "targets"}}
    group = group_of(SUM | metadata)
    assert client("POST", "/prod", group).status_code == 202
    assert yaml.safe_load(client("GET", "/prod/hosts").text) == group
    for rule in (FULL | metadata, SUM | {"metadata": "gauge"}):
        refused = client("POST", "/prod", group_of(rule))
        assert refused.status_code == 400 and "metadata" in refused.text

    files = [{"name": "rules.yml", "content": yaml.safe_dump({"groups": [group]})}]
    report = client.api("POST", "/api/alerting/import", json={"files": files, "datasourceUid": "prom", "dryRun": True}).text
    assert "does not write their metadata" in report and "not imported" not in report


def test_a_group_is_read_back_as_posted_and_a_repeat_changes_nothing(client):
    group = group_of(DOWN, SUM, name="a/b c")
    assert yaml.safe_load(client("GET").text) == {}
    assert client("POST", "/prod", group).status_code == 202
    assert yaml.safe_load(client("GET").text) == client("GET", "/prod", headers={"Accept": "application/json"}).json() == {"prod": [group]}
    assert yaml.safe_load(client("GET", "/prod/a%2Fb%20c").text) == group
    assert client("GET", "/prod/other").status_code == client("GET", "/other").status_code == 404

    assert client("POST", "/prod", group).json()["status"] == "success"
    assert len(client.api("GET", f"/api/ruler/grafana/api/v1/rule/{client.stored()['Down']['uid']}/versions").json()) == 1


@on_sqlite
def test_rules_get_the_settings_that_grafana_gives_them_but_keep_alerts_on_errors(client):
    groups = [group_of(DOWN, SUM, labels={"tier": "2", "team": "db"}), group_of(FULL, name="now", query_offset="0s", limit=0)]
    assert client("POST", body={"prod": groups}, extra_labels="team=x, env=a=b", recording_rules_paused="true",
                  target_datasource_uid="target").ok
    down, recording, full = (client.stored()[title] for title in ("Down", "job:up", "Full"))
    assert down["uid"] == str(uuid.uuid5(uuid.NAMESPACE_OID, f"1|{down['folderUID']}|hosts|0"))
    assert down["labels"] == {"tier": "1", "team": "db", "env": "a=b", "__converted_prometheus_rule__": "true"}
    assert (down["provenance"], down["noDataState"], down["execErrState"], down["isPaused"]) == ("converted_prometheus", "OK", "KeepLast",
                                                                                                  False)
    assert down["annotations"] == DOWN["annotations"]
    assert [each["data"][0]["relativeTimeRange"] for each in (down, full)] == [{"from": 660, "to": 60}, {"from": 600, "to": 0}]
    assert recording["isPaused"] and recording["record"] == {"metric": "job:up", "from": "query", "target_datasource_uid": "target"}


@on_sqlite
def test_a_converted_rule_notifies_the_chosen_contact_point(client, scenario):
    rule = {"alert": "Paged", "expr": "up == 0", "annotations": {"summary": "{{ $labels.job }} is {{ $value }}"}}
    assert client("POST", "/prod", group_of(rule, interval="10s"), notification_settings='{"receiver": "pager", "group_wait": "0s"}').ok
    [message] = scenario.notified("Paged", 1)
    assert (message["receiver"], message["commonAnnotations"]["summary"]) == ("pager", "db is 0")
    assert "__converted_prometheus_rule__" not in message["commonLabels"]


@on_sqlite
def test_a_rule_keeps_its_uid_when_others_come_and_go(client):
    uids = set()
    for rules in [DOWN], [FULL, DOWN], [SUM, DOWN | {"labels": {}}], [DOWN, SUM]:
        assert client("POST", "/prod", group_of(*rules)).ok and len(client.stored()) == len(rules)
        uids.add(client.stored()["Down"]["uid"])
    assert len(uids) == 1


def test_only_converted_rules_are_listed_replaced_and_deleted(client):
    assert client("POST", "/prod", group_of(DOWN)).ok
    down = client.stored()["Down"]
    own = threshold_rule("own", folderUID=down["folderUID"], isPaused=True)
    assert client.api("POST", PROVISIONING + "/alert-rules", json=own).ok
    assert client.api("PUT", f"{PROVISIONING}/alert-rules/{down['uid']}", json=down | {"title": "Edited"}).status_code == 409
    assert client("POST", body={"prod": [group_of(FULL), group_of(SUM, name=own["ruleGroup"])]}).status_code == 409
    assert yaml.safe_load(client("GET").text) == {"prod": [group_of(DOWN)]}
    assert client("DELETE", "/prod").status_code == 202 and list(client.stored()) == ["own"]


@on_sqlite
def test_rules_without_provenance_are_editable_and_not_listed(client):
    assert client("POST", "/prod", group_of(DOWN)).ok and client("POST", "/prod", group_of(DOWN), {"X-Disable-Provenance": "true"}).ok
    assert "provenance" not in client.stored()["Down"] and yaml.safe_load(client("GET").text) == {}


def test_concurrent_groups_share_one_new_namespace(client):
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        assert set(pool.map(lambda name: client("POST", "/prod", group_of(DOWN, name=name)).status_code, "abcdef")) == {202}
    assert len(client.folders()) == 1


@on_sqlite
@pytest.mark.parametrize("groups, options, status, named", [
    ([group_of(DOWN)], {"datasource_uid": ""}, 400, "X-Grafana-Alerting-Datasource-UID"),
    ([group_of(DOWN)], {"datasource_uid": "absent"}, 404, "not found"),
    ([group_of(DOWN)], {"datasource_uid": "graphite"}, 400, "PromQL"),
    ([group_of(SUM)], {"datasource_uid": "loki"}, 400, "target"),
    ([group_of(DOWN)], {"alert_rules_paused": "maybe"}, 400, "Alert-Rules-Paused"),
    ([group_of(DOWN)], {"extra_labels": "team"}, 400, "Extra-Labels"),
    ([group_of(DOWN)], {"notification_settings": "pager"}, 400, "Notification-Settings"),
    ([group_of(DOWN, limit=5)], {}, 400, "limit"),
    ([group_of(DOWN, interval="15s")], {}, 400, "multiple of 10"),
    ([group_of(FULL, DOWN | {"for": "soon"})], {}, 400, "rules[1]"),
    ([group_of(DOWN), group_of(FULL)], {}, 400, "twice"),
    ([group_of(None)], {}, 400, "rules[0]"),
    ([None], {}, 400, "name")])
def test_an_invalid_request_writes_nothing(client, groups, options, status, named):
    response = client("POST", body={"prod": groups}, **options)
    assert response.status_code == status and named in response.json()["message"], response.text
    assert client.folders() == []


@on_sqlite
def test_folder_permissions_apply(client, node):
    assert client("POST", "/prod", group_of(DOWN)).ok
    user = client.api("POST", "/api/admin/users", json={"login": "editor", "password": PASSWORD}).json()["id"]
    assert client.api("PATCH", f"/api/org/users/{user}", json={"role": "Editor"}).ok
    assert client.api("POST", f"/api/folders/{client.parent}/permissions", json={"items": []}).ok
    client.api = node.api("editor")
    assert yaml.safe_load(client("GET").text) == {}
    assert {client(method, "/prod", group_of(FULL)).status_code for method in ("GET", "POST", "DELETE")} == {403}
    assert client("POST", "/editors", group_of(FULL), folder_uid="").status_code == 202


@on_sqlite
@pytest.mark.parametrize("fields", [{}, {"interval": "1m", "query_offset": "30s", "labels": {"team": "db"}}])
def test_the_fields_of_a_group_are_read_back_as_they_were_sent(client, fields):
    group = {"name": "hosts", "rules": [DOWN], **fields}
    assert client("POST", "/prod", group).ok
    assert yaml.safe_load(client("GET", "/prod/hosts").text) == group
