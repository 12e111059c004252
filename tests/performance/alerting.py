#!/usr/bin/env python3
"""Measures the cost and latency of alerting on real nodes (MDASH_SERVER, default: the release preset). Each part takes minutes."""
import argparse
import datetime
import pathlib
import statistics
import sys
import tempfile
import threading
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from apiclients.alertscenario import AlertScenario, threshold_rule
from cluster import Cluster, own_database_server
from http_requests import cpu_seconds
from many_rules import MODELS, many_rules
from apiclients.metrics import metric
from node import Node
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus, empty_prometheus

STATEMENTS = {"postgres": "CREATE EXTENSION IF NOT EXISTS pg_stat_statements; SELECT SUM(calls) FROM pg_stat_statements",
              "mysql": "SHOW GLOBAL STATUS LIKE 'Questions'"}


def p99(values):
    return statistics.quantiles(values, n=100, method="inclusive")[98]


def timed(call):
    begin = time.monotonic()
    return call(), time.monotonic() - begin


def rule_with_query(name, model, **more):
    rule = threshold_rule(name, **more)
    rule["data"][0]["model"] = model
    return rule


def backtest_a_week(scenario):
    for kind in ("instant", "range"):
        rule = rule_with_query("daily", {"expr": "vector(time() % 86400)", kind: True}, above=80_000)
        body = {"from": "now-7d", "rule": rule, "intervalSeconds": 60}
        report, seconds = timed(lambda body=body: scenario.call("POST", "/api/alerting/backtest", body))
        print(
            f"backtest of 7 days at 1 min, {kind} query: {seconds:.2f} s, {report['queries']} queries, {len(report['after'])} notifications"
        )


def evaluate_many(scenario):
    for group in range(500):
        rules = [rule_with_query(f"r{number}", {"expr": f"vector(-{number})", "instant": True})
                 for number in range(group * 20, group * 20 + 20)]
        scenario.put_rules(rules, f"g{group}", interval=60)
    time.sleep(30)
    node, lateness = scenario.node, []
    cpu, done = cpu_seconds(node.process.pid), metric(node, "md_alert_evaluations_total")
    for _ in range(60):
        time.sleep(1)
        lateness.append(metric(node, "md_alert_behind_seconds"))
    cpu, done = cpu_seconds(node.process.pid) - cpu, metric(node, "md_alert_evaluations_total") - done
    print(f"10,000 rules at 60 s: {cpu / 60:.3f} core, {cpu / done * 1e6:.0f} µs for each of {done:.0f}, p99 late {p99(lateness):.2f} s")
    pages = [timed(lambda: scenario.call("GET", "/api/alerting/rules", offset=5_000))[1] for _ in range(9)]
    print(f"one page of the rule list: {statistics.median(pages) * 1e3:.0f} ms, the first {pages[0] * 1e3:.0f} ms")


def one_node(folder):
    """On SQLite with a real Prometheus; each rule has a query of its own."""
    with empty_prometheus(folder) as url:
        node = Node().start()
        try:
            scenario = AlertScenario(node, None, prom=url)
            backtest_a_week(scenario)
            evaluate_many(scenario)
        finally:
            node.remove()


def follow_shards(cluster):
    first, second, witness = cluster.nodes

    def owners():
        return {group["node"] for group in witness.api()("GET", "/api/alerting/shards").json()["groups"]}
    ending = threading.Thread(target=first.stop)
    ending.start()
    print(f"hand-over: {wait_until(lambda: not owners() & {'', first.name}, 30, 'hand-over'):.2f} s")
    ending.join()
    second.kill()
    print(f"take-over: {wait_until(lambda: owners() == {witness.name}, 30, 'take-over'):.1f} s")


def three_nodes(folder, database, mode):
    """200 rules, evaluated every 10 s, that start firing together. Each has its own notification."""
    names, settings = [f"r{number}" for number in range(200)], {"unified_alerting.evaluation_mode": mode}
    counting = ["-c", "shared_preload_libraries=pg_stat_statements"] if database == "postgres" else []
    with own_database_server(database, counting) as server, Cluster(server, balancer=None, settings=settings) as cluster, \
            ScriptedPrometheus() as source, Receiver(folder / "receiver") as receiver:
        source.set(**dict.fromkeys(names, 0))
        scenario = AlertScenario(cluster.nodes[0], receiver, prom=source.url)
        scenario.configure({"all": [{}]}, [{"group_wait": "1s", "group_interval": "5m"}])
        for first in range(0, 200, 5):
            scenario.put_rules([threshold_rule(name) for name in names[first:first + 5]], f"g{first}")
        held = 200 if mode == "shard" else 600  # with shards, a node holds only its own rules
        known = wait_until(lambda: sum(metric(node, "grafana_alerting_schedule_alert_rules") for node in cluster.nodes) >= held, 9, "rules")
        print(f"an edit is on all nodes after {known:.1f} s")
        time.sleep(75)  # until the shards are balanced

        def totals():
            statements = server.sql(STATEMENTS[database], cluster.database)[-1][-1]
            return sum(metric(node, "md_queries_total") for node in cluster.nodes), int(statements)
        before = totals()
        time.sleep(30)
        quiet = totals()
        print(f"quiet: {(quiet[0] - before[0]) / 600:.2f} queries an evaluation, {(quiet[1] - before[1]) / 30:.1f} statements a second")
        source.set(**dict.fromkeys(names, 10))
        time.sleep(30)
        print(f"{(totals()[1] - 2 * quiet[1] + before[1]) / 200:.1f} statements to record, decide and send one change")
        delays = [each["at"] + time.time() - time.monotonic() - 1
                  - datetime.datetime.fromisoformat(each["body"]["alerts"][0]["startsAt"]).timestamp() for each in receiver.wait_for(200)]
        print(
            f"from the evaluation to the notification, beyond the group wait: "
            f"p50 {statistics.median(delays):.2f} s, p99 {p99(delays):.2f} s"
        )
        follow_shards(cluster)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("database", choices=["sqlite", "postgres", "mysql"], help="sqlite: one node with many rules; else three nodes")
    parser.add_argument("--mode", choices=["all", "shard", "single"], default="shard")
    parser.add_argument("--rules", type=int, help="evaluate this many rules every 60 s; exits with status 1 if the nodes fall behind")
    parser.add_argument("--source", choices=MODELS, default="testdata", help="the data source for --rules")
    options = parser.parse_args()
    if options.rules and options.database != "postgres":
        parser.error("--rules needs postgres")
    with tempfile.TemporaryDirectory() as scratch:
        if options.rules:
            sys.exit(0 if many_rules(pathlib.Path(scratch), options.mode, options.source, options.rules) else 1)
        elif options.database == "sqlite":
            one_node(pathlib.Path(scratch))
        else:
            three_nodes(pathlib.Path(scratch), options.database, options.mode)
