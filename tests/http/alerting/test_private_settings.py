"""URLs and headers of contact points in the database and in files."""
import contextlib
import json
import sqlite3

import pytest
from ports import wait_until

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.starts_empty]

POINTS, HISTORY = "/api/v1/provisioning/contact-points", "/api/alertmanager/grafana/config/history"


def run_sql(node, statement):
    with contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db", timeout=30)) as database, database:
        return str(database.execute(statement).fetchall())


def stored(node):
    return run_sql(node, "SELECT config FROM alert_config")


def add(node, key):
    settings = {"url": f"http://127.0.0.1:9/{key}", "headers": {"X-Own": key}}
    assert node.api()("POST", POINTS, json={"name": key[:3], "type": "webhook", "settings": settings}).status_code == 202


def test_a_new_database_encrypts_them_from_its_start(make_node):
    node = make_node().start()
    add(node, "first-key")
    assert "first-key" not in stored(node) and "first-key" in node.api()("GET", POINTS).text


def test_an_upgrade_encrypts_all_versions_in_its_contract_phase(make_node):
    node = make_node()
    assert node.run("migrate").returncode == 0
    run_sql(node, "UPDATE schema_state SET contracted = 4")
    run_sql(node, "DELETE FROM schema_step WHERE release_no = 5 AND phase = 'contract'")
    node.start()
    add(node, "first-key")
    add(node, "second-key")
    history = node.api()("GET", HISTORY).json()
    assert "first-key" in stored(node)
    assert node.api()("POST", "/api/cluster/jobs/schema-contract-5/run").ok
    wait_until(lambda: "-key" not in stored(node), 30, "encrypted versions")
    assert node.api()("GET", HISTORY).json() == history


def test_a_redacted_secret_in_a_file_does_not_follow_another_host(make_node, tmp_path):
    def provision(url, password):
        receiver = {"uid": "hook", "type": "webhook", "settings": {"url": url, "username": "bot", "password": password}}
        file.write_text(json.dumps({"apiVersion": 1, "contactPoints": [{"name": "hook", "receivers": [receiver]}]}))
        assert node.api()("POST", "/api/admin/provisioning/alerting/reload").ok
        return node.api()("GET", f"{POINTS}/export?decrypt=true&format=json").text

    file = tmp_path / "alerting/points.yaml"
    file.parent.mkdir()
    node = make_node(**{"paths.provisioning": str(tmp_path)}).start()
    provision("http://127.0.0.1:9/", "a-password")
    assert "a-password" in provision("http://127.0.0.1:9/other", "[REDACTED]")
    moved = provision("http://127.0.0.1:10/", "[REDACTED]")
    assert "127.0.0.1:10" in moved and "a-password" not in moved
