#!/usr/bin/python3
"""Saves dashboards through the load balancer during a database failover, and counts what is lost, for `demo-cluster.sh --kill-primary`.

That script kills and starts the primary when this one says so.
"""
import json
import re
import sys
import time
from collections.abc import Callable

from demoalert import FOLDER, HALF_PERIOD, Api
from demooutage import DASHBOARD, Observer, parse_arguments

LONGEST_WAIT = 180  # seconds
LATEST_NOTIFICATION = 45  # seconds after the wave has changed


class Writer(Observer):
    def save_until(self, condition: Callable[[], object], what: str, saved: list[str]) -> None:
        deadline = self.second() + LONGEST_WAIT
        while not condition():
            if self.second() > deadline:
                sys.exit(f"Gave up waiting {LONGEST_WAIT} s for {what}.")
            uid = f"save-{time.time_ns()}"
            if self.request("/api/dashboards/db", json.dumps({"dashboard": {"uid": uid, "title": uid}, "folderUid": FOLDER}).encode()):
                saved.append(uid)
            self.watch_once()

    def healthy_primary(self) -> str:
        """Empty unless two standbys follow it, and Patroni would promote one."""
        groups = json.loads(self.request("/api/cluster/checks") or "{}").get("groups", [])
        good = {check["id"]: check["evidence"] for group in groups for check in group["checks"] if check["state"] == "good"}
        found = re.search(r"primary (\S+)", good.get("failover", ""))
        return found[1] if found and {"standbys", "synchronous-commits"} <= good.keys() else ""


def main() -> int:
    arguments = parse_arguments(__doc__)
    api = Api(arguments.node, {"code": arguments.code})
    api.ask("POST", "/api/dashboards/db", {"dashboard": DASHBOARD, "folderUid": FOLDER, "overwrite": True})
    print("Saving and viewing a dashboard every second. An alert changes every minute, and the primary dies just before.", flush=True)
    writer, saved = Writer(arguments, api.token, lead=0), list[str]()
    primary = ""

    def is_ready() -> bool:
        nonlocal primary
        primary = writer.healthy_primary()
        return bool(primary and writer.notifications()) and HALF_PERIOD - 12 < time.time() % HALF_PERIOD < HALF_PERIOD - 2

    writer.save_until(is_ready, "three healthy servers and a first notification", saved)
    killed_at, notified_before = time.time(), len(writer.notifications())
    writer.say(f"Killing PostgreSQL and Patroni on {primary}")
    time.sleep(1)
    before = len(saved)
    writer.save_until(lambda: len(saved) > before, "a standby to be promoted", saved)
    writer.say(f"Saves work again, after {time.time() - killed_at:.0f} s.")
    writer.say(f"Starting Patroni on {primary}")
    writer.save_until(lambda: writer.healthy_primary() not in ("", primary), "three healthy servers", saved)
    writer.say(f"All three servers are healthy. The primary is {writer.healthy_primary()}.")
    writer.save_until(lambda: LATEST_NOTIFICATION < time.time() % HALF_PERIOD, "the alert's last notification", saved)

    changes = int(time.time() // HALF_PERIOD - killed_at // HALF_PERIOD)
    notifications = writer.notifications()[notified_before:]
    lost_notifications = max(0, changes - len(notifications))
    duplicates = sum(each["times"] for each in notifications) - changes + lost_notifications
    lost_saves = set(saved) - {each["uid"] for each in api.ask("GET", "/api/search?limit=5000")}
    print(f"Acknowledged saves: {len(saved)}, lost: {len(lost_saves)}.")
    print(f"Changes of the alert since the kill: {changes}, lost notifications: {lost_notifications}, duplicates: {duplicates}.")
    print(f"Views: {writer.views}, failed: {len(writer.failed_at)}.")
    return 1 if lost_saves or lost_notifications else 0


if __name__ == "__main__":
    sys.exit(main())
