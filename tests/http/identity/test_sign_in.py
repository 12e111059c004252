"""Signing in as clients do it: many at once, and too often."""
import concurrent.futures
import time

import pytest
import requests

from apiclients.metrics import metric
from node import PASSWORD
from ports import time_limit, wait_until

pytestmark = pytest.mark.once_on("sqlite")


def sign_in(node, password=PASSWORD, user="admin"):
    began = time.monotonic()
    answer = requests.post(node.url + "/login", json={"user": user, "password": password}, timeout=20)
    return answer.status_code, time.monotonic() - began


@pytest.mark.on_each_database
def test_many_sign_ins_of_one_user_at_once_all_come_in(make_node):
    node = make_node().start()
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        answers = list(pool.map(lambda _: sign_in(node), range(32)))
    assert [status for status, _ in answers] == [200] * 32


def test_tries_above_the_limit_are_answered_as_any_other(make_node):
    node = make_node().start()
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        answers = list(pool.map(lambda number: sign_in(node, f"wrong-{number}"), range(16)))
    assert {status for status, _ in answers} == {401}
    assert max(seconds for _, seconds in answers) < time_limit(15)
    assert sign_in(node)[0] == 401  # the right password too, for a while


def test_who_reads_the_metrics_with_a_password_tries_to_sign_in_nowhere(make_node):
    node = make_node(**{"metrics.basic_auth_username": "prometheus", "metrics.basic_auth_password": "for-the-scraper"}).start()
    scraper = node.api("prometheus", "for-the-scraper")
    for _ in range(10):
        assert scraper("GET", "/metrics").status_code == 200
    assert node.api("prometheus", "guess")("GET", "/metrics").status_code == 401
    time.sleep(1.1)  # the counters are brought up to date each second
    text = scraper("GET", "/metrics").text
    assert 'md_login_attempts_total{result="wrong"} 0' in text and 'md_login_attempts_total{result="throttled"} 0' in text


def test_a_balancer_that_is_not_trusted_is_named(make_node):
    node = make_node().start()

    def findings():
        return {each["kind"]: each for each in node.api()("GET", "/api/cluster").json()["findings"]}

    for number in range(5):
        answer = requests.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, headers={"X-Forwarded-For": f"198.51.100.{number}"}, timeout=20)
        assert answer.status_code == 200
    wait_until(lambda: "proxy-untrusted" in findings(), 12, "the finding")
    finding = findings()["proxy-untrusted"]
    assert finding["level"] == "yellow" and finding["key"] == "trusted_proxies"
    assert "127.0.0.1" in finding["text"] and "trusted_proxies" in finding["advice"]
    wait_until(lambda: metric(node, "md_cluster_findings", kind="proxy-untrusted") == 1, 12, "the metric")


def bearer(node, token):
    """Asks with a token in place of a cookie."""
    return lambda method, path, **options: requests.request(method, node.url + path, timeout=20,
                                                            headers={"Authorization": f"Bearer {token}"}, **options)


def console_token(node, **credentials):
    answer = requests.post(node.url + "/api/login/console", json=credentials or {"user": "admin", "password": PASSWORD}, timeout=20)
    assert answer.status_code == 200, answer.text
    assert "Set-Cookie" not in answer.headers
    return answer.json()["token"]


def test_the_console_signs_in_where_no_cookie_is_set(make_node):
    node = make_node(**{"server.root_url": "https://metrics.example.org/", "security.csrf_strict": "true"}).start()
    began = time.time() * 1000
    answer = requests.post(node.url + "/api/login/console", json={"user": "admin", "password": PASSWORD}, timeout=20)
    assert 29 < (answer.json()["expiresAt"] - began) / 86_400_000 < 31
    api = bearer(node, answer.json()["token"])
    for _ in range(3):
        answer = api("GET", "/api/user")
        assert answer.json()["login"] == "admin" and "Set-Cookie" not in answer.headers
    assert api("POST", "/api/teams", json={"name": "made by header"}).status_code == 200
    assert [each["isActive"] for each in api("GET", "/api/user/auth-tokens").json()] == [True]


def test_the_console_s_session_ends_as_any_other(make_node):
    node = make_node().start()
    ended, signed_out, changed = (console_token(node) for _ in range(3))
    assert bearer(node, ended)("POST", "/api/login/console/logout").status_code == 200
    assert bearer(node, ended)("GET", "/api/user").status_code == 401
    sessions = bearer(node, changed)("GET", "/api/user/auth-tokens").json()
    other = next(each["id"] for each in sessions if not each["isActive"])
    assert bearer(node, changed)("POST", "/api/user/revoke-auth-token", json={"authTokenId": other}).status_code == 200
    refused = bearer(node, signed_out)("GET", "/api/user")
    assert refused.status_code == 401 and refused.json()["messageId"] == "session.revoked"
    assert node.run("admin", "reset-password", stdin="quite-another-one\n").returncode == 0
    assert bearer(node, changed)("GET", "/api/user").status_code == 401


def test_a_wrong_sign_in_of_the_console_is_told(node):
    for body, status in (({"user": "admin", "password": "wrong"}, 401), ({"code": "a guess"}, 401), ({}, 400), ({"user": "admin"}, 400)):
        answer = requests.post(node.url + "/api/login/console", json=body, timeout=20)
        assert answer.status_code == status and answer.json()["message"], body


@pytest.mark.on_each_database
def test_a_browser_makes_a_code_for_the_console(node):
    browser, page = requests.Session(), "/user/console?port=50000&state=abc"
    assert browser.post(node.url + "/api/login/code", timeout=20).status_code == 401
    assert browser.get(node.url + page, timeout=20).url == node.url + "/login"
    assert browser.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, timeout=20).json()["redirectUrl"] == page
    assert browser.get(node.url + page, allow_redirects=False, timeout=20).status_code == 200
    assert browser.post(node.url + "/api/login/code", headers={"Origin": "https://other.example"}, timeout=20).status_code == 403
    code = browser.post(node.url + "/api/login/code", timeout=20).json()["code"]
    api = bearer(node, console_token(node, code=code))
    assert api("GET", "/api/user").json()["login"] == "admin"
    audit = api("GET", "/api/audit").text
    assert "POST /api/login/code" in audit and code not in audit
    assert api("DELETE", "/api/user/write-window").status_code == 200
    assert api("POST", "/api/login/code").json()["messageId"] == "session.readOnly"  # else it would make a session without a guard
    account = node.api()("POST", "/api/serviceaccounts", json={"name": "no person", "role": "Admin"}).json()
    token = node.api()("POST", f"/api/serviceaccounts/{account['id']}/tokens", json={"name": "one"}).json()["key"]
    assert bearer(node, token)("POST", "/api/login/code").status_code == 401


def test_a_code_ends_with_all_sessions_of_its_user(node):
    admin = node.api()
    user = admin("POST", "/api/admin/users", json={"login": "robbed", "password": PASSWORD}).json()["id"]
    for method, path, body in (("POST", "logout", None), ("PUT", "password", {"password": PASSWORD + "2"})):
        code = bearer(node, console_token(node, user="robbed", password=PASSWORD))("POST", "/api/login/code").json()["code"]
        assert admin(method, f"/api/admin/users/{user}/{path}", json=body).status_code == 200
        assert requests.post(node.url + "/api/login/console", json={"code": code}, timeout=20).status_code == 401


def test_a_code_ends_with_a_session_that_is_revoked(node):
    admin = node.api()
    user = admin("POST", "/api/admin/users", json={"login": "revoked", "password": PASSWORD}).json()["id"]
    code = bearer(node, console_token(node, user="revoked", password=PASSWORD))("POST", "/api/login/code").json()["code"]
    [session] = admin("GET", f"/api/admin/users/{user}/auth-tokens").json()
    assert admin("POST", f"/api/admin/users/{user}/revoke-auth-token", json={"authTokenId": session["id"]}).status_code == 200
    assert requests.post(node.url + "/api/login/console", json={"code": code}, timeout=20).status_code == 401


def test_a_code_of_the_program_signs_in_once(node):
    made = node.run("admin", "sign-in-code")
    assert made.returncode == 0 and len(made.stdout.strip()) == 32, made.stderr
    code = made.stdout.strip()
    assert bearer(node, console_token(node, code=code))("GET", "/api/user").json()["login"] == "admin"
    assert requests.post(node.url + "/api/login/console", json={"code": code}, timeout=20).status_code == 401
    code = node.run("admin", "sign-in-code", "--user", "admin").stdout.strip()
    browser = requests.Session()
    assert browser.get(node.url + "/login", params={"code": code}, timeout=20).status_code == 200  # the page sends it
    assert browser.post(node.url + "/login", json={"code": code}, timeout=20).status_code == 200
    assert browser.get(node.url + "/api/user", timeout=20).json()["login"] == "admin"
    unknown = node.run("admin", "sign-in-code", "--user", "nobody")
    assert unknown.returncode == 1 and "not found" in unknown.stderr.lower()


@pytest.mark.only_on("sqlite")
def test_a_password_in_use_cannot_be_guessed_from_another_network(make_node):
    node = make_node(**{"server.trusted_proxies": "127.0.0.1"}).start()

    def status(address, password):
        return node.api("admin", password)("GET", "/api/user", headers={"X-Forwarded-For": address}).status_code

    assert status("192.0.2.1", PASSWORD) == 200
    assert {status("198.51.100.1", guess) for guess in (*"abcde", PASSWORD)} == {401}
