"""Seeded sequences of write requests and provisioning edits. The readers of an object grow only on a route that declares mayWidenAccess.

The routes come from the router. Each gets a body with every field that writes commonly read, so a new route needs no code here."""
import json
import random
import re

import pytest
import requests
from apiclients.alertscenario import threshold_rule
from node import PASSWORD

pytestmark = pytest.mark.once_on("sqlite")

READERS = {"viewer": "Viewer", "editor": "Editor", "teammate": "Viewer", "named": "Viewer"}
# They would stop the node, end the test's own sessions, or wait for another server.
LEFT_OUT = re.compile(r"/log(in|out)|/api/(cluster|admin/database|user/(write-window|password|using|revoke|auth-tokens)|v1/sso-settings)"
                      r"|/(disable|password|revoke-auth-token)$")
REMOVES_READER = re.compile(r"/api/(orgs/:\w+|(admin|org|orgs/:\w+)/users/:\w+|teams/:\w+)$")
OF_CONTENT = re.compile(r"dashboards(/db|/import|/:\w+|/uid/:uid)?(/restore)?$|folders(/:\w+(/move|/restore)?)?$"
                        r"|library|alerting/(rules|trash)")
NAMES_READERS = re.compile(r"permissions|access-control|/members|/users")
DIRECTORIES = ("hr", "hr/pay", "north/prod", "south/prod")


class World:
    def __init__(self, node, seed):
        self.node, self.random, self.count, self.http = node, random.Random(seed), 0, requests.Session()
        self.tokens, self.users, self.files, self.rule_count = {"admin": self.sign_in("admin")}, {}, {}, 1
        for login, role in READERS.items():
            self.users[login] = self.must("POST", "/api/admin/users", {"login": login, "password": PASSWORD})["id"]
            self.must("PATCH", f"/api/org/users/{self.users[login]}", {"role": role})
            self.tokens[login] = self.sign_in(login)
        self.team = self.must("POST", "/api/teams", {"name": "Readers"})["teamId"]
        self.must("POST", f"/api/teams/{self.team}/members", {"userId": self.users["teammate"]})
        self.write("dashboards/tree.yaml",
                   {"providers": [{"name": "tree", "allowUiUpdates": True,
                                   "options": {"path": "../tree", "foldersFromFilesStructure": True}}]})
        for directory in DIRECTORIES:
            self.edit_file(f"{directory}/{self.fresh()}.json")
        self.edit_rules()

    def sign_in(self, login):
        return requests.post(self.node.url + "/api/login/console", json={"user": login, "password": PASSWORD}, timeout=60).json()["token"]

    def send(self, method, path, body=None, by="admin"):
        headers = {"Authorization": f"Bearer {self.tokens[by]}", "X-Disable-Provenance": "true"}
        if method == "PATCH" and path.startswith("/apis/"):
            headers["Content-Type"] = "application/merge-patch+json"
        return self.http.request(method, self.node.url + path, json=body, headers=headers, timeout=60, allow_redirects=False)

    def must(self, *request, **options):
        response = self.send(*request, **options)
        assert response.ok, (request, response.text)
        return response.json()

    def fresh(self):
        self.count += 1
        return f"n{self.count}"

    def seen_by(self, login):
        """(kind, uid) -> the object"""
        found = {(each["type"], each["uid"]): each for each in self.must("GET", "/api/search", by=login)}
        found |= {("library", each["uid"]): each for each in self.must("GET", "/api/library-elements", by=login)["result"]["elements"]}
        folders = self.must("GET", "/api/ruler/grafana/api/v1/rules", by=login).values()
        return found | {("rule", each["grafana_alert"]["uid"]): each for groups in folders for group in groups for each in group["rules"]}

    def readers(self):
        self.objects = self.seen_by("admin")
        seen = {login: self.seen_by(login) for login in READERS}
        return {key: {login for login in READERS if key in seen[login]} for key in self.objects}

    def add_closed_folder(self):
        """With one object of each kind. A provisioned folder is closed too."""
        uid = self.fresh()
        self.must("POST", "/api/folders", {"uid": uid, "title": uid})
        self.must("POST", "/api/folders", {"uid": f"{uid}f", "title": f"{uid}f", "parentUid": uid})
        self.must("POST", "/api/dashboards/db", {"dashboard": {"uid": f"{uid}d", "title": f"{uid}d"}, "folderUid": uid})
        self.must("POST", "/api/library-elements", {"uid": f"{uid}l", "name": f"{uid}l", "kind": 1, "model": {}, "folderUid": uid})
        self.must("POST", "/api/v1/provisioning/alert-rules", threshold_rule(f"{uid}r", folderUID=uid, isPaused=True))
        grants = [{"teamId": self.team, "permission": 1}, {"userId": self.users["named"], "permission": 2}]
        others = [each["uid"] for each in self.must("GET", "/api/folders") if each["title"] in ("hr", "north", "Alerts")]
        for folder in uid, *others:
            self.must("POST", f"/api/folders/{folder}/permissions", {"items": self.random.sample(grants, self.random.randint(0, 2))})

    def write(self, path, content):
        place = self.node.folder / "provisioning" / path
        place.parent.mkdir(parents=True, exist_ok=True)
        place.write_text(json.dumps(content))

    def reload(self):
        assert self.send("POST", "/api/admin/provisioning/dashboards/reload").status_code != 409

    def edit_file(self, path):
        uid = self.files[path] = path.rsplit("/", 1)[1].removesuffix(".json")
        self.write(f"tree/{path}", {"uid": uid, "title": uid, "description": self.fresh()})

    def edit_rules(self):
        self.rule_count += 1
        rules = [threshold_rule(f"file{number}", isPaused=True) for number in range(self.rule_count)]
        self.write("alerting/rules.yaml", {"groups": [{"name": "all", "folder": "Alerts/Disks", "rules": rules}]})
        self.reload()

    def edit_provisioning(self):
        path, edit = self.random.choice(sorted(self.files)), self.random.choice(["change", "move", "add", "remove", "rules"])
        if edit == "remove":
            (self.node.folder / "provisioning/tree" / path).unlink(missing_ok=True)
        elif edit == "move":
            (self.node.folder / "provisioning/tree" / path).unlink(missing_ok=True)
            self.edit_file(f"{self.random.choice([*DIRECTORIES, self.fresh()])}/{self.files.pop(path)}.json")
        elif edit == "rules":
            self.edit_rules()
        else:
            self.edit_file(path if edit == "change" else f"{self.random.choice(DIRECTORIES)}/{self.fresh()}.json")
        self.reload()
        return f"{edit} {path}"

    def pick(self, kind):
        """In the order of their creation, because the node gives provisioned folders random uids."""
        found = [uid for _, uid in sorted((found.get("id", 0), uid) for (each, uid), found in self.objects.items() if each == kind)]
        return self.random.choice(found) if found else self.fresh()

    def request_for(self, route, deleted):
        """Returns the path, the body and the folder that it names."""
        pattern = route["path"].replace(":resource", self.random.choice(["folders", "dashboards"]))
        kind = next((kind for word, kind in (("library", "library"), ("rule", "rule"), ("/alerting/trash", "rule"),
                                            ("folder", "dash-folder")) if word in pattern.lower()), "dash-db")
        uid, folder = self.pick(kind), self.random.choice(["", "", self.pick("dash-folder")])
        known = self.objects.get((kind, uid), {})
        if re.search("/trash/|/bin/", pattern):
            trashed = sorted((each.get("id", 0), key[1]) for key, each in deleted.items() if key[0] == kind)
            uid = self.random.choice(trashed)[1] if trashed else uid
            known = deleted.get((kind, uid), known)
        user = self.random.choice(sorted(self.users.values()))
        values = {"version": "v0alpha1" if "alerting" in pattern else "v1beta1", "namespace": "default", "userId": user,
                  "teamId": self.team,
                  "orgId": 1, "role": "Viewer", "folder": folder or self.pick("dash-folder"),
                  "id": uid if "access-control" in pattern else self.team if "/teams" in pattern else user if "/users" in pattern
                  else known.get("id", 1)}
        path = re.sub(r"[:*](\w+)", lambda match: str(values.get(match[1], uid)), pattern)
        title = self.fresh()
        rule = threshold_rule(uid, title=title, folderUID=folder, isPaused=True)
        body = {"uid": uid, "title": title, "name": title, "overwrite": True, "version": known.get("version", 1), "kind": 1, "model": {},
                "dashboard": {"uid": self.pick("dash-db"), "title": title}, "folderUid": folder, "parentUid": folder, "rule": rule,
                "userId": user, "role": "Viewer", "permission": "View", "items": [{"teamId": self.team, "permission": 1}]}
        if path.startswith("/apis/"):
            body = {"metadata": {"name": uid, "annotations": {"grafana.app/folder": folder}}, "spec": {"title": title}}
        elif "provisioning/alert-rules" in path:
            body = rule
        return path + "?forceDeleteRules=true", body, folder


@pytest.mark.parametrize("seed", [1, 2])
def test_readers_grow_only_on_a_route_that_declares_it(make_node, seed):
    world = World(make_node(**{"dashboards.missing_file_grace_period": "0s"}).start(), seed)
    routes = [each for each in world.must("GET", "/api/routes") if each["effect"] != "read"
              and not LEFT_OUT.search(each["path"]) and not (each["method"] == "DELETE" and REMOVES_READER.match(each["path"]))]
    routes.sort(key=lambda each: (each["path"], each["method"]))
    steps = routes[seed % 2::2] + 4 * [each for each in routes if OF_CONTENT.search(each["path"])] + 40 * [None]
    world.random.shuffle(steps)
    known, deleted, history, widened = {}, {}, [], 0
    for number, route in enumerate(steps):
        if number % 20 == 0:
            world.add_closed_folder()
            known = world.readers()
        before, is_declared = world.objects, False
        if route:
            path, body, folder = world.request_for(route, deleted)
            status = world.send(route["method"], path, body).status_code
            history.append(f"{route['method']} {path} (folder '{folder}'): {status}")
            if status >= 400:
                continue
            # Naming the top level asks for no new readers.
            is_declared = route.get("mayWidenAccess") and bool(folder or NAMES_READERS.search(path) or ":folder" in route["path"])
        else:
            history.append(world.edit_provisioning())
        after = world.readers()
        gains = {key: readers - known[key] for key, readers in after.items() if key in known and readers - known[key]}
        assert is_declared or not gains, "\n".join([str(gains), *history[-30:]])
        widened += bool(gains)
        deleted = {key: each for key, each in (deleted | before).items() if key not in after}
        is_purged = route and route["method"] == "DELETE" and "/trash" in route["path"]  # its file can only make a new dashboard
        known = after if is_declared or is_purged else known | after  # what is in the trash follows the permissions of its folder
    assert widened, "no request widened access, so the comparison saw nothing"
