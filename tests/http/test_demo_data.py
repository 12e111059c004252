"""resources/demodata.py fills a node, and can be run again."""
import subprocess
import sys

from httpmock import HttpMock
from node import PASSWORD, ROOT


def test_a_second_run_adds_nothing(make_node, tmp_path):
    node = make_node().start()
    (tmp_path / "password").write_text(PASSWORD + "\n")
    (tmp_path / "own.json").write_text('{"uid": "own", "title": "Own"}')
    (tmp_path / "broken.json").write_text("{")
    with HttpMock() as receiver:
        for _ in range(2):
            run = subprocess.run([sys.executable, "-B", ROOT / "resources/demodata.py", "--node", node.url, "--password-file",
                                  tmp_path / "password",
                                  "--receiver", f"http://127.0.0.1:{receiver.server_port}/", "--users", "6", "--dashboards", tmp_path],
                                 capture_output=True, text=True, timeout=120)
            assert run.returncode == 0 and "broken.json: skipped" in run.stderr, run.stderr
            stats = node.api()("GET", "/api/admin/stats").json()
            assert [stats[name] for name in ("orgs", "users", "dashboards", "alerts")] == [2, 7, 101, 60]
        assert len(node.api()("GET", "/api/alertmanager/grafana/api/v2/silences").json()) == 3
        code = node.api()("POST", "/api/login/code").json()["code"]
        subprocess.run([sys.executable, "-B", ROOT / "resources/demoalert.py", "--node", node.url, "--code", code, "set-up",
                        "--receiver", f"http://127.0.0.1:{receiver.server_port}/"], check=True, timeout=60)
        assert node.api()("GET", "/api/v1/provisioning/policies").json().get("routes"), "the demo alert must keep the routes"
        node.kill()
