"""In the modes in which one node evaluates a rule, each change is told once while nodes die, restart, or lose sight of a data source."""
import pytest
from alertscene import AlertScene, threshold_rule
from metrics import metric
from ports import wait_until
from receiver import Receiver
from scriptedprometheus import ScriptedPrometheus

NAMES = [f"load{number}" for number in range(12)]


def busiest(nodes):
    wait_until(lambda: sum(metric(node, "md_alert_shards_held") for node in nodes) == 64, 30, "each shard has its holder", 0.2)
    return max(nodes, key=lambda node: metric(node, "md_alert_shards_held"))


@pytest.fixture
def source():
    with ScriptedPrometheus() as one:
        one.set(**dict.fromkeys(NAMES, 10))
        yield one


@pytest.fixture
def watch(source, tmp_path):
    """Gives a cluster a rule in a group of its own for each of the names, and waits until all are told."""
    def begin(cluster):
        scene = AlertScene(cluster.nodes[-1], receiver, prom=source.url)
        scene.configure({"all": [{}]})
        for name in NAMES:
            scene.put_rules([threshold_rule(name)], group=name)
        assert told(scene, 1) == {("firing",)}
        return scene

    with Receiver(tmp_path / "receiver") as receiver:
        yield begin


def told(scene, count):
    """What was said of each rule, once the ledger has all of it."""
    said = {tuple(each["status"] for each in scene.told(name, count, 60)) for name in NAMES}
    wait_until(lambda: not scene.call("GET", "/api/alerting/notifications", state="sending")["notifications"], 20, "all is noted")
    return said


@pytest.mark.parametrize("mode", [pytest.param("shard", marks=pytest.mark.only_on("postgres")),
                                  pytest.param("single", marks=pytest.mark.only_on("mysql"))])
def test_each_change_is_told_once_through_a_kill_and_a_rolling_restart(make_cluster, source, watch, mode):
    cluster = make_cluster(balancer=None, settings={"unified_alerting.evaluation_mode": mode})
    scene = watch(cluster)
    victim = busiest(cluster.nodes)
    victim.kill()
    scene.api = next(node for node in cluster.nodes if node is not victim).api()
    source.set(**dict.fromkeys(NAMES, 0))
    assert told(scene, 2) == {("firing", "resolved")}
    victim.start()
    source.set(**dict.fromkeys(NAMES, 10))
    for node in cluster.nodes:
        node.stop()
        node.start()
    assert told(scene, 3) == {("firing", "resolved", "firing")}
    assert len(scene.receiver.requests()) == 3 * len(NAMES)


@pytest.mark.parametrize("mode", [pytest.param("all", marks=pytest.mark.only_on("postgres")),
                                  pytest.param("shard", marks=pytest.mark.only_on("mysql"))])
def test_a_node_that_cannot_reach_a_source_leaves_its_rules_to_one_that_can(make_cluster, watch, mode):
    cluster = make_cluster(count=2, balancer=None, start=False, settings={"unified_alerting.evaluation_mode": mode})
    blind, seeing = cluster.nodes
    blind.settings["security.data_source_proxy_whitelist"] = "127.0.0.1:1"
    busiest([blind.start()])
    seeing.start()
    scene = watch(cluster)
    [message] = scene.told("DatasourceError", 1)
    assert message["commonAnnotations"]["summary"].startswith("PROM has not answered 1 of 2 nodes since")
    changes = scene.call("GET", "/api/alerting/history")["transitions"]
    assert {each["to"] for each in changes if each["ruleUid"] in NAMES} == {"Alerting"}
