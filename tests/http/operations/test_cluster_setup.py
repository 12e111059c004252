"""What is wrong with a cluster's set-up is said in one sentence with what to do, and breaks no other node."""
import contextlib
import os
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

import databases
from cluster import own_database_server, roomy_folder
from databaseserver import SHIPPED
from migrated import client_of
from node import BINARY, Node
from ports import accepts, free_port, wait_until
from processes import Process
from sampledata.certificates import make_certificates

pytestmark = pytest.mark.starts_empty

WITHIN = 12  # s: a heartbeat each 5 s, and the reader's next look


def findings(node):
    return {each["kind"]: each for each in node.api()("GET", "/api/cluster").json()["findings"]}


def last_line(node):
    return node.text().splitlines()[-1]


@contextlib.contextmanager
def stranger(url, like, **more):
    """One more node, with the settings of another and a folder of its own."""
    node = Node(url, more.pop("settings", {}), **more)
    own = {key: node.settings[key] for key in ("server.http_port", "paths.data", "paths.provisioning")}
    node.settings = {**like.settings, **node.settings, "instance_name": "stranger", "database.url": url, **own}
    try:
        yield node
    finally:
        node.remove()


def ended(node):
    wait_until(lambda: not node.is_running, 20, "the node ends")
    return node.process.exit_code


def poor_user(server, database, rights):
    """URL of a user of the database who has no more than `rights` of its tables."""
    if server.kind == "postgres":
        server.sql("DROP ROLE IF EXISTS poor_of_rights")
        server.sql("CREATE ROLE poor_of_rights LOGIN PASSWORD 'poor'")
        server.sql(f"GRANT CONNECT ON DATABASE {database} TO poor_of_rights")
        server.sql("GRANT USAGE ON SCHEMA public TO poor_of_rights", database)
        server.sql(f"GRANT {rights} ON ALL TABLES IN SCHEMA public TO poor_of_rights", database)
    else:
        server.sql("DROP USER IF EXISTS poor_of_rights")
        server.sql("CREATE USER poor_of_rights IDENTIFIED BY 'poor'")
        server.sql(f"GRANT {rights} ON {database}.* TO poor_of_rights")
    return f"{server.kind}://poor_of_rights:poor@127.0.0.1:{server.port}/{database}"


def without_rights(server, database):
    """The grants go with the database, the user has to be told."""
    if server.kind == "postgres":
        server.sql("DROP OWNED BY poor_of_rights", database)
        server.sql(f"REVOKE CONNECT ON DATABASE {database} FROM poor_of_rights")


def test_the_shipped_script_creates_nothing_until_its_password_is_changed(database_server):
    is_postgres = database_server.kind == "postgres"
    text = (SHIPPED / ("postgresql.sql" if is_postgres else "mariadb.sql")).read_text().replace("metrics_dashboard", "of_the_script")

    def run(script):
        return subprocess.run(client_of(database_server._server.url), input=script, capture_output=True, text=True, timeout=60)

    refused = run(text)
    assert refused.returncode != 0 and "Change the password in this file first" in refused.stderr
    edited = run(text.replace("change-me", "a-better-one"))
    assert edited.returncode == 0, edited.stderr


def test_a_user_who_may_not_make_tables_is_told_so(make_cluster, database_server):
    cluster = make_cluster(1, balancer=None, start=False)
    url = poor_user(database_server, cluster.database, "SELECT, INSERT, UPDATE, DELETE")
    with stranger(url, cluster.nodes[0]) as node:
        node.launch()
        assert ended(node) == 1
        said = last_line(node)
    assert "is missing a privilege" in said and "high availability guide" in said
    assert ("permission denied for schema public" if database_server.kind == "postgres" else "CREATE command denied") in said
    without_rights(database_server, cluster.database)
    cluster.start()


def test_a_user_who_may_not_write_is_told_so(make_cluster, database_server):
    cluster = make_cluster(1, balancer=None)
    url = poor_user(database_server, cluster.database, "SELECT")
    with stranger(url, cluster.nodes[0]) as node:
        node.launch()
        assert ended(node) == 1
        assert "is missing a privilege" in last_line(node) and "cluster_job" in last_line(node)
    assert cluster.nodes[0].status_of("/readyz") == 200
    without_rights(database_server, cluster.database)


def test_a_schema_of_the_future_is_refused(make_cluster):
    cluster = make_cluster(1, balancer=None)
    cluster.sql("UPDATE schema_state SET expanded = 9, contracted = 8")
    with stranger(cluster.nodes[0].settings["database.url"], cluster.nodes[0]) as node:
        node.launch()
        assert ended(node) == 1
        assert "release 8" in last_line(node) and "install release 8 or later" in last_line(node)


def test_a_clock_ten_minutes_off_is_named_and_signs_nobody_out(make_cluster):
    cluster = make_cluster(1, balancer=None)
    one = cluster.nodes[0]
    with stranger(one.settings["database.url"], one) as node:
        node.shift_clock(600)
        node.start()
        wait_until(lambda: "clock-offset" in findings(one), WITHIN, "the finding")
        finding = findings(one)["clock-offset"]
        assert finding["level"] == "red" and "stranger" in finding["text"] and "chrony" in finding["advice"]
        person = cluster.person()
        cookies = dict(person.cookies)
        person.url = node.url
        assert person.request("GET", "/api/user").status == 200 and dict(person.cookies) == cookies
        assert node.stop() == 0


def test_a_copied_node_gets_an_identity_of_its_own(make_cluster):
    cluster = make_cluster(1, balancer=None)
    one = cluster.nodes[0]
    identity = one.api()("GET", "/api/cluster").json()["nodes"][0]["id"]
    with stranger(one.settings["database.url"], one) as node:
        shutil.copytree(one.settings["paths.data"], node.settings["paths.data"], ignore=shutil.ignore_patterns("*.lock"))
        node.start(40)      # it waits for 16 s whether the other one still lives
        wait_until(lambda: "node-id-copied" in findings(one), WITHIN, "the finding")
        finding = findings(one)["node-id-copied"]
        assert finding["nodes"] == ["stranger"] and "its own data directory" in finding["advice"]
        ids = [each["id"] for each in one.api()("GET", "/api/cluster").json()["nodes"]]
        assert len(set(ids)) == 2 and identity in ids
    assert one.status_of("/readyz") == 200


def test_redis_that_is_gone_is_named_until_it_is_back(make_cluster, tmp_path):
    port = free_port()
    redis = Process(["redis-server", "--port", str(port), "--bind", "127.0.0.1", "--save", "", "--appendonly", "no"], tmp_path / "redis.log")
    cluster = make_cluster(2, balancer=None, settings={"live.ha_engine": "redis", "live.ha_engine_address": f"127.0.0.1:{port}"})
    try:
        for _ in range(2):
            wait_until(lambda: "redis-unavailable" in findings(cluster.nodes[0]), WITHIN, "the finding")
            finding = findings(cluster.nodes[0])["redis-unavailable"]
            assert finding["level"] == "yellow" and "ha_engine_address" in finding["advice"]
            assert all(node.status_of("/readyz") == 200 for node in cluster.nodes)
            redis.start()
            wait_until(lambda: accepts(port), 10, "Redis")
            wait_until(lambda: "redis-unavailable" not in findings(cluster.nodes[0]), WITHIN + 5, "the end of the finding")
            redis.kill()
    finally:
        redis.kill()


@pytest.mark.parametrize("options, said", [
    (["--sysdate-is-now"], "remove that option"),
    (["--wsrep-on=ON", "--wsrep-provider=/usr/lib/galera/libgalera_smm.so", "--wsrep-cluster-address=gcomm://", "--binlog-format=ROW"],
     "use a single primary"),
])
@pytest.mark.only_on("mysql")
def test_a_mariadb_that_cannot_work_is_refused(database_server, options, said):
    with own_database_server("mysql", options) as server:
        node = Node(server.url(server.make_database()))
        try:
            node.launch()
            assert ended(node) == 1
            assert said in last_line(node)
        finally:
            node.remove()


@pytest.mark.only_on("postgres")
def test_the_shipped_statements_need_no_superuser(database_server):
    database_server.sql("CREATE ROLE managed LOGIN CREATEROLE CREATEDB")
    statements = (SHIPPED / "postgresql.sql").read_text().replace("'change-me'", "'another'")
    made = subprocess.run(["psql", f"postgres://managed@127.0.0.1:{database_server.port}/postgres"], input=statements,
                          capture_output=True, text=True, timeout=60)
    assert (made.returncode, made.stderr) == (0, "")


@pytest.mark.only_on("postgres")
def test_cluster_init_gives_the_node_its_own_port_and_haproxy_a_way_to_find_names(tmp_path):
    def init(nodes, *more):
        (tmp_path / "node.ini").write_text("")
        return subprocess.run([BINARY, "cluster", "init", "--config", "node.ini", "--url", f"https://127.0.0.1:{free_port()}/", "--nodes",
                               ",".join(nodes), "--database", f"postgres://127.0.0.1:{free_port()}/shop",
                               "cfg:security.secret_key=key-of-the-tests-0123456789abcdef", *more],
                              cwd=tmp_path, input="", capture_output=True, text=True, timeout=60)

    own, other = free_port(), free_port()
    assert "cfg:server.http_port" in init([f"127.0.0.1:{own}", f"localhost:{other}"]).stderr
    assert init([f"127.0.0.2:{other}", f"127.0.0.1:{own}"]).returncode == 0
    assert f"advertise_url = http://127.0.0.1:{own}/\nhttp_port = {own}\n" in (tmp_path / "node.ini").read_text()
    assert init([f"127.0.0.1:{own}", f"localhost:{other}"], f"cfg:server.http_port={own}").returncode == 0
    make_certificates(tmp_path)
    (tmp_path / "both.pem").write_text((tmp_path / "server.pem").read_text() + (tmp_path / "server.key").read_text())
    checked = subprocess.run(["haproxy", "-c", "-f", "haproxy.cfg"], cwd=tmp_path, capture_output=True, text=True, timeout=60,
                             env=os.environ | {"MD_CERTIFICATE": "both.pem"})
    assert checked.returncode == 0, checked.stderr
    assert f"localhost:{other} init-addr last,libc,none\n" in (tmp_path / "haproxy.cfg").read_text()


@pytest.mark.only_on("postgres")
@pytest.mark.parametrize("scheme", ["http", "https"])
def test_cluster_init_creates_its_ini_file_and_makes_haproxy_listen_as_the_url_says(tmp_path, scheme):
    port = free_port()
    done = subprocess.run([BINARY, "cluster", "init", "--config", "new.ini", "--url", f"{scheme}://127.0.0.1:{port}/", "--nodes",
                           f"127.0.0.1:{free_port()}", "--database", f"postgres://127.0.0.1:{free_port()}"],
                          cwd=tmp_path, input="", capture_output=True, text=True, timeout=60)
    make_certificates(tmp_path)
    (tmp_path / "both.pem").write_text((tmp_path / "server.pem").read_text() + (tmp_path / "server.key").read_text())
    checked = subprocess.run(["haproxy", "-c", "-f", "haproxy.cfg"], cwd=tmp_path, capture_output=True, text=True, timeout=60,
                             env=os.environ | {"MD_CERTIFICATE": "both.pem"})

    assert (done.returncode, checked.returncode) == (0, 0), done.stderr + checked.stderr
    assert f"root_url = {scheme}://127.0.0.1:{port}/" in (tmp_path / "new.ini").read_text()
    text = (tmp_path / "haproxy.cfg").read_text()
    assert re.findall(r"presetenv MD_LISTEN\w* +(.*)", text) == [f":{port}"]
    assert (" ssl crt " in text, f"X-Forwarded-Proto {scheme}\n" in text) == (scheme == "https", True)
