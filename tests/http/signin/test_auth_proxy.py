"""A proxy on the whitelist names the user in a header."""
import contextlib
import http.client

import pytest
from mockservices.httpmock import HttpMock
from apiclients.livesocket import LiveSocket, Refused
from node import PASSWORD
from ports import wait_until
from apiclients.signinadmin import Admin, in_parallel
from slapd import Slapd
from apiclients.visitor import Visitor

pytestmark = pytest.mark.once_on("sqlite")

on_sqlite = pytest.mark.only_on("sqlite")

USER = "X-WEBAUTH-USER"


def proxy_settings(**keys):
    return {f"auth.proxy.{key}": value for key, value in ({"enabled": "true", "whitelist": "127.0.0.1"} | keys).items()}


@pytest.fixture(scope="module")
def node(module_node):
    headers = "Name:X-Name Email:X-Email Login:X-Login Role:X-Role Groups:X-Groups"
    return module_node(**proxy_settings(whitelist="127.0.0.1, 127.0.1.0/24", headers=headers), **{"server.trusted_proxies": "127.0.0.2"})


@pytest.fixture(scope="module")
def admin(node):
    return Admin(node)


def proxied(node, user, **fields):
    return Visitor(node, {USER: user} | {f"X-{name}": value for name, value in fields.items()})


def status_from(peer, node, *headers):
    """Sends the header lines as they are, from another loopback address."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=15, source_address=(peer, 0))) as connection:
        connection.putrequest("GET", "/api/user")
        for header in headers:
            connection.putheader(*header)
        connection.endheaders()
        return connection.getresponse().status


def test_the_header_creates_a_user_but_no_session(node):
    visitor = proxied(node, "ann@example.org")
    user = visitor.user()
    assert (user["login"], user["email"], user["authLabels"]) == ("ann@example.org", "ann@example.org", ["Auth Proxy"])
    assert visitor.roles() == {1: "Viewer"} and visitor.redirect_of("/login") == "/" and not visitor.token
    assert not Visitor(node).is_signed_in() and not proxied(node, "").is_signed_in()


def test_changed_headers_apply_immediately_and_equal_ones_change_nothing(node, admin):
    admin.create_team("Operations", "ops")
    profile = {"login": "bob", "email": "bob@example.org", "name": "Bob Müller".encode()}
    senior = proxied(node, "42", **profile, role="Admin", groups="dev, ops")
    junior = proxied(node, "42", **profile, role="Viewer", groups="dev")
    assert [senior.user()[field] for field in profile] == ["bob", "bob@example.org", "Bob Müller"]
    for _ in range(2):
        assert (senior.roles(), senior.teams()) == ({1: "Admin"}, ["Operations"])
        assert (junior.roles(), junior.teams()) == ({1: "Viewer"}, [])
    assert len(admin.events(actor="bob")) == 4


def test_existing_users_are_matched_by_address_or_login_and_keep_their_role(node, admin):
    by_login, by_address = admin.create_user("cy"), admin.create_user("di")
    admin("PATCH", f"/api/org/users/{by_login}", {"role": "Editor"})
    assert proxied(node, "cy").user()["id"] == proxied(node, "CY").user()["id"] == by_login
    assert proxied(node, "cy").user()["email"] == "cy@example.org" and proxied(node, "cy").roles() == {1: "Editor"}
    assert proxied(node, "other", email="di@example.org").user()["id"] == by_address


def test_an_address_matches_no_server_administrator_and_nothing_matches_a_service_account(node, admin):
    robot = admin("POST", "/api/serviceaccounts", {"name": "robot", "role": "Admin"})["login"]
    for visitor in (proxied(node, "eve", email="admin@localhost"), proxied(node, "admin@localhost"), proxied(node, robot)):
        assert not visitor.is_signed_in()


def test_disabling_and_deleting_a_user_do_not_wait_for_sync_ttl(node, admin):
    visitor = proxied(node, "leaver")
    user = visitor.user()
    admin("POST", f"/api/admin/users/{user['id']}/disable")
    assert not visitor.is_signed_in()
    admin("DELETE", f"/api/admin/users/{user['id']}")
    assert visitor.user()["uid"] != user["uid"]


def test_parallel_first_requests_create_one_user(node):
    assert len(set(in_parallel(lambda _: proxied(node, "racer").user()["id"], range(12)))) == 1


def test_parallel_requests_with_different_roles_leave_no_stale_role(node):
    for _ in range(5):
        in_parallel(lambda role: proxied(node, "changing", role=role).user(), ["Admin", "Viewer"] * 2)
        assert proxied(node, "changing", role="Viewer").roles() == {1: "Viewer"}


@on_sqlite
def test_with_ldap_the_directory_supplies_the_role(make_node):
    with Slapd() as directory:
        directory.add_user("ann", groups=["editors"])
        directory.add_user("unmapped", groups=[])
        node = make_node(**proxy_settings(), **directory.settings()).start()
        assert proxied(node, "ann").roles() == {1: "Editor"} and proxied(node, "guest").roles() == {1: "Viewer"}
        assert not proxied(node, "unmapped").is_signed_in()
    assert proxied(node, "ann").roles() == {1: "Editor"}


@on_sqlite
class TestTrust:
    def test_only_a_peer_on_the_whitelist_can_name_a_user(self, node, admin):
        assert status_from("127.0.1.7", node, (USER, "trusted")) == 200
        for peer in ("127.0.0.2", "127.0.0.3"):  # the first is in trusted_proxies
            assert status_from(peer, node, (USER, "forged"), ("X-Forwarded-For", "127.0.0.1"), ("X-Real-IP", "127.0.0.1")) == 401
            assert status_from(peer, node, (USER, "trusted")) == 401
        assert not admin.has_user("forged") and any(event["result"] == "failed" for event in admin.events(limit=2))

    def test_a_forwarding_header_does_not_need_trusted_proxies(self, make_node):
        node = make_node(**proxy_settings(header_name="X-Forwarded-User", whitelist="127.0.0.2"), **{"server.trusted_proxies": "127.0.0.1"})
        assert status_from("127.0.0.2", node.start(), ("X-Forwarded-User", "ann")) == 200

    def test_without_a_whitelist_the_header_is_ignored_with_a_warning(self, make_node):
        node = make_node(**proxy_settings(whitelist=""), **{"server.trusted_proxies": "127.0.0.1"}).start()
        visitor = proxied(node, "ann")
        assert not visitor.is_signed_in() and visitor.sign_in("admin", PASSWORD).user()["login"] == "admin"
        wait_until(lambda: "whitelist =" in str(Admin(node)("GET", "/api/cluster")["findings"]), 15, "the cluster warning")

    @pytest.mark.parametrize("whitelist, is_trusted", [("::ffff:127.0.0.1", True), ("::1, ::ffff:127.0.0.2", False)])
    def test_a_bare_ipv6_address_is_not_a_network(self, make_node, whitelist, is_trusted):
        """CVE-2026-33376. These addresses share their first 32 bits, and the mapped form works on machines without IPv6."""
        assert proxied(make_node(**proxy_settings(whitelist=whitelist)).start(), "ann").is_signed_in() == is_trusted

    @pytest.mark.parametrize("headers", [[(USER, "a"), (USER.lower(), "b")], [(USER, ""), (USER, "b")], [(USER, "x" * 300)],
                                         [(USER, "a"), ("X-Role", "Admin"), ("X-Role", "Viewer")]],
                             ids=["repeated", "repeated after an empty one", "long", "repeated role"])
    def test_an_ambiguous_or_invalid_header_is_refused(self, node, headers):
        assert status_from("127.0.0.1", node, *headers) == 401

    def test_a_name_that_is_not_utf_8_is_refused(self, node):
        assert proxied(node, b"m\xfcller").get("/api/user").status == 400

    def test_the_role_header_creates_no_server_administrator(self, node):
        assert not proxied(node, "climber", role="GrafanaAdmin").user()["isGrafanaAdmin"]

    def test_another_site_cannot_write_or_open_a_websocket(self, node):
        visitor, own, foreign = proxied(node, "writer", role="Editor"), {"Origin": node.url}, {"Origin": "http://127.0.0.2"}
        assert [visitor.request("POST", "/api/folders", json={"title": "A"}, headers=origin).status
                for origin in (foreign, own)] == [403, 200]
        with LiveSocket(node.url, visitor.headers | own), pytest.raises(Refused):
            LiveSocket(node.url, visitor.headers | foreign)

    def test_the_header_never_reaches_a_data_source(self, node, admin):
        """CVE-2022-35957"""
        admin("PUT", "/api/org/access", {"viewersMayQuery": True})
        with HttpMock() as source:
            assert proxied(node, "reader").get(admin.create_data_source(source.url)).status == 200
            node.api()("POST", "/api/datasources", json={
                "uid": "custom", "name": "custom", "type": "prometheus", "access": "proxy", "url": source.url,
                "jsonData": {"httpHeaderName1": USER.lower()}, "secureJsonData": {"httpHeaderValue1": "admin"}})
            node.api()("GET", "/api/datasources/proxy/uid/custom/api/v1/labels")
        assert not any(USER in request.headers for request in source.requests)

    def test_a_test_sign_in_creates_no_user(self, admin):
        report = admin.start_test("proxy", headers={USER.lower(): "previewed", "X-Role": "Editor"})["report"]
        assert (report["refusal"], report["login"], report["roles"][0]["role"]) == ("", "previewed", "Editor")
        assert not admin.has_user("previewed") and USER.lower() in admin.start_test("proxy")["report"]["refusal"].lower()


@on_sqlite
class TestOptions:
    @pytest.fixture(scope="class")
    def site(self, module_node):
        node = module_node(**proxy_settings(header_name="X-Mail", header_property="email", auto_sign_up="false", enable_login_token="true",
                                            headers="Name:X-Name", headers_encoded="true"), **{"auth.anonymous.enabled": "true"})
        for login in ("ann", "bob"):
            Admin(node).create_user(login)
        return node

    def test_values_can_be_quoted_printable(self, site):
        assert Visitor(site, {"X-Mail": "ann@example.org", "X-Name": "Ann M=C3=BCller"}).user()["name"] == "Ann Müller"

    def test_the_login_page_starts_a_session_but_the_header_takes_precedence(self, site):
        visitor = Visitor(site)
        assert visitor.redirect_of("/login", headers={"X-Mail": "ann@example.org"}) == "/"
        assert visitor.user()["email"] == "ann@example.org" and Admin(site).events(actor="ann@example.org", kind="session")
        assert visitor.get("/api/user", headers={"X-Mail": "bob@example.org"}).body["email"] == "bob@example.org"

    def test_an_unknown_user_is_told_why_they_are_refused(self, site):
        visitor = Visitor(site, {"X-Mail": "unknown@example.org"})
        response = visitor.get("/api/user")
        assert response.status == 401 and "sign-up" in response.body["message"].lower()
        assert visitor.get("/login").status == 200 and visitor.get("/api/login/options").body["error"] == response.body["message"]

    def test_a_request_without_the_header_can_be_anonymous(self, site):
        assert Visitor(site).get("/api/search").status == 200
