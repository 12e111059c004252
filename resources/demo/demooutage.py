#!/usr/bin/python3
"""Views a dashboard through the load balancer every second and lists the notifications, for `demo-cluster.sh --stop-database`.

That script stops and starts the database when this one says so.
"""
import argparse
import json
import ssl
import time
import urllib.request
from typing import Any

from demoalert import FOLDER, SOURCE, Api

COPY_SECONDS, OUTAGE_SECONDS, RECOVERY_SECONDS = 7, 150, 25
DASHBOARD = {"uid": "demo-outage", "title": "Demo wave", "refresh": "5s", "panels": [
    {"id": 1, "type": "timeseries", "title": "Wave", "gridPos": {"x": 0, "y": 0, "w": 24, "h": 10},
     "datasource": {"uid": SOURCE}, "targets": [{"refId": "A", "scenarioId": "random_walk"}]}]}


class Observer:
    def __init__(self, arguments: argparse.Namespace, token: str, lead: int = COPY_SECONDS) -> None:
        self.url, self.receiver, self.token = arguments.url, arguments.receiver, token
        tls = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=arguments.certificate))
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), tls)
        self.began = time.monotonic() + lead
        self.earlier = {each["key"] for each in self.notifications()}
        self.received: dict[str, int] = {}  # how often, by key
        self.views = 0
        self.failed_at: list[int] = []
        self.sender = ""

    def second(self) -> int:
        return int(time.monotonic() - self.began)

    def say(self, text: str) -> None:
        print(f"{self.second():4} s  {text}", flush=True)

    def request(self, path: str, body: bytes | None = None) -> bytes:
        """Empty if it failed."""
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": "application/json"}
        try:
            with self.opener.open(urllib.request.Request(self.url + path, body, headers), timeout=5) as response:
                return response.read()
        except OSError:
            return b""

    def notifications(self) -> list[dict[str, Any]]:
        with self.opener.open(self.receiver + "messages", timeout=5) as response:
            return json.load(response)[::-1]

    def watch_until(self, second: int) -> None:
        while time.monotonic() - self.began < second:
            self.watch_once()

    def watch_once(self) -> None:
        self.views += 1
        if b'"panel"' not in self.request(f"/api/dashboards/uid/{DASHBOARD['uid']}/view", b"{}"):
            self.failed_at.append(self.second())
        sender = json.loads(self.request("/api/outage") or "{}").get("outage", {}).get("sender")
        if sender and sender != self.sender:
            self.sender = sender
            self.say(f"Outage mode: {sender} sends the notifications.")
        for each in self.notifications():
            if each["key"] not in self.earlier and self.received.get(each["key"]) != each["times"]:
                self.received[each["key"]] = each["times"]
                self.say(f"Notification: {', '.join(sorted(set(each['alerts'])))} ({each['status']})")
        time.sleep(1)


def parse_arguments(description: str | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=description)
    for name, text in {"node": "URL of a node", "code": "one-time sign-in code", "url": "URL of the load balancer",
                       "certificate": "file with its certificate", "receiver": "URL of receiver.py"}.items():
        parser.add_argument(f"--{name}", required=True, help=text)
    return parser.parse_args()


def main() -> None:
    arguments = parse_arguments(__doc__)
    api = Api(arguments.node, {"code": arguments.code})
    api.ask("POST", "/api/dashboards/db", {"dashboard": DASHBOARD, "folderUid": FOLDER, "overwrite": True})
    print(f"Viewing {arguments.url}/d/{DASHBOARD['uid']} every second. Outage mode begins after 30 s.", flush=True)
    observer = Observer(arguments, api.token)
    observer.watch_until(0)
    observer.say("Stopping PostgreSQL.")
    observer.watch_until(OUTAGE_SECONDS)
    observer.say("Starting PostgreSQL.")
    observer.watch_until(OUTAGE_SECONDS + RECOVERY_SECONDS)
    failed, received = observer.failed_at, observer.received
    print(f"Notifications: {len(received)}, duplicates: {sum(received.values()) - len(received)}.")
    print(f"Views: {observer.views}, failed: {len(failed)}" + (f", the last at {failed[-1]} s." if failed else "."))


if __name__ == "__main__":
    main()
