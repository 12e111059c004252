"""The list of problems, and the alerts that the cluster raises about itself. tst_clusteralerts.cpp has their timing."""
import pytest

from apiclients.alertscenario import AlertScenario
from apiclients.maintenance import checks_of, wait_for_check
from mockservices.httpmock import HttpMock
from node import PASSWORD
from outagecluster import V2, ask, silence_of
from ports import wait_until
from provisioned import hook, reload, write_files
from receiver import Receiver

ALERT = "MetricsDashboardAtRisk"
POINT, CONFIG = "/api/cluster/contact-point", "/api/alertmanager/grafana/config/api/v1/alerts"


def problems_of(node):
    return {each["id"]: each for each in node.api()("GET", "/api/cluster/problems").json()["problems"]}


def handle_database_checks(node):
    for name in ("standbys", "failover", "synchronous-commits", "replication-lag"):
        assert node.api()("PUT", f"/api/cluster/checks/{name}/handled", json={}).ok


def without_waits(cluster, condition):
    def hurry():
        cluster.sql("UPDATE alert_instance SET since = since - 60000 WHERE rule_uid = '(cluster)' AND state IN ('Pending', 'Recovering')")
        cluster.sql("UPDATE alert_group SET next_flush_at = next_flush_at - 5000 WHERE flushes > 0")
        return condition()
    wait_until(hurry, 120, "the cluster reports itself", 1)


def alerts_of(api):
    return [each for each in api("GET", f"{V2}/alerts").json() if each["labels"]["alertname"] == ALERT]


def test_each_check_is_listed_once_and_the_worst_comes_first(make_cluster):
    node = make_cluster(1, None).nodes[0]
    wait_for_check(node, "outage-mode", "good")
    listed = node.api()("GET", "/api/cluster/problems").json()
    levels = [each["level"] for each in listed["problems"]]
    assert levels == sorted(levels, key=["critical", "warning", "unknown", "advice"].index) and listed["level"] == levels[0]
    assert sorted(each["id"] for each in listed["problems"] + listed["good"] if "check" in each) == sorted(checks_of(node))
    problems = problems_of(node)
    assert all(each["advice"] for each in problems.values())
    assert "Nobody would be told" in problems["nobody-told"]["text"]
    assert (problems["backup"]["level"], problems["backup"]["notifies"]) == ("unknown", False)


def test_the_list_warns_if_the_alert_of_a_database_outage_would_reach_nobody(make_cluster):
    node = make_cluster(1, None).nodes[0]
    api = node.api()
    assert api("POST", "/api/v1/provisioning/contact-points", json=hook("http://127.0.0.1:9/", "pager") | {"name": "sre"}).ok
    assert api("PUT", POINT, json={"name": "sre"}).ok
    assert problems_of(node)["outage-unheard"]["level"] == "warning"
    routes = [{"receiver": "sre", "object_matchers": [["severity", "=", "critical"]]}]
    assert api("PUT", "/api/v1/provisioning/policies", json={"receiver": "grafana-default-email", "routes": routes}).ok
    assert "outage-unheard" not in problems_of(node)


def test_a_killed_node_is_notified_once_and_only_administrators_of_the_server_see_or_silence_it(make_cluster, tmp_path):
    cluster = make_cluster(2, None)
    node, other = cluster.nodes
    with Receiver(tmp_path / "receiver") as receiver, HttpMock(lambda _: (200, {})) as external:
        scenario = AlertScenario(node, receiver)
        scenario.configure({"team": [{}], "sre": [{}]})
        user = scenario.call("POST", "/api/admin/users", {"login": "olga", "password": PASSWORD})["id"]
        scenario.call("PATCH", f"/api/org/users/{user}", {"role": "Admin"})
        admin, olga = node.api(), node.api("olga")
        everything = silence_of("all") | {"matchers": [{"name": "alertname", "value": ".+", "isRegex": True}]}
        assert olga("POST", f"{V2}/silences", json=everything).ok
        handle_database_checks(node)
        assert olga("PUT", POINT, json={"name": "sre"}).status_code == 403
        scenario.call("PUT", POINT, {"name": "sre"})
        assert "nobody-told" not in problems_of(other)
        config = olga("GET", CONFIG).json()
        hooks = {each["name"]: each["grafana_managed_receiver_configs"][0] for each in config["alertmanager_config"]["receivers"]}
        for name, status in (("team", 202), ("sre", 403)):
            hooks[name]["settings"]["url"] += "/olga"
            assert olga("POST", CONFIG, json=config).status_code == status
        source = {"name": "own", "type": "alertmanager", "access": "proxy", "url": external.url,
                  "jsonData": {"handleGrafanaManagedAlerts": True}}
        assert olga("POST", "/api/datasources", json=source).ok
        assert olga("POST", "/api/v1/ngalert/admin_config", json={"alertmanagersChoice": "external"}).ok

        wait_for_check(node, "outage-mode", "good")
        other.kill()
        wait_until(lambda: "node-failed:node-2" in problems_of(node), 60, "the loss is noticed", 0.5)
        without_waits(cluster, receiver.requests)
        [message] = scenario.notified(ALERT, 1)
        assert (message["receiver"], message["commonAnnotations"]["summary"]) == ("sre", "node-2 stopped responding.")
        assert (len(alerts_of(admin)), alerts_of(olga)) == (1, [])
        assert olga("POST", f"{V2}/silences", json=silence_of(ALERT)).status_code == 403
        assert not [each for each in olga("GET", "/api/alerting/notifications").json()["notifications"] if "node-2" in str(each)]
        silence = scenario.call("POST", f"{V2}/silences", silence_of(ALERT))["silenceID"]
        assert alerts_of(admin)[0]["status"]["silencedBy"] == [silence]
        assert olga("DELETE", f"{V2}/silence/{silence}").status_code in (403, 404)
        scenario.call("DELETE", f"{V2}/silence/{silence}")

        other.start()
        cluster.sql("UPDATE cluster_history SET happened_at = happened_at - 120000")
        without_waits(cluster, lambda: len(receiver.requests()) > 1)
        assert [each["body"]["status"] for each in receiver.requests()] == ["firing", "resolved"]
        assert ALERT not in olga("GET", "/api/alerting/groups").text
        assert not external.requests
        assert problems_of(node)["node-failed:node-2"]["level"] == "advice"


@pytest.mark.only_on("postgres")
def test_outage_mode_neither_resolves_nor_repeats_a_problem_and_an_editor_cannot_silence_it_there(make_outage):
    outage = make_outage(count=1)
    node, admin = outage.nodes[0], outage.session()
    outage.call("PUT", "/api/cluster/expected-nodes", {"count": 1})
    outage.call("PUT", POINT, {"name": "all"})
    without_waits(outage.cluster, lambda: outage.statuses(ALERT))
    outage.begin_outage()
    outage.settle(node)
    logs = [ask(node, each, "GET", "/api/alerting/notifications?allow=outage").text for each in (admin, outage.token)]
    assert [ALERT in log for log in logs] == [True, False]
    assert ask(node, outage.token, "POST", f"{V2}/silences", silence_of(ALERT)).status_code == 403
    assert ask(node, admin, "POST", f"{V2}/silences", silence_of(ALERT)).ok
    outage.end_outage()
    outage.settle(node)
    assert outage.statuses(ALERT) == ["firing"]
    assert all(each["status"]["state"] == "suppressed" for each in alerts_of(node.api())) and alerts_of(node.api())


def test_the_choice_follows_a_renamed_contact_point_and_keeps_it_from_being_deleted(make_node):
    api = make_node().start().api()
    points, point = "/api/v1/provisioning/contact-points", hook("http://127.0.0.1:9/", "pager")
    refusal = api("PUT", POINT, json={"name": "sre"})
    assert refusal.status_code == 400 and '"sre", expected a contact point' in refusal.json()["message"]
    assert api("POST", points, json=point | {"name": "sre"}).ok and api("PUT", POINT, json={"name": "sre"}).ok
    assert api("PUT", f"{points}/pager", json=point | {"name": "on call"}).ok
    assert api("GET", POINT).json()["name"] == "on call"
    refusal = api("DELETE", f"{points}/pager")
    assert refusal.status_code == 409 and "the cluster's own problems" in refusal.text
    assert api("PUT", POINT, json={"name": ""}).ok and api("DELETE", f"{points}/pager").ok


def test_an_admin_of_the_organisation_changes_no_template_behind_the_contact_point(make_node):
    node = make_node().start()
    api, point = node.api(), hook('http://127.0.0.1:9/{{ template "path" . }}', "pager")
    user = api("POST", "/api/admin/users", json={"login": "olga", "password": PASSWORD}).json()["id"]
    assert api("PATCH", f"/api/org/users/{user}", json={"role": "Admin"}).ok

    def define(by, file, name, text):
        template = f'{{{{ define "{name}" }}}}{text}{{{{ end }}}}'
        return by("PUT", f"/api/v1/provisioning/templates/{file}", json={"template": template}).status_code

    assert define(api, "path", "path", '{{ template "team" . }}') == define(api, "team", "team", "sre") == 202
    assert api("POST", "/api/v1/provisioning/contact-points", json=point | {"name": "sre"}).ok
    assert api("PUT", POINT, json={"name": "sre"}).ok
    olga = node.api("olga")
    for file, name in (("path", "path"), ("team", "team"), ("z", "team"), ("z", "default.title")):
        assert define(olga, file, name, "mine") == 403, (file, name)
    assert olga("DELETE", "/api/v1/provisioning/templates/team").status_code == 403
    assert define(olga, "z", "own", "mine") == define(api, "team", "team", "ops") == 202


def test_a_file_chooses_the_contact_point_until_it_no_longer_names_one(make_node):
    node = make_node()
    files = {"alerting/points.yaml": {"contactPoints": [{"name": "sre", "receivers": [hook("http://127.0.0.1:9/", "pager")]}]}}
    write_files(node.folder / "provisioning", files | {"alerting/cluster.yaml": {"clusterAlerts": [{"receiver": "sre"}]}})
    api = node.start().api()
    assert {"name": "sre", "provisioned": True}.items() <= api("GET", POINT).json().items()
    assert api("PUT", POINT, json={"name": ""}).status_code == 409
    write_files(node.folder / "provisioning", files)
    reload(node)
    assert api("GET", POINT).json()["name"] == "sre" and api("PUT", POINT, json={"name": ""}).ok
