"""The cluster of the high availability guide loses its database servers while users save and alerts change.

Run by tests/extended.sh, as root and in a network namespace of its own. Each database server gets another one, behind a bridge.
"""
import collections
import concurrent.futures
import contextlib
import itertools
import os
import signal
import socket
import statistics
import subprocess
import threading
import time
import types

import pytest
import requests

from apiclients.alertscenario import AlertScenario, threshold_rule
from guide import admin_api, patroni_site
from history import Save, version_problems
from mockservices.scriptedprometheus import ScriptedPrometheus
from ports import wait_until
from processes import Process
from receiver import Receiver

pytestmark = pytest.mark.only_on("sqlite")

FAULTS = 20
RULES = [f"flapping{i}" for i in range(4)]
SAVES_WORK_WITHIN = 10  # seconds after the promotion


def ip(command, enter=()):
    subprocess.run([*enter, "ip", *command.split()], check=True)


@contextlib.contextmanager
def networks(folder):
    assert [name for _, name in socket.if_nameindex() if name.startswith(("e", "w"))] == [], "expected an empty network namespace"
    for command in ("link add switch type bridge", "address add 192.0.2.254/24 dev switch", "link set switch up"):
        ip(command)
    with contextlib.ExitStack() as stack:
        found = {}
        for i in (1, 2, 3):
            holder = Process(["unshare", "--net", "sleep", "infinity"], folder / "networks.log").start()
            stack.callback(holder.kill)
            wait_until(lambda pid=holder.pid: os.readlink(f"/proc/{pid}/ns/net") != os.readlink("/proc/self/ns/net"), 10, "a namespace")
            found[f"192.0.2.{i}"] = enter = ("nsenter", f"--net=/proc/{holder.pid}/ns/net")
            ip(f"link add db{i} master switch up type veth peer name uplink netns {holder.pid}")
            for command in ("link set lo up", f"address add 192.0.2.{i}/24 dev uplink", "link set uplink up"):
                ip(command, enter)
        yield found


class Load:
    """Three writers behind the load balancer, and rules that change again as soon as their last change has been notified."""

    def __init__(self, site, prometheus, receiver):
        self.site, self.prometheus, self.receiver = site, prometheus, receiver
        self.saves, self.successes = [], []  # the latter as (began, ended)
        self.changes = collections.Counter()
        self.is_ending = threading.Event()
        token = self._new_token(api := admin_api(site.nodes[0], site.password))
        self.headers = {"Authorization": f"Bearer {token}"}
        scenario = AlertScenario(types.SimpleNamespace(api=lambda: lambda method, path, **more: api(method, path[5:], **more)), receiver,
                                 prom=prometheus.url)
        for rule in RULES:
            prometheus.set(**{rule: 0})
        scenario.configure({"pager": [{}]})
        scenario.put_rules([threshold_rule(rule) for rule in RULES])
        self.pool = concurrent.futures.ThreadPoolExecutor(4)
        self.threads = [self.pool.submit(self._flap), *(self.pool.submit(self._write, number) for number in range(3))]

    @staticmethod
    def _new_token(api):
        account = api("POST", "serviceaccounts", json={"name": "writers", "role": "Admin"}).json()
        return api("POST", f"serviceaccounts/{account['id']}/tokens", json={"name": "writers"}).json()["key"]

    def request(self, method, path, **more):
        haproxy = self.site.haproxy
        return requests.request(method, haproxy.url + path, headers=self.headers, verify=haproxy.authority, **more)

    def _write(self, number):
        for count in itertools.count():
            uid, began, version = f"w{number}-{count}", time.monotonic(), None
            with contextlib.suppress(requests.RequestException):
                saved = self.request("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid}}, timeout=2)
                version = saved.json()["version"] if saved.ok else None
            self.saves.append(Save(uid, uid, version))
            if version:
                self.successes.append((began, time.monotonic()))
            if self.is_ending.wait(0.5):
                return

    def notified(self, rule):
        """The statuses, without repetitions of a key."""
        own = [each for each in self.receiver.requests() if each["body"]["commonLabels"]["alertname"] == rule]
        return list({each["headers"]["Idempotency-Key"]: each["body"]["status"] for each in own}.values())

    def _flap(self):
        while not self.is_ending.wait(1):
            for rule in RULES:
                if len(self.notified(rule)) >= self.changes[rule]:
                    self.changes[rule] += 1
                    self.prometheus.set(**{rule: 9 * (self.changes[rule] % 2)})

    def saves_work_after(self, moment):
        """Seconds until a save that began after it has succeeded."""
        wait_until(lambda: self.successes[-1][0] > moment, 90, "a save succeeds", 0.2)
        return min(ended for began, ended in self.successes if began > moment) - moment

    def check_notifications(self):
        before = dict(self.changes)
        wait_until(lambda: all(len(self.notified(rule)) >= before.get(rule, 1) for rule in RULES), 90, f"the notifications of {before}", 1)
        for rule in RULES:
            statuses = self.notified(rule)
            assert statuses == [("firing", "resolved")[i % 2] for i in range(len(statuses))] and len(statuses) <= self.changes[rule], rule
        assert {each["body"]["commonLabels"]["alertname"] for each in self.receiver.requests()} <= {*RULES, "DatabaseUnavailable"}

    def check_saves(self):
        saves, stored = list(self.saves), {}
        for page in itertools.count(1):
            if not (found := self.request("GET", f"/api/search?type=dash-db&limit=5000&page={page}", timeout=60).json()):
                break
            stored |= {each["uid"]: {1: each["title"]} for each in found}
        sent = {save.uid for save in saves}
        assert version_problems(saves, {uid: versions for uid, versions in stored.items() if uid in sent}) == []

    def check(self):
        """All servers are healthy again without a command, and nothing is lost."""
        self.site.wait_for_checks("All checks are good", 180)
        self.check_notifications()
        self.check_saves()
        assert not any(thread.done() for thread in self.threads)
        keys = [each["headers"]["Idempotency-Key"] for each in self.receiver.requests()]
        return (f"{len(self.successes)} acknowledged saves, {len(set(keys))} notifications, "
                f"{len(keys) - len(set(keys))} of them repeated with their key")


@pytest.fixture(scope="module")
def load(tmp_path_factory):
    folder = tmp_path_factory.mktemp("patroni")
    with networks(folder) as found, patroni_site(folder, found) as site, ScriptedPrometheus() as prometheus, Receiver(folder) as receiver:
        running = Load(site, prometheus, receiver)
        try:
            running.check()
            yield running
        finally:
            running.is_ending.set()
            running.pool.shutdown()


@contextlib.contextmanager
def fault(kind, server):
    def route(verb):
        for peer in {f"192.0.2.{i}" for i in (1, 2, 3)} - {server.address}:
            ip(f"route {verb} blackhole {peer}", server.enter)

    link = server.root.name
    begin, end = {"kill": (server.kill, server.start), "freeze": (server.freeze, server.thaw),
                  "cut": (lambda: ip(f"link set {link} nomaster"), lambda: ip(f"link set {link} master switch")),
                  "kill only Patroni": (lambda: os.kill(server.units["patroni"].pid, signal.SIGKILL), server.start),
                  "cut only from the other servers": (lambda: route("add"), lambda: route("delete")),
                  "switchover": (lambda: server.patronictl("switchover", "--force"), lambda: None)}[kind]
    begin()
    try:
        yield
    finally:
        end()


def fail_over(load, kind):
    """Returns the seconds until the promotion, and from then until saves work."""
    former = load.site.primary()
    timeline, others = former.state()["timeline"], [server for server in load.site.servers if server is not former]
    with fault(kind, former):
        promotion = wait_until(lambda: any(server.is_primary() for server in others), 60, "a promotion", 0.2)
        recovery = load.saves_work_after(time.monotonic())
        assert [server.state()["timeline"] for server in others if server.is_primary()] == [timeline + 1]
    print(f"{kind}: promoted after {promotion:.1f} s, saves work {recovery:.1f} s later; {load.check()}", flush=True)
    return promotion, recovery


def test_the_primary_is_killed_frozen_and_cut_off(load):
    kinds = itertools.islice(itertools.cycle(("kill", "freeze", "cut")), FAULTS)
    promotions, recoveries = zip(*(fail_over(load, kind) for kind in kinds), strict=True)
    print(f"Median and longest: promotion {statistics.median(promotions):.1f} and {max(promotions):.1f} s, "
          f"saves {statistics.median(recoveries):.1f} and {max(recoveries):.1f} s later")
    assert max(recoveries) <= SAVES_WORK_WITHIN


@pytest.mark.parametrize("kind", ["switchover", "cut only from the other servers", "kill only Patroni"])
def test_the_nodes_leave_a_primary_that_they_still_reach(load, kind):
    assert fail_over(load, kind)[1] <= SAVES_WORK_WITHIN


@pytest.mark.parametrize("kind", ["kill", "freeze", "cut"])
def test_the_other_standby_replaces_the_synchronous_one(load, kind):
    primary = load.site.primary()
    [standby] = [server for server in load.site.servers if server.state().get("sync_standby")]
    [other] = set(load.site.servers) - {primary, standby}
    with fault(kind, standby):
        waited = load.saves_work_after(time.monotonic())
        failover = "etcd does not work" if kind == "cut" else f"Patroni promotes {other.address}"
        load.site.wait_for_checks(rf"bad +standbys(?s:.*){failover}(?s:.*)bad +synchronous-commits")
    print(f"{kind}: saves waited {waited:.1f} s; {load.check()}")
    assert load.site.primary() is primary


@pytest.mark.parametrize("count", [2, 3])
def test_the_primary_keeps_working_without_etcd(load, count):
    primary, began, lost = load.site.primary(), len(load.saves), load.site.servers[:count]
    timeline = primary.state()["timeline"]
    for server in lost:
        server.units["etcd"].kill()
    load.site.wait_for_checks("bad +failover: .* does not reach etcd")
    wait_until(lambda: len(load.saves) > began + 300, 90, "the writers have saved for longer than two of the primary's leases", 1)
    for server in lost:
        server.start("etcd")

    print(load.check())
    assert primary.is_primary() and primary.state()["timeline"] == timeline
    assert all(save.version for save in load.saves[began:])
