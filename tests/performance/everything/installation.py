"""Fills a node from a seed. At scale 1, it is a usual large installation."""
import random
import time

from apiclients.alertscenario import ALERTMANAGER, PROVISIONING, threshold_rule
from apiclients.reports import definition
from node import PASSWORD
from ports import wait_until
from sampledata.bulkrows import user_rows

SIZES = {"users": 2_000, "teams": 200, "folders": 100, "dashboards": 300, "rules": 500, "alerts": 1_000, "silences": 100, "policies": 50,
         "annotations": 20_000, "changes": 15_000, "others": 20}
SOURCE = {"type": "prometheus", "uid": "metrics"}
FOREVER = {"startsAt": "2020-01-01T00:00:00Z", "endsAt": "2090-01-01T00:00:00Z"}
WORDS = "checkout payments search login storage queue gateway billing".split()


def dashboard(uid, title, tags=()):
    panels = [{"id": n + 1, "type": "timeseries", "title": f"Panel {n}", "datasource": SOURCE, "gridPos": {"y": 8 * n, "w": 24, "h": 8},
               "targets": [{"refId": "A", "expr": f'rate(requests_total{{job="$job", code="{n}"}}[5m])'}]} for n in range(12)]
    return {"uid": uid, "title": title, "tags": tags, "schemaVersion": 39, "panels": panels,
            "templating": {"list": [{"name": "job", "type": "custom", "query": ",".join(WORDS)}]}}


def rule(uid, folder):
    return threshold_rule(uid, "metrics", folderUID=folder, isPaused=True, labels={"team": "a"})


def inserts(table, rows):
    return "".join(f"INSERT INTO {table} VALUES {','.join(rows[first:first + 5000])};" for first in range(0, len(rows), 5000))


class Installation:
    """The folder `big` holds a third of the dashboards and folders. The objects that single requests name do not grow with the scale."""

    def __init__(self, meter, run_sql, mock, scale, seed):
        self.meter, self.run_sql, self.mock, self.random = meter, run_sql, mock, random.Random(seed)
        self.count = {name: size * scale for name, size in SIZES.items()}

    def write(self, method, path, body):
        response = self.meter.send(method, path, body, headers={"X-Disable-Provenance": "true"})
        assert response.ok, (path, response.text)
        return response.json() if response.content else None

    def fill(self):
        self.node_id = self.meter.get("/api/cluster")["nodes"][0]["id"]
        self.run_sql(user_rows(self.count["users"], self.count["teams"]))
        self.viewer = self.write("POST", "/api/admin/users", {"login": "viewer", "password": PASSWORD})["id"]
        self.write("POST", "/api/teams/1/members", {"userId": self.viewer})
        for add in (self.add_content, self.add_others, self.add_rules, self.add_routing, self.add_history):
            add()
        return self

    def add_content(self):
        self.write("POST", "/api/datasources", SOURCE | {"name": "Metrics", "access": "proxy", "url": self.mock.url})
        self.big = self.write("POST", "/api/folders", {"uid": "big", "title": "Big"})["id"]
        self.write("POST", "/api/folders", {"uid": "one", "title": "One"})
        self.write("POST", "/api/dashboards/db", {"dashboard": dashboard("one", "One"), "folderUid": "one"})
        self.folders = [f"f{n}" for n in range(self.count["folders"])]
        for n, uid in enumerate(self.folders):
            self.write("POST", "/api/folders", {"uid": uid, "title": f"Folder {n}", "parentUid": "" if n % 3 else "big"})
            if n % 4 == 0:
                self.write("POST", f"/api/folders/{uid}/permissions", {"items": [{"teamId": n % self.count["teams"] + 1, "permission": 2}]})
        for n in range(self.count["dashboards"]):
            model = dashboard(f"d{n}", f"{self.random.choice(WORDS)} {n}", self.random.sample(WORDS, 2))
            self.write("POST", "/api/dashboards/db", {"dashboard": model, "folderUid": self.random.choice(self.folders)})

    def add_others(self):
        for n in range(self.count["others"]):
            name, folder = f"o{n}", self.random.choice(self.folders[1::3])
            self.write("POST", "/api/library-elements", {"uid": name, "name": name, "kind": 1, "folderUid": folder, "model": {}})
            self.write("POST", "/api/playlists", {"uid": name, "name": name, "interval": "5m",
                                                  "items": [{"type": "dashboard_by_uid", "value": "one"}]})
            self.write("POST", "/api/datasources", {"uid": name, "name": name, "type": "loki", "access": "proxy", "url": self.mock.url})
            self.write("POST", "/api/query-history", {"datasourceUid": "metrics", "queries": [{"expr": name}]})
            self.write("POST", f"/api/user/stars/dashboard/uid/d{n}", None)
            self.write("POST", "/api/reports", definition("one", name=name))
            self.write("POST", "/api/orgs", {"name": name})
            self.account = self.write("POST", "/api/serviceaccounts", {"name": name})["id"]
            self.snapshot = self.write("POST", "/api/snapshots", {"name": name, "dashboard": dashboard(name, name)})["key"]
            self.link = self.write("POST", f"/api/dashboards/uid/d{n}/public-dashboards", {"isEnabled": True, "annotationsEnabled": True})

    def add_rules(self):
        self.write("PUT", f"{PROVISIONING}/folder/one/rule-groups/one", {"interval": 60, "rules": [rule("one", "one")]})
        for group in range(self.count["rules"] // 25):
            folder = self.random.choice(self.folders)
            self.write("PUT", f"{PROVISIONING}/folder/{folder}/rule-groups/g{group}",
                       {"interval": 60, "rules": [rule(f"r{n}", folder) for n in range(25 * group, 25 * group + 25)]})

    def add_routing(self):
        teams = [f"t{n}" for n in range(self.count["policies"])]
        hook = {"type": "webhook", "settings": {"url": self.mock.url}}
        self.write("POST", f"{ALERTMANAGER}/config/api/v1/alerts", {"template_files": {"t0": "text"}, "alertmanager_config": {
            "route": {"receiver": "t0", "group_by": ["alertname"], "group_wait": "0s", "group_interval": "5h",
                      "routes": [{"receiver": team, "object_matchers": [["team", "=", team]]} for team in teams]},
            "mute_time_intervals": [{"name": "t0", "time_intervals": []}],
            "receivers": [{"name": name, "grafana_managed_receiver_configs": [hook | {"uid": name, "name": name}]}
                          for name in (*teams, "grafana-default-email")]}})
        for n in range(self.count["silences"]):
            matcher = {"name": "instance", "value": f"(db|host)-{7 * n + 1}\\..*", "isRegex": True}
            self.silence = self.write("POST", f"{ALERTMANAGER}/api/v2/silences",
                                      FOREVER | {"matchers": [matcher], "createdBy": "operator", "comment": "Maintenance"})["silenceID"]
        alerts = [FOREVER | {"labels": {"alertname": "Down", "team": teams[n % len(teams)], "instance": f"host-{n}.example.org"}}
                  for n in range(self.count["alerts"])]
        self.meter("POST", f"{ALERTMANAGER}/api/v2/alerts", alerts, name="post all alerts")
        wait_until(lambda: len(self.mock.requests) >= len(teams), 120, "each team is notified", 1)
        self.notification = self.meter.get("/api/alerting/notifications")["notifications"][0]["nkey"]

    def add_history(self):
        now, month = int(time.time() * 1000), 25 * 86_400_000
        times = self.random.sample(range(now - month, now), self.count["annotations"])
        notes = [f"""(1,{n % self.count["dashboards"] + 2},0,1,{at},{at},'Deployed {n}','["deploy"]','{{}}',{at},{at})"""
                 for n, at in enumerate(times)]
        changes = [f"(1,'r{n % self.count['rules']}','{n % 97:016x}',{at},'Normal','Alerting','','{{}}','{{}}')"
                   for n, at in enumerate(self.random.sample(range(now - month, now), self.count["changes"]))]
        self.run_sql(
            inserts("annotation (org_id, dashboard_id, panel_id, user_id, begins_at, ends_at, body, tags, data, created_at, updated_at)",
                    notes) +
            inserts("alert_transition (org_id, rule_uid, labels_hash, tick, from_state, to_state, reason, value, labels)", changes) +
            "INSERT INTO annotation_tag (annotation_id, tag, tag_key, org_id, dashboard_id)"
            " SELECT id, 'deploy', 'deploy', 1, dashboard_id FROM annotation;")
