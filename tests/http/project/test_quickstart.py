"""The scripts of the README, as far as they go without building anything."""
import subprocess

import pytest

from node import ROOT

pytestmark = pytest.mark.only_on("sqlite")

SCRIPTS = [str(ROOT / "resources/quickstart.sh"), str(ROOT / "resources/demo-cluster.sh")]


def run(folder, script, *words):
    return subprocess.run(["sh", script, *words], cwd=folder, capture_output=True, text=True, timeout=60)


@pytest.mark.parametrize("script", SCRIPTS)
@pytest.mark.parametrize("words, expected", [
    (["--port"], "expected a number"), (["--port", "x"], "expected a number"), (["--port=70000"], "expected a number"),
    (["--data"], "--data: expected a directory"), (["--data", ""], "--data: expected a directory"),
    (["--prot", "1"], 'unknown argument "--prot"'),
])
def test_a_wrong_argument_is_named(tmp_path, script, words, expected):
    refused = run(tmp_path, script, *words)
    assert refused.returncode == 1 and expected in refused.stderr.splitlines()[-1], refused.stderr


def test_a_relative_data_folder_counts_from_where_the_user_is(tmp_path):
    stopped = run(tmp_path, SCRIPTS[0], "--data", "mine", "--stop")
    assert stopped.returncode == 0 and stopped.stdout == f"No node is running on {tmp_path}/mine.\n"


def test_an_empty_address_is_refused(tmp_path):
    assert "--address: expected an IP address" in run(tmp_path, SCRIPTS[0], "--address").stderr
