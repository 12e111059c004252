"""Provisioning files for a small organisation, and what a node has made of them."""
import json
import shutil
import subprocess

import yaml

from node import PASSWORD
from ports import HANG_SECONDS, wait_until

V1 = "/api/v1/provisioning"


def hook(url, tag, **more):
    """Its notifications have `tag` as their title."""
    return {"uid": tag, "type": "webhook", "settings": {"url": url, "title": tag}, **more}


def rule(uid, **more):
    """It always fires."""
    data = [{"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "1 > 0"}}]
    return {"uid": uid, "title": uid, "condition": "A", "data": data, **more}


def example_files(url):
    """By path. Alerts with `severity=info` go to `chat`, the rule `direct` too, and all others to `ops`."""
    return {
        "datasources/all.yaml": {"datasources": [
            {"name": "Metrics", "uid": "metrics", "type": "prometheus", "url": "http://127.0.0.1:9", "editable": True, "basicAuth": True,
             "basicAuthUser": "reader", "secureJsonData": {"basicAuthPassword": "$SECRET"}}]},
        "dashboards/all.yaml": {"providers": [{"name": "files", "folder": "Boards", "options": {"path": "../boards"}}]},
        "boards/home.json": {"uid": "home", "title": "Home"},
        "alerting/points.yaml": {"contactPoints": [{"name": "ops", "receivers": [hook(url, "pager"), hook(url, "phone")]},
                                                   {"name": "chat", "receivers": [hook(url, "room")]}]},
        "alerting/policies.yaml": {"policies": [{"receiver": "ops", "group_by": ["alertname"], "group_wait": "0s", "group_interval": "1s",
                                                 "routes": [{"receiver": "chat", "matchers": ['severity="info"']}]}]},
        "alerting/rules.yaml": {"groups": [{"name": "all", "folder": "Rules", "interval": "10s", "rules": [
            rule("routed"), rule("direct", notification_settings={"receiver": "chat"})]}]},
    }


def write_files(directory, files):
    """Replaces what is there, and leaves the files alone that stay the same. A text is written as it is."""
    for path in [each for each in directory.rglob("*") if each.is_file() and str(each.relative_to(directory)) not in files]:
        path.unlink()
    for name, content in files.items():
        path = directory / name
        text = content if isinstance(content, str) else json.dumps(content) if name.endswith(".json") else yaml.safe_dump(content)
        if not path.exists() or path.read_text() != text:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.with_name(".new").write_text(text)
            path.with_name(".new").replace(path)


def reload(*nodes):
    """Returns the warnings."""
    def responses():
        latest[:] = [node.api()("POST", "/api/admin/provisioning/alerting/reload") for node in nodes]
        return all(each.status_code != 409 for each in latest)

    latest = []
    wait_until(responses, 30, "the files are applied", 0.2)
    return latest[0].json().get("warnings", [] if latest[0].ok else [latest[0].json()["message"]])


def run_plan(node, files, *options, user="admin", password=PASSWORD):
    directory = node.folder / "checkout"
    shutil.rmtree(directory, ignore_errors=True)
    write_files(directory, files)
    return subprocess.run([node.binary, "plan-provisioning", directory, "--url", node.url, "--user", user, *options], input=password,
                          capture_output=True, text=True, timeout=HANG_SECONDS)


def plan(node, files):
    done = run_plan(node, files, "--json")
    assert done.returncode != 1, done.stderr
    return json.loads(done.stdout)


def objects_of(node):
    """By the kind and key that a plan gives them, without what differs between servers."""
    def get(path):
        return node.api()("GET", path).json()

    def without(content, *names):
        return {name: value for name, value in content.items() if name not in names}

    found = {("policies", ""): get(f"{V1}/policies")}
    for each in get("/api/datasources"):
        found["data-source", each["uid"]] = without(get(f"/api/datasources/uid/{each['uid']}"), "id", "version")
    for each in get("/api/search?type=dash-db"):
        saved = get(f"/api/dashboards/uid/{each['uid']}")
        found["dashboard", each["uid"]] = without(saved["dashboard"], "id", "version"), saved["meta"]["folderTitle"]
    for each in get(f"{V1}/alert-rules"):
        found["alert-rule", each["uid"]] = without(each, "id", "updated", "folderUID")
    for each in get(f"{V1}/contact-points"):
        if each.get("provenance"):
            found["contact-point", each["uid"]] = each
    return found


def stories(receiver):
    """The statuses that each integration has got for each alert."""
    told = {}
    for body in (each["body"] for each in receiver.requests()):
        told.setdefault((body["title"], body["commonLabels"]["alertname"]), []).append(body["status"])
    return told


class Site:
    """A node with the example files, which a test edits and applies."""

    def __init__(self, node, receiver):
        self.node, self.receiver, self.api, self.files = node, receiver, node.api(), example_files(receiver.url)
        self.points = self.files["alerting/points.yaml"]["contactPoints"]
        self.policy = self.files["alerting/policies.yaml"]["policies"][0]
        self.rules = self.files["alerting/rules.yaml"]["groups"][0]["rules"]
        self.source = self.files["datasources/all.yaml"]["datasources"][0]
        node.environment = {"SECRET": "a-working-password"}
        write_files(node.folder / "provisioning", self.files)

    def apply(self):
        write_files(self.node.folder / "provisioning", self.files)
        return reload(self.node)

    def get(self, path):
        return self.api("GET", path).json()

    def members(self, name):
        return [each["settings"]["title"] for each in self.get(f"{V1}/contact-points?name={name}")]

    def versions(self):
        return len(self.get("/api/alertmanager/grafana/config/history"))
