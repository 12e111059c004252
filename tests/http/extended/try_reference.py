"""Three nodes, which are killed and frozen, beside Prometheus and Alertmanager. `sh tests/extended.sh --help` lists the variables."""
import os
import pathlib

from cluster import Cluster, own_database_server
from sidebyside.comparison import Comparison
from sidebyside.generatedrules import generated_scenario
from sidebyside.publicrules import public_scenario
from sidebyside.run import run


def test_a_cluster_with_failing_nodes_notifies_as_prometheus_and_alertmanager(tmp_path):
    seed, seconds = int(os.environ.get("MD_TEST_SEED", "1")), 60 * int(os.environ.get("MDASH_MINUTES", "10"))
    rules = os.environ.get("MDASH_RULES")
    scenario = public_scenario(pathlib.Path(rules), seed, seconds) if rules else generated_scenario(seed, seconds)
    with own_database_server("postgres") as server, Cluster(server, balancer=None) as cluster:
        comparison = Comparison(run(scenario, cluster, tmp_path, fault_seed=seed), slack=5)
        print(f"{comparison.report()}\nthe notifications and the logs of the reference are in {tmp_path}")
        assert comparison.delays and not comparison.differences
