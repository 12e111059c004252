"""A cluster on several database servers, for tests of failovers."""
import contextlib
import shutil

import requests

from cluster import Cluster
from ports import wait_until
from standbys import promote, replicating_server, standby_of, wait_for_row


def address(server) -> str:
    return f"127.0.0.1:{server.port}"


def readiness(node) -> dict:
    with contextlib.suppress(requests.RequestException):
        return requests.get(node.url + "/readyz", timeout=5).json()
    return {}


def try_to_save(node, uid):
    return node.api()("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid}, "overwrite": True})


def wait_for_refusal(node):
    wait_until(lambda: "Only a former primary" in readiness(node).get("waitingFor", ""), 60, f"{node.name} refuses the server", 0.2)


def forget_everything(node):
    """As a new pod. The node is stopped afterwards."""
    node.stop()
    shutil.rmtree(node.folder / "data")


class FailoverCluster(contextlib.ExitStack):
    """`servers` begins with the primary, and the nodes list them all. They are not started yet."""

    def __init__(self, kind, nodes=2, standbys=1, migrated=True, **options):
        super().__init__()
        primary = self.enter_context(replicating_server(kind))
        self.cluster = self.enter_context(Cluster(primary, nodes, options.pop("balancer", None), start=False, migrated=migrated, **options))
        self.servers = [primary, *(self.enter_context(standby_of(primary)) for _ in range(standbys))]
        self.nodes, self.database = self.cluster.nodes, self.cluster.database
        self.callback(lambda: [server.kill() for server in self.servers])
        for node in self.nodes:
            self.list_hosts(node, *self.servers)

    def list_hosts(self, node, *servers):
        """Also proxies."""
        first = self.servers[0]
        node.settings["database.url"] = first.url(self.database).replace(address(first), ",".join(map(address, servers)))

    def dashboards(self, server):
        return {uid for [uid] in server.sql("SELECT uid FROM dashboard", self.database)}

    def save(self, node, uid, *reaching):
        """Waits until that works, and until those servers have it."""
        wait_until(lambda: try_to_save(node, uid).ok, 60, f"{node.name} saves {uid}", 0.2)
        for server in reaching:
            wait_for_row(server, self.database, f"SELECT 1 FROM dashboard WHERE uid = '{uid}'")

    def start(self):
        self.cluster.start()
        self.save(self.nodes[0], "before", *self.servers)
        return self

    def fail_over(self, primary, standby, uid="after"):
        primary.stop()
        promote(standby)
        self.save(self.nodes[0], uid, standby)

    def last_write(self, server):
        return server.sql("SELECT MAX(heartbeat_at), (SELECT last_id FROM cluster_event_seq), (SELECT MAX(id) FROM audit_event)"
                          " FROM cluster_node", self.database)
