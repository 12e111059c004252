"""How long the user of an auth proxy or a JWT keeps access, and how the names of groups are read."""
import contextlib
import json
import sqlite3
import time

import pytest
import requests
from apiclients.livesocket import LiveSocket
from identityproviders.oauthmock import account
from apiclients.signinadmin import Admin
from test_auth_proxy import proxied, proxy_settings
from test_jwt import bearer, claims_of, jwt_settings, key_of
from test_sign_in_upgrade import restart, warnings, with_form

pytestmark = pytest.mark.only_on("sqlite")
PROXY = proxy_settings(headers="Role:X-Role Groups:X-Groups Token:X-Token", enable_login_token="true")
RECONNECT = 3011


@pytest.fixture(scope="module")
def node(module_node, tmp_path_factory):
    keys = tmp_path_factory.mktemp("jwt") / "keys.json"
    keys.write_text(json.dumps({"keys": [key_of().jwk()]}))
    return module_node(**PROXY, **jwt_settings(jwk_set_file=keys, role_attribute_path="role", role_attribute_strict="true",
                                               groups_attribute_path="groups"))


def watch(visitor):
    response = requests.get(f"{visitor.url}/apis/folder.grafana.app/v1beta1/namespaces/default/folders?watch=true",
                            headers=visitor.headers, stream=True, timeout=18)
    assert response.status_code == 200
    return response


def test_a_jwt_and_its_connections_last_until_a_minute_after_its_expiry(node):
    visitor = bearer(node, claims_of(exp=int(time.time()) - 45))
    with LiveSocket(node.url, visitor.headers).connect() as link, watch(visitor) as stream:
        assert link.wait_closed().code == RECONNECT and not stream.text.strip()


def test_the_latest_jwt_decides_also_for_open_connections(node):
    Admin(node).create_team("Leads", "Team Leads")
    old = bearer(node, claims_of("ann", role="Editor", groups="Team Leads"))
    assert (old.roles(), old.teams()) == ({1: "Editor"}, ["Leads"])
    with LiveSocket(node.url, old.headers).connect() as link:
        new = bearer(node, claims_of("ann"))
        assert (new.roles(), new.teams(), link.wait_closed().code) == ({1: "Viewer"}, [], RECONNECT)
    assert old.roles() == {1: "Editor"}
    with LiveSocket(node.url, old.headers).connect() as link, watch(old) as stream:
        assert not bearer(node, claims_of("ann", role=None)).is_signed_in()
        assert link.wait_closed().code == RECONNECT and "ADDED" not in stream.text


def test_a_session_from_the_proxy_outlives_the_header_and_follows_the_next_one(node):
    session = proxied(node, "bob", role="Editor")
    session.get("/login")
    session.headers = {}
    assert session.roles() == {1: "Editor"}
    plain = proxied(node, "bob", role="Viewer")
    assert plain.roles() == session.roles() == {1: "Viewer"}
    plain.headers = {}
    assert not plain.is_signed_in()


def test_the_role_header_leaves_other_organisations_alone(node):
    admin, member = Admin(node), proxied(node, "cy", role="Viewer")
    org = admin("POST", "/api/orgs", {"name": "Second"})["orgId"]
    admin("POST", f"/api/orgs/{org}/users", {"loginOrEmail": member.user()["login"], "role": "Editor"})
    assert proxied(node, "cy", role="Admin").roles() == {1: "Admin", org: "Editor"}


def test_an_unknown_field_is_ignored(node):
    report = Admin(node).start_test("proxy", headers={"X-WEBAUTH-USER": "di", "X-Token": "a-secret"})["report"]
    assert report["login"] == "di" and "a-secret" not in str(report)
    assert "Token:X-Token" in warnings(with_form(node), "proxy-header-ignored")["proxy-header-ignored"]
    assert "Token:X-Token is ignored" in node.run("check-config").stdout


def test_a_quoted_group_is_one_name(node, provider):
    provider.store(node, groups_attribute_path="groups", allowed_groups='ops, "Platform Leads"')
    assert [provider.sign_in(node, account(groups=[group])).is_signed_in() for group in ("Platform Leads", "Leads")] == [True, False]
    with pytest.raises(AssertionError, match="closing quotation mark"):
        provider.store(node, groups_attribute_path="groups", allowed_groups='"Platform Leads')


def test_an_upgraded_database_keeps_its_memberships_and_its_splitting(make_node):
    node = make_node(**proxy_settings(headers="Groups:X-Groups")).start()
    teams = {name: Admin(node).create_team(name, name) for name in ("Finance", "Finance Interns")}
    intern = proxied(node, "intern", groups="staff, Finance Interns")
    assert intern.teams() == proxied(node, "json", groups='["Finance Interns"]').teams() == ["Finance Interns"]
    node.stop()
    (file,) = (node.folder / "data").glob("*.db")
    with contextlib.closing(sqlite3.connect(file)) as database:
        database.executescript("UPDATE compatibility SET splits_groups_at_spaces = 1; UPDATE team_member SET sync_method = '';"
                               "DELETE FROM identity_group")
    refused = node.run("migrate")
    assert refused.returncode != 0 and "groups_separator = comma_or_space" in refused.stderr and "labels" not in refused.stderr
    node.settings["auth.proxy.groups_separator"] = "comma_or_space"
    admin, path = Admin(node.start()), f"/api/teams/{teams['Finance Interns']}"
    admin("POST", f"{path}/groups", {"groupId": "other"})
    assert "intern" in [member["login"] for member in admin("GET", f"{path}/members")]
    assert intern.teams() == ["Finance"]
    restart(node, {"auth.proxy.groups_separator": "comma"})
    assert intern.teams() == ["Finance Interns"]
    warnings(with_form(node))
