#!/usr/bin/python3
"""Creates the demo cluster's alert through the provisioning API, and shows which node sent each notification.

    demoalert.py --node http://127.0.0.1:8444 --code CODE set-up --receiver http://127.0.0.1:8449/
    demoalert.py --node http://127.0.0.1:8444 --code CODE last
    demoalert.py --node http://127.0.0.1:8444 --code CODE next --after 1798000000000

CODE is one of `metrics-dashboard-server admin sign-in-code`. `last` and `next` print: time of the decision (ms), node, kind, tries.
"""
import argparse
import json
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

FOLDER, GROUP, SOURCE, CONTACT_POINT = "demo", "pulse", "demo-testdata", "demo-receiver"
HALF_PERIOD, STEP = 60, 5  # seconds; the alert fires for a minute, then is normal for a minute


class Api:
    """API client for one node. Signs in with a one-time code or a password. With `provisioned`, what it writes is read-only in the UI."""

    def __init__(self, node, credentials, provisioned=True):
        self._provisioned = provisioned
        self._node = node.rstrip("/")
        self._opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        self._token = ""
        self._token = self.ask("POST", "/api/login/console", credentials)["token"]

    @property
    def token(self) -> str:
        return self._token

    def ask(self, method, path, body=None, accepted=(), provisioned=None):
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {self._token}"} if self._token else {})
        if not (self._provisioned if provisioned is None else provisioned):
            headers["X-Disable-Provenance"] = "true"
        request = urllib.request.Request(self._node + path, json.dumps(body).encode() if body is not None else None, headers, method=method)
        try:
            with self._opener.open(request, timeout=15) as answer:
                text = answer.read()
        except urllib.error.HTTPError as refusal:
            text = refusal.read()
            if refusal.code not in accepted:
                sys.exit(f"{method} {path}: {refusal.code} {text.decode(errors='replace')[:300]}")
        except OSError as problem:
            sys.exit(f"{self._node}: {problem}")
        return json.loads(text or b"null")


def rule():
    def step(name, source, model):
        return {"refId": name, "queryType": "", "relativeTimeRange": {"from": 60, "to": 0}, "datasourceUid": source,
                "model": {"refId": name, "intervalMs": 1000, "maxDataPoints": 1000, **model}}

    count = HALF_PERIOD // STEP
    wave = {"scenarioId": "predictable_pulse",
            "pulseWave": {"timeStep": STEP, "onCount": count, "offCount": count, "onValue": 1, "offValue": 0}}
    return {"uid": "demo-pulse", "orgID": 1, "folderUID": FOLDER, "ruleGroup": GROUP, "title": "Demo pulse", "condition": "C", "for": "0s",
            "noDataState": "OK", "execErrState": "Error", "isPaused": False, "labels": {"severity": "demo"},
            "annotations": {"summary": "The wave is at {{ $values.B.Value }}. It changes every minute."},
            "data": [step("A", SOURCE, wave), step("B", "__expr__", {"type": "reduce", "expression": "A", "reducer": "last"}),
                     step("C", "__expr__", {"type": "math", "expression": "$B > 0"})]}


def update_policies(api: Api, changes: dict[str, object]) -> None:
    """Changes fields of the root policy, and leaves the tree editable in the browser and the console."""
    path = "/api/v1/provisioning/policies"
    tree = api.ask("GET", path)
    if tree.pop("provenance", ""):
        api.ask("DELETE", path, provisioned=True)  # only a reset makes a provisioned tree editable
    api.ask("PUT", path, tree | changes, provisioned=False)


def set_up(api, receiver):
    """Safe to run more than once."""
    known = (409, 412)
    api.ask("POST", "/api/datasources", {"name": "Demo wave", "uid": SOURCE, "type": "testdata", "access": "proxy"}, known)
    api.ask("POST", "/api/folders", {"uid": FOLDER, "title": "Demo"}, known)
    point = {"uid": CONTACT_POINT, "name": CONTACT_POINT, "type": "webhook", "settings": {"url": receiver, "httpMethod": "POST"}}
    points = api.ask("GET", "/api/v1/provisioning/contact-points")
    if any(each.get("uid") == CONTACT_POINT for each in points):
        api.ask("PUT", f"/api/v1/provisioning/contact-points/{CONTACT_POINT}", point)
    else:
        api.ask("POST", "/api/v1/provisioning/contact-points", point)
    root = {"receiver": CONTACT_POINT, "group_by": ["alertname"], "group_wait": "1s", "group_interval": "5s", "repeat_interval": "4h"}
    update_policies(api, root)
    api.ask("PUT", f"/api/v1/provisioning/folder/{FOLDER}/rule-groups/{GROUP}",
            {"title": GROUP, "folderUid": FOLDER, "interval": 10, "rules": [rule()]})


def last(api, after=0):
    """Returns the newest sent notification, if it was created later than `after` (epoch ms)."""
    for entry in api.ask("GET", "/api/alerting/notifications")["notifications"]:
        if entry["state"] == "sent" and entry["decidedAt"] > after:
            details = api.ask("GET", "/api/alerting/notifications/" + urllib.parse.quote(entry["nkey"], safe=""))
            sender = next(each["node"] for each in reversed(details["attempts"]) if each["outcome"] == "delivered")
            return f"{entry['decidedAt']} {sender} {entry['kind']} {entry['attempts']}"
    return ""


def main():
    parser = argparse.ArgumentParser(description="Sets up the demo cluster's alert and reports which node sent its notifications.")
    parser.add_argument("--node", required=True, help="URL of a node")
    parser.add_argument("--code", required=True, help="one-time code from `metrics-dashboard-server admin sign-in-code`")
    commands = parser.add_subparsers(dest="command", required=True)
    commands.add_parser("set-up").add_argument("--receiver", required=True, help="URL of the webhook receiver")
    commands.add_parser("last")
    commands.add_parser("next").add_argument("--after", type=int, required=True, help="Unix time in milliseconds")
    arguments = parser.parse_args()
    api = Api(arguments.node, {"code": arguments.code})
    if arguments.command == "set-up":
        return set_up(api, arguments.receiver)
    found = last(api)
    if arguments.command == "next":
        end = time.monotonic() + 3 * HALF_PERIOD
        while not (found := last(api, arguments.after)) and time.monotonic() < end:
            time.sleep(1)
    print(found)
    return 0 if found else 1


if __name__ == "__main__":
    sys.exit(main())
