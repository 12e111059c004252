"""Causes the failure that a survival check names, and compares the check with what a user gets."""
import pytest
import requests
from sampledata.certificates import make_certificates
from databaseserver import PASSWORD as DATABASE_PASSWORD
from apiclients.maintenance import wait_for_check, warnings_of
from node import PASSWORD
from proxies.pooler import pgbouncer
from ports import wait_until
from processes import Process


def test_the_connection_limit_of_the_database_user_counts(make_cluster):
    cluster = make_cluster(1, None, start=False)
    node, is_postgres = cluster.nodes[0], cluster.server.kind == "postgres"
    limit = f"ALTER USER {cluster.database} WITH {'CONNECTION LIMIT' if is_postgres else 'MAX_USER_CONNECTIONS'}"
    cluster.sql(f"{limit} 60")
    wait_for_check(node.start(), "connections", "good")
    cluster.sql(f"{limit} 3")
    advice = wait_for_check(node, "connections", "bad", "0 of 3")["advice"]
    assert ("CONNECTION LIMIT" if is_postgres else "MAX_USER_CONNECTIONS") in advice
    cluster.sql(f"{limit} {0 if is_postgres else -1}")  # none, however many the node holds at this moment
    refusal = node.run("check-config", "--connect")
    assert refusal.returncode == 1 and "connections" in refusal.stderr


@pytest.mark.only_on("postgres")
def test_the_limit_of_a_pooler_is_unknown(make_cluster):
    cluster = make_cluster(1, None, start=False)
    with pgbouncer(cluster.server.port, cluster.database, DATABASE_PASSWORD, "session") as port:
        cluster.nodes[0].settings["database.url"] = cluster.server.url(cluster.database, port)
        wait_for_check(cluster.start().nodes[0], "connections", "unknown", "pooler")


@pytest.mark.only_on("postgres")
def test_an_archiver_is_no_standby(make_cluster, tmp_path):
    cluster = make_cluster(1, None)
    (tmp_path / "archive").mkdir()
    source = f"host=127.0.0.1 port={cluster.server.port} user=postgres application_name=barman_receive_wal"
    archiver = Process(["pg_receivewal", "--no-sync", "-D", tmp_path / "archive", "-d", source], tmp_path / "log").start()
    try:
        cluster.sql(wait_for_check(cluster.nodes[0], "standbys", "unknown", "privilege")["advice"].split(": ")[1])
        wait_for_check(cluster.nodes[0], "standbys", "bad")
        assert archiver.is_running
    finally:
        archiver.kill()


@pytest.mark.only_on("postgres")
def test_a_stranger_and_another_hosts_certificate_behind_the_public_url(make_cluster):
    cluster = make_cluster(2, "nginx", start=False)
    node, stranger = cluster.nodes
    del stranger.settings["database.url"]
    stranger.settings["security.admin_password"] = "of another installation"
    make_certificates(cluster.balancer.folder, "DNS:shop.example.net")
    cluster.start()
    wait_for_check(node, "public-url", "bad", "not a node of this cluster", 120)
    wait_until(lambda: "public-url-unreachable" in warnings_of(node), 30, "the warning", 0.3)
    wait_for_check(node, "certificate", "bad", "not for 127.0.0.1")
    with pytest.raises(requests.exceptions.SSLError):
        requests.get(cluster.url, verify=cluster.balancer.authority, timeout=60)
    statuses = {requests.get(cluster.url + "/api/user", auth=("admin", PASSWORD), verify=False, timeout=60).status_code for _ in range(8)}
    assert {200, 401} <= statuses
