"""The steps of shell/tst_*.cpp, and page URLs as command line arguments."""
import http.server
import json
import subprocess
import threading
import types

import pytest

from sampledata.certificates import make_certificates
from cluster import Cluster, own_database_server
from conftest import mutual_tls_balancer, begin_step, finish, write_profiles
from node import PASSWORD, Node
from ports import wait_until

MARKED = "<b>x</b> & =y|z"


@pytest.fixture(scope="module")
def own_node():
    one = Node(settings={"instance_name": "node-a", "smtp.from_name": MARKED}).start()
    api = one.api()
    assert api("POST", "/api/admin/users", json={"login": "kim", "name": MARKED, "password": PASSWORD}).status_code == 200
    assert api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "marked", "title": "Marked " + MARKED}}).status_code == 200
    for name, seconds in (("expiring", 3600), ("lasting", 0)):
        account = api("POST", "/api/serviceaccounts", json={"name": name, "role": "Viewer"}).json()
        api("POST", f"/api/serviceaccounts/{account['id']}/tokens", json={"name": name, "secondsToLive": seconds}).raise_for_status()
    api("POST", "/api/teams", json={"name": MARKED}).raise_for_status()
    api("POST", "/api/datasources", json={"name": "own", "type": "prometheus", "access": "proxy", "url": one.url}).raise_for_status()
    api("POST", "/api/folders", json={"uid": "bakery", "title": "Bakery"}).raise_for_status()
    api("POST", "/api/v1/provisioning/alert-rules", json={
        "uid": "oven", "title": "Oven is hot", "folderUID": "bakery", "ruleGroup": "ovens", "condition": "A", "for": "0s",
        "noDataState": "OK", "execErrState": "OK",
        "data": [{"refId": "A", "datasourceUid": "-100", "model": {"type": "math", "expression": "0"}}]}).raise_for_status()
    yield one
    one.remove()


@pytest.mark.parametrize("topic, step", [
    ("flow", ""),
    ("navigation", "pageUrlsRoundTrip"),
    ("tables", "copiedRowsContainNoFormulaOrMarkup"),
    ("tables", "aFilterOverManyRowsSignalsWhenItClearsTheSelection"),
    ("navigation", "searchNeedsNoPrefix"),
    ("safeguards", "closingWarnsAboutUnsavedChanges_andJobsOpenOnlyForFailures"),
    ("signin", "theStartScreenAsksOnlyForAddressAndCredentials"),
    ("navigation", "navigationTabsAndSearch"),
    ("preferences", "preferencesSurviveARestart"),
    ("preferences", "shortcutsCanBeChanged_andTheKeychainIsChecked"),
    ("safeguards", "aReadOnlyWindowDisablesWriteActions_andFetchesBadges"),
    ("navigation", "aPageUrlOpensNeitherProductionNorAHost"),
    ("keyboard", "everyControlIsReachableByKeyboard"),
    ("keyboard", "reservedShortcutWorksInATextField_andTabScrollsToTheNextControl"),
    ("safeguards", "deletingInProductionRequiresTypingTheName"),
    ("errors", "errorDetailsShowNodeAndTime_andTheSupportBundleHasNoSecret"),
    ("navigation", "aBadgeLinksToTheCountedItems_andAllClustersAreListed"),
    ("signin", "aPasswordMissingFromTheKeychainIsPromptedFor"),
])
def test_step(own_node, tmp_path, topic, step):
    finish(begin_step(topic, step, own_node, tmp_path, TZ="Asia/Tokyo"))


def test_browser_sign_in_returns_a_code(own_node, tmp_path):
    code = own_node.api()("POST", "/api/login/code", auth=("kim", PASSWORD)).json()["code"]
    finish(begin_step("signin", "browserSignInReturnsACode", own_node, tmp_path, MDASH_CODE=code))


def test_an_encrypted_key_passes_a_load_balancer_that_requires_a_client_certificate(own_node, tmp_path):
    make_certificates(tmp_path)
    subprocess.run(["openssl", "pkey", "-in", "server.key", "-out", "locked.key", "-aes256", "-passout", "pass:open sesame"], cwd=tmp_path,
                   check=True)
    with (tmp_path / "huge.key").open("wb") as huge:
        huge.truncate(50 << 20)
    with mutual_tls_balancer(own_node, tmp_path) as url:
        finish(begin_step("signin", "anEncryptedKeyPromptsForItsPassphrase", types.SimpleNamespace(url=url), tmp_path,
                          MDASH_FILES=str(tmp_path)))


def test_a_node_of_another_release(own_node, tmp_path):
    cluster = own_node.api()("GET", "/api/cluster").json()
    cluster["nodes"][0].update(version="99.0.0", url="", address="", somethingNew=[1])
    responses = {"/readyz": {}, "/api/login/console": {"token": "t"}, "/api/cluster": cluster, "/api/datasources": {"now": "an object"}}

    class OtherRelease(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            path = self.path.partition("?")[0]
            body = json.dumps(responses.get(path, {"message": "Not found"})).encode()
            self.send_response(200 if path in responses else 404)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_GET

    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), OtherRelease) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            finish(begin_step("errors", "versionMismatchIsReported_andNoPageHangs",
                              types.SimpleNamespace(url=f"http://127.0.0.1:{server.server_port}"), tmp_path))
        finally:
            server.shutdown()


def test_settings_are_compared_and_stay_when_their_node_dies(tmp_path):
    with own_database_server("postgres") as server, Cluster(server, count=2, balancer=None, start=False) as cluster:
        first, second = cluster.nodes
        second.settings["smtp.from_name"] = "Second"
        cluster.start()
        steps = begin_step("tables", "settingsAreComparedBetweenNodes", first, tmp_path, MDASH_KILL=str(tmp_path / "kill"))
        wait_until(lambda: (tmp_path / "kill").exists() or steps.poll() is not None, 60, "the difference seen")
        first.kill()
        finish(steps)


def test_a_page_url_is_accepted_as_an_argument(console, own_node, tmp_path):
    write_profiles(tmp_path, {"name": "lab", "nodes": [own_node.url]},
                   {"name": "prod", "environment": "production", "nodes": [own_node.url]})
    image = ["--user", "admin", "--password-file", tmp_path / "password", "--screenshot", tmp_path / "page.png"]
    for arguments, message in [(["mdash://prod/audit", *image], "prod is a production cluster"),
                               (["mdash://lab/nowhere"], '"nowhere". Expected one of'),
                               (["mdash://lab", "--connect", own_node.url], "An mdash:// link cannot be used with")]:
        done = console(*arguments)
        assert done.returncode == 1 and message in done.stderr
    assert not (tmp_path / "page.png").exists()
    assert console("mdash://lab/settings?object=smtp.from_name", *image).returncode == 0
    assert (tmp_path / "page.png").exists()
