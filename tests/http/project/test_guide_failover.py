"""Runs the high availability guide on Debian's Patroni and etcd, with only paths, hosts, ports and owners replaced.

The units' ExecStart replaces systemctl, and `apt-get install` is only counted.
"""
import re

import pytest
import requests

from guide import GUIDE, PatroniSite, admin_api, patroni_site
from manual import Page
from ports import wait_until

pytestmark = pytest.mark.only_on("sqlite")


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    with patroni_site(tmp_path_factory.mktemp("guide")) as installed:
        yield installed


@pytest.fixture
def unstarted(tmp_path):
    with PatroniSite(tmp_path) as site:
        [site.init] = Page(GUIDE).take("1. Set up the first node")
        yield site


def files_in(directory):
    return {file: file.read_bytes() for file in directory.rglob("*") if file.is_file()}


def test_the_guide_ends_with_only_good_checks_and_prints_no_error(site):
    states = re.findall(r"^  (\w+) +([\w-]+):", site.report, re.M)
    assert [each for each in states if each[0] != "good"] == [("advice", "nobody-told")], "the guide makes that choice in the browser"
    assert f"If the primary {site.primary().address} fails, Patroni promotes" in site.report
    assert not re.search("not usable|failed|remove|Change its", site.told)


def test_the_loss_of_one_database_server_is_harmless_but_not_that_of_two(site):
    api = admin_api(site.nodes[0], site.password)
    hosts = [part for part in api("GET", "cluster/chain").json()["parts"] if part["id"].startswith("database:")]

    assert [part["ifLost"]["users"] for part in hosts] == ["full"] * 3
    for kept in hosts:
        lost = [part["id"] for part in hosts if part is not kept]
        assert api("GET", "cluster/chain", params={"lost": lost}).json()["outcome"]["users"] == "limited"


def test_etcd_and_patroni_refuse_changes_without_credentials(site):
    server = site.servers[0]
    certificate = tuple(str(server.root / f"etc/patroni/server.{kind}") for kind in ("pem", "key"))

    assert server.ask("PATCH", 8008, "/config", json={"pause": True}).status_code in (401, 403)
    assert server.ask("PATCH", 8008, "/config", json={"pause": True}, cert=certificate).status_code == 401
    assert server.ask("GET", 2379, "/health", cert=certificate).ok
    for port in (2379, 2380):
        with pytest.raises(requests.ConnectionError):
            server.ask("GET", port, "/version")


def test_a_paused_patroni_would_promote_nothing(site):
    site.servers[0].patronictl("pause")
    report = site.wait_for_checks("bad +failover: Patroni is paused")
    chain = admin_api(site.nodes[0], site.password)("GET", "cluster/chain").json()
    site.servers[0].patronictl("resume")

    assert re.search("bad +synchronous-commits", report)
    assert "so the database stays down" in str(chain)
    site.wait_for_checks("All checks are good")


def test_a_failover_needs_a_majority_of_etcd_without_the_primary(site):
    standby = next(server for server in site.servers if not server.is_primary())
    standby.units["etcd"].kill()
    site.wait_for_checks(f"bad +failover: etcd does not work on {standby.address}")
    standby.start("etcd")
    site.wait_for_checks("All checks are good")


def test_the_last_step_kills_the_primary_and_ends_with_three_healthy_servers_within_thirty_commands(site):
    api, former = admin_api(site.nodes[1], site.password), site.primary()
    kill, start = site.page.take("7. Kill the primary")
    assert api("POST", "folders", json={"uid": "before", "title": "Before"}).ok
    assert [node.get("patroni") for node in api("GET", "cluster/outage").json()["nodes"]].count(True) == 1

    site.run(former, kill)
    wait_until(lambda: api("POST", "folders", json={"title": "After"}).ok, 60, "saves work again", 1)
    site.run(former, start)

    site.wait_for_checks("All checks are good")
    assert site.primary() is not former
    assert api("GET", "folders/before").ok
    assert site.commands <= 30
    assert {heading for heading, _ in site.page.unused} == {"Console failover"}


def test_a_repetition_keeps_the_ca_and_the_passwords_and_only_root_reads_them(unstarted):
    first, address = unstarted.nodes[0], unstarted.servers[0].address
    first.run(unstarted.init)
    before = files_in(first.home / address)

    first.run(unstarted.init)

    changed = {file.name for file, content in files_in(first.home / address).items() if content != before[file]}
    assert changed == {"server.pem", "server.key"}
    assert {file.stat().st_mode & 0o777 for file in (*before, first.settings / "patroni-ca.key")} == {0o600}
    (first.settings / "patroni-ca.key").unlink()
    assert "--replace makes a new CA" in first.run(f"! {unstarted.init.strip()} 2>&1\n")


@pytest.mark.parametrize("old, new, expected", [
    (",db3.example.org:5432", "", "three or more different hosts"),
    ("db3.example.org:5432", "db1.example.org:1", "three or more different hosts"),
    ("postgres://", "mysql://", "expected PostgreSQL"),
    ("postgres://", "postgres://postgres@", "a user that Patroni does not need"),
    ("--patroni", "--patroni --database-ca ca.pem", "issues its own certificates"),
])
def test_cluster_init_writes_nothing_if_patroni_could_not_work(unstarted, old, new, expected):
    first = unstarted.nodes[0]
    before = files_in(first.root)
    assert expected in first.run(f"! {unstarted.init.strip().replace(old, new)} 2>&1\n")
    assert files_in(first.root) == before


def test_the_script_stops_only_an_empty_server_and_replaces_no_other_member(unstarted):
    first, (server, other, _) = unstarted.nodes[0], unstarted.servers
    first.run(unstarted.init)
    received, data = server.receive(first.home / server.address), server.root / "main"
    for database in (1, 4, 5, 16384):
        (data / f"base/{database}").mkdir(parents=True)
    (settings := server.root / "etc/postgresql/15/main").mkdir(parents=True)
    (received / "clusters").write_text(f"15 main {first.names[':5432'][1:]} online postgres {data} log\n")

    assert "has databases" in server.run(f"! sh {server.address}/install.sh 2>&1\n")
    assert not files_in(server.root / "etc/patroni")
    (data / "base/16384").rmdir()
    assert "15 main stop" in server.run(f"sh {server.address}/install.sh\n")
    assert (settings / "start.conf").read_text() == "manual\n"
    server.receive(first.home / other.address)
    assert "another member" in server.run(f"! sh {other.address}/install.sh 2>&1\n")
