"""The console as a program, without a screen, against a real node. The program is MDASH_CONSOLE, by default that of the release preset."""
import os
import pathlib
import subprocess
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from node import PASSWORD, ROOT, Node  # noqa: E402

CONSOLE = os.environ.get("MDASH_CONSOLE", str(ROOT / "build/release/app/metrics-dashboard-console"))


@pytest.fixture(scope="module")
def node():
    one = Node(settings={"instance_name": "node-a"}).start()
    yield one
    one.remove()


@pytest.fixture
def console(tmp_path):
    """Runs the program with the given arguments; its settings are in a folder of the test."""
    (tmp_path / "password").write_text(PASSWORD + "\n")

    def run(*arguments, language="en", **options):
        environment = {**os.environ, "LC_ALL": "C.UTF-8", "LANGUAGE": language,
                       "QT_QPA_PLATFORM": "offscreen", "HOME": str(tmp_path), "XDG_CONFIG_HOME": str(tmp_path / "config")}
        return subprocess.run([CONSOLE, *map(str, arguments)], env=environment, capture_output=True, text=True, timeout=40, **options)

    return run
