"""The database servers of the high availability guide: Debian's Patroni and etcd, started as their systemd units would."""
import contextlib
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
from typing import Any

import requests

import databases
from manual import Machine
from processes import Process, descendants

UNITS = pathlib.Path("/lib/systemd/system")
ACCOUNT = databases.account_of(databases.Postgres)  # also runs etcd, so that the tests need no second user


class PatroniServer(Machine):
    """`enter` is the command that runs a program on its network."""

    def __init__(self, root: pathlib.Path, address: str, names: dict[str, str], enter: tuple[str, ...] = ()) -> None:
        owner = f"-o {ACCOUNT or os.getuid()}"
        super().__init__(root, {**names, "/var/run/": f"{root}/run/", "-o postgres": owner, "-o etcd": owner,
                                "postgres peer": "postgres peer" if ACCOUNT else "postgres trust"})
        self.address, self.enter = address, enter
        self.units: dict[str, Process] = {}
        for directory in ("etc/patroni", "var/lib/postgresql", "var/lib/etcd", "run/postgresql"):
            (root / directory).mkdir(parents=True)
            shutil.chown(root / directory, ACCOUNT or os.getuid())
        self.services["patroni"] = lambda verb: {"kill": self.kill, "stop": self.units["patroni"].stop, "start": self.start}[verb]()
        # The scripts that it runs must not see this machine's own PostgreSQL, or its systemd.
        stand_ins = ('pg_lsclusters() { cat clusters 2>/dev/null || true; }; pg_ctlcluster() { echo "$@"; };'
                     ' systemctl() { echo "$@" >> ../systemctl; }; . "./$0"')
        self.profile += f'sh() {{ command sh -c {shlex.quote(stand_ins)} "$1"; }}\n'

    def receive(self, directory: pathlib.Path) -> pathlib.Path:
        copy = shutil.copytree(directory, self.home / directory.name, dirs_exist_ok=True)
        for name in ("config.yml", "etcd", "install.sh"):
            (copy / name).write_text(self.localise((directory / name).read_text()))
        return copy

    def run(self, block: str) -> str:
        output = super().run(block)
        if (calls := self.home / "systemctl").exists():
            for unit in re.findall(r"^restart --no-block (.*)", calls.read_text(), re.M)[0].split():
                self.start(unit)
            calls.unlink()
        return output

    def start(self, unit: str = "patroni") -> None:
        text = self.localise((UNITS / f"{unit}.service").read_text().replace("%p", unit))
        lines = re.findall(r"^Environment=(.*)", text, re.M)
        for file in re.findall(r"^EnvironmentFile=-(.*)", text, re.M):
            lines += re.findall(r"^\w+=.*", pathlib.Path(file).read_text(), re.M)
        command = shlex.split(re.findall(r"^ExecStart=(.*)", text, re.M)[0].replace("$DAEMON_ARGS", ""))
        as_account = ("setpriv", f"--reuid={ACCOUNT}", f"--regid={ACCOUNT}", "--clear-groups", "--pdeathsig=KILL") if ACCOUNT else ()
        variables = dict(line.split("=", 1) for line in lines) | {"HOME": str(self.root / "var/lib/postgresql")}
        if unit in self.units:
            self.units[unit].stop()
        self.units[unit] = Process([*self.enter, *as_account, *command], self.root / f"{unit}.log", "/", environment=variables).start()

    def _signal_postgres(self, number: signal.Signals) -> None:
        """Patroni detaches it, so it is none of that process's descendants."""
        with contextlib.suppress(FileNotFoundError, IndexError, ProcessLookupError):
            postmaster = int((self.root / "var/lib/postgresql/metrics-dashboard/postmaster.pid").read_text().split()[0])
            if pathlib.Path(f"/proc/{postmaster}/cwd").readlink().is_relative_to(self.root):
                os.kill(postmaster, signal.SIGSTOP)
                for pid in (*descendants(postmaster), postmaster):
                    with contextlib.suppress(ProcessLookupError):
                        os.kill(pid, number)

    def kill(self) -> None:
        self.units["patroni"].kill()
        self._signal_postgres(signal.SIGKILL)

    def freeze(self) -> None:
        self.units["patroni"].freeze()
        self._signal_postgres(signal.SIGSTOP)

    def thaw(self) -> None:
        self._signal_postgres(signal.SIGCONT)
        self.units["patroni"].thaw()

    def power_off(self) -> None:
        for unit in self.units.values():
            unit.kill()
        self._signal_postgres(signal.SIGQUIT)  # which leaves no shared memory behind
        self._signal_postgres(signal.SIGCONT)

    def ask(self, method: str, port: int, path: str, **options: Any) -> requests.Response:
        with requests.Session() as session:
            session.trust_env = False
            return session.request(method, f"https://{self.address}:{port}{path}", verify=str(self.root / "etc/patroni/ca.pem"),
                                   **{"timeout": 5, **options})

    def state(self) -> dict[str, Any]:
        """What its Patroni says, or nothing."""
        try:
            return self.ask("GET", 8008, "/patroni", timeout=1).json()
        except requests.RequestException:
            return {}

    def is_primary(self) -> bool:
        state = self.state()
        return state.get("role") in ("master", "primary") and state["state"] == "running"

    def patronictl(self, *arguments: str) -> str:
        command = [*self.enter, "patronictl", "-c", self.root / "etc/patroni/config.yml", *arguments]
        done = subprocess.run(command, capture_output=True, text=True, timeout=120)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout
