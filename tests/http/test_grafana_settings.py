"""Settings that deployments of Grafana bring along: the variables of its image, a Unix socket and a hidden version."""
import http.client
import json
import os
import pathlib
import socket

import pytest
import requests

from node import PASSWORD, Node
from ports import accepts, wait_until

pytestmark = pytest.mark.only_on("sqlite")


def test_the_variables_and_keys_of_the_helm_chart_cause_no_warning(make_node, tmp_path):
    node, ini = make_node(), tmp_path / "grafana.ini"
    chart = {"GF_PATHS_CONFIG": str(ini), "GF_PATHS_HOME": "/h", "GF_PATHS_PLUGINS": "/p", "GF_UNIFIED_STORAGE_INDEX_PATH": "/i"}
    assert f"GF_PATHS_CONFIG = {ini}: expected a readable file" in node.run("serve", environment=chart).stderr
    ini.write_text("instance_name = from-the-file\n[analytics]\ncheck_for_updates = true\n[server]\ndomain = ''")
    done = node.run("check-config", "--strict", environment=chart)
    assert (done.stdout, done.stderr) == ("the configuration is valid\n", "")
    assert "from-the-file" in node.run("config", "show", environment=chart).stdout
    (tmp_path / "other.ini").write_text("instance_name = from-the-option")
    assert "from-the-option" in node.run("config", "show", "--config", str(tmp_path / "other.ini"), environment=chart).stdout


def test_values_that_grafana_tolerates_do_not_stop_the_node(make_node):
    node = make_node(**{"server.domain": "localhost/", "users.auto_assign_org_id": "example"})
    assert f"root_url = http://localhost:{node.port}/ " in node.run("config", "show").stdout
    done = node.run("check-config")
    assert done.returncode == 0 and "auto_assign_org_id: the default applies instead" in done.stdout


def test_hide_version_hides_it_only_from_visitors(make_node):
    node = make_node(**{"auth.anonymous.enabled": "true", "auth.anonymous.hide_version": "true"}).start()
    build = node.api()("GET", "/api/frontend/settings").json()["buildInfo"]
    for path in ("/login", "/", "/readyz", "/version", "/api/health", "/api/frontend/settings", "/api/plugins",
                 "/api/alertmanager/grafana/api/v2/status"):
        response = requests.get(node.url + path, timeout=30)
        assert response.ok and not [key for key in ("version", "productVersion", "commit") if f'"{build[key]}"' in response.text], path
    assert requests.get(node.url + "/api/openapi.json", timeout=30).json()["info"]["version"] == ""


def socket_node(make_node, path: pathlib.Path, **settings: object) -> Node:
    return make_node(**{f"server.{key}": value for key, value in {"protocol": "socket", "socket": path, **settings}.items()})


def start_on_socket(node: Node) -> None:
    (node.folder / "node.log").unlink(missing_ok=True)
    node.launch()
    wait_until(lambda: "node is ready: unix:" in node.text(), 30, "ready")


def request_on_socket(path: pathlib.Path, *request: str, **headers: str) -> tuple[http.client.HTTPResponse, bytes]:
    connection = http.client.HTTPConnection("localhost")
    with socket.socket(socket.AF_UNIX) as connection.sock:
        connection.sock.settimeout(30)
        connection.sock.connect(str(path))
        connection.request(*request, headers={"Content-Type": "application/json", **headers})
        response = connection.getresponse()
        return response, response.read()


def test_a_node_serves_on_a_socket_and_replaces_only_a_stale_one(make_node, tmp_path):
    path = tmp_path / "socket"
    node = socket_node(make_node, path, socket_mode="0640", socket_gid=os.getgid(), trusted_proxies="127.0.0.1")
    start_on_socket(node)
    assert path.stat().st_mode & 0o777 == 0o640 and not accepts(node.port)
    assert "in use by another program" in socket_node(make_node, path).run("serve").stderr
    credentials = json.dumps({"user": "admin", "password": PASSWORD})
    login, _ = request_on_socket(path, "POST", "/login", credentials, **{"X-Forwarded-For": "192.0.2.7"})

    node.kill()
    start_on_socket(node)
    _, sessions = request_on_socket(path, "GET", "/api/user/auth-tokens", Cookie=login.getheader("Set-Cookie").split(";")[0])
    assert json.loads(sessions)[0]["clientIp"] == "192.0.2.7"
    assert node.stop() == 0 and not path.exists()


@pytest.mark.parametrize("name, settings, reason", [
    ("file", {}, "not a socket"),
    ("x" * 110, {}, "1 to 107 bytes"),
    ("missing/socket", {}, "writable directory"),
    ("socket", {"socket_mode": "rw"}, "socket_mode = rw: expected octal"),
    ("socket", {"socket_gid": "staff"}, "socket_gid = staff: expected a numeric"),
])
def test_an_unusable_socket_is_refused(make_node, tmp_path, name, settings, reason):
    (tmp_path / "file").write_text("kept")
    done = socket_node(make_node, tmp_path / name, **settings).run("serve")
    assert done.returncode == 1 and reason in done.stderr and (tmp_path / "file").read_text() == "kept"
