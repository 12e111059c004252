"""Terraform with Grafana's provider (Go), through /api and /apis."""
import json
import shutil

from installed import CLIENTS, HERE, run
from licences import install_licence, make_key
from node import PASSWORD


def test_everything_is_created_changed_and_destroyed_without_drift(make_node, tmp_path):
    key = tmp_path / "key.pem"
    node = make_node(**{"dashboards.allow_equal_titles": "true", "enterprise.license_public_keys": make_key(key)}).start()
    assert install_licence(node, key=key).ok

    def terraform(*words):
        return run(tmp_path, "terraform", *words, TF_CLI_ARGS="-no-color", GRAFANA_URL=node.url, GRAFANA_AUTH=f"admin:{PASSWORD}",
                   TF_VAR_url=node.url)

    def titles():
        return {hit["title"] for hit in node.api()("GET", "/api/search").json()}

    before = titles()
    for path in HERE.glob("*.tf"):
        shutil.copy(path, tmp_path)
    terraform("init", f"-plugin-dir={CLIENTS}/conda/plugins")
    for number in (1, 2):
        terraform("apply", "-auto-approve", f"-var=round={number}")
        terraform("plan", "-detailed-exitcode", f"-var=round={number}")
        assert titles() - before == {f"{name} {number}" for name in ("Top", "Inner", "Classic", "Resource", "v1beta1", "v2beta1", "v2")}
    assert {"Top 2", "Inner 2", "Shared 2", "ada"} <= set(json.loads(terraform("output", "-json", "listed")))
    terraform("destroy", "-auto-approve", "-var=round=2")
    assert titles() == before
    assert node.api()("GET", "/api/playlists").json() == []
