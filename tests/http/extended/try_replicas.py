"""Real Prometheus servers: a pair whose servers fail in turn, beside the same pair with Alertmanager, and the public rules' unknown
metrics."""
import collections
import contextlib
import json
import os
import pathlib
import re
import shutil
import threading
import time

import requests
import yaml

from apiclients.alertscenario import AlertScenario
from mockservices.httpmock import HttpMock
from ports import accepts, free_port, wait_until
from processes import Process
from receiver import Receiver
from sidebyside import publicrules
from sidebyside.run import ALERTMANAGER, program

RULES, PERIOD, PENDING = 200, 50, 10  # seconds for each fault, and for the pending period
INTERVAL = 10  # seconds
TOLERANCE = 15  # seconds: the evaluations of the two systems fall on different seconds of the interval
OWN_RULES = [{"expr": expr} for expr in ("node_load1 > 99", "node_load_one > 99", "node_memory_MemFree_bytes > node_memory_MemTotal_bytes")]


def prometheus(stack, folder, config):
    folder.mkdir()
    (folder / "config.yml").write_text(yaml.safe_dump(config))
    port = free_port()
    command = ["prometheus", "--config.file=config.yml", "--storage.tsdb.path=data", f"--web.listen-address=127.0.0.1:{port}"]
    process = Process(command, folder / "log", folder).start()
    process.url, process.data = f"http://127.0.0.1:{port}", folder / "data"
    stack.callback(process.kill)
    wait_until(lambda: accepts(port), 60, "Prometheus listens")
    return process


def scraping(target):
    return [{"job_name": "job", "scrape_interval": "2s", "static_configs": [{"targets": [target.removeprefix("http://")]}]}]


def routes_to(receiver):
    return {"route": {"receiver": "all", "group_by": ["alertname"], "group_wait": "0s", "group_interval": "1s"},
            "receivers": [{"name": "all", "webhook_configs": [{"url": receiver.url}]}]}


def stories(receiver):
    told = collections.defaultdict(list)
    for each in receiver.requests():
        told[each["body"]["commonLabels"]["alertname"]].append((each["body"]["status"], each["at"]))
    return told


@contextlib.contextmanager
def failing(server, fault):
    server.freeze() if fault == "frozen" else server.kill()
    if fault == "emptied":
        shutil.rmtree(server.data)
        server.start()
    yield
    if fault != "emptied":
        server.thaw() if fault == "frozen" else server.start()
    time.sleep(25)  # until the server has evaluated a pending period itself


def watch_panel(scenario, failures, stop):
    query = {"from": "now-1m", "to": "now",
             "queries": [{"refId": "A", "datasource": {"uid": "prom"}, "expr": "vector(1)", "instant": True}]}
    while not stop.wait(1):
        if not (response := scenario.api("POST", "/api/ds/query", json=query)).ok:
            failures.append(response.text)


def test_a_pair_notifies_as_with_alertmanager_while_each_server_is_killed_frozen_and_emptied(make_node, tmp_path):
    firing, failures, stop, thawed = set(), [], threading.Event(), {}
    rules = {"groups": [{"name": "all", "interval": "10s", "rules": [
        {"alert": f"rule{number}", "expr": f'value{{number="{number}"}} > 0', "for": f"{PENDING}s"} for number in range(RULES)]}]}
    (tmp_path / "rules.yml").write_text(json.dumps(rules))
    with contextlib.ExitStack() as stack:
        exporter = stack.enter_context(HttpMock(
            lambda _: (200, "".join(f'value{{number="{n}"}} {int(n in firing)}\n' for n in range(RULES)))))
        ours, theirs = (stack.enter_context(Receiver(tmp_path / name)) for name in ("ours", "theirs"))
        manager = stack.enter_context(program(ALERTMANAGER, tmp_path / "alertmanager", routes_to(theirs)))
        config = {"rule_files": ["../rules.yml"], "scrape_configs": scraping(exporter.url),
                  "alerting": {"alertmanagers": [{"static_configs": [{"targets": [manager.removeprefix("http://")]}]}]}}
        pair = [prometheus(stack, tmp_path / name, config) for name in "ab"]
        scenario = AlertScenario(make_node().start(), ours, prom=pair[0].url)
        files = [{"name": name, "content": json.dumps(content)} for name, content in (("rules.yml", rules), ("am.yml", routes_to(ours)))]
        scenario.call("POST", "/api/alerting/import", {"files": files, "datasourceUid": "prom", "replicas": [pair[1].url]})
        time.sleep(25)
        threading.Thread(target=watch_panel, args=(scenario, failures, stop), daemon=True).start()
        stack.callback(stop.set)
        faults = [(server, fault) for fault in ("killed", "frozen", "emptied") for server in pair]
        for step, (server, fault) in enumerate(faults):  # in each, some alerts begin, some go on, and some end
            with failing(server, fault):
                firing = {number for number in range(RULES) if step < 5 and number % 4 in (step, step - 1)}
                time.sleep(PERIOD)
                if fault == "frozen":
                    thawed |= {f"rule{number}": time.monotonic() for number in range(RULES) if number % 4 == step - 2}
        got, expected = stories(ours), stories(theirs)
    assert not failures
    assert {name: [status for status, _ in story] for name, story in got.items()} == {
        f"rule{number}": ["firing", "resolved"] for number in range(RULES)}
    delays = [own[1] - reference[1] for name, story in got.items() for own, reference in zip(story, expected[name], strict=False)
              if own[0] == "firing" or name not in thawed]
    # A missing response is unknown for five minutes, and unknown ends no alert. So what recovers during a freeze ends after the thaw,
    # at most one interval later than with that server alone.
    waits = [got[name][1][1] - at for name, at in thawed.items()]
    print(f"{len(delays)} notifications, {min(delays):.1f} s to {max(delays):.1f} s after Alertmanager's, which sent",
          sum(map(len, expected.values())), f"and {len(waits)} resolutions {min(waits):.1f} s to {max(waits):.1f} s after a thaw")
    assert len(delays) + len(waits) == 2 * RULES and max(map(abs, delays)) < TOLERANCE
    assert min(waits) > 0 and max(waits) < TOLERANCE + INTERVAL


def test_an_overloaded_server_keeps_its_alert_and_delays_none_of_the_other(make_node, tmp_path):
    """Prometheus queues all queries, the probe too, behind its 20 running ones. These wait for a remote storage, and so use no CPU."""
    def slow_query(number):
        with contextlib.suppress(requests.RequestException):
            requests.get(f"{busy.url}/api/v1/query", params={"query": f'old_{number}{{archive="yes"}}'}, timeout=120)

    released, pages = threading.Event(), {"busy": "disk_full 1\n", "idle": "queue_full 0\n"}
    with contextlib.ExitStack() as stack:
        storage = stack.enter_context(HttpMock(lambda _: (released.wait(120), (500, "slow"))[1]))
        stack.callback(released.set)
        archive = [{"url": storage.url, "read_recent": True, "remote_timeout": "2m", "required_matchers": {"archive": "yes"}}]
        exporters = {name: stack.enter_context(HttpMock(lambda _, name=name: (200, pages[name]))) for name in pages}
        busy, idle = (prometheus(stack, tmp_path / name, {"scrape_configs": scraping(exporter.url), "remote_read": archive})
                      for name, exporter in exporters.items())
        receiver = stack.enter_context(Receiver(tmp_path / "hook"))
        scenario = AlertScenario(make_node().start(), receiver, prom=busy.url)
        rules = {"groups": [{"name": name, "interval": "10s", "rules": [{"alert": name, "expr": f"{name} > 0"}]}
                            for name in ("disk_full", "queue_full")]}
        files = [{"name": name, "content": json.dumps(content)} for name, content in (("r.yml", rules), ("am.yml", routes_to(receiver)))]
        scenario.call("POST", "/api/alerting/import", {"files": files, "datasourceUid": "prom", "replicas": [idle.url]})
        wait_until(lambda: stories(receiver), 60, "the alert of the busy server", 1)
        for number in range(20):
            threading.Thread(target=slow_query, args=(number,), daemon=True).start()
        time.sleep(30)
        pages["idle"], began = "queue_full 1\n", time.time()
        time.sleep(30)
        told = stories(receiver)
    assert {name: [status for status, _ in story] for name, story in told.items()} == {"disk_full": ["firing"], "queue_full": ["firing"]}
    assert told["queue_full"][0][1] - began < 2 + TOLERANCE


def test_victoriametrics_reports_a_misspelt_metric_beside_a_known_one(make_node, tmp_path):
    port = free_port()
    url, server = f"http://127.0.0.1:{port}", Process(["victoria-metrics", f"-httpListenAddr=127.0.0.1:{port}"], tmp_path / "log", tmp_path)
    with contextlib.ExitStack() as stack:
        stack.callback(server.start().kill)
        wait_until(lambda: accepts(port), 60, "VictoriaMetrics listens")
        ages = {"node_load1": range(0, 300, 15), "old_total": range(3600, 3900, 15)}
        samples = "".join(f"{name} 1 {int(time.time() - age) * 1000}\n" for name in ages for age in ages[name])
        requests.post(f"{url}/api/v1/import/prometheus", data=samples, timeout=30).raise_for_status()
        wait_until(lambda: requests.get(f"{url}/api/v1/query?query=node_load1", timeout=30).json()["data"]["result"], 60, "the samples", 1)
        rules = [{"alert": "Rule", "expr": f"{read} > 5"} for read in ("node_load1", "node_lod5", "old_total", "old_total offset 1h")]
        report = AlertScenario(make_node().start(), None, prom=url).call("POST", "/api/alerting/import", {"files": [
            {"name": "rules.yml", "content": json.dumps({"groups": [{"name": "all", "rules": rules}]})}]})
    notes = [note["text"].split()[2:5] for note in report["files"][0]["notes"] if note["text"].startswith("The metric")]
    assert notes == [["node_lod5", "has", "never"], ["old_total", "is", "gone"]]


def test_the_unknown_metrics_of_public_rules_are_those_that_a_direct_check_finds(make_node, tmp_path):
    def exporter(*options):
        return Process(["prometheus-node-exporter", f"--web.listen-address=127.0.0.1:{port}", *options], tmp_path / "exporter.log").start()

    def has_samples(metric):
        return requests.get(f"{server.url}/api/v1/query", params={"query": metric}, timeout=30).json()["data"]["result"]

    def check(before):
        scenario.call("POST", "/api/cluster/jobs/metric-check/run")
        wait_until(lambda: unknown() != before, 60, "the check", 1)
        return unknown()

    def unknown():
        rules = scenario.call("GET", "/api/alerting/rules", unknownMetrics="true", limit=10_000)["rules"]
        return {rule["title"]: {each["name"]: each["lastSeen"] for each in rule["unknownMetrics"]} for rule in rules}

    port, rules = free_port(), OWN_RULES
    if directory := os.environ.get("MDASH_RULES"):
        rules = [rule for group in publicrules.read_groups(pathlib.Path(directory)) for rule in group if "alert" in rule]
    rules = [{"alert": f"rule{number}", "expr": str(rule["expr"])} for number, rule in enumerate(rules)]
    with contextlib.ExitStack() as stack:
        stack.callback((first := exporter()).kill)
        server = prometheus(stack, tmp_path / "prometheus", {"scrape_configs": scraping(f"127.0.0.1:{port}")})
        wait_until(lambda: requests.get(f"{server.url}/-/ready", timeout=30).ok and has_samples("node_load1"), 60, "the first scrape", 1)
        scenario = AlertScenario(make_node().start(), None, prom=server.url)
        scenario.call("POST", "/api/alerting/import", {"files": [{"name": "rules.yml", "content": json.dumps(
            {"groups": [{"name": "all", "interval": "1h", "rules": rules}]})}]})
        found = check({})
        plain = [rule for rule in rules if not re.search(r"\b(or|absent\w*|ALERTS\w*|__name__)\b", rule["expr"], re.IGNORECASE)]
        for rule in plain:
            assert set(found.get(rule["alert"], {})) == {name for name, _ in publicrules.selectors_of(rule) if not has_samples(name)}, rule
        assert not any(map(has_samples, {name for names in found.values() for name in names}))
        print(f"{len(plain)} of {len(rules)} rules compared in full; {len(found)} have an unknown metric")

        first.kill()
        stack.callback(exporter("--no-collector.meminfo").kill)
        wait_until(lambda: has_samples("node_load1") and not has_samples("node_memory_MemTotal_bytes"), 60, "the collector is off", 1)
        gone = {name for names in check(found).values() for name, last_seen in names.items() if last_seen > 0}
        assert "node_memory_MemTotal_bytes" in gone and all(name.startswith("node_memory_") for name in gone)
