"""What grafana-operator 5.23 and community.grafana 2.3 rely on."""
import contextlib
import sqlite3

import pytest
from apiclients.alertscenario import threshold_rule

ALERTMANAGER, PROVISIONING = "/api/alertmanager/grafana", "/api/v1/provisioning"
pytestmark = pytest.mark.only_on("sqlite")


def test_ping_returns_a_message(node):
    assert node.api()("GET", "/api/login/ping").json() == {"message": "Logged in"}


@pytest.mark.parametrize("start", ["2039-03-01T08:00:00.000Z", "2039-03-01T08:00:00.250Z"])
def test_a_silence_has_its_times_as_they_were_sent(node, start):
    api, times = node.api(), {"startsAt": start, "endsAt": "2039-03-01T09:00:00.000Z"}
    made = api("POST", f"{ALERTMANAGER}/api/v2/silences", json={**times, "createdBy": "ops", "comment": "maintenance",
                                                                "matchers": [{"name": "env", "value": "test", "isRegex": False}]})
    assert times.items() <= api("GET", f"{ALERTMANAGER}/api/v2/silence/{made.json()['silenceID']}").json().items()


def test_the_key_of_sensu_go_is_a_secret_in_either_case(node):
    for name in "apikey", "apiKey":
        point = {"name": name, "type": "sensugo", "settings": {"url": "http://127.0.0.1:1", name: "s3cret"}}
        assert node.api()("POST", f"{PROVISIONING}/contact-points", json=point).status_code == 202
    assert "s3cret" not in node.api()("GET", f"{PROVISIONING}/contact-points").text


def test_the_receiver_empty_is_listed_while_it_is_used_or_has_an_integration(node):
    api = node.api()

    def is_listed_with(receiver):
        assert api("PUT", f"{PROVISIONING}/policies", json={"receiver": receiver}).status_code == 202
        config = api("GET", f"{ALERTMANAGER}/config/api/v1/alerts").json()["alertmanager_config"]
        return "empty" in [each["name"] for each in config["receivers"]]

    assert [is_listed_with(name) for name in ("grafana-default-email", "empty", "grafana-default-email")] == [False, True, False]
    assert api("POST", f"{PROVISIONING}/contact-points", json={"name": "empty", "type": "webhook", "settings": {"url": "http://127.0.0.1:1"}}).ok
    assert is_listed_with("empty") and is_listed_with("grafana-default-email")


def test_a_rule_and_a_provisioning_file_can_name_the_receiver_empty(make_node):
    node, rule = make_node(), threshold_rule("quiet", isPaused=True, notification_settings={"receiver": "empty"})
    api = node.start().api()
    assert api("POST", "/api/folders", json={"uid": "ops", "title": "Ops"}).ok and api("POST", f"{PROVISIONING}/alert-rules", json=rule).ok
    (node.folder / "provisioning/alerting").mkdir(parents=True)
    (node.folder / "provisioning/alerting/policies.yaml").write_text("apiVersion: 1\npolicies: [{receiver: empty}]")
    assert api("POST", "/api/admin/provisioning/alerting/reload").ok
    assert api("GET", f"{PROVISIONING}/policies").json()["receiver"] == "empty"


def test_a_placeholder_host_is_stored_with_a_warning_and_fails_its_test(node):
    point = {"name": "example", "type": "webhook", "settings": {"url": "127.0.0.1"}}
    assert "starts with http" in node.api()("POST", f"{PROVISIONING}/contact-points", json=point).json()["warnings"][0]
    receivers = [{"name": "example", "grafana_managed_receiver_configs": [point]}]
    tested = node.api()("POST", f"{ALERTMANAGER}/config/api/v1/receivers/test", json={"receivers": receivers}).json()
    assert "http" in tested["receivers"][0]["grafana_managed_receiver_configs"][0]["error"]


@pytest.mark.parametrize("configured, is_upgraded, version", [("", False, "13.2.3"), ("", True, "13.2.3"), ("12.1.0", True, "12.1.0")])
def test_one_version_is_reported_everywhere(make_node, configured, is_upgraded, version):
    node = make_node(**{"server.reported_version": configured})
    assert node.run("migrate").returncode == 0
    with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db")) as database, database:
        database.execute("UPDATE compatibility SET reports_version_10 = reports_version_10 OR ?", [is_upgraded])
    api = node.start().api()
    assert api("GET", "/api/health").json()["version"] == api("GET", "/api/frontend/settings").json()["buildInfo"]["version"] == version
    assert f'version="{version}"' in api("GET", "/metrics").text
