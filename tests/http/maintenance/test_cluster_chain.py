"""The chain, its timeline and the database's hosts. extended/try_loss_prediction.py compares each prediction with a real loss."""
import pytest
from apiclients.alertscenario import AlertScenario, threshold_rule
from sampledata.certificates import make_certificates
from cluster import Cluster, own_database_server
from proxies.faultproxy import FaultProxy
from apiclients.maintenance import chain_of, wait_for_check, warnings_of
from ports import free_port, wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus
from standbys import standby_of


def levels(outcome):
    return outcome["users"], outcome["rules"], outcome["notifications"]


def timeline_of(node):
    timeline = node.api()("GET", "/api/cluster/timeline").json()
    lanes = {each["name"]: each["spans"] for each in timeline["nodes"]} | {name: timeline[name] for name in ("database", "notifications")}
    return {name: [span["kind"] for span in spans] for name, spans in lanes.items()}


@pytest.mark.only_on("sqlite")
def test_data_sources_and_contact_points_are_parts_whose_loss_is_predicted(make_node, tmp_path):
    node = make_node().start()
    with ScriptedPrometheus() as prometheus, FaultProxy(prometheus.port) as link, Receiver(tmp_path) as receiver:
        url = f"http://127.0.0.1:{prometheus.port}"
        scenario = AlertScenario(node, receiver, one=url, unused=url)
        scenario.call("POST", "/api/datasources", {"name": "Pair", "uid": "pair", "type": "prometheus", "access": "proxy", "url": url,
                                                   "jsonData": {"replicas": [f"http://kim:hidden@127.0.0.1:{link.port}/prefix"]}})
        scenario.configure({"ops": [{"fallbackTo": "phone"}], "phone": [{}]})
        scenario.put_rules([threshold_rule("a", "one"), threshold_rule("b", "pair")])
        wait_until(lambda: chain_of(node)["data-source:one"]["state"] == "up", 30, "the rules are counted")
        parts = chain_of(node)
        assert {name for name, part in parts.items() if part["singlePoint"] and part["kind"] != "node"} == {
            "database:", "data-source:one", "contact-point:phone"}
        assert {name: levels(parts[name]["ifLost"]) for name in parts if not name.startswith("node:")} == {
            "database:": ("none", "none", "none"),
            "data-source:one": ("limited", "limited", "full"), "data-source:unused": ("limited", "full", "full"),
            "data-source:pair": ("limited", "limited", "full"), "data-source:pair/1": ("full",) * 3, "data-source:pair/2": ("full",) * 3,
            "contact-point:ops": ("full",) * 3, "contact-point:phone": ("full", "full", "limited")}
        assert (parts["data-source:unused"]["state"], parts["data-source:pair/2"]["name"]) == ("unknown", f"127.0.0.1:{link.port}")
        both = scenario.call("GET", "/api/cluster/chain", lost=["contact-point:ops", "contact-point:phone"])["outcome"]
        assert "fallback" not in str(both)
        both = scenario.call("GET", "/api/cluster/chain", lost=["data-source:pair/1", "data-source:pair/2"])["outcome"]
        assert levels(both) == ("limited", "limited", "full")
        assert "nothing" in scenario.api("GET", "/api/cluster/chain?lost=nothing").json()["message"]

        link.down()
        wait_until(lambda: chain_of(node)["data-source:pair/2"]["state"] == "down", 60, "the replica is down", 0.3)
        parts = chain_of(node)
        assert (parts["data-source:pair"]["state"], parts["data-source:pair/1"]["singlePoint"]) == ("degraded", True)


def test_a_contact_point_is_up_only_once_it_has_accepted_a_notification_with_its_settings(make_node, tmp_path):
    def contact_points(field):
        return {part["name"]: part[field] for part in chain_of(node).values() if part["kind"] == "contact-point"}

    node = make_node().start()
    with Receiver(tmp_path) as receiver:
        scenario = AlertScenario(node, receiver)
        scenario.configure({"ops": [{}], "unused": [{}]})
        assert contact_points("state") == {"ops": "unknown", "unused": "unknown"}
        assert contact_points("singlePoint") == {"ops": True, "unused": False}
        scenario.call("POST", "/api/alertmanager/grafana/api/v2/alerts", [{"labels": {"alertname": "First"}}])
        wait_until(lambda: contact_points("state") == {"ops": "up", "unused": "unknown"}, 30, "the delivery is recorded", 0.2)
        scenario.configure({"ops": [{"url": "http://127.0.0.1:1/"}], "unused": [{}]})
        assert contact_points("state")["ops"] != "up"
        scenario.call("POST", "/api/alertmanager/grafana/api/v2/alerts", [{"labels": {"alertname": "Second"}}])
        wait_until(lambda: contact_points("state")["ops"] == "down", 30, "the notification is overdue", 0.2)
        assert levels(contact_points("ifLost")["ops"]) == levels(scenario.call("GET", "/api/cluster/chain")["outcome"]) == (
            "full", "full", "limited")


@pytest.mark.only_on("postgres")
def test_no_prediction_serves_users_while_the_load_balancer_is_down(make_cluster):
    settings = {"server.root_url": f"http://127.0.0.1:{free_port()}/", "server.probe_root_url": "true"}
    [node] = make_cluster(1, balancer=None, settings=settings).nodes
    wait_until(lambda: chain_of(node).get("load-balancer", {}).get("state") == "down", 60, "the nodes have tried it", 0.3)
    assert {part["ifLost"]["users"] for part in chain_of(node).values()} == {"none"}
    assert node.api()("PUT", "/api/cluster/checks/public-url/handled", json={"note": "only the nodes cannot reach it"}).ok
    assert node.api()("GET", "/api/cluster/chain").json()["outcome"]["users"] == "full"


@pytest.mark.only_on("sqlite")
def test_a_server_administrator_without_a_role_sees_no_data_source(make_node):
    node = make_node().start()
    api = node.api()
    api("POST", "/api/datasources", json={"name": "Secret", "type": "prometheus", "access": "proxy", "url": "http://127.0.0.1:1"})
    user = api("POST", "/api/admin/users", json={"login": "kim", "password": "a-long-password"}).json()["id"]
    assert api("PUT", f"/api/admin/users/{user}/permissions", json={"isGrafanaAdmin": True}).ok
    assert api("PATCH", f"/api/org/users/{user}", json={"role": "None"}).ok
    chain = node.api("kim", "a-long-password")("GET", "/api/cluster/chain").json()
    assert {part["kind"] for part in chain["parts"]} == {"node", "database"} and "may not see" in chain["notes"][0]


def test_the_timeline_replays_a_drain_a_stop_and_a_late_notification(make_node, tmp_path):
    node = make_node(**{"server.drain_delay": "0s"}).start()
    [name] = (each["name"] for each in node.api()("GET", "/api/cluster").json()["nodes"] if each["self"])
    [node_id] = (part["object"] for part in chain_of(node).values() if part["name"] == name)
    for order in ("drain", "resume"):
        assert node.api()("POST", f"/api/cluster/nodes/{node_id}/{order}").ok
    node.stop()
    with Receiver(tmp_path) as receiver:
        scenario = AlertScenario(node.start(), receiver)
        assert timeline_of(node) == {name: ["up", "draining", "up", "stopped", "up"], "database": ["up"], "notifications": ["up"]}
        scenario.configure({"ops": [{"url": "http://127.0.0.1:1/"}]})
    scenario.call("POST", "/api/alertmanager/grafana/api/v2/alerts", [{"labels": {"alertname": "Posted"}}])
    wait_until(lambda: timeline_of(node)["notifications"] == ["up", "late"], 30, "the notification is overdue", 0.2)


@pytest.mark.only_on("postgres")
def test_the_hosts_have_roles_and_a_failover_is_an_event():
    with own_database_server("postgres") as primary, Cluster(primary, 1, None, start=False) as cluster, standby_of(primary) as standby:
        [node], (first, second) = cluster.nodes, (f"127.0.0.1:{server.port}" for server in (primary, standby))
        node.settings["database.url"] = primary.url(cluster.database).replace(first, f"{first},{second}")

        def hosts():
            response = node.api()("GET", "/api/cluster/chain")
            return response.ok and {part["name"]: (part["state"], part["status"].split()[0], part["singlePoint"])
                                    for part in response.json()["parts"] if part["kind"] == "database"}

        node.start()
        wait_until(lambda: hosts() == {first: ("up", "Primary.", True), second: ("up", "Standby,", False)}, 60, "the roles", 0.3)
        assert "Nothing is known that would promote" in chain_of(node)[f"database:{first}"]["ifLost"]["effects"][0]
        assert node.api()("PUT", "/api/cluster/checks/failover/handled", json={"note": "repmgr"}).ok
        assert hosts()[first] == ("up", "Primary.", False)
        loss = chain_of(node)[f"database:{first}"]["ifLost"]
        assert "promotes a standby" in loss["assumptions"][0] and loss["effects"] == ["The latest changes can be lost."]
        primary.sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'")
        primary.sql("SELECT pg_reload_conf()")
        wait_until(lambda: [each[2] for each in hosts().values()] == [True, True], 30, "neither can commit without the other", 0.3)
        primary.stop()
        standby.sql("SELECT pg_promote()")
        wait_until(lambda: hosts() == {first: ("down", "Down,", False), second: ("up", "Primary.", True)}, 60, "the new roles", 0.3)
        wait_until(lambda: "failover" in timeline_of(node)["database"], 30, "the event", 0.3)
        assert f"The database failed over from {first} to {second}." in node.api()("GET", "/api/cluster/events").text


def test_a_database_certificate_is_announced_before_it_expires_and_named_afterwards(database_server, tmp_path):
    with own_database_server(database_server.kind) as server, Cluster(server, 1, None, start=False, migrated=True) as cluster:
        def install(days):
            make_certificates(tmp_path, days=days)
            for name in ("server.pem", "server.key"):
                (server.process.folder / name).write_bytes((tmp_path / name).read_bytes())
            server.stop()
            server.start()

        [node] = cluster.nodes
        install(3)
        mode = "verify-full" if server.kind == "postgres" else "true"
        node.settings |= {"database.ssl_mode": mode, "database.ca_cert_path": str(tmp_path / "ca.pem")}
        wait_for_check(node.start(), "database-certificate", "bad", "The certificate expires on")
        wait_until(lambda: "database-certificate-expires" in warnings_of(node), 30, "the warning", 0.3)
        install(0)
        wait_until(lambda: node.api()("GET", "/readyz").json()["reason"] == "database-certificate", 60, "the cause is named", 0.3)
        install(20)
        wait_until(lambda: node.status_of("/readyz") == 200, 60, "the node is back", 0.3)
        wait_for_check(node, "database-certificate", "good")


@pytest.mark.only_on("postgres")
def test_a_restart_plan_counts_the_connections_of_more_workers(database_server):
    with Cluster(database_server, 1, None, start=False, migrated=True) as cluster:
        [node] = cluster.nodes
        ini = node.folder / "workers.ini"
        ini.write_text("[server]\nworker_threads = 4\n")
        node.command = lambda *words, plain=node.command: plain(*words, "--config", str(ini))
        database_server.sql(f"ALTER ROLE {cluster.database} CONNECTION LIMIT 30")
        node.start()
        for threads, is_refused in ((6, False), (32, True)):
            ini.write_text(f"[server]\nworker_threads = {threads}\n")
            [plan] = node.api()("GET", "/api/cluster/restart/plan").json()["nodes"]
            assert ("The database would refuse connections." in " ".join(plan["risks"])) == is_refused
