"""Who can see a folder or dashboard. MD_AUDIENCE_SEEDS sets the number of random sequences."""
import collections
import csv
import io
import os
import random

import pytest
from apiclients.accessclient import Client, licensed_admin
from apiclients.reports import definition

pytestmark = pytest.mark.once_on("sqlite")

SETTINGS = {"auth.anonymous.enabled": "true", "security.disable_brute_force_login_protection": "true"}
ROLES = ["None", "Viewer", "Editor", "Admin"]


@pytest.fixture(scope="module")
def admin(module_node, tmp_path_factory):
    return licensed_admin(module_node, tmp_path_factory, **SETTINGS)


def audience(client, path):
    found = client("GET", f"access-control/{path}/audience")
    return {(each["kind"], each["name"]): (each["permission"], [found["reasons"][index] for index in each["reasons"]])
            for each in found["entries"]}


@pytest.fixture(scope="module")
def salaries(admin):
    """A folder whose own permissions name one team. Returns a member of that team, and all keys."""
    admin("POST", "folders", {"uid": "salaries", "title": "Salaries"})
    team = admin("POST", "teams", {"name": "HR"})["teamId"]
    clerk = admin.add_user("clerk", "Viewer", name="=1+1;@A1")
    admin("POST", f"teams/{team}/members", {"userId": clerk.id})
    admin("DELETE", f"teams/{team}/members/1")
    admin("POST", "folders/salaries/permissions", {"items": [{"teamId": team, "permission": 4}]})
    for uid in ("pay", "bonus"):
        admin.save(uid, "salaries")
        admin("POST", f"access-control/dashboards/{uid}/builtInRoles/Editor", {"permission": "Edit"})
    admin.add_user("editor", "Editor")
    admin.add_user("viewer", "Viewer")
    admin(
        "POST",
        "reports",
        definition("pay", name="Board", recipients="board@example.org", schedule={"frequency": "monthly", "startDate": "2099-01-01T08:00"}),
    )
    snapshot = admin.snapshot("pay", "March")
    key = admin("POST", "auth/keys", {"name": "backup", "role": "Admin"})["key"]
    return clerk, [admin.publish("pay")["accessToken"], snapshot["key"], snapshot["deleteKey"], key]


def test_a_folder_lists_everyone_who_sees_its_contents(admin, salaries):
    assert audience(admin, "folders/salaries") == {
        ("user", "admin"): (
            "Admin",
            ["Admin of the organisation", editors := 'Edit on the dashboard "pay" and 1 more, granted to the role Editor'],
        ),
        ("apiKey", "backup"): ("Admin", ["Admin of the organisation", editors]),
        ("user", "clerk"): ("Admin", ['Admin on the folder "Salaries", granted to the team "HR"']),
        ("user", "editor"): ("", [editors]),
        ("publicLink", "pay"): ("", ['Anyone who has the public link to "pay"']),
        ("snapshot", "March"): ("", ['Anyone who has the link to this snapshot of "pay"']),
        ("reportRecipient", "board@example.org"): ("", ['Receives the report "Board"']),
    }
    assert {kind for kind, _ in audience(admin, "dashboards/bonus")} == {"user", "apiKey"}


def test_the_list_needs_admin_on_the_object_and_recipients_need_an_admin(admin, salaries):
    path, clerk = "access-control/dashboards/pay/audience", salaries[0]
    Client(admin.node, "editor")("GET", path, status=403)
    admin.save("open")
    clerk("GET", "access-control/dashboards/open/audience", status=403)
    Client(admin.node, "admin", org=admin("POST", "orgs", {"name": "other"})["orgId"])("GET", path, status=404)
    for form in ("json", "csv"):
        text = clerk.send("GET", f"{path}?format={form}").text
        assert "board@" not in text and "Only an Admin of the organisation" in text
        assert not [key for key in salaries[1] if key in admin.send("GET", f"{path}?format={form}").text]
    assert '"xml"' in admin("GET", path + "?format=xml", status=400)["message"]


def test_csv_has_the_same_entries_and_no_formulas(admin, salaries):
    text = admin.send("GET", "access-control/dashboards/pay/audience?format=csv").content.decode("utf-8-sig")
    rows = {(row["kind"], row["name"]): row for row in csv.DictReader(io.StringIO(text))}
    assert {key: (row["permission"], row["reasons"].split(" | ")) for key, row in rows.items()} == audience(admin, "dashboards/pay")
    assert rows["user", "clerk"]["fullName"] == "'=1+1;'@A1"


def test_only_an_admin_learns_which_dashboards_share_a_library_panel(admin, salaries):
    admin("POST", "library-elements", {"uid": "pay", "folderUid": "salaries", "name": "Pay", "kind": 1, "model": {"type": "text"}})
    admin.save("wall", panels=[{"id": 1, "libraryPanel": {"uid": "pay"}}])
    admin.publish("wall")
    reasons = audience(admin, "folders/salaries")["publicLink", "wall"][1]
    assert reasons == ['Anyone who has the public link to "wall" (through a library panel)']
    text = salaries[0].send("GET", "access-control/folders/salaries/audience").text
    assert "wall" not in text and "library panels are also shared" in text
    admin.save("wall")
    assert ("publicLink", "wall") not in audience(admin, "folders/salaries")


@pytest.mark.on_each_database
def test_snapshots_of_unknown_dashboards_are_mentioned(admin, salaries):
    key = admin.snapshot("elsewhere", "Uploaded")["key"]
    assert "The organisation has 1." in admin("GET", "access-control/dashboards/pay/audience")["notes"][0]
    admin("DELETE", f"snapshots/{key}")


class RandomOrganisation:
    """Makes random changes. It knows nothing about permissions: real requests give the expected list."""

    def __init__(self, admin, seed):
        self.admin, self.random, self.prefix = admin, random.Random(seed), f"s{seed}-"
        self.pick = self.random.choice
        self.users = [admin.add_user(f"{self.prefix}u{n}", role) for n, role in enumerate(ROLES[:3])]
        self.teams = [admin("POST", "teams", {"name": f"{self.prefix}t{n}"})["teamId"] for n in range(2)]
        self.account = admin("POST", "serviceaccounts", {"name": self.prefix + "robot", "role": "Viewer"})
        token = admin("POST", f"serviceaccounts/{self.account['id']}/tokens", {"name": self.prefix + "token"})["key"]
        key = admin("POST", "auth/keys", {"name": self.prefix + "key", "role": "Editor"})["key"]
        self.callers = {("user", user.login): user for user in self.users} | {
            ("serviceAccount", self.account["login"]): Client(admin.node, token=token),
            ("apiKey", self.prefix + "key"): Client(admin.node, token=key), ("anonymous", "Viewer"): Client(admin.node)}
        self.folders, self.dashboards = ([f"{self.prefix}{kind}{n}" for n in range(3)] for kind in "fd")
        self.parents, self.links = {}, {}
        for folder, parent, dashboard in zip(self.folders, ["", *self.folders], self.dashboards, strict=False):
            admin("POST", "folders", {"uid": folder, "title": folder, "parentUid": parent})
            admin.save(dashboard, folder)
            self.parents |= {folder: parent, dashboard: folder}
        admin("POST", f"folders/{self.folders[0]}/permissions", {"items": []})

    def path(self, uid):
        return ("folders/" if uid in self.folders else "dashboards/") + uid

    def is_within(self, uid, top):
        return uid == top or (uid != "" and self.is_within(self.parents[uid], top))

    def grant(self):
        grantee = self.pick([f"users/{self.pick(self.users).id}", f"users/{self.account['id']}", f"teams/{self.pick(self.teams)}",
                             "builtInRoles/" + self.pick(["Viewer", "Editor"])])
        path = self.path(self.pick(list(self.parents)))
        return "POST", f"access-control/{path}/{grantee}", {"permission": self.pick(["", "View", "Edit", "Admin"])}

    def change_account(self):
        user, team, role = self.pick(self.users), self.pick(self.teams), self.pick(ROLES)
        return self.random.choices(
            [
                ("PATCH", f"org/users/{user.id}", {"role": role}),
                ("POST", f"teams/{team}/members", {"userId": user.id}),
                ("POST", f"admin/users/{user.id}/enable"),
                ("POST", "org/users", {"loginOrEmail": user.login, "role": role}),
                ("DELETE", f"teams/{team}/members/{user.id}"),
                ("POST", f"admin/users/{user.id}/disable"),
                ("DELETE", f"orgs/1/users/{user.id}"),
                ("PUT", f"admin/users/{user.id}/permissions", {"isGrafanaAdmin": self.pick([True, False])}),
                ("PATCH", f"serviceaccounts/{self.account['id']}", {"role": role, "isDisabled": self.random.random() < 0.3}),
            ],
            [3, 4, 3, 3, 1, 1, 1, 1, 2],
        )[0]

    def close(self):
        return "POST", self.path(self.pick(list(self.parents))).replace("dashboards/", "dashboards/uid/") + "/permissions", {"items": []}

    def move(self):
        uid = self.pick(list(self.parents))
        parent = self.parents[uid] = self.pick([each for each in ["", *self.folders] if not self.is_within(each, uid)])
        if uid in self.folders:
            return "POST", f"folders/{uid}/move", {"parentUid": parent}
        return "POST", "dashboards/db", {"folderUid": parent, "overwrite": True, "dashboard": {"uid": uid, "title": uid}}

    def share(self):
        uid = self.pick(self.dashboards)
        path = f"dashboards/uid/{uid}/public-dashboards"
        link = self.admin("GET", path) if ("publicLink", uid) in self.links else self.admin.publish(uid)
        self.links["publicLink", uid] = "public/dashboards/" + link["accessToken"]
        if ("snapshot", uid) not in self.links:
            self.links["snapshot", uid] = "snapshots/" + self.admin.snapshot(uid, uid)["key"]
        elif self.random.random() < 0.3:
            return "DELETE", self.links["snapshot", uid]
        return "PATCH", f"{path}/{link['uid']}", {"isEnabled": self.pick([True, False])}

    def change(self):
        """A change may be refused, such as a grant to a user who has left."""
        request = self.random.choices([self.grant, self.change_account, self.close, self.move, self.share], [6, 5, 2, 2, 1])[0]()
        assert self.admin.send(*request).status_code < 500, request

    def permission(self, caller, uid):
        response = caller.send("GET", self.path(uid).replace("dashboards/", "dashboards/uid/"))
        if not response.ok:
            assert response.status_code in (401, 403, 404), response.text
            return ""
        flags = response.json().get("meta", response.json())
        return "Admin" if flags["canAdmin"] else "Edit" if flags["canSave"] else "View"

    def observe(self):
        seen = {key: {uid: self.permission(caller, uid) for uid in self.parents} for key, caller in self.callers.items()}
        visitor = self.callers["anonymous", "Viewer"]
        return seen | {key: {key[1]: "View"} for key, path in self.links.items() if visitor.send("GET", path).ok}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("seed", range(int(os.environ.get("MD_AUDIENCE_SEEDS", "1"))))
def test_the_list_agrees_with_real_requests(admin, seed):
    org, outcomes = RandomOrganisation(admin, seed), set()
    for step in range(25):
        for _ in range(5):
            org.change()
        seen = org.observe()
        for top in org.parents:
            expected = {key: on.get(top, "") for key, on in seen.items() if any(on[uid] and org.is_within(uid, top) for uid in on)}
            listed = audience(admin, org.path(top))
            assert {key: entry[0] for key, entry in listed.items() if key in org.callers or key in org.links} == expected, (step, top)
            assert all(any(reason.startswith((permission, "Anyone")) for reason in reasons) for permission, reasons in listed.values())
            outcomes |= {expected.get(key) for key in org.callers}
    assert outcomes == {None, "", "View", "Edit", "Admin"}


@pytest.mark.only_on("sqlite")
def test_the_public_links_of_library_panels_agree_with_what_visitors_get(admin):
    choice, visitor, names = random.Random(1), Client(admin.node), ["lib0", "lib1", "lib2"]
    for name, parent in zip(names, ["", *names], strict=False):  # each folder is inside the one before
        admin("POST", "folders", {"uid": name, "title": name, "parentUid": parent})
        model = {"type": "text", "title": f"secret of {name}"}
        admin("POST", "library-elements", {"uid": name, "folderUid": name, "name": name, "kind": 1, "model": model})
    links, counts = {}, set()
    for _ in range(20):
        uid = choice.choice(["screen0", "screen1"])
        panels = [{"id": id, "libraryPanel": {"uid": name}} for id, name in enumerate(choice.sample(names, choice.randrange(3)), 1)]
        admin.save(uid, panels=choice.choice([panels, [{"id": 9, "type": "row", "collapsed": True, "panels": panels}]]))
        links[uid] = links.get(uid) or admin.publish(uid)
        admin("PATCH", f"dashboards/uid/{uid}/public-dashboards/{links[uid]['uid']}", {"isEnabled": choice.random() < 0.8})
        shown = {uid: visitor.send("GET", "public/dashboards/" + link["accessToken"]).text for uid, link in links.items()}
        for depth, folder in enumerate(names):
            expected = {uid for uid, text in shown.items() if any(f"secret of {name}" in text for name in names[depth:])}
            assert {name for kind, name in audience(admin, f"folders/{folder}") if kind == "publicLink"} == expected
            counts.add(len(expected))
    assert counts == {0, 1, 2}


@pytest.mark.on_each_database
def test_the_preview_of_a_move_agrees_with_the_move(admin):
    org, ranks, seen = RandomOrganisation(admin, 100), ["", "View", "Edit", "Admin"], set()

    def permissions(uid):
        return collections.Counter({key: ranks.index(entry[0]) for key, entry in audience(admin, org.path(uid)).items()})
    for _ in range(40):
        org.change()
        request = org.move()
        uid = request[2]["dashboard"]["uid"] if "dashboard" in request[2] else request[1].split("/")[1]
        preview = admin("POST", "content/move/preview", {"folderUid": org.parents[uid], org.path(uid).split("/")[0]: [uid]})
        before = permissions(uid)
        admin(*request)
        after = permissions(uid)
        expected = {"gain": [key for key in after - before if not before[key]], "raised": [key for key in after - before if before[key]],
                    "lowered": list(before - after)}
        assert preview["opensToAnonymous"] == (("anonymous", "Viewer") in expected["gain"])
        for change, keys in expected.items():
            assert preview[change]["count"] == len(keys)
            assert set(preview[change].get("names", [])) <= {name for _, name in keys}
        seen |= {change for change, keys in expected.items() if keys}
    assert seen >= {"gain", "lowered"}


def test_the_preview_of_a_move_has_names_only_for_admins(admin, salaries):
    admin("POST", "folders", {"uid": "everybody", "title": "Everybody"})
    path, move, editor = "content/move/preview", {"folderUid": "everybody", "dashboards": ["pay"]}, Client(admin.node, "editor")
    assert "viewer" in admin("POST", path, move)["gain"]["names"]
    assert editor("POST", path, move)["gain"] == {"count": admin("POST", path, move)["gain"]["count"]}
    editor("POST", path, move | {"folderUid": "salaries"}, status=403)
    assert "got 1001" in admin("POST", path, move | {"dashboards": ["pay"] * 1001}, status=400)["message"]


def test_the_preview_of_a_move_names_what_depends_on_the_path_of_alert_rules(admin):
    def notes(destination):
        return " ".join(admin("POST", "content/move/preview", {"folderUid": destination, "folders": ["payments"]}).get("notes", []))

    for uid, parent in (("services", ""), ("payments", ""), ("cards", "payments")):
        admin("POST", "folders", {"uid": uid, "title": uid, "parentUid": parent})
    assert not notes("services")
    step = {"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "0"}}
    rule = {"title": "Declined", "condition": "A", "data": [step], "noDataState": "OK", "execErrState": "Error"}
    admin("PUT", "v1/provisioning/folder/cards/rule-groups/all", {"interval": 3600, "rules": [rule]})
    admin("POST", "v1/provisioning/contact-points", {"name": "pager", "type": "email", "settings": {"addresses": "a@example.org"}})
    route = {"receiver": "pager", "object_matchers": [["grafana_folder", "=", "payments/cards"]]}
    admin("PUT", "v1/provisioning/policies", admin("GET", "v1/provisioning/policies") | {"routes": [route]})
    assert "can change: 1." in notes("services") and "lose alerts: pager." in notes("services")
    assert not notes("")


def test_open_invitations_are_mentioned(admin, salaries):
    admin("POST", "org/invites", {"loginOrEmail": "outsider@example.org", "role": "Admin", "sendEmail": False})
    assert "Open invitations as Admin: 1." in " ".join(admin("GET", "access-control/folders/salaries/audience")["notes"])


def test_offboarding_lists_a_public_link_that_the_user_has_turned_on(admin):
    leaver = admin.add_user("leaver", "Admin")
    admin.save("figures")
    link = admin("POST", "dashboards/uid/figures/public-dashboards", {"isEnabled": False})
    assert "figures" not in str(admin("GET", f"users/{leaver.id}/offboarding"))
    leaver("PATCH", f"dashboards/uid/figures/public-dashboards/{link['uid']}", {"isEnabled": True})
    assert "figures" in str(admin("GET", f"users/{leaver.id}/offboarding"))
