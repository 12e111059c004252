"""Calls every route that writes. AuditedCalls compares each event with the database. Add a new route to one of the functions here."""
import re

import pytest
from apiclients.alertscenario import ALERTMANAGER, threshold_rule
from apiclients.alertingresources import SPECS, AlertingResources
from apiclients.auditedcalls import AuditedCalls
from mockservices.httpmock import HttpMock
from sampledata.licences import issue, make_key
from mockservices.mailbox import Mailbox, text_of
from node import PASSWORD
from ports import wait_until
from apiclients.reports import definition

PROVISIONING = "/api/v1/provisioning"
SILENCE = {"matchers": [{"name": "a", "value": "b", "isRegex": False}], "startsAt": "2020-01-01T00:00:00Z",
           "endsAt": "2090-01-01T00:00:00Z",
           "createdBy": "operator", "comment": "Maintenance"}
# What docs/reference/audit-events.md lists. Single sign-on records its own events.
UNRECORDED = re.compile(r"/api/(user/(stars|using|helpflags|auth-tokens/rotate|password/send-reset-email)|query-history|short-urls|live/"
                        r"|alertmanager/grafana/api/v2/alerts|alerting/shadow/:code)|/login/:provider$")


def respond(request):
    """As a receiver that rejects notifications, and as any data source."""
    if (request.method, request.target) == ("POST", "/api/v1/alerts"):
        return 201, ""
    return 400 if "rejects" in request.target else 200, {"silenceID": "1e95daba-f9f3-44e3-b982-85fe2d2c0b71"}


def add_user(call, login):
    return call("POST", "/api/admin/users", {"login": login, "email": f"{login}@example.org", "password": PASSWORD})["id"]


def save(call, uid, folder="", **more):
    body = {"dashboard": {"uid": uid, "title": f"Board {uid}", **more}, "folderUid": folder, "overwrite": True}
    return call("POST", "/api/dashboards/db", body)["id"]


def rule(uid, **more):
    return threshold_rule(uid, **{"title": f"Rule {uid}", "isPaused": True} | more)


def users(call, mailbox):
    user = add_user(call, "clerk")
    one, session = f"/api/admin/users/{user}", call.sign_in("clerk")
    call("PUT", "/api/user", {"login": "clerk", "email": "clerk@example.org", "name": "Own"}, by=session)
    call("PUT", "/api/user/password", {"oldPassword": PASSWORD, "newPassword": PASSWORD + "2"}, by=session)
    call("PUT", f"/api/users/{user}", {"login": "clerk", "email": "clerk@example.org", "name": "Given"})
    call("POST", "/api/user/password/send-reset-email", {"userOrEmail": "clerk"}, by="")
    code = re.search(r"code=(\w+)", text_of(mailbox.wait_for(1, 60)[0]))[1]
    call("POST", "/api/user/password/reset", {"code": code, "newPassword": PASSWORD, "confirmPassword": PASSWORD}, by="")
    call("PUT", f"{one}/password", {"password": PASSWORD})
    session = call.sign_in("clerk")
    call("PUT", "/api/user", {"login": "clerk", "email": "moved@example.org", "name": "Given"}, by=session)
    code = re.search(r"confirm=(\w+)", text_of(mailbox.wait_for(2, 60)[1]))[1]
    call("POST", "/api/user/email/confirm", {"code": code}, by=session)
    call("PUT", f"/api/users/{user}", {"login": "clerk", "email": "clerk@example.org", "name": "Given"})
    call("PUT", f"{one}/permissions", {"isGrafanaAdmin": True})
    call("PUT", f"{one}/quotas/org_user", {"limit": 5})
    for action in ("disable", "enable", "logout"):
        call("POST", f"{one}/{action}")
    call("POST", f"/api/admin/users/{add_user(call, 'starter')}/invite", {})
    for method in ("PATCH", "DELETE", None):
        call("POST", "/api/org/invites", {"loginOrEmail": "invited@example.org", "role": "Viewer"})
        code = call.get("/api/org/invites")[0]["code"]
        if method:
            call(method, f"/api/org/invites/{code}/revoke")
    call("POST", "/api/user/invite/complete", {"inviteCode": code, "username": "newcomer", "password": PASSWORD}, by="")


def sessions(call):
    user, form = add_user(call, "visitor"), {"user": "visitor", "password": PASSWORD}
    session = call("POST", "/api/login/console", form, by="")["token"]
    for path, by in (("/api/user", session), (f"/api/admin/users/{user}", None)):
        call("POST", "/login", form, by="")
        newest = max(each["id"] for each in call.get(f"/api/admin/users/{user}/auth-tokens"))
        call("POST", f"{path}/revoke-auth-token", {"authTokenId": newest}, by=by)
    call("POST", "/api/login/code", by=session)
    call("DELETE", "/api/user/write-window", by=session)
    call("POST", "/api/user/using/1", by=session)
    call("PUT", "/api/user/write-window", {"reason": "INC-7"}, by=session)
    call("POST", "/api/login/console/logout", by=session)
    cookies = call.send("POST", "/login", form, by="").cookies
    for method, path in (("POST", "/api/user/auth-tokens/rotate"), ("GET", "/api/user/auth-tokens/rotate"), ("GET", "/logout")):
        call(method, path, {}, by="", cookies=cookies)


def single_sign_on(call, mock):
    settings = {"enabled": True, "clientId": "id", "clientSecret": PASSWORD, "authUrl": mock.url, "tokenUrl": mock.url, "apiUrl": mock.url}
    call("PUT", "/api/v1/sso-settings/generic_oauth", {"settings": settings})
    call("GET", "/login/generic_oauth", by="")
    user = add_user(call, "namesake")
    for method, action in (("DELETE", ""), ("POST", "/link")):
        with call.database() as database:
            conflict = database.execute("INSERT INTO identity_conflict (method, subject_hash, subject, login, email, user_id, created_at)"
                                        " VALUES ('oauth_generic_oauth', '', 'other', 'namesake', '', ?, unixepoch() * 1000)",
                                        [user]).lastrowid
        call(method, f"/api/admin/sign-in/conflicts/{conflict}{action}")
    call("DELETE", "/api/v1/sso-settings/generic_oauth")


def teams(call):
    first, second = add_user(call, "early-shift"), add_user(call, "late-shift")
    team = "/api/teams/" + str(call("POST", "/api/teams", {"name": "Network"})["teamId"])
    call("PUT", team, {"name": "Storage"})
    call("POST", f"{team}/members", {"userId": first})
    call("PUT", f"{team}/members/{first}", {"permission": 4})
    call("DELETE", f"{team}/members/{first}")
    call("PUT", f"{team}/members", {"members": ["early-shift@example.org", "late-shift@example.org", "clerk@example.org"]})
    for place in ("/ops", "?groupId=ops"):
        call("POST", f"{team}/groups", {"groupId": "ops"})
        call("DELETE", f"{team}/groups{place}")
    for owner in (team, "/api/user", "/api/org"):
        call("PUT", f"{owner}/preferences", {"theme": "dark"})
        call("PATCH", f"{owner}/preferences", {"theme": "light"})
    call("DELETE", f"/api/admin/users/{first}")
    call("DELETE", f"/api/org/users/{second}")
    call("DELETE", team)


def organisations(call):
    number, user = call("POST", "/api/orgs", {"name": "Staging"})["orgId"], add_user(call, "tester")
    org, inside = f"/api/orgs/{number}", {"X-Grafana-Org-Id": str(number)}
    for path, name in ((org, "Testing"), ("/api/org", "Rehearsal")):
        call("PUT", path, {"name": name}, headers=inside)
        call("PUT", f"{path}/address", {"city": name}, headers=inside)
        call("POST", f"{path}/users", {"loginOrEmail": "tester", "role": "Viewer"}, headers=inside)
        call("PATCH", f"{path}/users/{user}", {"role": "Editor"}, headers=inside)
        call("POST", f"/api/users/{user}/using/{number}")
        call("DELETE", f"{path}/users/{user}", headers=inside)
    call("PUT", f"{org}/quotas/dashboard", {"limit": 5})
    call("PUT", "/api/org/access", {"viewersMayQuery": False}, headers=inside)
    for path in ("folders", "teams", "serviceaccounts"):
        call("POST", f"/api/{path}", {"title": "Doomed", "name": f"Doomed {path}"}, headers=inside)
    call("POST", "/api/org/invites", {"loginOrEmail": "doomed@example.org", "role": "Viewer"}, headers=inside)
    call("DELETE", org)


def tokens(call):
    account = "/api/serviceaccounts/" + str(call("POST", "/api/serviceaccounts", {"name": "Deploy"})["id"])
    call("PATCH", account, {"name": "Release"})
    for path in (f"{account}/tokens", "/api/auth/keys"):
        call("DELETE", f"{path}/" + str(call("POST", path, {"name": "nightly", "role": "Viewer"})["id"]))
    call("POST", f"{account}/tokens", {"name": "forgotten"})
    call("DELETE", account)


def offboarding(call):
    user = add_user(call, "leaver")
    call("PATCH", f"/api/org/users/{user}", {"role": "Admin"})
    session, path = call.sign_in("leaver"), f"/api/users/{user}/offboarding"
    for action in ("transfer", "revoke"):
        save(call, action)
        call("POST", f"/api/dashboards/uid/{action}/public-dashboards", {"isEnabled": True}, by=session)
        call("POST", "/api/reports", definition(action, recipients="leaver@example.org,ops@example.org"), by=session)
        call("POST", f"{ALERTMANAGER}/api/v2/silences", SILENCE, by=session)
        for group in call.get(path)["groups"]:
            for item in group["items"]:
                if item["can" + action.title()] and not item["isCreatorUnknown"]:
                    call("POST", f"{path}/{action}", {"kind": group["kind"], "id": item["id"], "toUserId": 1, "confirmWiderAccess": True})


def sources(call, mock):
    def add(uid, kind, **more):
        return call("POST", "/api/datasources",
                    {"uid": uid, "name": f"Source-{uid}", "type": kind, "access": "proxy", "url": mock.url, **more})["id"]

    add("prom", "prometheus", isDefault=True)
    add("api", "yesoreyeram-infinity-datasource")
    query = {"refId": "A", "datasource": {"uid": "api"}, "type": "csv", "url_options": {"method": "POST"}}
    rule = {"condition": "A", "data": [{"refId": "A", "datasourceUid": "api", "relativeTimeRange": {"from": 60}, "model": query}]}
    condition = {"query": {"params": ["A", "5m", "now"]}, "reducer": {"type": "avg"}, "evaluator": {"type": "gt", "params": [1]}}
    panel = {"id": 1, "datasource": {"uid": "api"}, "targets": [query], "alert": {"name": "a", "conditions": [condition]}}
    for path, body in {"ds/query": {"queries": [query]}, "v1/eval": rule, "v1/rule/test/grafana": {"grafana_condition": rule},
                       "alerting/preview": {"rule": rule}, "panels/preview": {"dashboard": {"panels": [panel]}},
                       "alerts/test": {"dashboard": {"panels": [panel]}, "panelId": 1}}.items():
        call("POST", f"/api/{path}", body)
    call.read("POST", "/api/datasources/uid/api/span-links",
              {"traceId": "ab", "spanId": "03", "name": "x", "service": "shop", "start": 1, "duration": 1, "tags": {}})
    for place in ("uid/short", "name/Source-short", None):
        number = add("short", "loki", isDefault=True)
        call("DELETE", f"/api/datasources/{place or number}")
    for place in (add("logs", "grafana-opensearch-datasource", jsonData={"allowWrites": True}), "uid/logs"):
        call("PUT", f"/api/datasources/{place}", call.get("/api/datasources/uid/logs"))
        for root in (f"/api/datasources/proxy/{place}", f"/api/datasources/{place}/resources"):
            call.read("POST", f"{root}/logs/_search", {})
            call.read("GET", root)
            call("GET", f"{root}/ingester/shutdown")
            for method in ("POST", "PUT", "PATCH", "DELETE"):
                call(method, root, {})
                call(method, f"{root}/logs/_doc/_search", {})
    links = "/api/datasources/uid/logs/correlations"
    link = call("POST", links, {"targetUID": "prom", "config": {"type": "query", "field": "a", "target": {}}})["result"]["uid"]
    call("PATCH", f"{links}/{link}", {"label": "Metrics"})
    call("DELETE", f"{links}/{link}")
    add("mimir", "alertmanager", jsonData={"implementation": "mimir"})
    for method, path, body in (("POST", "api/v2/alerts", []), ("POST", "api/v2/silences", SILENCE), ("DELETE", "api/v2/silence/a", None),
                               ("POST", "config/api/v1/alerts",
                                {"alertmanager_config": {"route": {"receiver": "a"}, "receivers": [{"name": "a"}]}}),
                               ("DELETE", "config/api/v1/alerts", None)):
        call(method, f"/api/alertmanager/mimir/{path}", body)


def dashboards(call):
    call("POST", "/api/folders", {"uid": "ops", "title": "Operations"})
    number, team = save(call, "main"), call("POST", "/api/teams", {"name": "Readers"})["teamId"]
    for place in ("uid/main", f"id/{number}"):
        call("POST", "/api/dashboards/import", {"dashboard": {"uid": "main", "title": "Imported"}, "overwrite": True})
        call("POST", f"/api/dashboards/{place}/restore", {"version": 1})
    for place in ("dashboards/uid/main", f"dashboards/id/{number}", "folders/ops"):
        call("POST", f"/api/{place}/permissions", {"items": [{"role": "Viewer", "permission": 1}]})
    for grantee in ("", "/users/1", f"/teams/{team}", "/builtInRoles/Editor"):
        call("POST", f"/api/access-control/dashboards/main{grantee}", {"permission": "Edit", "permissions": []})
    call("PUT", "/api/dashboards/uid/main/datasources", {"choices": []})
    call("POST", "/api/preferences/set-home-dash", {"homeDashboardUID": "main"})
    for place in ("uid/main", number):
        call("POST", f"/api/user/stars/dashboard/{place}")
        call("DELETE", f"/api/user/stars/dashboard/{place}")
    copies = [{"uid": uid, "title": uid.title(), "folderUid": "copies", "permissions": [], "dashboard": {}} for uid in ("east", "west")]
    content = {"folders": [{"uid": "copies", "title": "Copied", "permissions": []}], "dashboards": copies}
    call.read("POST", "/api/content/import/preview", content)
    call("POST", "/api/content/import", content)


def trash(call):
    folder = call("POST", "/api/folders", {"uid": "outer", "title": "Outer"})["id"]
    call("POST", "/api/folders", {"uid": "first", "title": "Inner"})
    call("POST", "/api/folders/first/move", {"parentUid": "outer"})
    call("POST", f"{PROVISIONING}/alert-rules", rule("nested", folderUID="first"), headers={"X-Disable-Provenance": "true"})
    call("POST", "/api/library-elements", {"name": "Shared panel", "kind": 1, "model": {}, "folderUid": "first"})
    save(call, "nested", "first")
    call("PUT", "/api/folders/first", {"uid": "second", "title": "Deeper", "overwrite": True})
    call("DELETE", "/api/folders/outer", status=400)
    for path, item in (("/api/dashboards/uid/single", f"dashboards/{save(call, 'single')}"),
                       ("/api/folders/outer?forceDeleteRules=true", f"folders/{folder}")):
        call("DELETE", path)
        call("POST", f"/api/trash/{item}/restore", {})
        call("DELETE", path)
        call("DELETE", f"/api/trash/{item}")


def resources(call):
    for kind, version in (("dashboard", "v1beta1"), ("folder", "v1beta1"), ("playlist", "v0alpha1")):
        path = f"/apis/{kind}.grafana.app/{version}/namespaces/default/{kind}s"
        more = {"interval": "5m", "items": []} if kind == "playlist" else {}
        call("POST", path, {"metadata": {"name": "applied"}, "spec": {"title": "Posted", **more}})
        call("PUT", f"{path}/applied", {"metadata": {"name": "applied"}, "spec": {"title": "Replaced", **more}})
        call("PATCH", f"{path}/applied", {"spec": {"title": "Patched"}}, headers={"Content-Type": "application/merge-patch+json"})
        call.read("DELETE", f"{path}/applied", {"dryRun": ["All"]})
        call("DELETE", f"{path}/applied")


def small_objects(call):
    for path, key, methods, body, change in (
            ("/api/annotations", "id", "PUT PATCH", {"text": "Deployed", "time": 1}, {"text": "Reverted"}),
            ("/api/library-elements", "uid", "PATCH", {"name": "Load", "kind": 1, "model": {}}, {"name": "Heat", "version": 1}),
            ("/api/playlists", "uid", "PUT", {"name": "Wall", "interval": "5m", "items": []}, {"name": "Lobby"}),
            ("/api/dashboards/uid/main/public-dashboards", "uid", "PUT PATCH", {"isEnabled": True}, {"isEnabled": False}),
            ("/api/query-history", "uid", "PATCH", {"datasourceUid": "prom", "queries": [{}]}, {"comment": "Useful"}),
            ("/api/reports", "id", "PUT PATCH", definition("main"), {"name": "Weekly", "state": "paused"})):
        created = call("POST", path, body)
        for method in [*methods.split(), "DELETE"]:
            call(method, f"{path}/{created.get('result', created)[key]}", body | change)
    call("POST", "/api/annotations/mass-delete",
         {"annotationId": call("POST", "/api/annotations/graphite", {"what": "Restart", "tags": []})["id"]})
    call("DELETE", "/api/snapshots/" + call("POST", "/api/snapshots", {"name": "Outage", "dashboard": {"title": "Shot"}})["key"])
    call("GET", "/api/snapshots-delete/" + call("POST", "/api/dashboards/uid/main/snapshots", {"name": "Recovery"})["deleteKey"])
    query = call("POST", "/api/query-history", {"datasourceUid": "prom", "queries": [{}]})["result"]["uid"]
    call("POST", f"/api/query-history/star/{query}")
    call("DELETE", f"/api/query-history/star/{query}")
    call("POST", "/api/query-history/migrate", {"queries": []})
    call("POST", "/api/short-urls", {"path": "d/main"})
    call("PUT", "/api/user/helpflags/1")
    call("GET", "/api/user/helpflags/clear")
    call("POST", "/api/live/publish", {"channel": "grafana/broadcast/news", "data": {}})
    call("POST", "/api/live/push/sensors", data="heat value=1")


def rules(call):
    one, ruler = "/api/alerting/rules/edited", "/api/ruler/grafana/api/v1/rules/ops"
    call("POST", "/api/alerting/rules", {"rule": rule("edited")})
    call("PUT", one, {"rule": rule("edited", title="Renamed"), "version": 1})
    call("POST", f"{one}/restore", {"version": 1})
    bulk = {"uids": ["edited"], "setLabels": {"team": "a"}}
    call.read("POST", "/api/alerting/bulk-edit", bulk | {"dryRun": True})
    call("POST", "/api/alerting/bulk-edit", bulk)
    for method, action in (("POST", "/restore"), ("DELETE", "")):
        call("DELETE", one)
        call(method, f"/api/alerting/trash/edited{action}", {})
    for uids in (["kept", "dropped"], ["kept", "added"]):
        call("PUT", f"{PROVISIONING}/folder/ops/rule-groups/all", {"interval": 60, "rules": [rule(uid) for uid in uids]})
    call("PUT", f"{PROVISIONING}/alert-rules/kept", rule("kept", title="Still there"))
    call("DELETE", f"{PROVISIONING}/alert-rules/kept")
    call("DELETE", f"{PROVISIONING}/folder/ops/rule-groups/all")
    for place in ("/daily", ""):
        call("POST", ruler, {"name": "daily", "interval": "1h", "rules": [{"grafana_alert": rule("", title="Backup missing")}]})
        call("DELETE", ruler + place)
    group = {"name": "hosts", "rules": [{"alert": "Down", "expr": "up == 0"}]}
    call("POST", "/api/datasources",
         {"name": "Converted", "uid": "converted", "type": "prometheus", "url": "http://127.0.0.1:1", "access": "proxy"})
    headers = {"X-Grafana-Alerting-Datasource-UID": "converted", "X-Grafana-Alerting-Alert-Rules-Paused": "true"}
    for converter in "/api/convert/prometheus/config/v1/rules", "/api/convert/api/prom/rules":
        call("POST", converter, {"Posted": [group]}, headers=headers)
        call("DELETE", converter + "/Posted/hosts")
        call("POST", converter + "/Posted", group, headers=headers)
        call("DELETE", converter + "/Posted")


def alerting_resources(call):
    call("POST", "/api/folders", {"uid": "resources", "title": "Alerting resources"})
    for kind, (_, change) in SPECS.items():
        client = AlertingResources(None, kind)
        draft = client.draft(kind.lower(), {"grafana.app/folder": "resources"}, **{"paused": True} if client.is_rule else {})
        one = f"{client.path}/{draft['metadata']['name']}"
        call("POST", client.path, draft)
        call("PATCH", one, {"spec": change}, headers={"Content-Type": "application/merge-patch+json"})
        call("PUT", one, draft)
        call("DELETE", one)


def panel_alerts(call):
    condition = {"query": {"params": ["A", "5m", "now"]}, "reducer": {"type": "last"}, "evaluator": {"type": "gt", "params": [5]}}
    save(call, "alerting", "ops", panels=[{"id": 1, "type": "graph", "datasource": "Source-prom", "targets": [{"refId": "A", "expr": "up"}],
                                           "alert": {"name": "Of a panel", "frequency": "1h", "conditions": [condition]}}])
    wait_until(lambda: call.get("/api/alerts"), 60, "the panel has a rule")
    call("POST", f"/api/alerts/{call.get('/api/alerts')[0]['id']}/pause", {"paused": True})
    call("POST", "/api/admin/pause-all-alerts", {"paused": True})
    call("POST", "/api/alerting/legacy/import", {"dashboardUid": "alerting"})


def routing(call, mock):
    hook = {"uid": "hook", "name": "Pager", "type": "webhook", "settings": {"url": mock.url}}
    for place in ("uid/hook", None):
        number = call("POST", "/api/alert-notifications", hook)["id"]
        call("PUT", f"/api/alert-notifications/{place or number}", hook | {"name": "Chat"})
        call("DELETE", f"/api/alert-notifications/{place or number}")
    call("POST", f"{PROVISIONING}/contact-points", hook)
    call("PUT", f"{PROVISIONING}/contact-points/hook", hook | {"disableResolveMessage": True})
    call.read("POST", "/api/alerting/integrations/hook/test")
    call("POST", f"{PROVISIONING}/mute-timings", {"name": "Weekend", "time_intervals": []})
    call("PUT", f"{PROVISIONING}/mute-timings/Weekend", {"name": "Weekend", "time_intervals": [{"weekdays": ["sunday"]}]})
    call("PUT", f"{PROVISIONING}/templates/Footer", {"template": "text"})
    call("PUT", f"{PROVISIONING}/policies", {"receiver": "Pager"})
    for path in ("policies", "contact-points/hook", "mute-timings/Weekend", "templates/Footer"):
        call("DELETE", f"{PROVISIONING}/{path}")
    config = {"route": {"receiver": "Pager", "group_by": ["alertname"], "group_wait": "0s"},
              "receivers": [{"name": "Pager", "grafana_managed_receiver_configs": [hook | {"settings": {"url": mock.url + "/rejects"}}]}]}
    call("POST", f"{ALERTMANAGER}/config/api/v1/alerts",
         {"alertmanager_config": config, "template_files": {"Header": '{{ define "a" }}{{ end }}'}})
    version = call.get(f"{ALERTMANAGER}/config/history")[0]["id"]
    for action in ("activate", "_activate"):
        call("DELETE", f"{ALERTMANAGER}/config/api/v1/alerts")
        call("POST", f"{ALERTMANAGER}/config/history/{version}/{action}")
    call("POST", "/api/v1/ngalert/admin_config", {"alertmanagersChoice": "internal"})
    call("DELETE", "/api/v1/ngalert/admin_config")
    call("DELETE", f"{ALERTMANAGER}/api/v2/silence/" + call("POST", f"{ALERTMANAGER}/api/v2/silences", SILENCE)["silenceID"])


def notifications(call):
    path = "/api/alerting/notifications"
    call("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": name}} for name in ("first", "second")])
    wait_until(lambda: len(call.get(path, state="failed")["notifications"]) >= 2, 60, "the receiver rejects both")
    for action, failed in zip(("dismiss", "retry"), call.get(path, state="failed")["notifications"]):
        call("POST", f"{path}/{failed['nkey']}/{action}")
    call("POST", f"{path}/dismiss", {"until": 4_000_000_000_000})


def imports(call):
    for path, name in (("/api/alerting/import", "Imported"), ("/api/alerting/shadow", "Shadowed")):
        files = {"rules": f"groups: [{{name: {name}, rules: [{{alert: {name}Disk, expr: up}}]}}]",
                 "routes": f"{{route: {{receiver: {name}Team}}, receivers: [{{name: {name}Team}}]}}"}
        body = {"datasourceUid": "prom", "files": [{"name": f"{name}-{file}.yml", "content": text} for file, text in files.items()]}
        call.read("POST", path, body | {"dryRun": True})
        started = call("POST", path, body)
    call("POST", f"{path}/{started['token']}/api/v2/alerts", [], by="")
    call("POST", f"{path}/{started['token']}/notifications", {"receiver": "ShadowedTeam", "status": "firing", "alerts": []}, by="")
    call("POST", f"{path}/promote")
    call("POST", f"{path}/revert")
    call("DELETE", path)


def operations(call):
    node = call.get("/api/cluster")["nodes"][0]["id"]
    for kind in ("alerting", "dashboards", "datasources", "notifications", "plugins"):
        call("POST", f"/api/admin/provisioning/{kind}/reload")
    call("POST", "/api/cluster/jobs/audit-log/run")
    call("PUT", "/api/cluster/expected-nodes", {"count": 1})
    call("PUT", "/api/cluster/contact-point", {"name": ""})
    call("PUT", "/api/cluster/checks/backup/handled", {"note": "pgBackRest"})
    call("DELETE", "/api/cluster/checks/backup/handled")
    call("POST", f"/api/cluster/nodes/{node}/drain")
    call("POST", f"/api/cluster/nodes/{node}/resume")


def refusals(call):
    """These never succeed, or need another server or a rare state, which the tests of their features provide."""
    for method, path, body, status in (
            ("POST", "/api/reports/settings", {}, 501), ("POST", "/api/reports/test-email", {}, 501),
            ("POST", "/api/reports/email", {"id": "9999", "useEmailsFromReport": True}, 404),
            ("POST", "/api/admin/ldap/reload", None, 400), ("POST", "/api/admin/ldap/sync/1", None, 400),
            ("POST", "/login/generic_oauth/backchannel-logout", None, 400),
            ("POST", "/api/admin/database/migration", {"url": "none"}, 400), ("DELETE", "/api/admin/database/migration", None, 404),
            ("POST", "/api/cluster/nodes/none/retire", None, 404), ("POST", "/api/cluster/restart", None, 409),
            ("POST", "/api/cluster/nodes/none/restart", None, 404), ("POST", "/api/cluster/tasks/99/confirm", {"sha256": "0"}, 404),
            ("POST", "/api/cluster/tasks/99/cancel", None, 404), ("POST", "/api/admin/database/backup", None, 403),
            ("POST", "/api/cluster/nodes/none/queries/1/cancel", None, 404), ("DELETE", "/api/cluster/refusals/none", None, 404),
            ("POST", "/api/alerting/acknowledge", {"ruleUid": "none", "fingerprint": "0"}, 404),
            ("POST", "/api/alerting/notifications/none/resolve", {"as": "sent"}, 404)):
        call(method, path, body, status)


@pytest.mark.only_on("sqlite")
def test_the_event_of_every_write_route_agrees_with_the_database(make_node, tmp_path):
    settings = {"enterprise.license_public_keys": make_key(tmp_path / "key"), "quota.enabled": "true", "quota.org_user": "-1"}
    with Mailbox() as mailbox, HttpMock(respond) as mock:
        call = AuditedCalls(make_node(**mailbox.settings(), **settings, **{"database.migration_api_enabled": "true"}).start())
        instance = call.get("/api/licensing/token")["instance"]
        call("POST", "/api/licensing/token", {"token": issue(instance, key=tmp_path / "key")})
        users(call, mailbox)
        alerting_resources(call)
        for part in (single_sign_on, sources, routing):
            part(call, mock)
        for part in (notifications, sessions, teams, organisations, tokens, dashboards, trash, resources, small_objects, offboarding, rules,
                     panel_alerts, imports, refusals, operations):
            part(call)
        call("DELETE", "/api/licensing/token", {"instance": instance})

    writes = [each for each in call.routes if each["effect"] != "read"]
    assert [each for each in writes if (each["method"], each["path"]) not in call.called] == []
    assert [each for each in writes if bool(UNRECORDED.match(each["path"])) == ("auditKind" in each)] == []
    assert [each for each in call.routes if each["effect"] == "read" and each["method"] not in ("GET", "POST")
            and each["path"] != "/apis/*rest"] == []
