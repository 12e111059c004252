"""The machines of the high availability guide, and its steps."""
import contextlib
import grp
import os
import pathlib
import pwd
import re
import shutil
import types
from collections.abc import Callable, Iterator

import requests

from cluster import roomy_folder
from manual import Machine, Page
from patroniserver import PatroniServer
from ports import free_port, wait_until
from processes import Process
from proxies.balancers import HaProxy

GUIDE = "docs/operate/high-availability.md"
WORKER_THREADS = 4  # the default with two CPUs, whatever this machine has
DATABASE_HOSTS = [f"db{i}.example.org" for i in (1, 2, 3)]


def admin_api(machine: Machine, password: str) -> Callable[..., requests.Response]:
    session = requests.Session()
    session.trust_env = False
    session.auth = ("admin", password)
    return lambda method, path, **options: session.request(method, f"http://127.0.0.1:{machine.port}/api/{path}", timeout=30, **options)


def copy(source: Machine, target: Machine, *files: str) -> None:
    for file in files:
        shutil.copy(source.home / file, target.home)


def load_balancer_machine(root: pathlib.Path, haproxy: HaProxy, names: dict[str, str]) -> Machine:
    """Starts HAProxy as Debian's unit does, with the variables of /etc/default/haproxy."""
    machine = Machine(root, names)

    def restart(_: str) -> None:
        haproxy.stop()
        variables = {name: value for name, value in haproxy.process.environment.items() if not name.startswith("MD_NODE_")}
        variables |= dict(line.split("=") for line in (root / "etc/default/haproxy").read_text().split())
        variables |= {"MD_USER": pwd.getpwuid(os.getuid()).pw_name, "MD_GROUP": grp.getgrgid(os.getgid()).gr_name}
        variables["MD_CERTIFICATE"] = str(root / "etc/haproxy/metrics-dashboard.pem")
        haproxy.process = Process(["haproxy", "-db", "-f", root / "etc/haproxy/haproxy.cfg"], root / "journal", environment=variables)
        haproxy.start().wait_ready()

    machine.services["haproxy"] = restart
    (root / "etc/default/haproxy").touch()
    shutil.copy(haproxy.folder / "server.pem", machine.home / "site.pem")
    shutil.copy(haproxy.folder / "server.key", machine.home / "site.key")
    return machine


class Site(contextlib.ExitStack):
    """Three nodes and a load balancer. `names` replaces the database's hosts. `commands` counts the commands and the copies."""

    def __init__(self, root: pathlib.Path, names: dict[str, str]) -> None:
        super().__init__()
        self.page, self.commands = Page(GUIDE), 0
        self.nodes = [Machine(root / f"node-{number}", {}, {"MD_SERVER_WORKER_THREADS": str(WORKER_THREADS)}) for number in (1, 2, 3)]
        self.haproxy = HaProxy(root / "haproxy", [types.SimpleNamespace(port=node.port, is_running=True) for node in self.nodes])
        self.callback(self.haproxy.stop)
        names = {"https://metrics.example.org": self.haproxy.url, "10.0.0.1, 10.0.0.2": "127.0.0.1", "10.0.0.1,10.0.0.2": "127.0.0.1",
                 **{f"10.0.0.1{i}:3000": f"127.0.0.1:{node.port}" for i, node in enumerate(self.nodes, 1)}, **names}
        for node in self.nodes:
            self.callback(node.server.kill)
            node.names |= names
        self.load_balancer = load_balancer_machine(root / "load-balancer", self.haproxy, names)

    def run(self, machine: Machine, block: str, *files: str) -> str:
        copy(self.nodes[0], machine, *files)
        self.commands += len(files) + len(block.replace("\\\n", "").splitlines())
        return machine.run(block)

    def start_nodes_and_load_balancer(self) -> None:
        first, *others = self.nodes
        join, start = self.page.take("3. Start the nodes")
        self.run(first, start)
        for node in others:
            self.run(node, join + start, "cluster.join")
        shutil.copy(first.home / "haproxy.cfg", self.load_balancer.root / "etc/haproxy")
        self.run(self.load_balancer, *self.page.take("4. Start the load balancer"), "haproxy.cfg")
        self.password = (first.settings / "admin-password").read_text()

    def wait_for_checks(self, pattern: str, seconds: float = 90) -> str:
        """Until the output of check-cluster matches."""
        seen: dict[str, str] = {}
        command = "metrics-dashboard-server check-cluster 2>&1 || true\n"
        wait_until(lambda: seen.update(text=self.nodes[0].run(command)) or re.search(pattern, seen["text"]), seconds, seen, 1)
        return seen["text"]


class PatroniSite(Site):
    """`networks` maps each database server's address to the command that runs a program on its network. The default is loopback."""

    def __init__(self, root: pathlib.Path, networks: dict[str, tuple[str, ...]] | None = None) -> None:
        port = free_port()  # the ports of Patroni and etcd are fixed, so this one also reserves the addresses
        networks = networks or {f"127.{port // 256}.{port % 256}.{i}": () for i in (1, 2, 3)}
        super().__init__(root, {**dict(zip(DATABASE_HOSTS, networks, strict=True)), ":5432": f":{port}"})
        folder = roomy_folder("mdash-patroni-")
        self.callback(shutil.rmtree, folder, ignore_errors=True)
        self.servers = [PatroniServer(folder / f"db{i}", address, {DATABASE_HOSTS[0]: address}, enter)
                        for i, (address, enter) in enumerate(networks.items(), 1)]
        for server in self.servers:
            self.callback(server.power_off)

    def primary(self) -> PatroniServer:
        [found] = filter(PatroniServer.is_primary, self.servers)
        return found

    def follow_the_guide(self) -> None:
        """Until step 6, whose checks are all good."""
        first = self.nodes[0]
        self.page.take("Install the packages")
        self.commands += len(self.nodes) + len(self.servers) + 1
        self.told = self.run(first, *self.page.take("1. Set up the first node"))
        [install] = self.page.take("2. Start the database servers")
        for server in self.servers:
            server.receive(first.home / server.address)
            self.commands += 1
            self.run(server, install)
        wait_until(lambda: any(server.state().get("sync_standby") for server in self.servers), 90, "a synchronous standby", 0.5)
        self.start_nodes_and_load_balancer()
        back_up, check = self.page.take("6. Make a backup and run the checks")
        self.run(first, back_up)
        self.wait_for_checks("All checks are good")
        self.report = self.run(first, check)


@contextlib.contextmanager
def patroni_site(root: pathlib.Path, networks: dict[str, tuple[str, ...]] | None = None) -> Iterator[PatroniSite]:
    with PatroniSite(root, networks) as site:
        site.follow_the_guide()
        yield site
