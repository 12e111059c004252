"""Sends requests to a node on SQLite, and compares their audit events with what changed in the database."""
import contextlib
import json
import re
import sqlite3
import urllib.parse

import requests
from node import PASSWORD

# By audit kind: the key, the name, and the columns whose change must be recorded. Rules of panels follow their dashboard in the background.
OBJECTS = {
    "alert-rule": "SELECT uid, title, version, folder_uid FROM alert_rule WHERE provenance <> 'dashboard'",
    "api-key": "SELECT id, name FROM api_token",
    "dashboard": "SELECT uid, title, version, folder_uid FROM dashboard",
    "data-source": "SELECT uid, name, version, is_default FROM data_source",
    "folder": "SELECT uid, title, version, parent_uid FROM folder",
    "invitation": "SELECT '', email FROM invitation",
    "library-element": "SELECT uid, name, version FROM library_element",
    "organisation": "SELECT id, name, city FROM org",
    "playlist": "SELECT uid, name, * FROM playlist",
    "public-dashboard": "SELECT d.uid, d.title, p.* FROM public_dashboard p JOIN dashboard d ON d.id = p.dashboard_id",
    "report": "SELECT id, definition ->> 'name', * FROM report",
    "service-account": "SELECT id, name, is_disabled FROM user_account WHERE is_service_account",
    "silence": "SELECT id, comment, * FROM alert_silence",
    "snapshot": "SELECT id, name FROM dashboard_snapshot",
    "team": "SELECT id, name, email, (SELECT group_concat(user_id || permission) FROM team_member WHERE team_id = t.id) FROM team t",
    "user": "SELECT id, login, name, email, password_hash, is_admin, is_disabled,"
            " (SELECT group_concat(org_id || role) FROM org_user WHERE user_id = u.id),"
            " (SELECT group_concat(team_id || permission) FROM team_member WHERE user_id = u.id)"
            " FROM user_account u WHERE NOT is_service_account",
}
ROUTING = "SELECT {} FROM json_each((SELECT config FROM alert_config WHERE org_id = 1 ORDER BY version DESC LIMIT 1), '$.{}') AS o"
OBJECTS |= {
    "contact-point": ROUTING.format("coalesce(i.value ->> 'uid', o.value ->> 'name'), o.value ->> 'name', i.value", "contactPoints")
    + " LEFT JOIN json_each(o.value, '$.integrations') AS i WHERE o.value ->> 'name' <> 'grafana-default-email'",
    "mute-timing": ROUTING.format("value ->> 'name', value ->> 'name', value", "muteTimings"),
    "template": ROUTING.format("value ->> 'name', value ->> 'name', value", "templates"),
}
OPEN_TO_READ_ONLY = re.compile(r"/login|/login/:provider|/logout|/api/login/console(/logout)?"
                               r"|/api/user/(write-window|using/.*|auth-tokens/rotate)")


class AuditedCalls:
    def __init__(self, node):
        self.node, self.called = node, set()
        self.admin, self.read_only = self.sign_in("admin"), self.sign_in("admin")
        assert self.send("DELETE", "/api/user/write-window", by=self.read_only).ok
        self.routes = self.get("/api/routes")
        self.patterns = [re.compile(re.sub(r"\*\w+", ".*", re.sub(r":\w+", "[^/]+", each["path"]))) for each in self.routes]

    def sign_in(self, login):
        return self.send("POST", "/api/login/console", {"user": login, "password": PASSWORD}, by="").json()["token"]

    def send(self, method, path, body=None, by=None, headers=None, **options):
        """`by` is a session's token, or empty for no one. The default is the administrator."""
        token = self.admin if by is None else by
        headers = (headers or {}) | ({"Authorization": f"Bearer {token}"} if token else {})
        return requests.request(method, self.node.url + path, json=body, headers=headers, timeout=60, allow_redirects=False, **options)

    def get(self, path, **params):
        response = self.send("GET", path, params=params)
        assert response.ok, response.text
        return response.json()

    def database(self):
        return contextlib.closing(sqlite3.connect(next((self.node.folder / "data").glob("*.db")), timeout=60, isolation_level=None))

    def objects(self):
        with self.database() as database:
            return {(kind, str(row[0])): row[1:] for kind, sql in OBJECTS.items() for row in database.execute(sql)}

    def route_of(self, method, path):
        """As in the router, fixed segments win over parameters."""
        path = urllib.parse.urlsplit(path).path
        found = [each for each, pattern in zip(self.routes, self.patterns) if each["method"] == method and pattern.fullmatch(path)]
        return min(found, key=lambda each: [{":": 1, "*": 2}.get(part[:1], 0) for part in each["path"].split("/")])

    def observe(self, *request, **options):
        """Returns the response, its events from the oldest, and the rows before and after of each object that changed."""
        before, newest = self.objects(), self.get("/api/audit", limit=1)["events"][0]["id"]
        response = self.send(*request, **options)
        after = self.objects()
        events = [each for each in reversed(self.get("/api/audit", limit=10)["events"]) if each["id"] > newest and "traceId" in each]
        return response, events, {key: (before.get(key), after.get(key)) for key in before | after if before.get(key) != after.get(key)}

    def read(self, *request, **options):
        """A read-only session may send it, and it leaves no trace."""
        response, events, changes = self.observe(*request, by=self.read_only, **options)
        assert response.ok and not events and not changes, (request, response.text, events, changes)
        self.called.add((request[0], self.route_of(*request[:2])["path"]))

    def __call__(self, method, path, body=None, status=None, **options):
        """Sends a write, which must succeed unless it has a `status`, and returns the response's JSON."""
        route, label = self.route_of(method, path), f"{method} {path}"
        assert route["effect"] != "read", label
        self.called.add((method, route["path"]))
        if path.startswith("/apis/"):
            self.read(method, path, body, params={"dryRun": "All"}, **options)
        elif not re.search("/proxy/|/resources", route["path"]):
            refused, _, changes = self.observe(method, path, body, params={"dryRun": "All"}, **options)
            assert refused.status_code in (400, status) and not changes, (label, refused.text)
        if route["who"] != "everybody" and not OPEN_TO_READ_ONLY.fullmatch(route["path"]):
            refused, events, changes = self.observe(method, path, body, **options | {"by": self.read_only})
            assert (refused.status_code, changes) == (403, {}) and "read-only" in refused.text, label
            assert [each["status"] for each in events] == ([403] if "auditKind" in route else []), label

        response, events, changes = self.observe(method, path, body, **options)
        assert response.status_code == status if status else response.ok, (label, response.status_code, response.text)
        assert response.ok or not changes, label
        if "auditKind" in route and (response.ok or route["who"] != "everybody"):
            assert [(each["kind"], each["status"]) for each in events[:1]] == [(route["auditKind"], response.status_code)], label
            assert events[0]["action"] in (label.split("?")[0], f"{method} {route['path']}")
            assert all(("dashboard", each["object"]) in changes for each in events[1:]), label
            self.compare(label, events, changes)
        else:
            assert (events, changes) == ([], {}), label
        return response.json() if response.content and "/json" in response.headers.get("Content-Type", "") else None

    def compare(self, label, events, changes):
        for (kind, _), (before, after) in changes.items():
            name = (after or before)[0]
            found = self.get("/api/audit", query=name, **{"from": events[0]["time"]})["events"]
            assert {each["id"] for each in found} & {each["id"] for each in events}, f"{label} is not found by the {kind} {name}"
        for each in (one for event in events for one in event.get("affected", []) if one["kind"] in OBJECTS):
            if label.startswith("DELETE /api/trash") or each["name"] in ("grafana-default-email", "Of a panel"):
                continue  # OBJECTS leaves these out
            before, after = changes.get((each["kind"], each["object"]), (None, None))
            assert before or after, (label, each)
            has_new_uid = label.startswith("PUT /api/folders/")
            expected = ["deleted"] if not after else ["changed"] if before or has_new_uid else ["created", "restored"]
            assert each["change"] in expected, (label, each)
        assert PASSWORD not in json.dumps(events), label
