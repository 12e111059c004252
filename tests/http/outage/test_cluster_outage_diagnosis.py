"""Without a primary, any node says what each node finds at each database host, and what outage mode sends."""
import pytest

from failovers import address, readiness
from lostprimary import LostPrimary
from node import PASSWORD
from outagecluster import ask, outage_of
from ports import wait_until
from standbys import promote

FINDINGS, NOTIFICATIONS = "/api/cluster/outage", "/api/alerting/notifications"


def findings(node, caller):
    """By node and address. A node that reports nothing has None."""
    nodes = ask(node, caller, "GET", FINDINGS + "?allow=outage").json().get("nodes", [])
    return {each["name"]: {host["address"]: host for host in each["hosts"]} if "hosts" in each else None for each in nodes}


def wait_for_roles(node, caller, expected):
    """`expected` has the roles of the hosts by node, in the order of the setting."""
    def roles():
        return {name: hosts and [host["role"] for host in hosts.values()] for name, hosts in findings(node, caller).items()}
    wait_until(lambda: roles() == expected, 60, f"the nodes find {expected}", 0.3)


def notifications(node, caller, rule="during"):
    return ask(node, caller, "GET", f"{NOTIFICATIONS}?allow=outage&query={rule}").json()["notifications"]


def test_the_nodes_report_the_hosts_and_the_notifications_without_a_primary(database_server, tmp_path):
    with LostPrimary(database_server.kind, tmp_path, nodes=2) as site:
        first, second = site.start().nodes
        site.scenario.call("POST", "/api/admin/users", {"login": "viewer", "password": PASSWORD})
        site.scenario.call("POST", "/api/folders/ops/permissions", {"items": []})
        admin, viewer = ({"Authorization": "Bearer " + site.session_token(login)} for login in ("admin", "viewer"))
        [earlier] = site.scenario.call("GET", NOTIFICATIONS)["notifications"]
        site.lose_primary()

        wait_for_roles(first, admin, {"node-1": ["down", "standby", "standby"], "node-2": ["down", "standby", "standby"]})
        lost, behind, ahead = findings(first, admin)["node-2"].values()
        assert lost["wasPrimary"] and address(site.primary) in lost["error"]
        assert 0 < sum(behind["progress"].values()) < sum(ahead["progress"].values()) and ahead["position"]
        assert readiness(first)["reason"] == "database-unreachable"
        assert ask(first, viewer, "GET", FINDINGS + "?allow=outage").status_code == 403

        [sender] = (node.name for node in site.nodes if outage_of(node)["sends"])
        for node in site.nodes:
            wait_until(lambda node=node: [each["state"] for each in notifications(node, admin)] == ["sent"], 30, node.name, 0.3)
            [sent] = notifications(node, admin)
            assert ([rule["title"] for rule in sent["rules"]], sent["node"]) == (["during"], sender)
            details = ask(node, admin, "GET", f"{NOTIFICATIONS}/{sent['nkey']}").json()
            assert [each["outcome"] for each in details["attempts"]] == ["delivered"]
            assert notifications(node, viewer) + notifications(node, viewer, "earlier") == []
            for each in (sent, earlier):
                assert ask(node, viewer, "GET", f"{NOTIFICATIONS}/{each['nkey']}").status_code == 503
        for path in (FINDINGS, NOTIFICATIONS):  # a client that has not asked for a part gets none
            assert ask(first, admin, "GET", path).status_code == 503

        site.behind.freeze()
        wait_for_roles(first, admin, {"node-1": ["down", "down", "standby"], "node-2": ["down", "down", "standby"]})
        site.behind.thaw()

        promote(site.ahead)
        site.save(first, "after", site.ahead)
        wait_until(lambda: all(node.status_of("/readyz") == 200 and not outage_of(node) for node in site.nodes), 90, "recovery", 0.3)
        site.primary.start()
        site.ahead.kill()
        wait_for_roles(second, admin, {"node-1": ["superseded", "outdated", "down"], "node-2": ["superseded", "outdated", "down"]})
        assert [host.get("wasPrimary", False) for host in findings(second, admin)["node-1"].values()] == [False, False, True]


@pytest.mark.once_on("postgres")
def test_a_node_that_does_not_respond_reports_nothing(make_outage):
    outage = make_outage(count=3)
    admin = outage.session()
    outage.begin_outage()
    outage.nodes[2].kill()

    wait_for_roles(outage.nodes[0], admin, {"node-1": ["down"], "node-2": ["down"], "node-3": None})
