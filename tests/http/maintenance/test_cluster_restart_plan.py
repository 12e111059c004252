"""A restart with wrong settings: what its plan says, and that users notice nothing."""
import pathlib
import socket
import subprocess

import pytest
from cluster import Cluster
from apiclients.crowd import Crowd
from apiclients.maintenance import checks_of, finished_task, last_task, wait_for_check, warnings_of
from migrated import run_script
from node import BINARY, Node
from ports import free_port, wait_until

pytestmark = pytest.mark.only_on("postgres")
RESTART = "/api/cluster/restart"


def install(node, *overrides, before=""):
    """Replaces the node's program by one that has other settings."""
    program = pathlib.Path(node.binary)
    arguments = " ".join(f"'cfg:{each}'" for each in overrides)
    fixed = " ".join(f"'{each}'" for each in Node.command(node)[1:])
    count = len(overrides) + len(Node.command(node)) - 1
    program.write_text(f'#!/bin/sh\n{before}\nexport MDASH_LAUNCHER="$0" MDASH_LAUNCHER_ARGUMENTS={count}\n'
                       f'exec "{BINARY}" {fixed} {arguments} "$@"\n')
    program.chmod(0o755)


@pytest.fixture(scope="module")
def cluster(database_server):
    with Cluster(database_server, 2, start=False, migrated=True) as one:
        for node in one.nodes:
            node.binary = str(node.folder / "server")
            node.command = lambda *words, node=node: [node.binary, *words]
            install(node)
        one.start()
        wait_for_check(one.nodes[0], "public-url", "good", "node-1, node-2")
        yield one


@pytest.fixture
def admin(cluster):
    yield cluster.person()
    for node in cluster.nodes:
        install(node)


def members(admin):
    return {node["name"]: node for node in admin.request("GET", "/api/cluster").body["nodes"]}


def plan_of(cluster):
    plan = cluster.nodes[1].api()("GET", RESTART + "/plan").json()
    return {node["name"]: node for node in plan["nodes"]} | {"id": plan["id"]}


def start(cluster, path=RESTART, **body):
    return cluster.nodes[1].api()("POST", path, json=body)


def age_task(cluster):
    cluster.sql("UPDATE cluster_task SET updated_at = updated_at - 121000 WHERE state = 'running'")


def test_the_plan_names_changes_and_findings_but_no_secret(cluster, admin):
    install(cluster.nodes[1], "smtp.password=a-new-secret", "smtp.from_name=Pager", before="export GF_SMTP_FROM_ADRESS=a@example.org")
    plan = plan_of(cluster)
    changes = {each["name"]: each["after"] for each in plan["node-2"]["settings"]}
    assert changes == {"smtp.password": "*********", "smtp.from_name": "Pager"} and "a-new-secret" not in str(plan)
    assert "FROM_ADRESS" in plan["node-2"]["findings"][0]
    assert (plan["node-1"]["settings"], plan["node-1"]["risks"], plan["node-1"]["publicUrl"]) == ([], [], cluster.url + "/")
    install(cluster.nodes[1], "smtp.password=yet-another", "smtp.from_name=Pager")
    assert start(cluster, plan=plan["id"]).json()["messageId"] == "restart.planOutdated"


def test_no_node_is_touched_if_the_last_would_not_rejoin(cluster, admin, tmp_path):
    server, before = cluster.server, members(admin)
    with socket.create_server(("127.0.0.1", 0)) as taken:
        for overrides, reason in [
            ([f"server.http_port={taken.getsockname()[1]}"], "in use by another program"),
            (["server.protocol=socket", f"server.socket={tmp_path}/missing/socket"], "writable directory"),
            (["server.protocol=https", "server.cert_file=missing.pem", "server.cert_key=missing.key"], "missing.pem"),
            ([f"database.url={server.url(server.make_database())}"], "would not rejoin"),
            ([f"database.url={server.url(server.make_database(True))}"], "would not rejoin"),
            (["security.secret_key=another-key-0123456789abcdef-0123456789"], "secret_key"),
            (["server.enforce_domain=true"], "not the host of root_url"),
            ([f"paths.data={tmp_path}"], "another data directory"),
        ]:
            install(cluster.nodes[1], *overrides)
            task = start(cluster).json()
            assert task["state"] == "failed" and reason in task["detail"]["message"], overrides
    assert [node["incarnation"] for node in members(admin).values()] == [node["incarnation"] for node in before.values()]


def test_a_copy_of_the_database_is_refused_but_another_way_to_it_is_not(cluster, admin):
    own, copy = cluster.server.url(cluster.database), cluster.server.url(cluster.server.make_database())
    run_script(copy, subprocess.check_output(["pg_dump", "--no-owner", "--no-acl", own], text=True))
    run_script(copy, "UPDATE cluster_node SET heartbeat_at = heartbeat_at + 600000")  # it stays fresh on a slow machine
    install(cluster.nodes[0], "database.url=" + own.replace("127.0.0.1", "localhost"))
    install(cluster.nodes[1], f"database.url={copy}")
    plan = plan_of(cluster)
    assert "refusal" not in plan["node-1"] and "would not rejoin" in plan["node-2"]["refusal"]


def test_a_change_that_health_checks_would_miss_needs_a_confirmation(cluster, admin):
    install(cluster.nodes[1], f"server.root_url={cluster.url}/metrics/", "server.serve_from_sub_path=true")
    refusal = start(cluster)
    assert refusal.status_code == 409 and "serve_from_sub_path" in refusal.json()["message"]
    assert plan_of(cluster)["id"] in refusal.json()["message"]


def test_a_change_that_would_sign_users_out_needs_a_confirmation(cluster, admin):
    install(cluster.nodes[1], "auth.login_cookie_name=other", "security.cookie_samesite=strict")
    refusal = start(cluster)
    assert refusal.status_code == 409 and "auth.login_cookie_name, security.cookie_samesite" in refusal.json()["message"]


def test_a_database_user_that_lacks_one_privilege_is_refused(cluster, admin):
    cluster.sql(f"REVOKE INSERT ON dashboard_version FROM {cluster.database}")
    plan = plan_of(cluster)
    cluster.sql(f"GRANT INSERT ON dashboard_version TO {cluster.database}")
    assert "cannot run INSERT on the table dashboard_version" in plan["node-1"]["refusal"]


def test_a_drained_node_cannot_prove_a_new_port(cluster, admin):
    node, path = cluster.nodes[0], f"/api/cluster/nodes/{members(admin)['node-1']['id']}"
    assert start(cluster, path + "/drain").ok
    wait_until(lambda: node.status_of("/readyz") == 503, 30, "the drain", 0.1)
    install(node, f"server.http_port={free_port()}")
    assert start(cluster, path + "/restart").json()["messageId"] == "restart.needsConfirmation"
    assert start(cluster, path + "/resume").ok
    wait_for_check(node, "public-url", "good", "node-1, node-2")
    cluster.balancer.wait_ready()


def test_a_node_that_leaves_the_load_balancer_stops_the_job_and_can_be_brought_back(cluster, admin):
    for node in cluster.nodes:
        install(node, f"server.http_port={free_port()}")
    with Crowd([cluster.person()], lambda person, _: person.request("GET", "/api/user"), pause=0.1) as crowd:
        assert start(cluster).status_code == 202
        wait_until(lambda: last_task(admin)["detail"]["steps"][0]["phase"] == "settling", 120, "the first node is back", 0.3)
        age_task(cluster)
        task = finished_task(admin)
        assert task["state"] == "failed" and "node-1 has restarted, but no longer responds" in task["detail"]["message"]

        install(cluster.nodes[0])
        path = f"/api/cluster/nodes/{members(admin)['node-1']['id']}/restart"
        assert start(cluster, path).json()["messageId"] == "restart.needsConfirmation"
        assert start(cluster, path, plan=cluster.nodes[1].api()("GET", path + "/plan").json()["id"]).status_code == 202
        assert finished_task(admin)["state"] == "done"
        cluster.balancer.wait_ready()
    assert (crowd.failures(), members(admin)["node-2"]["incarnation"]) == ([], 1)


@pytest.mark.parametrize("failure, message", [("set -- serve cfg:server.http_port={taken}", "in use by another program"),
                                              ("exit 1", "has not finished its restart")])
def test_a_node_that_does_not_return_is_missed(cluster, admin, failure, message):
    node, other = cluster.nodes
    wait_for_check(other, "nodes", "good", "2 nodes are ready")
    install(node, before=f'[ "$1" != serve ] || {failure.format(taken=other.port)}')
    assert start(cluster, f"/api/cluster/nodes/{members(admin)['node-1']['id']}/restart").status_code == 202
    wait_until(lambda: not node.is_running or last_task(admin)["state"] != "running", 120, "the node exits, or the job ends", 0.2)
    age_task(cluster)
    assert message in finished_task(admin)["detail"]["message"]
    wait_until(lambda: not node.is_running, 30, "the node exits", 0.2)
    wait_until(lambda: "node-lost" in warnings_of(other), 30, "the warning", 0.2)
    assert checks_of(other)["nodes"]["evidence"] == "Only one of the 2 expected nodes is ready."
    install(node)
    cluster.restart(node)
    assert "node-lost" not in warnings_of(other)
