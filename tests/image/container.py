"""The image, run without a container runtime: a chroot in private mount, PID and UTS namespaces, on the host's loopback."""
import json
import os
import pathlib
import signal
import subprocess

from node import Node
from ports import wait_until
from processes import Process, descendants


class Image:
    def __init__(self, archive: pathlib.Path, folder: pathlib.Path):
        self.archive, self.root = archive, folder / "root"
        subprocess.run(["tar", "-xf", archive, "-C", folder], check=True)
        [manifest] = json.loads((folder / "manifest.json").read_text())
        self.config = json.loads((folder / manifest["Config"]).read_text())["config"]
        tag = manifest["RepoTags"][0].split(":")[1]
        subprocess.run(["umoci", "raw", "unpack", "--image", f"{folder}:{tag}", self.root], check=True)


class Container(Node):
    """A node with its own copy of the image. Its host name is the name of `folder`."""

    def __init__(self, image: Image, folder: pathlib.Path, environment: dict, files: dict, command: list | None = None,
                 user: int | None = None, port: int | None = None):
        super().__init__(folder=folder, environment=environment)
        self.port = port or self.port
        self.url = f"http://127.0.0.1:{self.port}"
        self.config, self.root = image.config, folder / "root"
        self.entry_point, self.user = command or self.config["Entrypoint"], user or self.config["User"]
        subprocess.run(["cp", "-al", image.root, self.root], check=True)
        for path, content in files.items():
            self.write(path, content)

    def write(self, path: str, content: str | bytes) -> None:
        """Adds a file from outside, as a volume or a sidecar does."""
        target, draft = self.root / path.lstrip("/"), self.folder / "draft"
        target.parent.mkdir(parents=True, exist_ok=True)
        draft.write_bytes(content.encode() if isinstance(content, str) else content)
        draft.replace(target)

    def _as_user(self, *command: str) -> list[str]:
        variables = {"HOSTNAME": self.folder.name, "GF_SERVER_HTTP_ADDR": "127.0.0.1", "GF_SERVER_HTTP_PORT": self.port,
                     "GF_GRAFANA_COM_ENABLED": "false", "GF_SERVER_PROBE_ROOT_URL": "false", "POD_IP": "127.0.0.1",
                     "GF_SERVER_ADVERTISE_URL": f"http://127.0.0.1:{self.port}/", **self.environment}
        return ["setpriv", f"--reuid={self.user}", f"--regid={self.user}", "--clear-groups", "--bounding-set=-all", "--no-new-privs",
                "--pdeathsig=keep", "env", "-i", "-C", self.config["WorkingDir"], *self.config["Env"],
                *(f"{name}={value}" for name, value in variables.items()), *command]

    def launch(self) -> None:
        command = ["unshare", "--mount", "--propagation=private", "--uts", "--pid", "--kill-child",
                   "sh", pathlib.Path(__file__).with_name("enter.sh"), self.root, self.folder.name, *self._as_user(*self.entry_point)]
        self.process = Process(command, self.folder / "node.log").start()

    @property
    def pid(self) -> int:
        return descendants(self.process.pid)[0]

    def execute(self, *command: str, stdin: str = "") -> subprocess.CompletedProcess:
        """As `kubectl exec`."""
        return subprocess.run(["nsenter", f"--target={self.pid}", "--mount", "--uts", "--pid", "--root", *self._as_user(*command)],
                              input=stdin, capture_output=True, text=True, timeout=60)

    def wait(self, seconds: int = 90) -> int:
        wait_until(lambda: not self.is_running, seconds, f"{self.folder.name} exits")
        return self.process.exit_code

    def stop(self) -> int:
        os.kill(self.pid, signal.SIGTERM)
        return self.wait(30)  # Kubernetes' grace period
