"""A signed token in a header or in the URL names the user."""
import base64
import concurrent.futures
import json
import time

import pytest
from cryptography.hazmat.primitives.serialization import PublicFormat
from mockservices.httpmock import HttpMock
from identityproviders.oauthmock import account
from ports import wait_until
from apiclients.signinadmin import Admin
from identityproviders.signingkey import BAD_SIGNATURES, SigningKey
from apiclients.visitor import Visitor

pytestmark = pytest.mark.only_on("sqlite")

HEADER = "X-JWT-Assertion"
EXPECTED = {"iss": "gateway", "aud": "dashboards", "tenant": {"id": 7, "zone": "a"}}


def key_of(algorithm="RS256"):
    return SigningKey(algorithm.lower(), algorithm)


def jwt_settings(**keys):
    usual = {"enabled": "true", "header_name": HEADER, "username_claim": "login", "email_claim": "email", "auto_sign_up": "true",
             "expect_claims": '{"aud": "dashboards"}'}
    return {f"auth.jwt.{key}": value for key, value in (usual | keys).items()}


def claims_of(login=None, **claims):
    return account(login, role="Viewer", exp=int(time.time()) + 600, **EXPECTED) | claims


def bearer(node, claims, key=None, **header):
    return Visitor(node, {HEADER: (key or key_of()).sign(claims, **header)})


@pytest.fixture(scope="module")
def node(module_node, tmp_path_factory):
    file = tmp_path_factory.mktemp("jwt") / "keys.json"
    file.write_text(json.dumps({"keys": [{"kty": "unknown"}, *(key_of(algorithm).jwk() for algorithm in ("RS256", "PS256", "ES256"))]}))
    settings = jwt_settings(jwk_set_file=file, expect_claims=json.dumps(EXPECTED), url_login="true", role_attribute_path="role",
                            role_attribute_strict="true", allow_assign_grafana_admin="true", groups_attribute_path="groups",
                            org_attribute_path="groups", org_mapping="leads:1:Admin")
    return module_node(**settings, **{"log.level": "debug", "server.router_logging": "true"})


@pytest.mark.parametrize("algorithm", ["RS256", "PS256", "ES256"])
def test_a_token_creates_a_user_but_no_session(node, algorithm):
    visitor = bearer(node, claims_of("ann", name="Ann", aud=["other", "dashboards"], tenant={"zone": "a", "id": 7}), key_of(algorithm))
    user = visitor.user()
    assert (user["login"], user["email"], user["name"], user["authLabels"]) == ("ann", "ann@example.org", "Ann", ["JWT"])
    assert not visitor.token


def test_a_token_with_an_audience_needs_expect_claims(make_node, node):
    careless = make_node(**jwt_settings(jwk_set_file=node.settings["auth.jwt.jwk_set_file"], expect_claims="{}"))
    assert "expect_claims" in careless.run("check-config").stdout
    claims = claims_of("ann")
    assert not bearer(careless.start(), claims).is_signed_in()
    del claims["aud"]
    assert bearer(careless, claims).is_signed_in()


def test_a_token_cannot_be_exchanged_for_a_session(node):
    assert bearer(node, claims_of()).request("POST", "/api/login/code").status == 403


def test_roles_and_teams_follow_the_token(node):
    Admin(node).create_team("Leads", "leads")
    for claims, expected in (({"groups": ["leads"]}, ("Admin", ["Leads"], False)), ({"role": "GrafanaAdmin"}, ("Admin", [], True)),
                             ({}, ("Viewer", [], False))):
        visitor = bearer(node, claims_of("bob", **claims))
        assert (visitor.roles()[1], visitor.teams(), visitor.user()["isGrafanaAdmin"]) == expected


def test_existing_users_are_matched_by_address_or_login(node):
    by_login, by_address = Admin(node).create_user("cy"), Admin(node).create_user("di")
    assert bearer(node, claims_of("cy", email=None)).user()["id"] == by_login
    assert bearer(node, claims_of("di") | {"login": None}).user()["id"] == by_address
    assert not bearer(node, claims_of(email="admin@localhost")).is_signed_in()


@pytest.mark.parametrize("change", [{"exp": 1_000_000_000}, {"exp": "never"}, {"exp": -1e300}, {"nbf": 9_000_000_000}, {"nbf": 1e300},
                                    {"iat": 9_000_000_000}, {"aud": "other"}, {"aud": None}, {"iss": "other"}, {"tenant": None},
                                    {"tenant": {"id": "7", "zone": "a"}}, {"role": "Deny"}, {"login": None, "email": None}], ids=str)
def test_invalid_claims_are_refused_with_a_reason(node, change):
    response = bearer(node, claims_of() | change).get("/api/user")
    assert response.status == 401 and response.body["message"] != Visitor(node).get("/api/user").body["message"]


@pytest.mark.parametrize("kind", BAD_SIGNATURES)
def test_a_bad_signature_is_refused_even_after_a_good_one(node, kind):
    claims = claims_of()
    token = BAD_SIGNATURES[kind](key_of(), claims)
    assert bearer(node, claims).user() and not Visitor(node, {HEADER: token}).is_signed_in()
    assert token not in node.process.text() + str(Admin(node).events(limit=5))


def test_a_token_that_was_accepted_still_expires(node):
    """As in Grafana, clocks may differ by a minute."""
    visitor = bearer(node, claims_of(exp=int(time.time()) - 45))
    visitor.get("/api/user")
    wait_until(lambda: not visitor.is_signed_in(), 25, "the expiry", interval=0.1)


def test_a_header_without_a_subject_is_left_to_other_methods(node):
    for token in ("garbage", "a.b.c", key_of().sign(claims_of(sub=None))):
        assert not Visitor(node, {HEADER: token}).is_signed_in()
        assert node.api()("GET", "/api/user", headers={HEADER: token}).json()["login"] == "admin"
    assert "it has no claim sub" in node.text()


def test_the_token_reaches_no_data_source_or_log(node):
    """CVE-2023-1387 and CVE-2022-31130"""
    admin = Admin(node)
    admin("PUT", "/api/org/access", {"viewersMayQuery": True})
    token, api_token = key_of().sign(claims_of()), admin.create_token()
    with HttpMock() as source:
        proxy = admin.create_data_source(source.url)
        for path in (proxy, proxy.replace("/proxy", "").replace("/api/v1", "/resources/api/v1")):
            for options in ({"headers": {HEADER: token}}, {"headers": {"Authorization": f"Bearer {api_token}"}},
                            {"params": {"auth_token": token}, "headers": {"Referer": f"{node.url}/d/abc?auth_token={token}"}}):
                assert Visitor(node).get(path + "?limit=5", **options).status == 200
    seen = "".join(f"{request.target} {request.headers}" for request in source.requests) + node.process.text()
    assert "limit=5" in source.requests[-1].target and token[:80] not in seen and api_token not in seen


def test_another_site_cannot_write_with_a_token_that_a_gateway_adds(node):
    visitor = bearer(node, claims_of(role="Editor"))
    assert [visitor.request("POST", "/api/folders", json={"title": "A"}, headers={"Origin": origin}).status
            for origin in ("http://127.0.0.2", node.url)] == [403, 200]


def test_a_test_sign_in_shows_the_claims_and_creates_no_user(node):
    admin, claims = Admin(node), claims_of("previewed", role="Editor")
    token = key_of().sign(claims)
    report = admin.start_test("jwt", token=token)["report"]
    assert (report["refusal"], report["sources"][0]["content"], report["roles"][0]["role"]) == ("", claims, "Editor")
    assert not admin.has_user("previewed") and token not in str(report) + str(admin.events(limit=5))
    assert "aud" in admin.start_test("jwt", token=key_of().sign(claims | {"aud": "other"}))["report"]["refusal"]


@pytest.mark.parametrize("source", ["key_file", "key_value", "jwk_set_value"])
def test_keys_can_be_in_the_settings(make_node, tmp_path, source):
    key = key_of("ES256" if source == "key_value" else "RS256")
    (tmp_path / "key.pem").write_text(key_of().pem(PublicFormat.PKCS1))
    value = {"key_file": tmp_path / "key.pem", "key_value": base64.b64encode(key.pem().encode()).decode(),
             "jwk_set_value": base64.b64encode(json.dumps({"keys": [key.jwk()]}).encode()).decode()}[source]
    node = make_node(**jwt_settings(**{source: value}, key_id=key.kid)).start()
    assert bearer(node, claims_of(), key).user()
    assert not bearer(node, claims_of(), SigningKey("other", key.algorithm), kid=key.kid).is_signed_in()


def test_the_authorization_header_is_shared_with_other_methods(make_node, provider):
    node = make_node(**jwt_settings(jwk_set_url=provider.url + "/keys", header_name="Authorization", auto_sign_up="false",
                                    expect_claims="{}",
                                    username_claim="", username_attribute_path="user.names[0]")).start()
    Admin(node).create_user("known")
    known, unknown = (provider.key.sign({"sub": login, "user": {"names": [login]}}) for login in ("known", "unknown"))
    assert [Visitor(node, {"Authorization": f"Bearer {token}"}).get("/api/search").status
            for token in (known, unknown, Admin(node).create_token())] == [200, 401, 200]
    assert Visitor(node).get("/api/search", params={"auth_token": known}).status == 401  # url_login is off


def test_keys_from_a_url_hold_no_worker_and_are_cached(make_node, provider, tmp_path):
    (tmp_path / "token").write_text("reader\n")
    node = make_node(**jwt_settings(jwk_set_url=provider.url + "/keys", jwk_set_bearer_token_file=tmp_path / "token"),
                     **{"server.worker_threads": "1"})
    with concurrent.futures.ThreadPoolExecutor(5) as pool, provider.stalled("/keys"):
        node.start()
        waiting = [pool.submit(bearer(node, claims_of(), provider.key).user) for _ in range(5)]
        wait_until(lambda: provider.requests, 10, "the request for the keys")
        assert Admin(node).has_user("admin") and not any(future.done() for future in waiting)
    assert all(future.result() for future in waiting)
    assert [request.headers["Authorization"] for request in provider.requests] == ["Bearer reader"]

    assert not any(bearer(node, claims_of(), kid=f"unknown-{number}").is_signed_in() for number in range(20))
    assert len(provider.requests) <= 4


def test_keys_can_rotate_and_cached_ones_outlast_an_outage(make_node, provider):
    node = make_node(**jwt_settings(jwk_set_url=provider.url + "/keys")).start()
    old = bearer(node, claims_of(), provider.key)
    assert old.user()
    provider.key = SigningKey("second")
    new = bearer(node, claims_of(), provider.key)
    wait_until(new.is_signed_in, 20, "the new key", interval=0.1)

    provider.overrides["/keys"] = 503, ""
    wait_until(lambda: old.get("/api/user").status != 200 and len(provider.requests) > 2, 20, "a request for the keys", interval=0.1)
    assert new.user() and Admin(node).connectivity("jwt")[0]["endpoints"][0]["error"]
