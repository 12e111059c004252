"""`import-database` keeps sign-in links, team sync and organisation ids. The tests follow one migration, in order."""
import json

import pytest
from sampledata.grafanadatabase import LONG_AGO
from mockservices.mailbox import Mailbox
from identityproviders.oauthmock import OAuthMock, account
from slapd import Slapd, password_of
from test_database_import import counts, reasons, report_of, source_at
from test_password_reset import ask
from test_trash import signed_in

from node import PASSWORD

OAUTH = "oauth_generic_oauth"


class Migration:
    """The first import finds no links, like one by an earlier release. The second has a dry run."""

    def __init__(self, node, place):
        self.node, self.admin = node, signed_in(node, "admin")
        self.add_local_objects()
        self.source = source = source_at(place, True)
        for number, name in {2: "Taken id", 3: "Deleted id", 4: "Next", 6: "Public", 7: "Local"}.items():
            source.add("org", id=number, name=name, created=LONG_AGO)
        self.users = {login: source.user(login, {1: "Viewer"}, PASSWORD, is_admin=login == "admin")
                      for login in ("admin", "earlier", "local", "operator")}
        self.team = source.add("team", org_id=1, name="On call", created=LONG_AGO)
        for login in ("earlier", "local"):
            source.add("team_member", org_id=1, team_id=self.team, user_id=self.users[login], external=login == "earlier")
        self.first = self.apply()
        self.add_sign_in()
        self.second = self.apply()

    def add_local_objects(self):
        assert [self.admin("POST", "/api/orgs", {"name": name})["orgId"] for name in ("Local", "Deleted")] == [2, 3]
        self.admin("DELETE", "/api/orgs/3")
        operator = self.admin("POST", "/api/admin/users", {"login": "operator", "email": "operator@example.org", "password": PASSWORD,
                                                           "orgId": 2})
        self.admin("PUT", f"/api/admin/users/{operator['id']}/permissions", {"isGrafanaAdmin": True})

    def add_sign_in(self):
        source, users = self.source, self.users
        for login in ("ann", "former", "old", "older", "saml", "returning"):
            users[login] = source.user(login, {1: "Viewer"}, PASSWORD if login == "saml" else None, is_disabled=login == "returning")
        for login in ("admin", "earlier", "operator", "ann", "ann"):
            source.link(users[login], OAUTH, f"subject-of-{login}")
        for login in ("ann", "old", "older"):
            source.link(users[login], OAUTH, "")
        source.link(users["ann"], "oauth_github", "17")
        source.link(users["former"], OAUTH, "subject-of-ann", created="2020-01-01 00:00:00")
        source.link(users["saml"], "auth.saml", "saml")
        source.link(users["returning"], "ldap", "uid=returning,ou=people,dc=example,dc=org")
        source.link(999, OAUTH, "subject-of-a-deleted-user")
        source.add("team_group", org_id=1, team_id=self.team, group_id="on-call")
        for name in ("github", "okta"):
            source.add("sso_setting", id=name, provider=name, settings={"client_secret": "secret-in-grafana"}, is_deleted=name == "okta")

    def apply(self):
        dry, report = report_of(self.node, self.source.commit()), report_of(self.node, self.source, "--apply")
        assert dry == report | {"applied": False}
        return report

    def user(self, login):
        return self.admin("GET", "/api/users/lookup", loginOrEmail=login)


@pytest.fixture(scope="module")
def provider():
    with OAuthMock() as mock:
        yield mock


@pytest.fixture(scope="module")
def mailbox():
    with Mailbox() as one:
        yield one


@pytest.fixture(scope="module")
def node(module_node, provider, mailbox):
    return module_node(**provider.settings(allow_sign_up=False, skip_org_role_sync=True, groups_attribute_path="groups"),
                       **mailbox.settings(), **{"server.worker_threads": "1"})


@pytest.fixture(scope="module")
def migration(node, tmp_path_factory):
    return Migration(node, tmp_path_factory.mktemp("grafana"))


def test_organisations_keep_unused_ids_and_every_run_reports_the_others(migration):
    assert {org["name"]: org["id"] for org in migration.admin("GET", "/api/orgs")} == {
        "ACME": 1, "Local": 2, "Next": 4, "Public": 6, "Taken id": 8, "Deleted id": 9}
    for report in (migration.first, migration.second):
        for name, change in {"Taken id": "2 → 8", "Deleted id": "3 → 9", "Local": "7 → 2"}.items():
            assert change in reasons(report, name)
        assert reasons(report, "Public") == ""
    assert migration.admin("POST", "/api/orgs", {"name": "Later"})["orgId"] == 10


def test_the_report_names_what_needs_attention(migration):
    report = migration.second
    assert (counts(report)["sign-in link"], counts(report)["team group"]) == ((8, 0, 2), (1, 0, 0))
    assert [note["name"] for note in report["notes"] if "stops working" in note["reason"]] == ["earlier"]
    for name, words in {"admin": "can still sign in", "saml": "can still sign in", "operator": "server administrator",
                        "former": "another user",
                        "auth.saml": "not supported", "oauth_github": "[auth.github]", "github": "enter them again"}.items():
        assert words in reasons(report, name), name
    assert reasons(report, "ann") == reasons(report, "okta") == "" and "in-grafana" not in json.dumps(report)


def test_only_the_named_password_stops_working(migration, node):
    for login, status in {"earlier": 401, "admin": 200, "local": 200, "operator": 200, "saml": 200}.items():
        assert node.api(login)("GET", "/api/user").status_code == status, login
    migration.admin("PUT", "/api/user/password", {"oldPassword": PASSWORD, "newPassword": PASSWORD})


def test_linked_users_get_no_reset_mail_whether_or_not_their_method_is_enabled(migration, node, mailbox):
    for login in ("ann", "old", "saml", "local"):  # the only worker handles them in order
        assert ask(node, login) == (200, "Email sent")
    assert [message.receivers for message in mailbox.wait_for(1)] == [["local@example.org"]]


def test_users_sign_in_to_their_imported_accounts(migration, node, provider):
    assert migration.user("ann")["authLabels"] == ["Generic OAuth", "GitHub"]
    provider.sign_in(node, account("ann", sub="someone-else")).refusal()
    provider.sign_in(node, account("operator")).refusal()
    for login in ("ann", "old"):
        assert provider.sign_in(node, account(login)).user()["id"] == migration.user(login)["id"]


def test_team_sync_continues(migration, node, provider):
    assert provider.sign_in(node, account("ann", groups=["on-call"])).teams() == ["On call"]
    assert provider.sign_in(node, account("earlier", groups=[])).teams() == []


def test_a_further_run_does_not_reopen_a_link_that_has_been_claimed(migration, node, provider):
    report = report_of(node, migration.source, "--apply")
    assert (counts(report)["sign-in link"], counts(report)["team group"]) == ((0, 8, 2), (0, 1, 0))
    provider.sign_in(node, account("old", sub="someone-else")).refusal()


@pytest.mark.only_on("sqlite")
def test_a_disabled_ldap_user_is_enabled_by_signing_in(migration, node):
    assert migration.user("returning")["isDisabled"]
    with Slapd() as directory:
        directory.add_user("returning", groups=["editors"])
        node.stop()
        node.settings |= directory.settings()
        assert node.start().api("returning", password_of("returning"))("GET", "/api/user").status_code == 200
        assert not migration.user("returning")["isDisabled"]
