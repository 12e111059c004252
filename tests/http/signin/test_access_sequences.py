"""Seeded sequences of changes at three providers and by an administrator. After each, the node must agree with a model of the manual."""
import dataclasses
import json
import os
import random

import pytest
from identityproviders.oauthmock import account
from apiclients.signinadmin import Admin
from slapd import Slapd, group_dn, password_of
from test_jwt import bearer, jwt_settings, key_of
from apiclients.visitor import Visitor

GROUPS = ["red", "green", "blue"]
ROLE_GROUPS = {"Viewer": "viewers", "Editor": "editors"}
MAPPING = {"role_attribute_path": "role", "role_attribute_strict": "true", "groups_attribute_path": "groups"}


@dataclasses.dataclass
class User:
    login: str
    id: int
    dn: str
    entry: tuple = ("Viewer", frozenset())  # the role and groups in the directory
    method: str = ""  # of the latest sign-in
    role: str = "Viewer"
    groups: frozenset = frozenset()
    is_disabled: bool = False
    links: set = dataclasses.field(default_factory=set)
    manual_teams: set = dataclasses.field(default_factory=set)
    sessions: list = dataclasses.field(default_factory=list)  # (method, visitor)
    ended: list = dataclasses.field(default_factory=list)

    def end_sessions(self, method=None):
        self.ended += [each for each in self.sessions if method in (None, each[0])]
        self.sessions = [each for each in self.sessions if each not in self.ended]

    def signs_in(self, method, role, groups):
        """Returns whether the sign-in succeeds."""
        if not role:
            if method == self.method:
                self.role, self.groups = "None", groups
            self.end_sessions(None if method == self.method else method)
            return False
        if self.is_disabled and method != "ldap":
            return False
        if method not in self.links:
            self.end_sessions()
        self.links.add(method)
        self.method, self.role, self.groups, self.is_disabled = method, role, groups, False
        return True


class Sequence:
    def __init__(self, seed, node, directory, provider):
        self.random, self.node, self.directory, self.provider, self.admin = random.Random(seed), node, directory, provider, Admin(node)
        self.users = [User(login, self.admin.create_user(login), directory.add_user(login)) for login in ("ann", "bob")]
        self.teams = {self.admin.create_team(name): set() for name in ("First", "Second")}

    def claims(self):
        return self.random.choice([*ROLE_GROUPS, *ROLE_GROUPS, None]), frozenset(self.random.sample(GROUPS, self.random.randrange(3)))

    def teams_of(self, user):
        return user.manual_teams | {team for team, groups in self.teams.items() if groups & user.groups}

    def sign_in(self, user):
        method = self.random.choice(["ldap", "oauth", "jwt"])
        role, groups = user.entry if method == "ldap" else self.claims()
        if method == "jwt" and not role:  # its refusals are applied only once a minute, so their groups must not differ
            groups = frozenset()
        claims = account(user.login, role=role, groups=sorted(map(group_dn, groups)))
        if method == "ldap":
            visitor = Visitor(self.node)
            visitor.request("POST", "/login", json={"user": user.login, "password": password_of(user.login)})
        elif method == "oauth":
            visitor = self.provider.sign_in(self.node, claims)
        else:
            visitor = bearer(self.node, claims | {"aud": "dashboards"})
        is_admitted = user.signs_in(method, role, groups)
        assert visitor.is_signed_in() == is_admitted
        if is_admitted and method != "jwt":
            user.sessions.append((method, visitor))

    def change_entry(self, user):
        entry = self.claims()
        old, new = (groups | {ROLE_GROUPS.get(role, "alumni")} for role, groups in (user.entry, entry))
        for group in old - new:
            self.directory.leave(user.dn, group)
        for group in new - old:
            self.directory.join(user.dn, group)
        user.entry = entry

    def sync(self, user):
        self.node.api()("POST", f"/api/admin/ldap/sync/{user.id}")
        if user.method == "ldap" and user.entry[0]:
            user.signs_in("ldap", *user.entry)
        elif user.method == "ldap":
            user.is_disabled = True
            user.end_sessions()

    def change_team(self, _):
        team, group = self.random.choice(list(self.teams)), self.random.choice(GROUPS)
        fields = {"groupId": group_dn(group)}
        self.admin("DELETE" if group in self.teams[team] else "POST", f"/api/teams/{team}/groups", fields, params=fields)
        self.teams[team] ^= {group}

    def add_by_hand(self, user):
        team = min(self.teams)
        if user is self.users[0] and team not in self.teams_of(user):
            self.admin("POST", f"/api/teams/{team}/members", {"userId": user.id})
            user.manual_teams.add(team)

    def check(self):
        members = {each["userId"]: (each["role"], each["isDisabled"]) for each in self.admin("GET", "/api/org/users")}
        for user in self.users:
            assert members[user.id] == (user.role, user.is_disabled)
            assert {team["id"] for team in self.admin("GET", f"/api/users/{user.id}/teams")} == self.teams_of(user)
            assert all(visitor.is_signed_in() for _, visitor in user.sessions[:1] + user.sessions[-2:])
            assert not any(visitor.is_signed_in() for _, visitor in user.ended)
            user.ended.clear()

    def step(self):
        (action,) = self.random.choices([self.sign_in, self.change_entry, self.sync, self.change_team, self.add_by_hand], [10, 4, 6, 5, 1])
        user = self.random.choice(self.users)
        action(user)
        print(action.__name__, user.login, user.method, user.role, user.groups)
        self.check()


@pytest.mark.parametrize("seed", range(int(os.environ.get("MD_ACCESS_SEEDS", "1"))))
def test_roles_teams_and_sessions_follow_the_method_of_the_latest_sign_in(make_node, provider, tmp_path, seed):
    keys = tmp_path / "keys.json"
    keys.write_text(json.dumps({"keys": [key_of().jwk()]}))
    others = {"auth.oauth_allow_insecure_email_lookup": "true", "security.disable_brute_force_login_protection": "true"}
    with Slapd() as directory:
        node = make_node(**directory.settings(), **provider.settings(**MAPPING), **jwt_settings(jwk_set_file=keys, **MAPPING), **others)
        sequence = Sequence(seed, node.start(), directory, provider)
        for _ in range(120):
            sequence.step()
