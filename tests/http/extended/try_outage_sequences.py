"""A seeded mix of database outages, partitions, kills, freezes and restarts on each database, checked against the README's guarantee.

tests/simulator runs many more, on a test clock."""
import itertools
import os
import random
import time

import pytest

from cluster import own_database_server

SECONDS, NAMES = 130, [f"alert-{number}" for number in range(16)]
FIRST_SEED = int(os.environ.get("MD_TEST_SEED", 1))


@pytest.fixture
def database_server(seed):
    with own_database_server("postgres" if seed % 2 else "mysql") as server:
        yield server


class Faults:
    """At least one node keeps running. `allowance` is the number of duplicates per group that the faults so far may cause."""

    def __init__(self, outage, chance):
        self.outage, self.chance, self.allowance = outage, chance, 0
        self.is_down = self.is_partitioned = False

    def database(self):
        self.is_down = not self.is_down
        how = self.chance.choice(("down", "silent")) if self.is_down else "restore"
        for link in self.outage.links.values():
            getattr(link, how)()

    def one_link(self):
        link = self.chance.choice(list(self.outage.links.values()))
        link.restore() if self.is_down else link.down()

    def partition(self):
        self.is_partitioned = not self.is_partitioned
        self.allowance += 4 * self.is_partitioned  # two more sides, for firing and for resolved
        for inlet in self.chance.sample(list(self.outage.inlets.values()), self.chance.choice((1, 3)) if self.is_partitioned else 3):
            inlet.silent() if self.is_partitioned else inlet.restore()

    def kill_or_start(self):
        node = self.chance.choice(self.outage.nodes)
        if not node.is_running:
            node.launch()
        elif len(self.outage.running()) > 1:
            self.allowance += 1
            node.kill()

    def restart(self):
        node = self.chance.choice(self.outage.running())
        self.allowance += 1
        node.stop() if self.chance.random() < 0.5 else node.kill()
        node.launch()

    def freeze(self):
        node = self.chance.choice(self.outage.running())
        self.allowance += 1
        node.freeze()
        time.sleep(10)
        node.thaw()

    def end_all(self):
        for node in self.outage.nodes:
            self.outage.inlets[node].restore()
            if not node.is_running:
                node.launch()
        self.outage.end_outage()


def problem_of(requests, start, end, allowance):
    """For an alert that fires once, from `start` to `end`."""
    statuses = [each["body"]["status"] for each in requests]
    unmarked = [each["body"]["status"] for each in requests if each["headers"]["X-MD-Repeat-Possible"] != "true"]
    if statuses[:1] != ["firing"] or statuses[-1] != ("resolved" if end else "firing"):
        return "lost"
    if requests[0]["at"] < start or any(each["body"]["status"] == "resolved" and each["at"] < (end or 1e18) for each in requests):
        return "false"
    if len(statuses) - len(set(statuses)) > allowance:
        return "repeated"
    return "not marked" if len(unmarked) > len(set(unmarked)) else None


@pytest.mark.parametrize("seed", [FIRST_SEED, FIRST_SEED + 1])
def test_nothing_is_lost_or_false_and_each_duplicate_has_a_cause_and_a_mark(make_outage, seed):
    chance = random.Random(seed)
    outage = make_outage(rules=NAMES, settings={"unified_alerting.evaluation_mode": chance.choice(("all", "all", "shard", "single"))})
    outage.wait_for_copies()
    origin, wall = time.monotonic(), time.time()
    periods = {name: (start := chance.uniform(0, SECONDS - 50), start + chance.uniform(50, 60) if number % 4 else None)
               for number, name in enumerate(NAMES)}
    for name, (start, end) in periods.items():
        outage.source.expressions[name] = lambda at, start=start, end=end: 9 if start <= at - wall < (end or 1e9) else 0
    faults = Faults(outage, chance)
    kinds = [faults.database, faults.one_link, faults.kill_or_start, faults.restart, faults.freeze, faults.partition, faults.partition]
    for fault in itertools.chain([faults.database], iter(lambda: chance.choice(kinds), None)):
        time.sleep(chance.uniform(4, 18))
        if time.monotonic() > origin + SECONDS:
            break
        fault()
        print(time.strftime("%T"), round(time.monotonic() - origin), fault.__name__, [node.name for node in outage.running()])
    faults.end_all()
    time.sleep(max(20, origin + SECONDS + 30 - time.monotonic()))
    outage.settle(outage.nodes[0])

    problems, duplicates = [], 0
    for name, (start, end) in periods.items():
        requests = [each | {"at": each["at"] - origin}
                    for each in outage.receiver.requests() if each["body"]["groupLabels"]["alertname"] == name]
        duplicates += len(requests) - (2 if end else 1)
        if problem := problem_of(requests, start, end, faults.allowance):
            seen = [(each["body"]["status"], round(each["at"]), each["headers"]["X-MD-Repeat-Possible"]) for each in requests]
            problems.append(f"{name} from {start:.0f} to {end or 0:.0f} s: {problem}: {seen}")
    print(f"seed {seed}: {duplicates} duplicates")
    assert not problems, "\n".join(problems)
    logged = {key for key, in outage.cluster.sql("SELECT nkey FROM alert_outbox")}
    assert {each["headers"]["Idempotency-Key"].strip('"') for each in outage.receiver.requests()} <= logged
