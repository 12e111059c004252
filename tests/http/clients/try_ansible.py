"""Ansible's collection community.grafana."""
import json
import re
import sys

from installed import CLIENTS, HERE, run
from node import PASSWORD


def test_a_second_run_changes_nothing(node, tmp_path):
    def changes(number, state="present"):
        dashboard = tmp_path / "hosts.json"
        dashboard.write_text(json.dumps({"uid": "hosts", "title": f"Hosts {number}", "panels": []}))
        variables = {"url": node.url, "password": PASSWORD, "state": state, "round": number, "dashboard": str(dashboard)}
        output = run(tmp_path, sys.executable, "-m", "ansible", "playbook", HERE / "playbook.yml", "-e", json.dumps(variables),
                     PYTHONPATH=str(CLIENTS / "ansible"), LC_ALL="C.UTF-8")
        return re.findall(r"grafana_(\w+)\] \*+\nchanged", output)

    for number in 1, 2:
        assert changes(number) and changes(number) == []
        assert node.api()("GET", "/api/search?folderUIDs=inner").json()[0]["title"] == f"Hosts {number}"
    assert changes(2, "absent") and changes(2, "absent") == []
    silences = node.api()("GET", "/api/alertmanager/grafana/api/v2/silences").json()
    assert [each["status"]["state"] for each in silences] == ["expired"]
