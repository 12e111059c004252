"""Sends requests to a node, and records what each costs the node and its database."""
import contextlib
import ctypes
import dataclasses
import pathlib
import time

from apiclients.auditedcalls import AuditedCalls
from apiclients.metrics import metric

LIBC = ctypes.CDLL(None)


def cpu_seconds(pid):
    """Of a process and its descendants. Exact for those that run, unlike the ticks of /proc."""
    clock, home = ctypes.c_int(), pathlib.Path(f"/proc/{pid}")
    with contextlib.suppress(OSError):
        LIBC.clock_getcpuclockid(pid, ctypes.byref(clock))
        of_ended = sum(map(int, (home / "stat").read_text().rpartition(")")[2].split()[13:15])) / 100
        children = [int(child) for task in home.glob("task/*/children") for child in task.read_text().split()]
        return time.clock_gettime(clock.value) + of_ended + sum(map(cpu_seconds, children))
    return 0


@dataclasses.dataclass
class Cost:
    milliseconds: float
    mebibytes: float = 0  # growth of the node's peak memory
    size: int = 0  # of the response
    statements: int | None = None
    is_whole: bool = False  # it works on all objects of some kind, and so may grow with them


class Meter(AuditedCalls):
    """Takes the place of AuditedCalls in the functions of test_audit_routes.py."""

    def __init__(self, node, database_pid):
        super().__init__(node)
        self.pids, self.costs = [node.process.pid, *filter(None, [database_pid])], {}
        self.read_by_viewer = {}  # milliseconds by path
        self.proc = pathlib.Path(f"/proc/{node.process.pid}")

    def memory(self, name):
        return next(int(line.split()[1]) for line in (self.proc / "status").read_text().splitlines() if line.startswith(name)) / 1024

    def statements(self):
        time.sleep(1.1)  # the node publishes the number once a second
        return metric(self.node, "md_db_statements_total")

    def measure(self, job):
        (self.proc / "clear_refs").write_text("5")
        memory, before = self.memory("VmRSS"), sum(map(cpu_seconds, self.pids))
        result = job()
        return result, Cost(1000 * (sum(map(cpu_seconds, self.pids)) - before), self.memory("VmHWM") - memory)

    def request(self, method, path, body=None, status=None, counts=False, **options):
        before = counts and self.statements()
        response, cost = self.measure(lambda: self.send(method, path, body, **options))
        assert response.status_code == status if status else response.ok, (method, path, response.status_code, response.text[:300])
        self.called.add((method, self.route_of(method, path)["path"]))
        cost.size, cost.statements = len(response.content), round(self.statements() - before) if counts else None
        return response, cost

    def __call__(self, method, path, body=None, status=None, name=None, **options):
        """A request with a `name` works on a whole collection."""
        response, cost = self.request(method, path, body, status, counts=bool(name), **options)
        cost.is_whole = bool(name)
        self.costs.setdefault(name or f"{method} {self.route_of(method, path)['path']}", cost)
        return response.json() if response.content and "/json" in response.headers.get("Content-Type", "") else None

    def read(self, method, path, body=None, label="", **options):
        """The cheapest of up to four. The first may have to fill a cache."""
        costs = []
        while len(costs) < 2 or len(costs) < 4 and costs[-1].milliseconds < 100:
            costs.append(self.request(method, path, body, **options)[1])
        cost = min(costs, key=lambda each: each.milliseconds)
        if cost.milliseconds > 100 and not options:  # a statement for each row cannot be cheaper
            cost.statements = self.request(method, path, body, counts=True, **options)[1].statements
        self.costs[f"{method} {self.route_of(method, path)['path']}{label}"] = cost
        return cost
