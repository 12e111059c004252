"""After a failover, no node or command returns to the former primary. extended/try_succession.py has the rarer setups."""
import pytest

from apiclients.maintenance import chain_of, warnings_of
from failovers import FailoverCluster, address, forget_everything, readiness, try_to_save, wait_for_refusal
from outagecluster import outage_of, wait_for_copies
from ports import wait_until
from proxies.faultproxy import FaultProxy
from standbys import promote


def wait_for_advice_to_stop(node, server):
    def advice():
        return {each["kind"]: (each["level"], each["advice"]) for each in node.api()("GET", "/api/cluster").json()["findings"]}
    wait_until(lambda: "database-two-primaries" in advice() and f"Stop {address(server)}," in advice()["database-two-primaries"][1], 60,
               "the warning names the server to stop", 0.3)
    assert advice()["database-two-primaries"][0] == "red"


def test_a_former_primary_gets_no_write_until_it_is_accepted(database_server):
    with FailoverCluster(database_server.kind, settings={"database.outage_after": "4s"}).start() as site:
        (former, successor), (first, second) = site.servers, site.nodes
        site.fail_over(former, successor)
        former.start()
        untouched = site.last_write(former)

        second.stop()
        site.save(second.start(), "restarted", successor)
        forget_everything(second)
        assert second.run("admin", "sign-in-code").returncode == 0
        site.save(second.start(), "new", successor)
        wait_for_advice_to_stop(first, former)
        assert chain_of(first)[f"database:{address(former)}"]["status"].startswith("Superseded")
        assert chain_of(first)[f"database:{address(successor)}"]["status"] == "Primary."

        wait_for_copies(site.nodes)
        successor.stop()
        wait_until(lambda: any(outage_of(node).get("sends") for node in site.nodes), 60, "outage mode pages", 0.3)
        assert readiness(first)["reason"] == "database-superseded"
        second.stop()
        first.stop()
        first.launch()
        wait_for_refusal(first)
        refused = first.run("admin", "sign-in-code")
        assert refused.returncode == 1 and f"accept-database-server {address(former)}" in refused.stderr
        assert "expected one of" in first.run("admin", "accept-database-server", "elsewhere:1").stderr
        assert "Nothing was changed" in first.run("admin", "accept-database-server", address(former), "--dry-run").stdout
        assert site.last_write(former) == untouched

        accepted = first.run("admin", "accept-database-server", address(former))
        assert f"The cluster has written to {address(successor)} since" in accepted.stdout and "Lost: all changes" in accepted.stdout
        site.save(first.wait_ready(60), "accepted", former)
        assert "nothing was changed" in first.run("admin", "accept-database-server", address(former)).stderr
        successor.start()
        untouched = site.last_write(successor)
        site.list_hosts(second, successor, former)
        site.save(second.start(60), "was-stopped", former)
        wait_for_advice_to_stop(second, successor)
        assert site.last_write(successor) == untouched
        assert "database-lost-commits" in warnings_of(second)


@pytest.mark.once_on("postgres")
def test_peers_tell_a_node_that_reaches_only_the_former_primary(database_server):
    with FailoverCluster(database_server.kind) as site, FaultProxy(site.servers[0].port) as moving:
        (former, successor), (first, second) = site.servers, site.nodes
        site.list_hosts(first, moving)
        site.list_hosts(second, former)
        site.start()
        second.freeze()
        moving.target_port = successor.port
        site.fail_over(former, successor)
        former.start()
        untouched = site.last_write(former)

        second.thaw()
        assert try_to_save(second, "frozen").status_code == 503
        wait_for_refusal(second)
        forget_everything(second)
        second.launch()
        wait_for_refusal(second)

        moving.target_port = former.port
        moving.reset()
        wait_for_refusal(first)
        assert site.last_write(former) == untouched
        moving.target_port = successor.port
        site.save(first, "back", successor)


@pytest.mark.only_on("postgres")
def test_the_nodes_leave_a_primary_whose_synchronous_standby_was_promoted():
    with FailoverCluster("postgres").start() as site:
        former, successor = site.servers
        former.sql("ALTER SYSTEM SET synchronous_standby_names = '*'")
        former.sql("SELECT pg_reload_conf()")
        site.save(site.nodes[0], "synchronous")

        promote(successor)

        for node in site.nodes:
            site.save(node, node.name, successor)
        assert "synchronous" in site.dashboards(successor)
        wait_for_advice_to_stop(site.nodes[0], former)
