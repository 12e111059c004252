"""A protection that is asked for never fails open, and stops only a first start."""
import subprocess

import pytest

from mockservices.httpmock import HttpMock
from node import PASSWORD
from ports import free_port, wait_until

pytestmark = pytest.mark.only_on("sqlite")

BROKEN = {
    "basic_auth_password": "[metrics]\nbasic_auth_username = scraper\nbasic_auth_password = #9fKq2\n",
    "basic_auth_username": "[metrics]\nbasic_auth_password = alone\n",
    "data_source_proxy_whitelist": "[security]\ndata_source_proxy_whitelist = ${NOT_SET_ANYWHERE}\n",
    "allowed_groups": "[auth.gitlab]\nenabled = true\nclient_id = a\nclient_secret = b\nallowed_groups = ${NOT_SET_ANYWHERE}\n",
    "password_policy": "[auth.basic]\npassword_policy = ture\n",
}
HEALTHY = """[metrics]
basic_auth_username = scraper ; a comment
basic_auth_password = \"\"\"a#b\"\"\"
[security]
data_source_proxy_whitelist =
[smtp]
password = ${NOT_SET_ANYWHERE}
[auth.gitlab]
client_secret = of#a-method-that-is-off
"""


def configured(node, text):
    file = node.folder / "node.ini"
    file.write_text(text)
    node.environment["GF_PATHS_CONFIG"] = str(file)
    return node


def run(node, *words):
    return node.run(*words, environment=node.environment)


def warnings_of(node):
    return {each["kind"]: each for each in node.api()("GET", "/api/cluster").json()["findings"]}


def create_user(node, password):
    return node.api()("POST", "/api/admin/users", json={"login": "ana", "password": password})


@pytest.mark.parametrize("key", BROKEN)
def test_a_broken_protection_stops_a_first_start_and_is_named_beforehand(make_node, key):
    node = configured(make_node(), BROKEN[key])
    for words in (["check-config", "--strict"], ["serve"], ["serve"]):
        ended = run(node, *words)
        assert ended.returncode == 1 and key in ended.stdout + ended.stderr and "9fKq2" not in ended.stdout + ended.stderr


@pytest.fixture
def upstream():
    with HttpMock() as mock:
        yield mock


def test_a_later_start_closes_what_is_guarded_and_warns(make_node, upstream):
    node = make_node().start()
    source = {"uid": "own", "name": "own", "type": "prometheus", "access": "proxy", "url": upstream.url}
    assert node.api()("POST", "/api/datasources", json=source).ok
    assert node.api()("GET", "/api/datasources/proxy/uid/own/api/v1/labels").ok and node.stop() == 0
    keys = [key for key in BROKEN if key != "basic_auth_username"]
    configured(node, "".join(BROKEN[key] for key in keys))
    assert run(node, "check-config", "--strict").returncode == 1

    node.start()

    assert node.status_of("/metrics") == node.api("scraper", "")("GET", "/metrics").status_code == 401
    assert node.api()("GET", "/api/datasources/proxy/uid/own/api/v1/labels").status_code == 502
    assert node.api()("GET", "/api/login/options").json()["providers"] == []
    assert create_user(node, "weak-one").status_code == 400
    wait_until(lambda: "protection-broken" in warnings_of(node), 15, "the warning")
    warning = warnings_of(node)["protection-broken"]
    assert warning["level"] == "red" and all(key in str(warning) for key in keys)


def test_a_healthy_configuration_starts_without_a_warning(make_node):
    node = configured(make_node(), HEALTHY).start()
    assert (node.status_of("/metrics"), node.api("scraper", "a#b")("GET", "/metrics").status_code) == (401, 200)
    assert "protection-broken" not in warnings_of(node)


def test_grafanas_password_policy_and_toggle_for_public_dashboards_apply(make_node):
    node = configured(make_node(), "[auth.basic]\npassword_policy = true\n[feature_toggles]\npublicDashboards = false\n").start()
    for weak in ("Short-1", "no-upper-case-1", "NO-LOWER-CASE-1", "No-digit-at-all", "NoSymbolAtAll12"):
        assert create_user(node, weak).status_code == 400, weak
        assert node.api()("PUT", "/api/user/password", json={"oldPassword": PASSWORD, "newPassword": weak}).status_code == 400, weak
    assert node.run("admin", "reset-password", stdin="weak-one\n", environment=node.environment).returncode == 1
    assert create_user(node, "Long-enough-1").ok
    assert node.api()("POST", "/api/dashboards/db", json={"dashboard": {"uid": "shop", "title": "Shop"}}).ok
    assert not node.api()("POST", "/api/dashboards/uid/shop/public-dashboards", json={"isEnabled": True}).ok
    assert not {"protection-broken", "protection-lost"} & warnings_of(node).keys()


def test_cluster_init_keeps_the_other_settings_and_passes_them_on(make_node):
    node = configured(make_node(),
                      '[metrics]\nbasic_auth_username = scraper\nbasic_auth_password = """a#b"""\n[snapshots]\nenabled = false\n')
    ini = node.folder / "node.ini"
    command = [node.binary, "cluster", "init", "--replace", "--config", ini, "--homepath", node.folder, "--url", node.url + "/",
               "--database", f"postgres://127.0.0.1:{free_port()}/shop", "--nodes", f"127.0.0.1:{node.port}", "--proxies", "127.0.0.1"]
    for _ in range(2):
        done = subprocess.run(command, cwd=node.folder, input="", capture_output=True, text=True, timeout=60)
        assert done.returncode == 0, done.stderr
        assert ini.read_text().count('basic_auth_password = """a#b"""') == ini.read_text().count("[snapshots]\nenabled = false") == 1
    assert "scraper" in (node.folder / "cluster.join").read_text()
