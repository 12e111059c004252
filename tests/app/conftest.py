"""Runs the console headless against a real node. MDASH_CONSOLE names the program (default: the release preset's)."""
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


def pytest_configure(config):
    config.pluginmanager.import_plugin("pytestreport")


def environment_in(home):
    """A headless environment, isolated from the settings, keychain and system tray of the user who runs the tests."""
    return {**os.environ, "QT_QPA_PLATFORM": "offscreen", "HOME": str(home), "XDG_CONFIG_HOME": str(home / "config"),
            "LC_ALL": "C.UTF-8", "LANGUAGE": "en", "DBUS_SESSION_BUS_ADDRESS": f"unix:path={home}/no-bus"}


def begin_step(topic, step, node, home, **environment):
    """Starts the function `step` of tst_<topic>.cpp."""
    return subprocess.Popen([BUILD / "tests/app/console-steps", f"tst_{topic}", *step.split()],
                            env={**environment_in(home), "MDASH_NODE": node.url, **environment},
                            stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


def finish(steps):
    try:
        output = steps.communicate(timeout=300)[0]
    finally:
        steps.kill()
    assert steps.returncode == 0, output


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
def mutual_tls_balancer(node, folder):
    """Yields the URL of a load balancer for `node` that requires a client certificate. `folder` must contain the files of
    make_certificates(). Writes both.pem there."""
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
    one = Node(settings={"instance_name": "node-a", "database.migration_api_enabled": "true"}).start()
    yield one
    one.remove()


@pytest.fixture
def console(tmp_path):
    """Runs the console with the given arguments. Its settings are stored in the test's directory."""
    (tmp_path / "password").write_text(PASSWORD + "\n")

    def run(*arguments, language="en", **options):
        environment = {**environment_in(tmp_path), "LANGUAGE": language}
        return subprocess.run([CONSOLE, *map(str, arguments)], env=environment, capture_output=True, text=True, timeout=120, **options)

    return run
