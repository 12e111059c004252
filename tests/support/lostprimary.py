"""A cluster that has lost its primary, and pages from its local copies."""
import requests

from apiclients.alertscenario import AlertScenario, threshold_rule
from failovers import FailoverCluster
from mockservices.scriptedprometheus import ScriptedPrometheus
from node import PASSWORD
from outagecluster import outage_of, wait_for_copies
from ports import wait_until
from receiver import Receiver


class LostPrimary(FailoverCluster):
    """Of its two standbys, `behind` has stopped replicating before `ahead`. The rule "earlier" has been notified, and "during" is not
    firing yet."""

    def __init__(self, kind, folder, nodes):
        super().__init__(kind, nodes, standbys=2, settings={"database.outage_after": "4s"})
        self.primary, self.behind, self.ahead = self.servers
        self.source, self.receiver = self.enter_context(ScriptedPrometheus()), self.enter_context(Receiver(folder / "receiver"))

    def start(self):
        super().start()
        self.source.set(earlier=9, during=0)
        self.scenario = AlertScenario(self.nodes[0], self.receiver, prom=self.source.url)
        self.scenario.configure({"pager": [{}]})
        self.scenario.put_rules([threshold_rule("earlier"), threshold_rule("during")])
        if self.primary.kind == "postgres":
            self.behind.sql("ALTER SYSTEM SET primary_conninfo = ''")
            self.behind.sql("SELECT pg_reload_conf()")
        else:
            self.behind.sql("STOP REPLICA")
        self.scenario.notified("earlier", 1)
        self.save(self.nodes[0], "only-on-one-standby", self.ahead)
        return self

    def session_token(self, login="admin"):
        response = requests.post(self.nodes[0].url + "/api/login/console", json={"user": login, "password": PASSWORD}, timeout=15)
        return response.json()["token"]

    def lose_primary(self):
        """Returns when "during" has been notified in outage mode."""
        wait_for_copies(self.nodes)
        self.primary.kill()
        wait_until(lambda: all(outage_of(node).get("reads") for node in self.nodes), 60, "outage mode serves users", 0.3)
        self.source.set(earlier=9, during=9)
        self.scenario.notified("during", 1)
