"""Runs the commands of the tutorial, the pages on clusters without Patroni and the backup page, with only paths, hosts and owners replaced.

The unit's ExecStart replaces systemctl. Two kinds of blocks are left out: `apt-get install`, because a test must not change the machine
(tests/install checks the package), and the MariaDB backup, because test_cluster_backup.py covers it without starting another server.
"""
import contextlib
import os
import re
import shlex
import shutil

import pytest
import requests

import databases
from cluster import own_database_server
from guide import DATABASE_HOSTS, GUIDE, WORKER_THREADS, Site, admin_api, copy
from manual import Machine, Page
from node import ROOT
from ports import accepts, free_port, wait_until
from processes import Process
from receiver import Receiver

pytestmark = pytest.mark.only_on("sqlite")

OWN_DATABASE = "docs/reference/database-setup.md"
BY_HAND = "docs/reference/manual-cluster-setup.md"
BACKUP = "docs/operate/backup-and-restore.md"


@pytest.fixture
def cleanup():
    with contextlib.ExitStack() as stack:
        yield stack


def start_single_node(root, cleanup, names):
    """Returns the machine and the generated admin password."""
    machine = Machine(root, names)
    cleanup.callback(machine.server.kill)
    start = Page("docs/get-started/install.md").take("Start the service")[0]
    return machine, re.search(r"password (\S+)", machine.run(start))[1]


def test_the_tutorials_receiver_prints_a_notification(tmp_path, cleanup):
    """tests/web/extended/tutorial.test.mjs follows the steps in the browser."""
    (command,), port = Page("docs/get-started/tutorial.md").take("Start the servers"), free_port()
    receiver = Process(shlex.split(command.replace("8449", str(port))), tmp_path / "receiver", folder=ROOT).start()
    cleanup.callback(receiver.kill)
    wait_until(lambda: accepts(port), 10, "the receiver listens")
    api = admin_api(*start_single_node(tmp_path, cleanup, {}))
    webhook = {"type": "webhook", "settings": {"url": f"http://127.0.0.1:{port}/"}}

    api("POST", "alertmanager/grafana/config/api/v1/receivers/test", json={
        "alert": {"labels": {"alertname": "Target is down"}}, "receivers": [{"name": "a", "grafana_managed_receiver_configs": [webhook]}]})

    assert "firing Target is down" in receiver.text()


def test_the_created_token_works_in_the_api_examples(tmp_path, cleanup):
    machine, password = start_single_node(tmp_path, cleanup, {})
    machine.environment["PASSWORD"] = password
    machine.profile += 'curl() { command curl -sS "$@"; }\n'
    blocks = Page("docs/reference/http-api.md").take("Create a token") + Page("docs/use/dashboards.md").take("Add annotations")
    assert "Annotation added" in machine.run("".join(blocks))


def test_an_sqlite_backup_restores_the_data_and_the_secret_key(tmp_path, cleanup):
    backup, restore = Page(BACKUP).take("SQLite")
    machine, password = start_single_node(tmp_path, cleanup, {})
    api = admin_api(machine, password)
    assert api("POST", "folders", json={"uid": "kept", "title": "Kept"}).status_code == 200

    machine.run(backup)
    assert api("DELETE", "folders/kept").status_code == 200
    (machine.data / "secret_key").unlink()
    machine.run(restore)

    assert api("GET", "folders/kept").json()["title"] == "Kept"


def database_machine(root, server, hosts):
    """A server that accepts only its administrator, until the guide's commands allow the nodes."""
    home = server.process.folder
    (home / "data/pg_hba.conf").write_text("host all postgres 127.0.0.1/32 trust\n")
    names = {"/etc/postgresql/15/main": f"{home}/data", "/var/lib/postgresql/15/main": f"{home}/data", "/var/lib/postgresql/15": str(home),
             **hosts, "10.0.0.0/24": "127.0.0.1/32", "'*'": "'127.0.0.1'",
             "-o postgres": f"-o {databases.account_of(databases.Postgres) or os.getuid()}"}
    machine = Machine(root, names, {"PGHOST": "127.0.0.1", "PGPORT": str(server.port)})
    machine.services["postgresql"] = lambda verb: (verb == "start" or server.stop(), verb == "stop" or server.start())
    # The copy must belong to the server's account, and has the primary's settings, because here they are in the data directory.
    as_owner = f"setpriv --reuid={databases.account_of(databases.Postgres)} " if databases.account_of(databases.Postgres) else ""
    machine.profile += f'pg_basebackup() {{ (cd {home}; {as_owner}env PGSSLCERT={home}/none pg_basebackup "$@"); }}\n'
    shutil.copy(home / "server.pem", machine.home / "db.pem")
    shutil.copy(home / "server.key", machine.home / "db.key")
    return machine


@contextlib.contextmanager
def machines(root, standbys=0):
    """Those of the guide, with their packages and certificates."""
    with contextlib.ExitStack() as stack:
        server, *others = servers = [stack.enter_context(own_database_server("postgres")) for _ in range(1 + standbys)]
        hosts = {",".join(f"{host}:5432" for host in DATABASE_HOSTS): ",".join(f"127.0.0.1:{each.port}" for each in servers)}
        for standby in others:
            for file in ("server.pem", "server.key"):
                shutil.copyfile(server.process.folder / file, standby.process.folder / file)
        site = stack.enter_context(Site(root, {"db.example.org:5432": f"127.0.0.1:{server.port}", **hosts}))
        site.server, site.own_page = server, Page(OWN_DATABASE)
        site.database, *site.standbys = (database_machine(root / f"db{i}", each, hosts) for i, each in enumerate(servers, 1))
        for node in site.nodes:
            shutil.copy(server.process.folder.parent / "tls/ca.pem", node.home / "database-ca.pem")
        yield site


def follow_the_guide(site):
    """Until the load balancer runs."""
    [accept_connections] = site.own_page.take("Prepare your own PostgreSQL servers")
    for machine in (site.database, *site.standbys):
        machine.run(accept_connections)
    site.told = site.run(site.nodes[0], *site.own_page.take("Set up the first node"))
    site.run(site.database, *site.own_page.take("Create the database"), "postgresql.sql")
    site.start_nodes_and_load_balancer()
    return site


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    with machines(tmp_path_factory.mktemp("guide")) as site:
        yield follow_the_guide(site)


def test_three_nodes_take_thirteen_commands_and_the_first_prints_no_error(installed):
    assert installed.commands == 13
    assert "Create the database: run postgresql.sql" in installed.told and "not usable" not in installed.told


def test_standbys_by_hand_leave_the_failover_unknown_and_one_can_be_promoted(tmp_path):
    with machines(tmp_path, standbys=2) as site:
        page = follow_the_guide(site).own_page
        create_user, copy_primary, wait_for_one = page.take("Add two standbys")
        site.database.run(create_user)
        for standby in site.standbys:
            copy(site.database, standby, "replication-password")
            standby.run(copy_primary)
        for machine in (site.database, *site.standbys):
            machine.run(wait_for_one)
        report = site.wait_for_checks("Checks: 0 bad, 2 unknown")
        assert re.findall(r"^  unknown ([\w-]+)", report, re.M) == ["failover", "backup"]

        site.server.stop()
        site.standbys[0].run(*page.take("Fail over by hand"))

        api = admin_api(site.nodes[0], site.password)
        wait_until(lambda: api("POST", "folders", json={"title": "After"}).ok, 60, "saves work again", 1)
        assert page.unused == []


def test_the_manual_steps_give_a_cluster_too(tmp_path):
    with machines(tmp_path) as site:
        page, first = Page(BY_HAND), site.nodes[0]
        first.run(*page.take("1. Install the package"))
        for node in site.nodes[1:]:
            copy(first, node, "database-password", "secret-key", "admin-password")
        copy(first, site.database, "postgresql.sql", "database-password")
        copy(first, site.load_balancer, "haproxy.cfg")
        site.database.run(*page.take("2. Create the database"))
        ini, start = page.take("3. Start the nodes")
        for node in site.nodes:
            node.ini.write_text(node.localise(ini.replace("10.0.0.11:3000", f"127.0.0.1:{node.port}")))
            node.run(start)
        site.load_balancer.run(*page.take("4. Start the load balancer"))

        auth = ("admin", (first.home / "admin-password").read_text().strip())
        cluster = requests.get(f"{site.haproxy.url}/api/cluster", auth=auth, verify=site.haproxy.authority, timeout=30).json()
        assert [node["state"] for node in cluster["nodes"]] == ["ready"] * 3


def test_the_commands_keep_secrets_private_and_give_each_node_its_address(installed):
    first = installed.nodes[0]
    secrets = [first.settings / name for name in ("secret-key", "database-password", "admin-password")]
    assert not any(file.read_text() in installed.told for file in secrets)
    assert {file.stat().st_mode & 0o777 for file in (*secrets, first.ini)} == {0o640}
    assert {(first.home / name).stat().st_mode & 0o777 for name in ("cluster.join", "postgresql.sql")} == {0o600}
    assert all(f"advertise_url = http://127.0.0.1:{node.port}/" in node.ini.read_text() for node in installed.nodes)
    assert installed.server.sql("SELECT pg_has_role('metrics_dashboard', 'pg_monitor', 'member')") == [["t"]]


def test_the_commands_replace_no_key_and_no_settings_by_themselves(installed, tmp_path):
    def refusal(command):
        before = {file: file.read_bytes() for file in other.settings.iterdir()}
        told = other.run(f"! {command.strip()} 2>&1\n")
        assert {file: file.read_bytes() for file in other.settings.iterdir()} == before
        return told

    first, other = installed.nodes[0], Machine(tmp_path / "node-4", installed.nodes[0].names)
    [init], join = Page(OWN_DATABASE).take("Set up the first node"), "metrics-dashboard-server cluster join cluster.join"
    key, password = ((first.settings / name).read_text() for name in ("secret-key", "database-password"))
    assert "sign in as before" in first.run(init)
    assert (first.settings / "secret-key").read_text() == key
    assert "is kept" in first.run(f"! {init.strip().replace('postgres://', 'postgres://metrics_dashboard:mistyped@')} 2>&1\n")
    assert (first.settings / "database-password").read_text() == password
    (first.home / "haproxy.cfg").write_text("mine")
    [authority] = first.settings.glob("*ca.pem")
    authority.write_text(former := authority.read_text() + "# an older bundle")
    first.run(init)
    assert [file.read_text() for file in first.settings.glob("*ca.pem.*")] == [former]
    assert [file.read_text() for file in first.home.glob("haproxy.cfg.*")] == ["mine"]
    copy(first, other, "cluster.join", "database-ca.pem")
    assert "cluster join" in refusal(init.replace("postgres://", f"postgres://metrics_dashboard:{password}@"))
    assert "a node runs at" in refusal(init)
    assert "another node is named" in refusal(f"MD_DEFAULT_INSTANCE_NAME=node-2 {join}")
    assert "another secret key" in refusal(f"MD_SECURITY_SECRET_KEY={'x' * 40} {join}")
    other.ini.write_text(other.ini.read_text() + "[log]\nlevel = debug\n")
    assert "--replace" in refusal(join)
    assert "add it to each backend" in other.run(f"{join} --replace\n")
    [kept] = other.settings.glob(f"{other.ini.name}.*")
    assert "level = debug" in kept.read_text() and "level = debug" in other.ini.read_text()


def test_the_nodes_open_as_many_connections_as_the_guide_says(installed, tmp_path):
    """A node opens its last connection when it first sends a notification. Here, one of the three does."""
    per_node = WORKER_THREADS + int(re.search(r"`worker_threads` \+ (\d+) database connections", installed.page.text)[1])
    api = admin_api(installed.nodes[0], installed.password)
    with Receiver(tmp_path) as receiver:
        api("POST", "v1/provisioning/contact-points", json={"name": "pager", "type": "webhook", "settings": {"url": receiver.url}})
        api("PUT", "v1/provisioning/policies", json={"receiver": "pager", "group_wait": "1s"})
        account = api("POST", "serviceaccounts", json={"name": "prometheus", "role": "Admin"}).json()["id"]
        token = api("POST", f"serviceaccounts/{account}/tokens", json={"name": "alerts"}).json()["key"]  # a password raises a warning
        requests.post(f"http://127.0.0.1:{installed.nodes[0].port}/api/alertmanager/grafana/api/v2/alerts", timeout=30,
                      json=[{"labels": {"alertname": "Example"}}], headers={"Authorization": f"Bearer {token}"}).raise_for_status()
        receiver.wait_for(1, 30)

    expected = per_node + 2 * (per_node - 1)
    count = "SELECT COUNT(*) FROM pg_stat_activity WHERE usename = 'metrics_dashboard'"
    wait_until(lambda: installed.server.sql(count) == [[str(expected)]], 20, f"{expected} connections, not {installed.server.sql(count)}")


def test_the_cluster_of_the_guide_survives_a_killed_node(installed):
    first, haproxy = installed.nodes[0], installed.haproxy
    api = admin_api(first, installed.password)
    wait_until(lambda: not api("GET", "cluster").json()["findings"], 30, "the nodes notice that the load balancer has started", 0.3)
    assert sorted(node["name"] for node in api("GET", "cluster").json()["nodes"]) == ["node-1", "node-2", "node-3"]

    first.run("systemctl kill -s KILL metrics-dashboard-server\n")
    responses = [requests.get(f"{haproxy.url}/login", verify=haproxy.authority, timeout=30) for _ in range(6)]
    first.run("systemctl start metrics-dashboard-server\n")  # as Restart=on-failure does

    assert {(each.status_code, each.headers["X-Mdash-Node"]) for each in responses} <= {(200, "node-2"), (200, "node-3")}


def test_a_postgresql_backup_restores_the_data(installed):
    backup, restore = Page(BACKUP).take("PostgreSQL")
    api = admin_api(installed.nodes[0], installed.password)
    created = api("POST", "folders", json={"uid": "kept", "title": "Kept"})
    assert created.status_code == 200, created.text + installed.nodes[0].server.text()[-2000:]

    installed.database.run(backup)
    assert api("DELETE", "folders/kept").status_code == 200
    for node in installed.nodes:
        node.server.kill()
    installed.database.run(restore)
    installed.nodes[0].run("systemctl start metrics-dashboard-server\n")

    assert api("GET", "folders/kept").json()["title"] == "Kept"


def test_the_load_balancer_reaches_nodes_that_use_tls(installed):
    ini, commands = installed.page.take("Console failover")
    haproxy = installed.haproxy
    for node in installed.nodes:
        node.server.kill()
        for kind in ("pem", "key"):
            shutil.copy(haproxy.folder / f"server.{kind}", node.settings / f"node.{kind}")
        node.ini.write_text(node.ini.read_text().replace("advertise_url = http:", "advertise_url = https:") + node.localise(ini))
        node.run("systemctl start metrics-dashboard-server\n")
    shutil.copy(haproxy.authority, installed.load_balancer.home / "nodes-ca.pem")
    installed.load_balancer.run(commands)

    cluster = requests.get(f"{haproxy.url}/api/cluster", auth=("admin", installed.password), verify=haproxy.authority, timeout=30).json()
    assert {node["url"].partition(":")[0] for node in cluster["nodes"]} == {"https"}


def test_the_files_that_the_guide_names_are_shipped():
    text = "".join(Page(page).text for page in (GUIDE, OWN_DATABASE, BY_HAND, "docs/reference/deployment.md"))
    named = set(re.findall(r"(?:resources|/usr/share/metrics-dashboard)/([\w./-]+\w)", text))
    assert len(named) >= 5
    assert [name for name in named if not (ROOT / "resources" / name).exists()] == []
