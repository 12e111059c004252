"""Runs the code blocks of a manual page on simulated machines."""
import os
import pathlib
import re
import shlex
import subprocess
from collections.abc import Callable

from node import BINARY, ROOT
from ports import free_port, wait_until
from processes import Process

BACKUP, PACKAGING = "metrics-dashboard-backup", ROOT / "resources/packaging"
UNIT = (ROOT / "resources/packaging/metrics-dashboard-server.service.in").read_text()
SERVICE = "metrics-dashboard-server"


class Page:
    """The fenced blocks of a page by heading. `unused` has the shell and ini blocks that no test has taken."""

    def __init__(self, path: str) -> None:
        self.text = (ROOT / path).read_text()
        self.unused: list[tuple[str, str]] = []
        for section in self.text.split("\n## ")[1:]:
            heading = section.split("\n", 1)[0]
            self.unused += [(heading, block) for block in re.findall(r"^```(?:sh|ini)\n(.*?)^```", section, re.S | re.M)]

    def take(self, heading: str) -> list[str]:
        """The blocks of a section, without those that install packages."""
        blocks = [block for title, block in self.unused if title == heading]
        assert blocks, f"no code block under the heading {heading}"
        self.unused = [each for each in self.unused if each[0] != heading]
        return [block for block in blocks if not re.fullmatch(r"apt-get install .*\n", block)]


class Machine:
    """A directory that replaces /etc and /var/lib, with the package installed. `names` maps the manual's other paths, hosts and ports.

    `services` maps a unit to a function that gets the verb of a systemctl command.
    """

    def __init__(self, root: pathlib.Path, names: dict[str, str], environment: dict[str, str] | None = None) -> None:
        self.root, self.home, self.port = root, root / "root", free_port()
        self.settings, self.data = root / "etc/metrics-dashboard", root / "var/lib/metrics-dashboard"
        for directory in (self.home, self.settings, self.data, root / "etc/haproxy", root / "etc/default"):
            directory.mkdir(parents=True)
        self.names = {"/etc/": f"{root}/etc/", "/var/lib/": f"{root}/var/lib/", "/usr/share/metrics-dashboard": f"{ROOT}/resources",
                      "-o metrics-dashboard": f"-o {os.getuid()}", "-g metrics-dashboard": f"-g {os.getgid()}",
                      "localhost:3000": f"127.0.0.1:{self.port}", **names}
        self.environment = {"MD_SERVER_HTTP_ADDR": "127.0.0.1", "MD_SERVER_HTTP_PORT": str(self.port), "MD_PATHS_DATA": str(self.data),
                            "MD_DEFAULT_INSTANCE_NAME": root.name, "no_proxy": "127.0.0.1", **(environment or {})}
        self.ini = self.settings / "metrics-dashboard.ini"
        self.ini.write_text(self._installed((ROOT / "resources/packaging/metrics-dashboard.ini.in").read_text()))
        command = shlex.split(self._installed(re.search(r"^ExecStart=(.*)", UNIT, re.M)[1]))
        self.server = Process(command, root / "journal", folder=root, environment=self.environment)
        self.services: dict[str, Callable[[str], object]] = {
            SERVICE: self._control_server, BACKUP: self._back_up, f"{BACKUP}.timer": lambda _: (PACKAGING / f"{BACKUP}.timer.in").stat()}
        self.profile = (f'{SERVICE}() {{ {shlex.quote(BINARY)} "$@" --config {self.ini}; }}\n'
                        f"journalctl() {{ cat {self.server.log}; }}\n"
                        'runuser() { PGUSER=$2 "${@:4}"; }\n')

    def _installed(self, template: str) -> str:
        return (template.replace(f"@prefix@/bin/{SERVICE}", shlex.quote(BINARY))
                .replace("@settings@", str(self.settings)).replace("@data@", str(self.data)))

    def _control_server(self, verb: str) -> None:
        if verb in ("enable", "start"):
            before = self.server.text().count("node is ready")
            self.server.start()
            wait_until(lambda: self.server.text().count("node is ready") > before or not self.server.is_running, 60, "the node is ready")
            assert self.server.is_running, self.server.text()
        else:
            {"stop": self.server.stop, "kill": self.server.kill}[verb]()

    def _back_up(self, _verb: str) -> None:
        unit = self._installed((PACKAGING / f"{BACKUP}.service.in").read_text()).replace("%S/", "/var/lib/")
        keys = dict(re.findall(r"^(\w+)=(.*)", unit, re.M))
        self.run(f"mkdir -p /var/lib/{keys['StateDirectory']}\n{keys['Environment']}\n"
                 + keys["ExecStart"].replace(str(self.settings), "/etc/metrics-dashboard") + " 2>&1\n")

    def localise(self, text: str) -> str:
        longest_first = sorted(self.names, key=len, reverse=True)
        return re.sub("|".join(map(re.escape, longest_first)), lambda found: self.names[found[0]], text)

    def run(self, block: str) -> str:
        """Runs a block in the home directory, and returns its output. Every command must succeed and print no warning."""
        output = ""
        for part in re.split(r"^(systemctl .*)\n", block, flags=re.M):
            if part.startswith("systemctl "):
                words = part.split()
                self.services[words[-1]](words[1])
            elif part:
                done = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", self.profile + self.localise(part)], cwd=self.home, text=True,
                                      stdin=subprocess.DEVNULL, capture_output=True, timeout=60, env=os.environ | self.environment)
                assert (done.returncode, done.stderr) == (0, ""), f"{part}\n{done.stdout}\n{done.stderr}"
                output += done.stdout
        return output
