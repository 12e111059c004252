"""The console as a program, without a screen, against a real node. The program is MDASH_CONSOLE, by default that of the release preset."""
import contextlib
import json
import os
import pathlib
import subprocess
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from node import PASSWORD, ROOT, Node  # noqa: E402
from ports import accepts, free_port, wait_until  # noqa: E402
from processes import Process  # noqa: E402

CONSOLE = os.environ.get("MDASH_CONSOLE", str(ROOT / "build/release/app/metrics-dashboard-console"))
BUILD = pathlib.Path(CONSOLE).parents[1]


def environment_in(home):
    """Without a screen, and without the settings, the keychain and the tray of whoever runs the tests."""
    return {**os.environ, "QT_QPA_PLATFORM": "offscreen", "HOME": str(home), "XDG_CONFIG_HOME": str(home / "config"),
            "LC_ALL": "C.UTF-8", "LANGUAGE": "en", "DBUS_SESSION_BUS_ADDRESS": f"unix:path={home}/no-bus"}


def begin_step(program, step, node, home, **environment):
    """Starts one function of tst_<program>.cpp."""
    return subprocess.Popen([BUILD / f"tests/app/console-{program}", step], env={**environment_in(home), "MDASH_NODE": node.url, **environment},
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def finish(steps):
    try:
        said = steps.communicate(timeout=120)[0]
    finally:
        steps.kill()
    assert steps.returncode == 0, said


def write_profiles(home, *profiles):
    folder = home / "config/metrics-dashboard-console"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "profiles.json").write_text(json.dumps({"profiles": profiles}))


@contextlib.contextmanager
def running(command, log, environment=None):
    process = Process(command, log, environment=environment or {}).start()
    try:
        yield process
    finally:
        process.kill()


@contextlib.contextmanager
def asking_balancer(node, folder):
    """The address of a balancer before `node` that wants a client certificate. `folder` has the files of make_certificates(), and gets both.pem."""
    both, authority, port = folder / "both.pem", str(folder / "ca.pem"), free_port()
    both.write_text((folder / "server.pem").read_text() + (folder / "server.key").read_text())
    (folder / "haproxy.cfg").write_text(
        f"global\n maxconn 50\nlisten one\n timeout client 9s\n timeout server 9s\n timeout connect 9s\n"
        f" bind 127.0.0.1:{port} ssl crt {both} ca-file {authority} verify required\n server node 127.0.0.1:{node.port}\n")
    with running(["haproxy", "-db", "-f", str(folder / "haproxy.cfg")], folder / "haproxy.log"):
        wait_until(lambda: accepts(port), 10, "HAProxy listens")
        yield f"https://127.0.0.1:{port}"


@pytest.fixture(scope="session")
def node():
    one = Node(settings={"instance_name": "node-a"}).start()
    yield one
    one.remove()


@pytest.fixture
def console(tmp_path):
    """Runs the program with the given arguments; its settings are in a folder of the test."""
    (tmp_path / "password").write_text(PASSWORD + "\n")

    def run(*arguments, language="en", **options):
        environment = {**environment_in(tmp_path), "LANGUAGE": language}
        return subprocess.run([CONSOLE, *map(str, arguments)], env=environment, capture_output=True, text=True, timeout=40, **options)

    return run
