"""GitHub, GitLab, Google, Entra ID and Okta, against mocks."""
import secrets
import uuid

import pytest
from mockservices.httpmock import HttpMock
from identityproviders.oauthmock import CLIENT_ID, account
from ports import wait_until
from identityproviders.presetmocks import GOOGLE_GROUPS_SCOPE, TENANT, EntraIdMock, GitHubMock, GitLabMock, GoogleMock, OktaMock
from identityproviders.signingkey import BAD_SIGNATURES
from apiclients.visitor import query_of

pytestmark = pytest.mark.only_on("sqlite")


@pytest.fixture(scope="module")
def node(module_node):
    """If a node used a preset's real URL by mistake, the request would end at this proxy."""
    with HttpMock(lambda _: (502, "")) as proxy:
        yield module_node({"HTTPS_PROXY": proxy.url, "https_proxy": proxy.url})
        assert not proxy.requests


@pytest.fixture
def provider(request, node):
    with request.cls.mock() as mock:
        mock.store(node)
        yield mock


@pytest.fixture
def sign_in(node, provider):
    def run(login=None, **claims):
        return provider.sign_in(node, account(login, **{"id": 2**32 + secrets.randbits(31), "oid": str(uuid.uuid4())} | claims))
    return run


def editor_if(group):
    return f"contains(groups[*], '{group}') && 'Editor' || 'Viewer'"


def profile_of(visitor):
    user = visitor.user()
    return user["login"], user["email"], user["name"], *user["authLabels"]


def scopes_of(provider):
    return set(provider.grants[-1].request["scope"].split())


class TestGitHub:
    mock = GitHubMock

    def test_the_numeric_id_is_the_subject(self, provider, sign_in):
        visitor = sign_in("octocat", id=12_345_678)
        assert profile_of(visitor) == ("octocat", "octocat@example.org", "octocat", "GitHub")
        assert scopes_of(provider) == {"user:email", "read:org"}
        assert sign_in(id=12_345_678).user()["id"] == visitor.user()["id"] != sign_in(id=12_345_679).user()["id"]

    def test_a_private_address_is_fetched(self, sign_in):
        emails = [{"email": f"{name}@example.org", "primary": name == "private", "verified": True} for name in ("old", "private")]
        assert sign_in(email=None, emails=emails).user()["email"] == "private@example.org"

    def test_teams_of_all_pages_are_groups(self, node, provider, sign_in):
        teams = [provider.team(number, f"team-{number}") for number in range(250)]
        for keys in ({"role_attribute_path": editor_if("@acme/team-249")}, {"role_attribute_path": editor_if(teams[249]["html_url"])},
                     {"org_mapping": "@acme/team-249:1:Editor"}):
            provider.store(node, **keys)
            assert (sign_in(teams=teams).roles(), sign_in(teams=teams[:-1]).roles()) == ({1: "Editor"}, {1: "Viewer"})

    def test_the_role_path_reads_the_profile(self, node, provider, sign_in):
        provider.store(node, role_attribute_path="[login=='boss'][0] && 'Admin' || 'Viewer'")
        assert sign_in("boss").roles() == {1: "Admin"}

    def test_a_user_without_teams_gets_the_fallback_of_the_role_path(self, node, provider, sign_in):
        provider.store(node, role_attribute_path=editor_if("@acme/dev"), role_attribute_strict=True)
        assert sign_in().roles() == {1: "Viewer"}

    def test_team_ids_accept_a_child_team(self, node, provider, sign_in):
        provider.store(node, team_ids="150,3000000")
        assert sign_in(teams=[provider.team(3_000_000, "a")]).user() and sign_in(teams=[provider.team(1, "b", parent=150)]).user()
        assert "team" in sign_in(teams=[provider.team(1, "b")]).refusal()

    def test_organisations_are_compared_without_case(self, node, provider, sign_in):
        provider.store(node, allowed_organizations="Acme")
        others = [{"login": f"acme-{number}"} for number in range(120)]
        assert sign_in(orgs=[*others, {"login": "ACME"}]).user()
        assert "organisation" in sign_in(orgs=others).refusal()

    def test_an_error_with_the_status_200_is_reported(self, node, provider, sign_in):
        provider.store(node, client_secret="outdated")
        assert "incorrect_client_credentials" in sign_in().refusal()

    def test_a_broken_list_of_teams_refuses_the_sign_in_only_if_it_is_needed(self, node, provider, sign_in):
        """Grafana issue 27845"""
        provider.overrides["/user/teams"] = 404, {}
        provider.store(node, role_attribute_path="login == 'chief' && 'Admin' || 'Viewer'", org_mapping="*:1:Viewer")
        assert sign_in("chief").roles() == {1: "Admin"}
        for keys in ({"team_ids": "1"}, {"allowed_groups": "a"}, {"org_mapping": "a:1:Admin"}, {"role_attribute_path": editor_if("a")}):
            provider.store(node, **keys)
            assert "404" in sign_in().refusal()
        with HttpMock() as other:
            endless, elsewhere = ((200, [], ("Link", f'<{url}/user/teams>; rel="next"')) for url in (provider.url, other.url))
            for response in ((403, {}), (200, {}), endless, elsewhere):
                provider.overrides["/user/teams"] = response
                assert sign_in().refusal()
            assert not other.requests


class TestGitLab:
    mock = GitLabMock

    def test_the_login_is_the_preferred_username(self, provider, sign_in):
        assert profile_of(sign_in("lab", preferred_username="tanuki", name="Tan")) == ("tanuki", "lab@example.org", "Tan", "GitLab")
        assert scopes_of(provider) == {"openid", "email", "profile"}

    def test_the_address_must_be_verified(self, sign_in):
        assert "verified" in sign_in(email_verified=False).refusal()

    def test_inherited_groups_count(self, node, provider, sign_in):
        provider.store(node, allowed_groups="acme/ops", role_attribute_path=editor_if("acme/ops"))
        assert sign_in(groups_direct=["acme"], groups=["acme", "acme/ops"]).roles() == {1: "Editor"}
        assert sign_in(groups_direct=["acme/ops"]).roles() == {1: "Editor"}
        assert "group" in sign_in(groups=["acme"]).refusal()

    def test_without_the_scope_openid_the_rest_api_is_used(self, node, provider, sign_in):
        provider.store(node, scopes="read_api", allowed_groups="group-119 public")
        rest = {"id": 7, "username": "rest", "email": "rest@example.org", "name": "R", "state": "active", "confirmed_at": "2020-10-02"}
        groups = [f"group-{number}" for number in range(120)]
        assert profile_of(sign_in(rest=rest, groups=groups)) == ("rest", "rest@example.org", "R", "GitLab")
        assert sign_in(rest=rest).refusal()
        for change in ({"state": "blocked"}, {"confirmed_at": None}):
            assert sign_in(rest=rest | change, groups=groups).refusal()


class TestGoogle:
    mock = GoogleMock

    def test_the_login_is_the_address_and_roles_are_not_synchronised(self, node, provider, sign_in):
        provider.store(node, role_attribute_path="'Admin'")
        visitor = sign_in("goo", name="Goo")
        assert profile_of(visitor) == ("goo@example.org", "goo@example.org", "Goo", "Google") and visitor.roles() == {1: "Viewer"}
        assert scopes_of(provider) == {"openid", "email", "profile"} and "refresh_token" in provider.grants[0].issued[0]

    @pytest.mark.parametrize("verified", [False, None, "false"])
    def test_the_address_must_be_verified(self, sign_in, verified):
        assert "verified" in sign_in(email_verified=verified).refusal()

    def test_only_a_refresh_token_needs_the_consent_page(self, node, provider, sign_in):
        assert sign_in().user() and provider.grants[-1].request["prompt"] == "consent"
        provider.store(node, use_refresh_token=False)
        assert sign_in().user() and "prompt" not in provider.grants[-1].request

    def test_without_a_restriction_only_existing_users_sign_in(self, node, provider, sign_in):
        assert sign_in("regular", sub="regular").user()
        provider.store(node, allowed_domains="")
        assert sign_in().refusal() and sign_in("regular", sub="regular").user()
        provider.store(node, allowed_domains="", hosted_domain="example.org")
        assert sign_in().refusal() and sign_in(hd="example.com").refusal() and sign_in(hd="example.org").user()

    def test_a_private_account_with_a_company_address_is_refused(self, node, provider, sign_in):
        provider.store(node, hosted_domain="example.org", allowed_domains="example.org")
        assert sign_in(hd="example.org").user() and provider.grants[0].request["hd"] == "example.org"
        assert sign_in().refusal() and sign_in(hd="example.com").refusal()
        provider.store(node, allowed_domains="example.org", validate_hd=False)
        assert sign_in().user()

    def test_groups_come_from_cloud_identity(self, node, provider, sign_in):
        provider.store(node, scopes=f"openid email {GOOGLE_GROUPS_SCOPE}", skip_org_role_sync=False,
                       role_attribute_path=editor_if("e@example.org"))
        assert sign_in("a+b", memberships=[f"{name}@example.org" for name in "abcde"]).roles() == {1: "Editor"}
        assert sign_in().roles() == {1: "Viewer"}
        provider.overrides[provider.groups_path] = 503, ""
        assert sign_in("a+b").refusal()


class TestEntraId:
    mock = EntraIdMock

    def test_the_object_id_is_the_subject(self, node, provider, sign_in):
        provider.store(node, domain_hint="example.org")
        visitor = sign_in(oid="same", email=None, preferred_username="upn@example.org", name="En")
        assert profile_of(visitor) == ("upn@example.org", "upn@example.org", "En", "AzureAD")
        assert sign_in(oid="same").user()["id"] == visitor.user()["id"]
        assert scopes_of(provider) == {"openid", "email", "profile", "offline_access"}
        assert provider.grants[0].request["domain_hint"] == "example.org"

    @pytest.mark.parametrize("roles, role, is_server_admin", [(["Viewer", "editor", "Other"], "Editor", False), (["None"], "None", False),
                                                              (["GrafanaAdmin", "Admin"], "Admin", True), (None, "Viewer", False)])
    def test_the_highest_app_role_counts(self, node, provider, sign_in, roles, role, is_server_admin):
        provider.store(node, allow_assign_grafana_admin=True)
        visitor = sign_in(roles=roles)
        assert (visitor.roles(), visitor.user()["isGrafanaAdmin"]) == ({1: role}, is_server_admin)

    def test_the_version_tenant_audience_and_signature_are_checked(self, node, provider, sign_in):
        provider.store(node, allowed_organizations=TENANT)
        assert sign_in().user()
        for claims in ({"ver": "1.0"}, {"tid": "other"}, {"tid": None}, {"aud": "other"}, {"oid": None}):
            assert sign_in(**claims).refusal()
        provider.sign = lambda claims: BAD_SIGNATURES["unknown key"](provider.key, claims)
        assert sign_in().refusal()

    @pytest.mark.parametrize("appid", [CLIENT_ID, None])
    def test_the_key_belongs_to_the_application_or_the_tenant(self, provider, sign_in, appid):
        provider.overrides[provider.keys_path] = lambda request: query_of(request.target).get("appid") != appid and (200, {"keys": []})
        assert sign_in().user()

    @pytest.mark.parametrize("count, is_forced, needs_graph", [(200, False, False), (2000, False, True), (1, True, True)])
    def test_groups_come_from_the_token_or_from_graph(self, node, provider, sign_in, count, is_forced, needs_graph):
        groups = [str(uuid.UUID(int=number)) for number in range(count)]
        provider.store(node, org_mapping=f"{groups[-1]}:1:Editor", force_use_graph_api=is_forced)
        assert sign_in(groups=groups).roles() == {1: "Editor"}
        provider.allows_graph = False
        assert sign_in(groups=groups).is_signed_in() != needs_graph

    def test_groups_that_no_setting_uses_need_no_graph_permission(self, provider, sign_in):
        """Grafana issue 49339"""
        provider.allows_graph = False
        assert sign_in(groups=[str(number) for number in range(201)], roles=["Editor"]).roles() == {1: "Editor"}

    @pytest.mark.parametrize("configured, discovered", [("organizations", "{tenantid}"), ("example.org", TENANT)])
    def test_the_issuer_names_the_tenant_of_the_token(self, node, provider, sign_in, configured, discovered):
        document = provider.discovery() | {"issuer": f"{provider.url}/{discovered}/v2.0"}
        provider.discovery = lambda: document
        provider.store(node, issuer_url=f"{provider.url}/{configured}/v2.0")
        assert sign_in().user()
        assert all("iss" in sign_in(iss=f"{provider.url}/{tenant}/v2.0").refusal() for tenant in ("other", "{tenantid}"))

    def test_workload_identity_reads_its_file_for_each_request(self, make_node, provider, tmp_path):
        file = tmp_path / "token"
        file.write_text("first\n")
        provider.assertion, provider.lifetime = "first", 1
        settings = provider.settings(client_secret="", client_authentication="workload_identity", workload_identity_token_file=file)
        visitor = provider.sign_in(make_node(**settings).start(), account(oid="workload"))
        file.write_text("second\n")
        provider.assertion = "second"
        wait_until(lambda: visitor.user() and len(provider.grants[0].issued) > 1, 15, "a refresh")


class TestOkta:
    mock = OktaMock

    def test_the_login_is_the_address(self, node, provider, sign_in):
        assert profile_of(sign_in("okt", name="Ok")) == ("okt@example.org", "okt@example.org", "Ok", "Okta")
        assert scopes_of(provider) == {"openid", "profile", "email", "groups"}
        provider.store(node, use_refresh_token=True)
        assert sign_in(email=None, preferred_username="preferred@example.org").user()["login"] == "preferred@example.org"
        assert "offline_access" in scopes_of(provider)

    def test_groups_and_roles_come_from_the_user_information(self, node, provider, sign_in):
        provider.store(node, allowed_groups="dev", role_attribute_path="level == 'high' && 'Admin' || 'Viewer'")
        assert sign_in(groups=["dev"], userinfo={"level": "high"}).roles() == {1: "Admin"}
        assert "group" in sign_in(groups=["Everyone"]).refusal()

    def test_the_user_information_is_required_if_a_setting_needs_it(self, node, provider, sign_in):
        provider.overrides[provider.api_path] = 503, ""
        assert sign_in().user()
        provider.store(node, role_attribute_path="level == 'high' && 'Admin' || 'Viewer'")
        assert sign_in().refusal()
