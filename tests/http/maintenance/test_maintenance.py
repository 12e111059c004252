"""Maintenance on a single node: the backup download and the checks."""
import base64
import hashlib
import random
import re

import pytest
from apiclients.maintenance import wait_for_check, warnings_of
from node import Node
from ports import free_port, wait_until

BACKUP = "/api/admin/database/backup"


@pytest.fixture(scope="module")
def node(module_node):
    return module_node(**{"database.backup_api_enabled": "true"})


def last_task(node):
    return node.api()("GET", "/api/cluster/tasks").json()["tasks"][0]


def test_a_download_matches_its_checksum_restores_and_lacks_the_secret_key(node, tmp_path):
    node.api()("POST", "/api/folders", json={"uid": "kept", "title": "Kept"})
    content = node.api()("POST", BACKUP).content
    task = last_task(node)
    assert task["state"] == "done"
    assert task["detail"] == {"bytes": len(content), "sha256": hashlib.sha256(content).hexdigest(), "confirmed": False}
    (tmp_path / "backup").write_bytes(content)
    restored = Node(folder=tmp_path / "restored")
    try:
        (tmp_path / "cut").write_bytes(content[:34])
        assert "damaged" in restored.run("restore", str(tmp_path / "cut")).stderr
        assert restored.run("restore", str(tmp_path / "backup")).returncode == 0
        stored = b"".join(file.read_bytes() for file in (restored.folder / "data").glob("*.db*"))
        assert b"Kept" in stored and node.settings["security.secret_key"].encode() not in stored
        assert restored.start().api()("GET", "/api/folders/kept").ok
        assert restored.api()("GET", "/api/cluster/tasks").json()["tasks"] == [], "the job that wrote the file does not run here"
        calm = restored.run("check-cluster")
        assert calm.returncode == 0 and re.findall(r"^  \w+ +([\w-]+):", calm.stdout, re.M) == ["nobody-told"]
        assert "single node on SQLite" in calm.stdout
    finally:
        restored.remove()


@pytest.mark.once_on("sqlite")
def test_a_cancelled_download_is_not_mistaken_for_a_whole_one(node):
    api, noise = node.api(), random.Random(1)
    for number in range(4):
        dashboard = {"title": f"Large {number}", "noise": base64.b64encode(noise.randbytes(2_000_000)).decode()}
        assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard}).ok
    with api("POST", BACKUP, stream=True) as download:
        assert api("POST", f"/api/cluster/tasks/{download.headers['X-MD-Task']}/cancel").ok
        download.raw.enforce_content_length = False
        assert len(download.content) < int(download.headers["Content-Length"])
    api("POST", BACKUP, stream=True).close()
    wait_until(lambda: last_task(node)["state"] == "cancelled", 30, "the node notices that the client left", 0.2)


def test_another_organisations_stuck_notification_is_reported_only_to_server_administrators(node):
    api = node.api()
    org = api("POST", "/api/orgs", json={"name": "Tenant"}).json()["orgId"]
    user = api("POST", "/api/admin/users", json={"login": "tenant", "password": "of the tenant", "OrgId": org}).json()["id"]
    assert api("PATCH", f"/api/orgs/{org}/users/{user}", json={"role": "Admin"}).ok
    tenant = node.api("tenant", "of the tenant")
    point = {"name": "dead", "type": "webhook", "settings": {"url": f"http://127.0.0.1:{free_port()}/"}}
    assert tenant("POST", "/api/v1/provisioning/contact-points", json=point).ok
    assert tenant("PUT", "/api/v1/provisioning/policies", json={"receiver": "dead", "group_wait": "0s"}).ok
    assert tenant("POST", "/api/alertmanager/grafana/api/v2/alerts", json=[{"labels": {"alertname": "Disk full"}}]).ok
    wait_for_check(node, "notifications", "bad", "A notification of Tenant")
    assert api("DELETE", "/api/cluster/checks/notifications/handled").ok  # the node then checks at once
    wait_until(lambda: "notifications-undelivered" in warnings_of(node), 30, "the warning", 0.3)
    calls = [("GET", "/api/cluster/checks"), ("GET", "/api/cluster/tasks"), ("POST", BACKUP), ("POST", "/api/cluster/restart")]
    assert {tenant(*call).status_code for call in calls} == {403}
