"""The licence as an operator and the vendor use it. Only test builds trust the key in tests/vectors/licence."""
import datetime
import subprocess

import pytest

from sampledata.licences import KEY, PROGRAM, issue
from ports import wait_until

pytestmark = pytest.mark.once_on("sqlite")


def vendor(*words, text=""):
    return subprocess.run([PROGRAM, *map(str, words)], input=text, capture_output=True, text=True, timeout=60)


def report(node):
    return node.api()("GET", "/api/licensing/token").json()


def issue_for(node, **options):
    return issue(report(node)["instance"], **options)


def test_a_licence_is_installed_shown_and_removed(make_node):
    node = make_node().start()
    api = node.api()
    assert api("GET", "/api/licensing/check").text == "false" and report(node)["state"] == "none"
    before = api("GET", "/api/frontend/settings").json()["licenseInfo"]
    assert before == {"expiry": 0, "stateInfo": "", "licenseUrl": "", "edition": "Open Source", "enabledFeatures": {}}

    installed = api("POST", "/api/licensing/token", json={"token": issue_for(node, customer="Büro & Söhne") + "\n"})
    assert installed.status_code == 200, installed.text
    assert (
        installed.json()["state"] == "valid"
        and installed.json()["company"] == "Büro & Söhne"
        and installed.json()["installedBy"] == "admin"
    )
    assert api("GET", "/api/licensing/check").text == "true"
    info = api("GET", "/api/frontend/settings").json()["licenseInfo"]
    assert info.keys() == before.keys() and info["expiry"] == installed.json()["exp"] and info["edition"] == "Licensed"
    assert any("installed a licence for Büro" in each["text"] for each in api("GET", "/api/cluster/events").json()["events"])

    assert api("DELETE", "/api/licensing/token", json={"instance": "https://example.org/"}).status_code == 422
    assert api("DELETE", "/api/licensing/token", json={"instance": report(node)["instance"]}).status_code == 202
    assert report(node)["state"] == "none"
    assert api("DELETE", "/api/licensing/token", json={"instance": report(node)["instance"]}).status_code == 404


@pytest.mark.parametrize("change, words", [
    (lambda url: issue("https://example.org/"), "is for https://example.org/"),
    (lambda url: issue(url, days=1, begin="2020-01-01"), "expired on 2020-01-02"),
    (lambda url: issue("https://example.org/", begin="2099-01-01"), "is for https://example.org/"),
    (lambda url: issue(url)[:-9], "is incomplete"),
    (lambda url: "a licence, honestly", "Not a valid licence"),
    (lambda url: "", "Not a valid licence"),
])
def test_an_invalid_licence_changes_nothing(node, change, words):
    api = node.api()
    assert api("POST", "/api/licensing/token", json={"token": issue_for(node)}).status_code == 200
    held = report(node)
    refused = api("POST", "/api/licensing/token", json={"token": change(report(node)["instance"])})
    assert refused.status_code == 400 and words in refused.json()["message"], refused.text
    assert report(node) == held


def test_a_licence_installed_in_advance_resolves_the_warning_with_a_translatable_event(make_node):
    node = make_node().start()
    api = node.api()

    def translations(kind):
        events = api("GET", "/api/cluster/events").json()["events"]
        return [each.get("textTranslation") for each in events if each["kind"] == kind and "licence is valid" in each["text"]]

    assert api("POST", "/api/licensing/token", json={"token": issue_for(node, days=10, customer="Now")}).ok
    wait_until(lambda: translations("finding-came"), 40, "the warning")
    begin = str(datetime.date.today() + datetime.timedelta(days=5))
    both = api("POST", "/api/licensing/token", json={"token": issue_for(node, days=365, customer="Next", begin=begin)}).json()
    assert (both["state"], both["company"], both["next"]["company"]) == ("valid", "Now", "Next")
    wait_until(lambda: translations("finding-went"), 40, "its end")
    assert translations("finding-came")[0]["id"] == translations("finding-went")[0]["args"][0]["id"] == "licence.validUntil"


def test_only_server_administrators_see_it(node):
    created = node.api()("POST", "/api/admin/users", json={"login": "ada", "email": "ada@localhost", "password": "a password"})
    assert created.status_code == 200
    ada = node.api("ada", "a password")
    for method, path in (("GET", "check"), ("GET", "token"), ("POST", "token"), ("DELETE", "token"), ("POST", "token/preview"),
                         ("GET", "nodes"), ("GET", "history"), ("GET", "request"), ("GET", "usage")):
        assert ada(method, f"/api/licensing/{path}").status_code == 403


def test_settings_provide_a_licence(make_node):
    node = make_node(**{"enterprise.license_text": "no licence"}).start()
    wait_until(lambda: "Not a valid licence" in node.api()("GET", "/api/cluster").text, 12, "the finding")
    file = node.folder / "data" / "license.jwt"
    foreign = issue("https://example.org/")  # reported, although it is older than the licence that will apply
    file.write_text(issue_for(node, customer="by file"))
    wait_until(lambda: report(node)["state"] == "valid", 5, "the file is noticed")
    assert "license_path" in report(node)["installedBy"]
    file.write_text(foreign, encoding="utf-16")
    wait_until(lambda: "is for https://example.org/" in node.api()("GET", "/api/cluster").text, 12, "the finding")
    assert report(node)["company"] == "by file"


def test_the_vendor_tool_creates_keys_and_licences(tmp_path):
    key = tmp_path / "key.pem"
    public = vendor("create-key", key).stdout.strip()
    assert len(public) == 43 and key.stat().st_mode & 0o777 == 0o600
    again = vendor("create-key", key)
    assert again.returncode == 1 and str(key) in again.stderr
    assert vendor("public-key", key).stdout.strip() == public
    licence = issue("HTTPS://Metrics.Example.org:443", key=key, days=30, customer="Example")
    shown = vendor("show", "--trust", public, text=licence).stdout
    assert "https://metrics.example.org/\n" in shown and "customer  Example" in shown and shown.splitlines()[-1] == "signature valid"
    assert "NOT VALID" in vendor("show", text=licence).stdout
    assert vendor("check", "--trust", public, "--for", "http://metrics.example.org:3000", text=licence).returncode == 0
    foreign = vendor("check", "--trust", public, "--for", "https://example.org", text=licence)
    assert foreign.returncode == 1 and "is for https://metrics.example.org/" in foreign.stderr


@pytest.mark.parametrize("words, expected", [
    ([], "expected one of create-key"), (["sell"], 'unknown command "sell"'), (["create-key"], "create-key FILE"), (["issue"], "--for"),
    (["issue", "--for", "example.org", "--days", 1, "--customer", "A", "--key", KEY], "such as https://metrics.example.org/"),
    (["issue", "--for", "https://a.example", "--days", "many", "--customer", "A", "--key", KEY], '--days is "many"'),
    (["issue", "--for", "https://a.example", "--days", 0, "--customer", "A", "--key", KEY], "from 1 to"),
    (["issue", "--for", "https://a.example", "--days", 1, "--key", KEY], "--customer"),
    (["issue", "--for", "https://a.example", "--days", 1, "--customer", "A"], "pass --key FILE"),
    (["issue", "--for", "https://a.example", "--days", 1, "--customer", "A", "--key", "/none"], '"/none": No such file'),
    (["issue", "--for", "https://a.example", "--days", 1, "--customer", "A", "--key", __file__], "is not a valid key"),
    (["issue", "--for", "https://a.example", "--days", 1, "--customer", "A", "--key", KEY, "--from", "today"], "such as 2027-01-31"),
    (["show", "/none"], '"/none": No such file'), (["check", "--for", "nowhere"], "--for"), (["show", "a", "b"], 'unexpected "b"'),
    (["issue", "--kee", "x"], "kee"),
])
def test_the_vendor_tool_reports_invalid_input(words, expected):
    refused = vendor(*words)
    assert refused.returncode == 1 and expected in refused.stderr and refused.stderr.count("\n") == 1, refused.stderr


def test_the_vendor_tool_prints_help():
    assert "create-key FILE" in vendor("--help").stdout
