"""Mocks of the OAuth providers that have a preset. None has been compared with the real service."""
import json
import urllib.parse

from identityproviders.oauthmock import CLIENT_ID, OAuthMock, form_of
from apiclients.visitor import query_of

TENANT = "aaaabbbb-0000-cccc-1111-dddd2222eeee"
GOOGLE_GROUPS_SCOPE = "https://www.googleapis.com/auth/cloud-identity.groups.readonly"


class PresetMock(OAuthMock):
    def keys(self):
        return {key: value for key, value in super().keys().items() if key != "scopes"} | {"allowed_domains": "*"}

    def issue(self, grant):
        tokens = super().issue(grant)
        if not self.allows_refresh(grant.request):
            del tokens["refresh_token"]
        return tokens

    def allows_refresh(self, request):
        return "offline_access" in request["scope"].split()

    def page_of(self, items, request):
        """A response in the paging style of GitHub and GitLab."""
        query = query_of(request.target)
        size, page = min(int(query.get("per_page", 30)), 100), int(query.get("page", 1))
        links = {"prev": page - 1, "next": page + 1 if page * size < len(items) else 0, "first": 1}
        url = self.url + request.target.partition("?")[0]
        header = ", ".join(f'<{url}?{urllib.parse.urlencode(query | {"page": number})}>; rel="{name}"'
                           for name, number in links.items() if number)
        return 200, items[(page - 1) * size:page * size], ("Link", header)


class GitHubMock(PresetMock):
    """An account has `id`, `login`, `name`, `email`, and the lists `emails`, `teams` and `orgs`."""
    provider = "github"
    auth_path, token_path, api_path = "/login/oauth/authorize", "/login/oauth/access_token", "/user"

    def team(self, number, slug, parent=None):
        return {"id": number, "slug": slug, "html_url": f"{self.url}/orgs/acme/teams/{slug}", "organization": {"login": "acme"},
                "parent": parent and {"id": parent}}

    def issue(self, grant):
        return {"access_token": super().issue(grant)["access_token"], "token_type": "bearer", "scope": "read:org,user:email"}

    def token_response(self, request):
        """Errors have the status 200 too, and the body is a form unless the client accepts JSON."""
        status, body = super().token_response(request)
        body = {400: {"error": "bad_verification_code"}, 401: {"error": "incorrect_client_credentials"}}.get(status, body)
        if "application/json" in request.headers.get("Accept", ""):
            return 200, body
        return 200, urllib.parse.urlencode(body), ("Content-Type", "application/x-www-form-urlencoded")

    def resources(self):
        def user(grant, request):
            if not request.headers["User-Agent"]:
                return 403, "A User-Agent header is required."
            return 200, {name: grant.account.get(name) for name in ("id", "login", "name", "email")}

        def listing(name):
            return lambda grant, request: self.page_of(grant.account.get(name, []), request)

        return {"/user": user} | {f"/user/{name}": listing(name) for name in ("emails", "teams", "orgs")}


class GitLabMock(PresetMock):
    """Only the user information has an account's `groups`, which include inherited ones. The REST API returns its `rest`."""
    provider = "gitlab"
    auth_path, token_path, api_path, keys_path = "/oauth/authorize", "/oauth/token", "/oauth/userinfo", "/oauth/discovery/keys"

    def keys(self):
        return super().keys() | {"api_url": self.url + "/api/v4", "jwk_set_url": self.url + self.keys_path}

    def allows_refresh(self, _):
        return True

    def id_claims(self, grant):
        return super().id_claims(grant) | {"groups": None}

    def resources(self):
        def groups(grant, request):
            public = [] if "min_access_level" in query_of(request.target) else ["public"]
            return self.page_of([{"full_path": path} for path in public + grant.account.get("groups", [])], request)

        return super().resources() | {"/api/v4/user": lambda grant, _: (200, grant.account["rest"]), "/api/v4/groups": groups}


class GoogleMock(PresetMock):
    """Only Cloud Identity returns an account's `memberships`, two on each page."""
    provider = "google"
    auth_path, api_path, keys_path = "/o/oauth2/v2/auth", "/v1/userinfo", "/oauth2/v3/certs"
    groups_path = "/v1/groups/-/memberships:searchDirectGroups"

    def keys(self):
        return super().keys() | {"groups_url": self.url + "/v1", "jwk_set_url": self.url + self.keys_path}

    def allows_refresh(self, request):
        """A returning user gets a refresh token only after another consent."""
        return request.get("access_type") == "offline" and "consent" in request.get("prompt", "")

    def resources(self):
        return super().resources() | {self.groups_path: self._groups}

    @staticmethod
    def _groups(grant, request):
        query, groups = query_of(request.target), grant.account.get("memberships", [])
        if GOOGLE_GROUPS_SCOPE not in grant.request["scope"].split():
            return 403, {"error": {"code": 403, "status": "PERMISSION_DENIED"}}
        if query["query"].replace(" ", "") != f"member_key_id=='{grant.account['email']}'":
            return 400, {"error": {"code": 400, "status": "INVALID_ARGUMENT"}}
        first = int((query.get("pageToken") or "0").removeprefix("+/="))
        page = {"memberships": [{"groupKey": {"id": group}} for group in groups[first:first + 2]],
                "nextPageToken": f"+/={first + 2}" if groups[first + 2:] else ""}
        return 200, {name: value for name, value in page.items() if value}  # Google leaves out empty fields


class EntraIdMock(PresetMock):
    """With more than 200 `groups`, the ID token refers to Microsoft Graph instead."""
    provider = "azuread"
    auth_path, token_path = f"/{TENANT}/oauth2/v2.0/authorize", f"/{TENANT}/oauth2/v2.0/token"
    keys_path = f"/{TENANT}/discovery/v2.0/keys"
    assertion = None  # if set, the client must send it instead of its secret
    allows_graph = True

    @property
    def issuer(self):
        return f"{self.url}/{TENANT}/v2.0"

    def keys(self):
        return super().keys() | {"api_url": "", "groups_url": self.url + "/v1.0"}

    def knows_client(self, request):
        if not self.assertion:
            return super().knows_client(request)
        expected = {"client_id": CLIENT_ID, "client_assertion": self.assertion,
                    "client_assertion_type": "urn:ietf:params:oauth:client-assertion-type:jwt-bearer"}
        return expected.items() <= form_of(request).items()

    def id_claims(self, grant):
        claims = {"ver": "2.0", "tid": TENANT} | super().id_claims(grant) | {"email_verified": None}
        if len(claims.get("groups") or []) > 200:
            source = {"endpoint": f"{self.url}/v1.0/users/{claims['oid']}/getMemberObjects"}
            claims |= {"groups": None, "_claim_names": {"groups": "src1"}, "_claim_sources": {"src1": source}}
        return claims

    def resources(self):
        users = ["me", *(f"{prefix}users/{grant.account['oid']}" for grant in self.grants for prefix in ("", f"{TENANT}/"))]
        return {f"/v1.0/{user}/getMemberObjects": self._groups for user in users}

    def _groups(self, grant, request):
        if not self.allows_graph:
            return 403, {"error": {"code": "Authorization_RequestDenied"}}
        if request.headers["Content-Type"] != "application/json" or json.loads(request.body) != {"securityEnabledOnly": False}:
            return 400, {"error": {"code": "Request_BadRequest"}}
        return 200, {"value": grant.account.get("groups", [])}


class OktaMock(PresetMock):
    """Only the user information has an account's `groups`."""
    provider = "okta"
    auth_path, token_path, api_path, keys_path = (f"/oauth2/v1/{name}" for name in ("authorize", "token", "userinfo", "keys"))

    def id_claims(self, grant):
        return super().id_claims(grant) | {"groups": None}
