"""The image under runc, with a read-only root and no capabilities, on the host's loopback."""
import copy
import json
import pathlib
import subprocess
import uuid

from node import Node
from ports import wait_until
from processes import Process

DATA = "/var/lib/grafana"


class Image:
    def __init__(self, archive: pathlib.Path, folder: pathlib.Path):
        self.archive, self.root = archive, folder / "bundle/rootfs"
        subprocess.run(["tar", "-xf", archive, "-C", folder], check=True)
        [manifest] = json.loads((folder / "manifest.json").read_text())
        self.config = json.loads((folder / manifest["Config"]).read_text())["config"]
        tag = manifest["RepoTags"][0].split(":")[1]
        subprocess.run(["umoci", "unpack", "--image", f"{folder}:{tag}", self.root.parent], check=True)
        self.specification = json.loads((self.root.parent / "config.json").read_text())


class Container(Node):
    """A node with its own copy of the image. Its host name is the name of `folder`."""

    def __init__(self, image: Image, folder: pathlib.Path, environment: dict, files: dict, command: list | None = None,
                 user: int | None = None, port: int | None = None):
        super().__init__(folder=folder, environment=environment)
        self.port = port or self.port
        self.url = f"http://127.0.0.1:{self.port}"
        self.image, self.root, self.id = image, folder / "root", "mdash-" + uuid.uuid4().hex
        self.entry_point, self.user = command, user
        subprocess.run(["cp", "-al", image.root, self.root], check=True)
        for path, content in files.items():
            self.write(path, content)

    def write(self, path: str, content: str | bytes) -> None:
        """Adds a file from outside, as a volume or a sidecar does."""
        target, draft = self.root / path.lstrip("/"), self.folder / "draft"
        target.parent.mkdir(parents=True, exist_ok=True)
        draft.write_bytes(content.encode() if isinstance(content, str) else content)
        draft.replace(target)

    def _specification(self) -> dict:
        """What umoci derives from the image, with what a pod's manifest would add."""
        variables = {"HOSTNAME": self.folder.name, "GF_SERVER_HTTP_ADDR": "127.0.0.1", "GF_SERVER_HTTP_PORT": self.port,
                     "GF_GRAFANA_COM_ENABLED": "false", "GF_SERVER_PROBE_ROOT_URL": "false", "POD_IP": "127.0.0.1",
                     "GF_SERVER_ADVERTISE_URL": f"http://127.0.0.1:{self.port}/", **self.environment}
        specification = copy.deepcopy(self.image.specification)
        process, linux = specification["process"], specification["linux"]
        variables = dict(each.split("=", 1) for each in process["env"]) | variables
        process |= {"terminal": False, "capabilities": {}, "args": self.entry_point or process["args"],
                    "env": [f"{name}={value}" for name, value in variables.items()]}
        if self.user:
            process["user"] = {"uid": self.user, "gid": self.user}
        linux["namespaces"].remove({"type": "network"})
        mounts = [each for each in specification["mounts"] if each["destination"] != DATA]
        volume = {"destination": DATA, "type": "bind", "source": f"{self.root}{DATA}", "options": ["rbind", "rw"]}
        return specification | {"hostname": self.folder.name, "root": {"path": str(self.root), "readonly": True},
                                "mounts": [*mounts, volume]}

    def _runc(self, *words: str, stdin: str = "") -> subprocess.CompletedProcess:
        return subprocess.run(["runc", *words], input=stdin, capture_output=True, text=True, timeout=60)

    def launch(self) -> None:
        (self.folder / "config.json").write_text(json.dumps(self._specification()))
        self.process = Process(["runc", "run", "--bundle", self.folder, self.id], self.folder / "node.log").start()

    @property
    def pid(self) -> int:
        return json.loads(self._runc("state", self.id).stdout)["pid"]

    def execute(self, *command: str, stdin: str = "") -> subprocess.CompletedProcess:
        """As `kubectl exec`."""
        return self._runc("exec", self.id, *command, stdin=stdin)

    def kill(self) -> None:
        super().kill()
        self._runc("delete", "--force", self.id)

    def wait(self, seconds: int = 90) -> int:
        wait_until(lambda: not self.is_running, seconds, f"{self.folder.name} exits")
        return self.process.exit_code

    def stop(self) -> int:
        self._runc("kill", self.id, "TERM").check_returncode()
        return self.wait(30)  # Kubernetes' grace period
