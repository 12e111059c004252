"""Runs the JavaScript clients in the directory that has their packages."""
import pytest
from installed import CLIENTS, HERE, run
from node import PASSWORD


@pytest.mark.parametrize("script", ["kubernetes.mjs", "generated.mjs"])
def test_script(node, script):
    run(CLIENTS / "js", "node", "--input-type=module", stdin=(HERE / script).read_text(), SERVER=node.url, PASSWORD=PASSWORD)
