"""The faults of tst_faults.cpp, one after the other on one cluster: an HTTPS load balancer, and HTTP nodes with host names."""
import contextlib

from apiclients.alertscenario import ALERTMANAGER, AlertScenario, threshold_rule
from cluster import Cluster, own_database_server
from conftest import BUILD, begin_step, finish
from proxies.faultproxy import FaultProxy
from node import PASSWORD
from outagecluster import wait_for_copies
from ports import free_port, wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus

TEST_HOSTS = {"LD_PRELOAD": str(BUILD / "tests/app/libtesthosts.so"), "no_proxy": "*"}

# Copies of the one stuck notification, as if other groups had been notified since. Sending them would take most of the test's time.
NEWER_NOTIFICATIONS = """
    INSERT INTO alert_outbox SELECT copy.* FROM alert_outbox stuck, generate_series(1, 500) n,
        jsonb_populate_record(stuck, jsonb_build_object(
        'nkey', lpad(n::text, 52, '0'), 'group_id', md5(n::text), 'state', 'sent', 'last_error', '',
        'decided_at', stuck.decided_at + n, 'finished_at', stuck.decided_at + n)) copy WHERE stuck.receiver = 'pager'"""


class Faults:
    def __init__(self, cluster, source, receiver, folder):
        self.cluster, self.server, self.source, self.folder = cluster, cluster.server, source, folder
        self.scenario = AlertScenario(cluster.nodes[1], receiver, prom=f"http://127.0.0.1:{source.port}")
        self.scenario.configure({"others": [{}], "pager": [{"url": f"http://127.0.0.1:{free_port()}"}]},
                                [{"matchers": ["alertname=stuck"], "receiver": "pager", "group_interval": "1h"}])
        self.scenario.put_rules([threshold_rule("load", execErrState="Error")])
        self.operator = self.add_user("operator", "Admin")
        self.scenario.call("PUT", f"/api/admin/users/{self.operator}/permissions", {"isGrafanaAdmin": True})
        self.add_user("editor", "Editor")
        self.repair = lambda: None

    def add_user(self, login, role):
        number = self.scenario.call("POST", "/api/admin/users", {"login": login, "password": PASSWORD})["id"]
        self.scenario.call("PATCH", f"/api/org/users/{number}", {"role": role})
        return number

    def heal(self):
        self.repair()
        self.repair = lambda: None
        wait_until(self.is_healthy, 60, "the cluster is healthy again", 0.2)
        self.cluster.balancer.wait_ready()

    def is_healthy(self):
        return all(node.api()("GET", "/api/cluster").json().get("health") == "ok" for node in self.cluster.nodes)

    def set_read_only(self, state):
        self.server.sql(f"ALTER SYSTEM SET default_transaction_read_only = {state}")
        self.server.sql("SELECT pg_reload_conf()")

    def database_down(self):
        self.server.kill()
        self.repair = self.server.start

    def database_read_only(self):
        self.set_read_only("on")
        self.repair = lambda: self.set_read_only("off")

    def session_expired(self):
        self.scenario.call("POST", f"/api/admin/users/{self.operator}/logout")

    def permission_missing(self):
        """The window is signed in as the editor."""

    def node_frozen(self):
        self.cluster.nodes[2].freeze()
        self.repair = self.cluster.nodes[2].thaw

    def data_source_down(self):
        self.source.down()
        self.repair = self.source.restore

    def balancer_down(self):
        self.cluster.balancer.stop()
        self.repair = self.cluster.balancer.start

    def start_stopped_nodes(self):
        stopped = [node for node in self.cluster.nodes if not node.is_running]
        for node in stopped:
            node.launch()
        for node in stopped:
            node.wait_ready()

    def all_nodes_down(self):
        for node in self.cluster.nodes:
            node.kill()
        self.repair = self.start_stopped_nodes

    def two_stopped_cleanly(self):
        for node in self.cluster.nodes[1:]:
            node.stop()
        # skips most of the time that the cluster waits for a restart
        self.cluster.sql("UPDATE cluster_node SET heartbeat_at = heartbeat_at - 24000 WHERE ended <> ''")
        self.repair = self.start_stopped_nodes

    def mark_delivered(self):
        self.cluster.sql("UPDATE alert_outbox SET state = 'sent', last_error = '', finished_at = decided_at WHERE state <> 'sent'")

    def another_organisation_stuck(self):
        organisation = {"X-Grafana-Org-Id": str(self.scenario.call("POST", "/api/orgs", {"name": "Tenant"})["orgId"])}
        pager = {"name": "tenant", "type": "webhook", "disableResolveMessage": True, "settings": {"url": f"http://127.0.0.1:{free_port()}"}}
        for method, path, body in [("POST", "/api/v1/provisioning/contact-points", pager),
                                   ("PUT", "/api/v1/provisioning/policies", {"receiver": "tenant", "group_wait": "1s"}),
                                   ("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": "stuck"}}])]:
            self.scenario.api(method, path, json=body, headers=organisation).raise_for_status()
        wait_until(lambda: self.cluster.sql("SELECT 1 FROM alert_outbox WHERE receiver = 'tenant' AND last_error <> ''"), 30,
                   "an attempt fails", 0.2)
        self.repair = self.mark_delivered

    def receiver_dead(self):
        self.repair = self.mark_delivered
        self.scenario.call("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": "stuck"}}])
        wait_until(self.has_pager_failed, 30, "an attempt fails", 0.2)
        self.cluster.sql(NEWER_NOTIFICATIONS)
        newest = self.scenario.call("GET", "/api/alerting/notifications")["notifications"]
        assert {each["state"] for each in newest if each["receiver"] == "pager"} == {"sent"}

    def has_pager_failed(self):
        receivers = self.scenario.call("GET", "/api/alerting/delivery-status")["receivers"]
        return any(each["name"] == "pager" and each.get("lastError") for each in receivers)

    def node_killed(self):
        self.cluster.nodes[0].kill()
        self.repair = self.start_stopped_nodes

    def enable_outage_mode(self):
        for node in self.cluster.nodes:
            if node.is_running:
                node.kill()
            node.settings |= {"database.outage_mode": "true", "database.outage_after": "5s"}
        self.start_stopped_nodes()
        self.cluster.balancer.wait_ready()

    def long_outage(self):
        wait_for_copies(self.cluster.nodes)
        self.database_down()

    def make_code(self):
        (self.folder / "code").write_text(self.cluster.nodes[2].run("admin", "sign-in-code", "--login", "operator").stdout.strip())

    def table_locked(self):
        held = contextlib.ExitStack()
        held.enter_context(self.server.session("BEGIN; LOCK alert_outbox", self.cluster.database))
        self.repair = held.close


def test_every_page_shows_every_fault(tmp_path):
    settings = {"database.outage_mode": "false", "server.drain_delay": "0s"}
    with (own_database_server("postgres") as server, Cluster(server, settings=settings, start=False) as cluster,
          ScriptedPrometheus() as prometheus, FaultProxy(prometheus.port) as source, Receiver(tmp_path / "receiver") as receiver):
        for node in cluster.nodes:
            node.settings["server.advertise_url"] = f"http://{node.name}.test:{node.port}/"
            node.environment |= TEST_HOSTS
        cluster.start()
        prometheus.set(load=1, **{"1+1": 2})
        faults = Faults(cluster, source, receiver, tmp_path)
        log = tmp_path / "steps.log"  # a pipe would fill up and block the program
        steps = begin_step("faults", f"-nocrashhandler -o {log},txt", cluster.nodes[0], tmp_path, MDASH_DEEDS=str(tmp_path),
                           MDASH_BALANCER=cluster.url, MDASH_AUTHORITY=str(cluster.balancer.authority), **TEST_HOSTS)

        def has_ended():
            for wanted in tmp_path.glob("*.wanted"):
                wanted.unlink()
                getattr(faults, wanted.stem.partition(" ")[0].replace("-", "_"))()
                wanted.with_suffix(".done").touch()
            return steps.poll() is not None

        try:
            wait_until(has_ended, 600, "all faults are checked", 0.05)
        finally:
            steps.kill()
            print(*(line for line in log.read_text().splitlines() if "This plugin does not support" not in line), sep="\n")
        finish(steps)
