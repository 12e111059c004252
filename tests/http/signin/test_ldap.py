"""Signing in against a real OpenLDAP server."""
import base64
import concurrent.futures
import socket
import socketserver
import threading

import pytest

from proxies.faultproxy import FaultProxy
from node import PASSWORD, ROOT
from ports import free_port, wait_until
from slapd import GROUPS, PEOPLE, READER, READER_PASSWORD, SUFFIX, Slapd, attempt, group_dn, ldif, password_of, sign_in
from apiclients.visitor import Visitor

pytestmark = pytest.mark.only_on("sqlite")
WRONG = (401, "Invalid username or password")
GROUP_SEARCH = {"group_search_filter": "(member=%s)", "group_search_filter_user_attribute": "dn", "group_search_base_dns": [GROUPS]}


@pytest.fixture(scope="module")
def directory():
    with Slapd() as server:
        server.add_user("ann", ["viewers", "editors"])
        yield server


@pytest.fixture(scope="module")
def second():
    """Another directory, whose TLS port needs a client certificate and lacks TLS 1.3."""
    with Slapd("TLSVerifyClient demand", has_tls_1_3=False) as server:
        server.add_user("zoe")
        yield server


@pytest.fixture(scope="module")
def node(module_node, directory):
    proxy = {"auth.proxy.enabled": "true", "auth.proxy.whitelist": "127.0.0.1"}
    return module_node({"LDAP_SECRET": READER_PASSWORD}, **directory.settings(), **proxy)


@pytest.fixture(scope="module")
def admin(node):
    return Visitor(node).sign_in("admin", PASSWORD)


@pytest.fixture(autouse=True)
def use(admin, directory):
    """Replaces the servers in ldap.toml. Each test starts with the default one."""
    def load(*servers):
        directory.settings(*servers)
        response = admin.request("POST", "/api/admin/ldap/reload")
        assert response.status == 200, response.body

    admin.request("DELETE", "/api/v1/sso-settings/ldap")
    load()
    return load


def add_local_user(admin, login, password=PASSWORD):
    return admin.request("POST", "/api/admin/users", json={"login": login, "password": password}).body["id"]


def wait_for_audit(admin, text):
    wait_until(lambda: any(text in event.get("message", "") for event in admin.get("/api/audit").body["events"]), 10, text)


def test_the_first_sign_in_creates_the_user_with_the_first_matching_role(node):
    ann = sign_in(node, "ann")
    expected = {"login": "ann", "email": "ann@example.org", "name": "Ann Example", "isExternal": True, "isGrafanaAdmin": False}
    assert expected.items() <= ann.user().items()
    assert ann.roles() == {1: "Editor"}
    assert Visitor(node).request("POST", "/api/login/console", json={"user": " ANN ", "password": password_of("ann")}).status == 200


def test_each_form_sign_in_uses_the_current_groups_and_password(node, directory):
    dn = directory.add_user("bob", ["admins", "viewers"])
    assert sign_in(node, "bob").user()["isGrafanaAdmin"]
    directory.leave(dn, "admins")
    bob = sign_in(node, "bob")
    assert (bob.roles(), bob.user()["isGrafanaAdmin"]) == ({1: "Viewer"}, False)
    directory.modify(dn, "replace", "userPassword", "another")
    assert attempt(node, "bob") == WRONG


def test_basic_authentication_binds_once_and_notices_a_disabled_user(node, admin, directory):
    dn = directory.add_user("script")

    def request(_=None):
        return node.api("script", password_of("script"))("GET", "/api/user")

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        (user_id,) = {response.json()["id"] for response in pool.map(request, range(24))}
    assert directory.binds(dn) == 1
    admin.request("POST", f"/api/admin/users/{user_id}/disable")
    assert request().status_code == 401
    assert "disabled" in attempt(node, "script")[1]


def test_the_entry_decides_the_account_whatever_name_was_typed(node, admin, directory, use):
    add_local_user(admin, "alias")
    directory.add_user("cleo", cn="alias")
    use(directory.server(search_filter="(cn=%s)"))
    assert node.api("alias", password_of("cleo"))("GET", "/api/user").json()["login"] == "cleo"
    assert node.api("alias", PASSWORD)("GET", "/api/user").json()["login"] == "alias"


def test_only_the_right_password_reveals_that_no_group_is_mapped(node, admin, directory):
    directory.add_user("guest", ["visitors"])
    assert attempt(node, "guest", "wrong") == attempt(node, "nobody") == WRONG
    assert attempt(node, "guest") == (401, "You are not in an LDAP group that has access. Contact your administrator.")
    wait_for_audit(admin, "not in an LDAP group")


def test_mappings_apply_per_organisation_and_ignore_the_spelling_of_a_dn(node, admin, directory, use):
    org = admin.request("POST", "/api/orgs", json={"name": "Second"}).body["orgId"]
    use(directory.server(group_mappings=[{"group_dn": "CN=Editors, OU=Groups, " + SUFFIX, "org_role": "editor", "org_id": org},
                                         {"group_dn": "*", "org_role": "Viewer"}]))
    assert sign_in(node, "ann").roles() == {1: "Viewer", org: "Editor"}


def test_sign_up_and_role_sync_can_be_switched_off(node, directory):
    directory.add_user("dora", ["admins"])
    directory.store(node, allowSignUp=False)
    assert "sign-up is disabled" in attempt(node, "dora")[1]
    directory.store(node, skipOrgRoleSync=True)
    assert sign_in(node, "dora").roles() == {1: "Viewer"}


def test_a_linked_user_has_no_local_password_while_ldap_is_on(node, admin, directory):
    add_local_user(admin, "eve")
    directory.add_user("eve")
    assert node.api("eve")("GET", "/api/user").status_code == 200
    sign_in(node, "eve")
    sign_in(node, "ann")
    assert node.api("eve")("GET", "/api/user").status_code == 401
    assert attempt(node, "eve", PASSWORD) == WRONG
    directory.store(node, enabled=False)
    assert attempt(node, "eve", PASSWORD)[0] == 200
    assert [node.api("ann", password)("GET", "/api/user").status_code for password in ("", password_of("ann"))] == [401, 401]
    assert admin.get("/api/admin/ldap/status").status == 400


def test_disable_login_leaves_only_ldap_passwords(make_node, directory):
    strict = make_node(**directory.settings(), **{"auth.disable_login": "true"}).start()
    assert attempt(strict, "admin", PASSWORD) == WRONG
    assert strict.api()("GET", "/api/user").status_code == 401
    sign_in(strict, "ann")


def test_an_empty_password_never_reaches_the_directory(node, directory):
    dn = directory.add_user("finn")
    assert attempt(node, "finn", "")[0] == 400
    assert [node.api("finn", password)("GET", "/api/user").status_code for password in ("", "\0")] == [401, 401]
    assert directory.binds(dn) == 0


@pytest.mark.parametrize("login", ["*", "an*", "ann)(uid=*", "\\61nn", "%s", "ann\nx", "a" * 5000], ids=lambda login: login[:12])
def test_filter_characters_match_only_themselves(node, login):
    assert attempt(node, login, password_of("ann")) == WRONG


def test_all_three_ways_to_bind_escape_the_login(node, directory, use):
    login = "o(d*d),+ü\\1"
    directory.add_user(login, mail="odd@example.org")
    for keys in ({}, {"bind_dn": "", "bind_password": ""}, {"bind_dn": f"uid=%s,{PEOPLE}", "bind_password": ""}):
        use(directory.server(**keys))
        assert attempt(node, login, "wrong") == WRONG
        assert sign_in(node, login).user()["login"] == login


def test_guesses_are_throttled_before_the_directory_in_any_spelling(node, directory):
    dn = directory.add_user("gus")
    for number, login in enumerate(["gus"] * 6 + ["GUS", "\uff47us", "g\u00adus"]):
        assert attempt(node, login, f"guess {number}")[0] == 401
    assert directory.binds(dn) == 5


def test_two_entries_are_refused_unless_an_earlier_base_has_only_one(node, admin, directory, use):
    directory.add_user("twin")
    directory.add_user("twin", ["admins"], base=SUFFIX)
    use(directory.server(search_base_dns=[SUFFIX]))
    status, message = attempt(node, "twin")
    assert status == 401 and "lookup failed" in message and SUFFIX not in message
    wait_for_audit(admin, "more than one entry")
    use(directory.server(search_base_dns=[GROUPS, PEOPLE, SUFFIX]))
    assert sign_in(node, "twin").roles() == {1: "Viewer"}


def test_referrals_are_not_followed(node, directory, second):
    directory.change(ldif(f"ou=far,{PEOPLE}", objectClass=["referral", "extensibleObject"], ref=f"ldap://127.0.0.1:{second.port}/{PEOPLE}"))
    searches = second.process.text().count("SRCH")
    assert attempt(node, "zoe") == WRONG
    assert second.process.text().count("SRCH") == searches
    sign_in(node, "ann")


def test_posix_groups_are_found_by_a_search(node, directory, use):
    directory.change(ldif(group_dn("unix"), objectClass="posixGroup", gidNumber="7", memberUid="ann"))
    use(directory.server(group_search_filter="(memberUid=%s)", group_search_base_dns=[GROUPS],
                         attributes={"username": "UID", "member_of": "cn"}, group_mappings=[{"group_dn": "unix", "org_role": "Admin"}]))
    assert sign_in(node, "ann").roles() == {1: "Admin"}


def test_nested_groups_count_on_request_and_may_form_a_cycle(node, directory, use):
    directory.add_user("hal", ["viewers", "inner"])
    for group, parent in (("inner", "outer"), ("outer", "inner"), ("outer", "editors")):
        directory.join(group_dn(group), parent)
    for keys in ({}, GROUP_SEARCH):
        for is_nested, role in ((False, "Viewer"), (True, "Editor")):
            use(directory.server(nested_groups=is_nested, **keys))
            assert sign_in(node, "hal").roles() == {1: role}


def test_a_failed_group_search_refuses_instead_of_demoting(node, directory, use):
    ann = sign_in(node, "ann")
    use(directory.server(**GROUP_SEARCH | {"group_search_base_dns": [f"ou=typo,{SUFFIX}"]},
                         group_mappings=[{"group_dn": "*", "org_role": "Viewer"}]))
    assert "lookup failed" in attempt(node, "ann")[1]
    assert ann.roles() == {1: "Editor"}


def test_the_last_of_2000_groups_counts(node, second, use):
    groups = [group_dn(f"g{number}") for number in range(2000)]
    second.add_user("ida", [], seeAlso=groups)
    second.change(*(ldif(dn, objectClass="posixGroup", gidNumber="1", memberUid="ida") for dn in groups))
    for role, keys in (("Editor", {"attributes": {"username": "uid", "member_of": "seeAlso"}}),
                       ("Admin", {"group_search_filter": "(memberUid=%s)", "group_search_base_dns": [GROUPS]})):
        use(second.server(group_mappings=[{"group_dn": groups[-1], "org_role": role}], **keys))
        assert sign_in(node, "ida").roles() == {1: role}


@pytest.mark.parametrize("starts_tls", [False, True])
def test_tls_verifies_the_authority_and_the_name(node, admin, directory, second, use, starts_tls):
    tls = {"use_ssl": True, "start_tls": starts_tls, "port": directory.port if starts_tls else directory.tls_port}
    for keys in ({"root_ca_cert": f"{directory.authority} {second.folder / 'server.pem'}"}, {"ssl_skip_verify": True},
                 {"root_ca_cert_value": [base64.b64encode(directory.authority.read_bytes()).decode()], "min_tls_version": "TLS1.3"}):
        use(directory.server(**tls, **keys))
        sign_in(node, "ann")
    binds = directory.binds(READER)
    for keys in ({}, {"root_ca_cert": str(second.authority)}, {"root_ca_cert": str(directory.authority), "host": "localhost"}):
        use(directory.server(**tls, **keys))
        assert "certificate was rejected" in admin.get("/api/admin/ldap/status").body[0]["error"]
    assert attempt(node, "ann")[0] == 502
    assert directory.binds(READER) == binds


def test_client_certificate_version_and_ciphers_take_effect(node, second, use):
    tls = {"use_ssl": True, "port": second.tls_port, "root_ca_cert": str(second.authority),
           "client_cert": str(second.folder / "server.pem"), "client_key": str(second.folder / "server.key")}
    for keys, status in (({"tls_ciphers": ["TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"]}, 200), ({"client_cert": ""}, 502),
                         ({"tls_ciphers": ["TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384"]}, 502), ({"min_tls_version": "TLS1.3"}, 502)):
        use(second.server(**tls | keys))
        assert attempt(node, "zoe")[0] == status, keys


def test_the_next_host_or_server_is_tried(node, admin, directory, second, use):
    directory.add_user("jo", userPassword="only in the first")
    second.add_user("jo", ["editors"])
    with socket.socket() as stopped_replica:
        stopped_replica.bind(("127.0.0.2", directory.port))
        use(directory.server(port=free_port()), directory.server(host="127.0.0.2 127.0.0.1"), second.server())
        assert [sign_in(node, login).roles()[1] for login in ("ann", "zoe", "jo")] == ["Editor", "Viewer", "Editor"]
        assert attempt(node, "jo", "wrong") == WRONG
        assert [host["available"] for host in admin.get("/api/admin/ldap/status").body] == [False, False, True, True]


def test_an_outage_is_explained_and_locks_no_one_out(node, admin, directory, use):
    add_local_user(admin, "local")
    with FaultProxy(directory.port) as link:
        use(directory.server(port=link.port))
        link.down()
        for _ in range(7):
            assert attempt(node, "ann") == (502, "The LDAP server is unavailable. Try again later, or contact your administrator")
        assert attempt(node, "local", PASSWORD)[0] == 200
        wait_for_audit(admin, "Connection refused")
        link.restore()
        sign_in(node, "ann")


def test_a_hanging_directory_does_not_delay_the_local_administrator(node, directory, use):
    with concurrent.futures.ThreadPoolExecutor(24) as pool, socket.create_server(("127.0.0.1", 0)) as silent:
        silent.settimeout(20)
        use(directory.server(port=silent.getsockname()[1], timeout=600))
        waiting = [pool.submit(attempt, node, f"user{number}") for number in range(24)]
        connections = [silent.accept()[0] for _ in range(16)]  # one for each LDAP thread
        assert attempt(node, "admin", PASSWORD)[0] == node.api()("GET", "/api/user").status_code == 200
        assert not any(each.done() for each in waiting)
        for each in (silent, *connections):
            each.close()
        assert {each.result()[0] for each in waiting} == {502}


@pytest.mark.parametrize("reply, keys, error", [
    (b"", {"use_ssl": True, "ssl_skip_verify": True, "timeout": 1}, "did not respond within 1s"),
    (b"\x30\x20\x02\x01\x01", {"timeout": 1}, "did not respond within 1s"),
    (b"\x30\x84\x7f\xff\xff\xff" + bytes(20), {}, "not valid LDAP"),
    (b"HTTP/1.1 400 Bad Request\r\n" * 9, {}, "not valid LDAP")], ids=["no handshake", "half a message", "huge message", "HTTP"])
def test_a_server_that_stalls_or_sends_garbage_is_reported(admin, directory, use, reply, keys, error):
    finished = threading.Event()

    def respond(connection, *_):
        connection.sendall(reply)
        finished.wait(20)

    with socketserver.TCPServer(("127.0.0.1", 0), respond) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        use(directory.server(port=server.server_address[1], **keys))
        response = admin.get("/api/admin/ldap/ann")
        finished.set()
    assert response.status == 502 and error in response.body["message"]


def test_the_auth_proxy_takes_profile_and_role_from_the_directory(node, directory):
    directory.add_user("kim", ["editors"])
    directory.add_user("lou", [])

    def get(login, path):
        return Visitor(node).get(path, headers={"X-WEBAUTH-USER": login})

    assert get("kim", "/api/user").body["email"] == "kim@example.org"
    assert get("kim", "/api/user/orgs").body[0]["role"] == "Editor"
    assert get("kim", "/api/user").body["id"] == sign_in(node, "kim").user()["id"]
    assert get("lou", "/api/user").status == 401
    assert get("stranger", "/api/user").body["login"] == "stranger"


def test_a_dry_run_shows_the_mapping_and_changes_nothing(node, admin, directory):
    dn = directory.add_user("max", ["editors", "chess"])
    shown = admin.get("/api/admin/ldap/max").body
    assert shown["email"] == {"cfgAttrValue": "mail", "ldapValue": "max@example.org"}
    assert [(role["orgRole"], role["groupDN"]) for role in shown["roles"]] == [("Editor", group_dn("editors")), ("", group_dn("chess"))]
    report = admin.request("POST", "/api/admin/sign-in/providers/ldap/test", json={"login": "max"}).body["report"]
    assert report["sources"][0]["content"]["dn"] == dn and "userPassword" not in str(report)
    assert admin.get("/api/users/lookup?loginOrEmail=max").status == admin.get("/api/admin/ldap/nobody").status == 404
    assert sign_in(node, "ann").get("/api/admin/ldap/max").status == 403


@pytest.mark.parametrize("keys, message", [
    ({"start_tls": True}, "servers[0].start_tls: also set use_ssl"),
    ({"host": "ldap://127.0.0.1"}, "without a scheme"),
    ({"port": 70000}, "port: expected an integer from 1 to 65535, got 70000"),
    ({"search_filter": "(uid=ann)"}, "such as (uid=%s)"),
    ({"search_base_dns": []}, "at least one DN"),
    ({"group_mappings": [{"group_dn": "*", "org_role": "Boss"}]}, "group_mappings[0].org_role"),
    ({"use_ssl": True, "root_ca_cert_value": ["junk"]}, "root_ca_cert_value: expected a certificate"),
    ({"use_ssl": True, "tls_ciphers": ["ROT13"]}, "ROT13"),
    ({"bind_password": {READER_PASSWORD: 1}}, "invalid TOML in line 5")])
def test_an_invalid_file_is_explained_and_not_loaded(node, admin, directory, keys, message):
    directory.settings(directory.server(**keys))
    response = admin.request("POST", "/api/admin/ldap/reload")
    assert response.status == 400 and message in response.body["message"] and READER_PASSWORD not in str(response.body)
    sign_in(node, "ann")


def test_the_example_in_the_manual_works(node, admin, directory):
    example = (ROOT / "docs/sign-in/ldap.md").read_text().split("```toml\n")[1].split("```")[0]
    for old, new in (("ldap1.example.org ldap2.example.org", "127.0.0.1"), ("636", directory.tls_port),
                     ("/etc/ssl/ldap-ca.pem", directory.authority)):
        assert old in example
        example = example.replace(old, str(new))
    (directory.folder / "ldap.toml").write_text(example)
    assert admin.request("POST", "/api/admin/ldap/reload").status == 200
    assert sign_in(node, "ann").roles() == {1: "Editor"}


def test_secrets_stay_hidden_and_go_only_to_their_server(node, admin, directory, second, use):
    use(directory.server(bind_pasword=READER_PASSWORD))
    wait_until(lambda: "bind_pasword" in node.process.text(), 10, "a warning about the unknown key")
    (server,) = admin.get("/api/v1/sso-settings/ldap").body["settings"]["config"]["servers"]
    directory.store(node, server)
    sign_in(node, "ann")
    with pytest.raises(AssertionError, match="enter the value again"):
        directory.store(node, server | {"port": second.port})
    visible = str(server) + node.process.text() + str(admin.get("/api/audit?limit=1000").body)
    assert READER_PASSWORD not in visible and password_of("ann") not in visible
