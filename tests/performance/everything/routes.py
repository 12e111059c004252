"""A case for each route of the router, or the reason why it has none."""
import itertools
import json
import re

import test_audit_routes as writes
from apiclients.alertscenario import ALERTMANAGER, PROVISIONING
from installation import SOURCE, dashboard, rule

RANGE = {"from": "now-1h", "to": "now"}
# By regular expression for "METHOD path".
REASONS = {
    r"GET /api/live/(ws|push/.*|info/.*)": "live channels; see measure_live.py",
    r"GET /(public/)?\*path": "the files of the browser UI, which each page loads",
    r"\w+ /apis/\*rest|GET /api/reports/settings": "it only refuses",
    r".*(/test|/health|/connectivity|/tests/:code|/traces/:id|/datasources/uid/:uid/options)|GET /api/(gnet/|alertmanager/:uid/).*":
        "another server does the work",
    r".* /api/(v1/sso-settings/:provider|admin/ldap.*|admin/sign-in/conflicts/:id.*)|GET /login/:provider": "it needs an identity provider",
    r".*(/check-code|/invite/:code|/render/alerts/:code)": "it needs a code from a message, and reads one row by it",
    r"(POST|DELETE) /api/licensing/token.*|GET /api/v1/ngalert/admin_config": "there is only one at any scale",
    r"GET /api/(alerts/.*|alert-notifications/:id|convert/.*/:namespace.*|.*/:correlation)|GET /apis/.*/(recording|inhibition)rules/:name":
        "the installation has no such object; the writes of one are measured",
}
# Cases that work on all objects of some kind, although their response does not grow.
WHOLE = {
    r".*/(quotas|admin/stats|org/onboarding|annotations/tags|orgs/:orgId/usage)\b.*": "it counts them",
    r".*/(alerting/as-of|alerting/backtest|provisioning/plan)\b.*|command plan-provisioning": "it routes every alert",
    r"GET .*/(convert/.*/rules|recordingrules|prometheus/grafana/api/v1/alerts)\b.*": "it lists all rules of a kind that is absent here",
    r"POST /api/content/move/preview": "it compares the access of every user",
    r"GET /api/users/:id/usage": "it searches every organisation",
}


def candidates(site):
    """For each parameter of a path, the values among which one names an object."""
    names = ["one", "metrics", "o0", "t0", "d0", "Metrics", "job", "Main Org.", "dDA", "user-defined", site.link["uid"]]
    return {"uid": names, "name": names, "id": ["1", "one", site.account, site.silence, site.node_id, "prometheus"], "folder": ["one"],
            "folderUid": ["one"], "group": ["one", "folder.grafana.app"], "namespace": ["default"], "nkey": [site.notification],
            "version": ["1", "v1beta1", "v0alpha1"], "code": [site.snapshot, site.link["accessToken"]], "provider": ["generic_oauth"],
            "resource": ["dashboards"], "rest": ["api/v1/labels"], "userId": [site.viewer]}


def query_of(path):
    queries = {"/users/lookup": "loginOrEmail=viewer", "/explain": "rule=r1", "/as-of": "at=now", "/d-solo": "panelId=1",
               "/d-solo/:slug": "panelId=1", "/cluster/metrics": "names=md_db_statements_total"}
    return next(("?" + query for end, query in queries.items() if path.replace("/:uid", "").endswith(end)), "")


def read_each_route(meter, site):
    """As an administrator, and as a Viewer where that is allowed."""
    values, viewer = candidates(site), meter.sign_in("viewer")
    for route in meter.routes:
        if (route["method"], route["effect"]) != ("GET", "read") or reason_for(route):
            continue
        parts = [values.get(part[1:], ["1"]) if part[:1] in (":", "*") else [part] for part in route["path"].split("/")]
        paths = ("/".join(map(str, each)) + query_of(route["path"]) for each in itertools.product(*parts))
        if path := next((each for each in paths if meter.route_of("GET", each) == route and meter.send("GET", each).ok), None):
            meter.read("GET", path)
            if route["who"] != "everybody" and meter.send("GET", path, by=viewer).ok:
                meter.read_by_viewer[path] = meter.read("GET", path, by=viewer, label=" as a Viewer").milliseconds


def read_with_parameters(meter, site):
    for path in ("/api/search?query=checkout&limit=50", "/api/annotations?dashboardUID=d1", "/api/annotations?tags=deploy",
                 "/api/alerting/rules?query=r1&limit=20", "/api/prometheus/grafana/api/v1/rules?group_limit=1", "/api/audit?query=Big",
                 "/api/alerting/history?rule=r1&from=now-30d", f'{ALERTMANAGER}/api/v2/alerts?filter=instance="host-7.example.org"',
                 "/api/content/export?folderUid=big", "/api/users/search?query=person00007"):
        meter.read("GET", path, label="?" + path.partition("?")[2])
    draft = dashboard("draft", "Draft")
    for path, body in {
        "/api/dashboards/uid/one/view": RANGE, f"/api/snapshots/{site.snapshot}/view": {},
        f"/api/public/dashboards/{site.link['accessToken']}/view": {},
        f"/api/public/dashboards/{site.link['accessToken']}/panels/1/query": {},
        "/api/panels/preview": RANGE | {"dashboard": draft},
        "/api/ds/query": RANGE | {"queries": [{"refId": "A", "datasource": SOURCE, "expr": "up"}]},
        "/api/dashboards/convert": {"dashboard": draft, "to": "v2"}, "/api/dashboards/validate": {"dashboard": json.dumps(draft)},
        "/api/dashboards/trim": {"dashboard": draft}, "/api/dashboards/missing-datasources": {"dashboard": draft},
        "/api/content/move/preview": {"folderUid": "big", "dashboards": ["one"]},
        "/api/admin/provisioning/plan": {"directories": [{"files": {}}]},
        "/api/alerting/routes": {"labels": {"team": "t1"}}, "/api/alerting/backtest": {"from": "now-1h", "rule": rule("draft", "one")},
        f"{ALERTMANAGER}/config/api/v1/templates/test": {"name": "draft", "template": "{{ .Status }}"},
        "/api/dashboards/calculate-diff": dict.fromkeys(("base", "new"), {"dashboardId": 1, "version": 1}),
    }.items():
        meter.read("POST", path, body)


def write_whole_collections(meter, site):
    people = [f"person{n:05}" for n in range(site.count["users"] // 4)]
    meter("PUT", "/api/teams/2/members", {"members": people}, name="replace the members of a large team")
    uids = [f"r{n}" for n in range(site.count["rules"] // 5)]
    meter("POST", "/api/alerting/bulk-edit", {"uids": uids, "setLabels": {"team": "b"}}, name="edit many rules")
    group = {"interval": 60, "rules": [rule(f"bulk-{uid}", "f1") for uid in uids]}
    meter("PUT", f"{PROVISIONING}/folder/f1/rule-groups/bulk", group, name="create a large rule group")
    meter("DELETE", f"{PROVISIONING}/folder/f1/rule-groups/bulk", name="delete a large rule group")
    groups = [{"name": f"g{n}", "rules": [{"alert": f"A{n}x{m}", "expr": "up == 0"} for m in range(25)]} for n in range(len(uids) // 25)]
    files = [{"name": "rules.yml", "content": json.dumps({"groups": groups})}]
    meter("POST", "/api/alerting/import", {"datasourceUid": "metrics", "files": files, "dryRun": True}, name="preview an import of rules")
    exported = meter.get("/api/content/export", folderUid="big")
    meter("POST", "/api/content/import/preview", exported, name="preview the import of a large folder")
    meter("POST", "/api/folders/big/move", {"parentUid": "f1"}, name="move a large folder")
    for method, action, name in (("POST", "/restore", "restore a large folder"), ("DELETE", "", "purge a large folder")):
        meter("DELETE", "/api/folders/big?forceDeleteRules=true", name="delete a large folder")
        meter.read("GET", f"/api/trash/folders/{site.big}")
        meter.read("GET", "/api/trash", label=" with a large folder")
        meter(method, f"/api/trash/folders/{site.big}{action}", {}, name=name)
    meter("POST", "/api/content/import", exported, name="import a large folder")
    meter("DELETE", "/api/dashboards/uid/one")
    meter.read("GET", "/api/trash/dashboards/1")


def write_single_objects(meter, mock, mailbox):
    """Returns the failures. Alerting's writes come last, because their regrouping would count towards other requests."""
    helpers, failures = {writes.users: [mailbox], writes.sources: [mock], writes.routing: [mock]}, []
    for part in (writes.users, writes.sources, writes.sessions, writes.teams, writes.organisations, writes.tokens, writes.dashboards,
                 writes.trash, writes.resources, writes.small_objects, writes.offboarding, writes.rules, writes.panel_alerts,
                 writes.alerting_resources, writes.refusals, writes.routing, writes.notifications, writes.imports, writes.operations):
        try:
            part(meter, *helpers.get(part, []))
        except AssertionError as failure:
            failures.append(f"the writes of {part.__name__}, after {failure}")
    return failures


def reason_for(route):
    return next((reason for pattern, reason in REASONS.items() if re.fullmatch(pattern, f"{route['method']} {route['path']}")), None)


def routes_without_a_case(meter):
    return [f"{each['method']} {each['path']}" for each in meter.routes
            if (each["method"], each["path"]) not in meter.called and not reason_for(each)]
