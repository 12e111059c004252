"""A name that users choose themselves gives no access, and a link ends with the reason for it."""
import re
import uuid

import pytest
import requests

from mockservices.mailbox import Mailbox, text_of
from node import PASSWORD
from ports import wait_until


@pytest.fixture(scope="module")
def mailbox():
    with Mailbox() as one:
        yield one


@pytest.fixture(scope="module")
def node(mailbox, module_node):
    return module_node(**mailbox.settings(), **{"auth.proxy.enabled": "true", "auth.proxy.whitelist": "127.0.0.1",
                                                "auth.proxy.headers": "Email:X-Mail"})


def fresh_address():
    return f"{uuid.uuid4().hex[:10]}@example.org"


def post(node, path, **body):
    return requests.post(node.url + path, json=body, timeout=60)


class Account:
    def __init__(self, node, role=None, email=None):
        self.node, self.login, self.email = node, "u" + uuid.uuid4().hex[:10], email or fresh_address()
        self.id = node.api()("POST", "/api/admin/users", json={"login": self.login, "email": self.email, "password": PASSWORD}).json()["id"]
        if role:
            self.set_role(role)

    def set_role(self, role):
        assert self.node.api()("PATCH", f"/api/orgs/1/users/{self.id}", json={"role": role}).ok

    def profile(self):
        return self.node.api()("GET", f"/api/users/{self.id}").json()

    def call(self, method, path, **body):
        return self.node.api(self.profile()["login"])(method, path, json=body)

    def rename(self, **names):
        return self.call("PUT", "/api/user", **{key: self.profile()[key] for key in ("login", "email")} | names)

    def roles(self):
        return {each["orgId"]: each["role"] for each in self.node.api()("GET", f"/api/users/{self.id}/orgs").json()}


def new_organisation(node):
    return node.api()("POST", "/api/orgs", json={"name": uuid.uuid4().hex}).json()["orgId"]


def invite(api, address, role="Admin", org=1):
    """The code of the invitation, or None if an existing account was added."""
    headers = {"X-Grafana-Org-Id": str(org)}
    assert api("POST", "/api/org/invites", json={"loginOrEmail": address, "role": role}, headers=headers).ok
    return next((each["code"] for each in api("GET", "/api/org/invites", headers=headers).json() if each["email"] == address), None)


def accept(node, code, **more):
    return post(node, "/api/user/invite/complete",
                **{"inviteCode": code, "username": "u" + uuid.uuid4().hex[:10], "password": PASSWORD} | more)


def is_open(node, code):
    return requests.get(f"{node.url}/api/user/invite/{code}", timeout=60).ok


def mailed_code(mailbox, address, parameter, count=1):
    def codes():
        return [code for mail in mailbox.messages if mail.receivers == [address]
                for code in re.findall(parameter + r"=(\w+)", text_of(mail))[:1]]

    wait_until(lambda: len(codes()) >= count, 20, "the mail")
    return codes()[-1]


def reset_code(node, mailbox, user, count=1):
    assert post(node, "/api/user/password/send-reset-email", userOrEmail=user.login).ok
    return mailed_code(mailbox, user.profile()["email"], "code", count)


def resets(node, code):
    return post(node, "/api/user/password/check-code", code=code).ok


@pytest.mark.parametrize("field", ["email", "login"])
def test_a_chosen_name_captures_no_invitation_and_goes_to_its_owner(node, field):
    user, wanted, org = Account(node), fresh_address(), new_organisation(node)
    assert user.rename(**{field: fresh_address()}).ok and user.rename(**{field: wanted}).ok
    assert user.profile()["unconfirmed"] == [field]
    assert node.api()("POST", f"/api/orgs/{org}/users", json={"loginOrEmail": wanted, "role": "Admin"}).status_code == 404

    assert accept(node, invite(node.api(), wanted, org=org)).json()["id"] != user.id

    profile = user.profile()
    assert (profile["login"], profile["email"], profile.get("unconfirmed"), user.roles()) == (user.login, user.email, None, {1: "Viewer"})


@pytest.mark.parametrize("field", ["email", "login"])
def test_a_chosen_name_neither_matches_nor_blocks_an_outside_identity(node, field):
    user, names = Account(node), {"login": "u" + uuid.uuid4().hex[:10], "email": fresh_address()}
    assert user.rename(**{field: names[field]}).ok
    outsider = requests.get(node.url + "/api/user", headers={"X-WEBAUTH-USER": names["login"], "X-Mail": names["email"]}, timeout=60).json()
    assert outsider["id"] != user.id and outsider[field] == names[field]
    assert (user.profile()["login"], user.profile()["email"]) == (user.login, user.email)


def test_renaming_back_restores_the_confirmation_and_swapping_gains_none(node):
    user, chosen = Account(node), fresh_address()
    assert user.rename(email="ina at example").status_code == 400
    assert user.rename(email=chosen).ok and user.rename(email=user.email).ok and "unconfirmed" not in user.profile()
    assert user.rename(email=chosen).ok and user.rename(login=chosen, email=user.email).ok
    assert user.profile()["unconfirmed"] == ["login"]


def test_only_the_latest_mail_confirms_and_only_for_its_account(node, mailbox):
    user, first, second = Account(node), fresh_address(), fresh_address()
    assert user.rename(email=first).ok and user.rename(email=second).ok
    old, new = (mailed_code(mailbox, address, "confirm") for address in (first, second))
    for who, code in ((user, old), (user, ""), (Account(node), new)):
        assert who.call("POST", "/api/user/email/confirm", code=code).status_code == 400
    assert user.call("POST", "/api/user/email/confirm", code=new).ok
    org = new_organisation(node)
    assert invite(node.api(), second, org=org) is None and user.roles()[org] == "Admin"


def test_an_administrator_or_a_reset_mail_confirms(node, mailbox):
    user = Account(node)
    assert user.rename(email=fresh_address(), login=user.login + "x").ok
    user.login += "x"
    code = reset_code(node, mailbox, user)
    assert post(node, "/api/user/password/reset", code=code, newPassword=PASSWORD, confirmPassword=PASSWORD).ok
    assert user.profile()["unconfirmed"] == ["login"] and not resets(node, code)
    assert node.api()("PUT", f"/api/users/{user.id}", json=user.profile()).ok and "unconfirmed" not in user.profile()


def test_a_reset_link_ends_when_it_is_replaced_or_the_address_changes(node, mailbox):
    user = Account(node)
    first, second = reset_code(node, mailbox, user), reset_code(node, mailbox, user, 2)
    assert (resets(node, first), resets(node, second)) == (False, True)
    for address in (fresh_address(), user.email):
        assert node.api()("PUT", f"/api/users/{user.id}", json={"login": user.login, "email": address}).ok
        assert not resets(node, second)


def test_an_invitation_replaces_the_earlier_one_and_is_for_its_address(node):
    address = fresh_address()
    first, second = invite(node.api(), address.upper()), invite(node.api(), address, "Viewer")
    assert accept(node, second, email=fresh_address()).status_code == accept(node, second, username=fresh_address()).status_code == 400
    user = accept(node, second).json()["id"]
    assert node.api()("DELETE", f"/api/admin/users/{user}").ok
    assert accept(node, first).status_code == 404


def test_a_second_organisation_gets_the_existing_account_but_no_session(node):
    address, org = fresh_address(), new_organisation(node)
    first, second = invite(node.api(), address, "Viewer"), invite(node.api(), address, "Editor", org)
    user = accept(node, first).json()["id"]
    assert requests.get(f"{node.url}/api/user/invite/{second}", timeout=60).json()["hasAccount"]
    joined = accept(node, second, password="of-the-inviter")
    assert joined.json()["id"] == user and not joined.cookies and not is_open(node, second)
    assert [each["role"] for each in node.api(address)("GET", "/api/user/orgs").json() if each["orgId"] == org] == ["Editor"]


@pytest.mark.parametrize("loss", ["disable", "demote", "remove", "delete"])
def test_an_invitation_ends_for_good_when_its_author_loses_the_right(node, loss):
    author, api = Account(node, "Admin"), node.api()
    code, other = invite(node.api(author.login), fresh_address()), invite(api, fresh_address())
    member, user = f"/api/orgs/1/users/{author.id}", f"/api/admin/users/{author.id}"
    steps = {"disable": [("POST", user + "/disable", {}), ("POST", user + "/enable", {})],
             "demote": [("PATCH", member, {"role": "Editor"}), ("PATCH", member, {"role": "Admin"})],
             "remove": [("DELETE", member, {}), ("POST", "/api/orgs/1/users", {"loginOrEmail": author.login, "role": "Admin"})],
             "delete": [("DELETE", user, {})]}
    for method, path, body in steps[loss]:
        assert api(method, path, json=body).ok
        assert (is_open(node, code), is_open(node, other)) == (False, True)


def test_offboarding_lists_the_accounts_that_the_user_let_in(node):
    leaver, revoked, accepted = Account(node, "Admin"), fresh_address(), fresh_address()
    api, existing = node.api(leaver.login), Account(node)
    assert node.api()("DELETE", f"/api/orgs/1/users/{existing.id}").ok
    assert api("PATCH", f"/api/org/invites/{invite(api, revoked)}/revoke").ok
    assert accept(node, invite(node.api(), revoked), username="of-another").ok
    assert accept(node, invite(api, accepted), username="of-the-leaver").ok
    assert invite(api, existing.email) is None

    def listed():
        return node.api()("GET", f"/api/users/{leaver.id}/offboarding").text

    wait_until(lambda: existing.login in listed(), 10, "the audit log has the events")
    assert "of-the-leaver" in listed() and "of-another" not in listed()


def test_a_link_to_a_foreign_organisation_gets_the_page_but_no_data(node):
    session, org = requests.Session(), new_organisation(node)
    assert session.post(node.url + "/login", json={"user": Account(node).login, "password": PASSWORD}).ok
    assert session.get(f"{node.url}/d/any?orgId={org}").headers["Content-Type"].startswith("text/html")
    assert session.get(f"{node.url}/goto/any?orgId={org}", allow_redirects=False).headers["Location"].endswith(f"/?orgId={org}")
    assert session.get(f"{node.url}/render/d/any?orgId={org}").status_code == 403
    assert session.get(node.url + "/api/user").json()["orgId"] == 1


def test_a_throttled_sign_in_says_to_wait_whatever_the_name_and_the_password(node):
    answers = set()
    for name in (Account(node).login, "nobody-at-all"):
        assert {post(node, "/login", user=name, password=f"wrong-{number}").json()["messageId"] for number in range(5)} == {"login.invalid"}
        for password in (PASSWORD, "wrong-again"):
            answer = post(node, "/login", user=name, password=password)
            answers.add((answer.status_code, answer.json()["messageId"]))
    assert answers == {(401, "login.throttled")}
