#!/usr/bin/python3
"""Fills a running node or cluster with demo data through the API: users, teams, dashboards, alert rules and their routing.

    python3 resources/receiver.py --port 8449 &
    python3 resources/demo/demodata.py --node http://127.0.0.1:3000 --password-file FILE --receiver http://127.0.0.1:8449/

It can be run again: what exists is kept or overwritten, never duplicated. The root of the notification policy tree is kept, and its
routes are replaced. Do not run it against a server that is in real use.
"""
import argparse
import datetime
import json
import pathlib
import secrets
import sys
import urllib.parse

import democontent
from democontent import PROMETHEUS, TESTDATA, Json
from demoalert import Api, update_policies

EXISTS = (409, 412)
PROVISIONING = "/api/v1/provisioning"
SILENCES = "/api/alertmanager/grafana/api/v2/silences"
TEAMS = ["Platform", "Site Reliability", "Payments", "Checkout", "Search", "Databases", "Networking", "Storage", "Security Operations",
         "Identity and Access", "Data Engineering", "Machine Learning Platform", "Mobile Backend", "Web Frontend", "Customer Support Tools",
         "Release Engineering", "Observability", "Edge and Content Delivery", "Billing", "Night Shift"]
JOBS = {"oncall": "On-call engineer", "developer": "Developer", "analyst": "Analyst", "support": "Support agent", "operator": "Operator"}
NAMED_USERS = {"night-shift": "Viewer", "demo-viewer": "Viewer", "demo-editor": "Editor", "demo-admin": "Admin"}
SERVICE_ACCOUNTS = {"terraform-production": "Admin", "ci-dashboard-deploy": "Editor", "wallboard-operations-centre": "Viewer",
                    "nightly-backup": "Viewer", "release-annotations": "Editor"}


def add_users(api: Api, count: int, password: str) -> list[int]:
    """Returns the user ids. Every 7th user is an Editor, every 50th is an Admin and every 40th is disabled."""
    wanted = [(login, login.replace("-", " ").capitalize(), role) for login, role in NAMED_USERS.items()]
    for number in range(1, count - len(wanted) + 1):
        job = list(JOBS)[number % len(JOBS)]
        wanted.append((f"{job}-{number:03}", f"{JOBS[job]} {number}",
                       "Admin" if number % 50 == 0 else "Editor" if number % 7 == 0 else "Viewer"))
    known = {member["login"]: member["userId"] for member in api.ask("GET", "/api/org/users")}
    for place, (login, name, role) in enumerate(wanted, 1):
        if login in known:
            continue
        known[login] = api.ask("POST", "/api/admin/users",
                               {"login": login, "name": name, "email": f"{login}@example.com", "password": password})["id"]
        if role != "Viewer":
            api.ask("PATCH", f"/api/org/users/{known[login]}", {"role": role})
        if place % 40 == 0:
            api.ask("POST", f"/api/admin/users/{known[login]}/disable")
    return [known[login] for login, _, _ in wanted]


def add_teams(api: Api, users: list[int]) -> dict[str, int]:
    known = {team["name"]: team["id"] for team in api.ask("GET", "/api/teams/search?perpage=1000")["teams"]}
    for place, name in enumerate(TEAMS):
        if name not in known:
            known[name] = api.ask("POST", "/api/teams", {"name": name, "email": f"{democontent.slug(name)}@example.com"})["teamId"]
            for user in users[place % 13::13 + place]:
                api.ask("POST", f"/api/teams/{known[name]}/members", {"userId": user})
    return known


def add_service_accounts(api: Api) -> None:
    """The tokens are discarded, so nobody can use them."""
    known = {account["name"] for account in api.ask("GET", "/api/serviceaccounts/search?perpage=1000")["serviceAccounts"]}
    for place, (name, role) in enumerate(SERVICE_ACCOUNTS.items()):
        if name not in known:
            account = api.ask("POST", "/api/serviceaccounts", {"name": name, "role": role})["id"]
            for days in (365, 0, 5)[:place % 3 + 1]:
                api.ask("POST", f"/api/serviceaccounts/{account}/tokens",
                        {"name": f"{name}-{days or 'unlimited'}", "secondsToLive": days * 86400})


def add_organisation(api: Api) -> None:
    if created := api.ask("POST", "/api/orgs", {"name": "Staging"}, EXISTS).get("orgId"):
        for login, role in NAMED_USERS.items():
            api.ask("POST", f"/api/orgs/{created}/users", {"loginOrEmail": login, "role": role})


def add_data_sources(api: Api, prometheus: str | None) -> None:
    api.ask("POST", "/api/datasources", {"name": "Demo TestData", "uid": TESTDATA, "type": "testdata", "access": "proxy"}, EXISTS)
    if prometheus:
        source = {"name": "Demo Prometheus", "uid": PROMETHEUS, "type": "prometheus", "access": "proxy", "url": prometheus,
                  "isDefault": True}
        api.ask("POST", "/api/datasources", source, EXISTS)


def add_dashboards(api: Api, teams: dict[str, int], has_prometheus: bool) -> None:
    for folder in democontent.folders():
        api.ask("POST", "/api/folders", folder, EXISTS)
    api.ask("POST", "/api/folders/demo-payments/permissions", {"items": [{"teamId": teams["Payments"], "permission": 2}]})
    for folder, dashboard in democontent.dashboards(has_prometheus):
        api.ask("POST", "/api/dashboards/db", {"dashboard": dashboard, "folderUid": folder, "message": "Demo data"}, EXISTS)


def import_dashboards(api: Api, directory: pathlib.Path, source: str) -> None:
    """A file that cannot be imported is reported and skipped."""
    api.ask("POST", "/api/folders", {"uid": "demo-imported", "title": "Imported"}, EXISTS)
    for path in sorted(directory.rglob("*.json")):
        try:
            dashboard = json.loads(path.read_bytes())
            inputs = [{**each, "value": source if each["type"] == "datasource" else each.get("value", "")}
                      for each in dashboard.get("__inputs", [])]
        except (OSError, ValueError, AttributeError, KeyError, TypeError) as problem:
            print(f"{path}: skipped: {problem}", file=sys.stderr)
            continue
        body = {"dashboard": dashboard | {"id": None}, "inputs": inputs, "folderUid": "demo-imported", "overwrite": True}
        result = api.ask("POST", "/api/dashboards/import", body, (400, 413, 422, *EXISTS))
        if not result.get("imported"):
            print(f"{path}: skipped: {result.get('message')}", file=sys.stderr)


def add_routing(api: Api, receiver: str, dead_receiver: str) -> None:
    def integration(name: str, kind: str, **settings: str) -> Json:
        return {"uid": f"demo-{democontent.slug(name)}-{kind}", "name": name, "type": kind, "settings": settings}

    def route(name: str, label: str, value: str, **more: object) -> Json:
        return {"receiver": name, "object_matchers": [[label, "=", value]], **more}

    known = {point["uid"] for point in api.ask("GET", f"{PROVISIONING}/contact-points")}
    for point in (integration("Operations chat", "webhook", url=receiver), integration("Legacy pager", "webhook", url=dead_receiver),
                  integration("Payments on call", "webhook", url=receiver),
                  integration("Payments on call", "email", addresses="payments@example.com")):
        method, path = ("PUT", f"/{point['uid']}") if point["uid"] in known else ("POST", "")
        api.ask(method, f"{PROVISIONING}/contact-points{path}", point)
    if not any(timing["name"] == "Weekends" for timing in api.ask("GET", f"{PROVISIONING}/mute-timings")):
        api.ask("POST", f"{PROVISIONING}/mute-timings", {"name": "Weekends", "time_intervals": [{"weekdays": ["saturday", "sunday"]}]})
    routes = [route("Operations chat", "origin", "demo", group_by=["alertname"], group_wait="5s", routes=[
        route("Legacy pager", "team", "databases", repeat_interval="1h"), route("Payments on call", "team", "payments"),
        route("Operations chat", "severity", "info", mute_time_intervals=["Weekends"])])]
    update_policies(api, {"routes": routes})


def add_rules(api: Api, interval: int) -> None:
    for folder, group, rules in democontent.rule_groups():
        api.ask("PUT", f"{PROVISIONING}/folder/{folder}/rule-groups/{urllib.parse.quote(group)}", {"interval": interval, "rules": rules})


def add_silences(api: Api) -> None:
    known = {silence["comment"] for silence in api.ask("GET", SILENCES) if silence["status"]["state"] != "expired"}
    now = datetime.datetime.now(datetime.UTC)
    for comment, begins, ends, labels in (
            ("Disk replacement in rack 12", 0, 8, {"team": "storage", "instance": "storage-03.fra.example.com:9100"}),
            ("Known issue, fixed in the next release", 0, 48, {"__alert_rule_uid__": "demo-rule-05"}),
            ("Planned network maintenance", 24, 28, {"team": "networking"})):
        if comment not in known:
            api.ask("POST", SILENCES, {"comment": comment, "createdBy": "night-shift",
                                       "startsAt": (now + datetime.timedelta(hours=begins)).isoformat(timespec="seconds"),
                                       "endsAt": (now + datetime.timedelta(hours=ends)).isoformat(timespec="seconds"),
                                       "matchers": [{"name": name, "value": value, "isRegex": False} for name, value in labels.items()]})


def first_line(path: str) -> str:
    try:
        return pathlib.Path(path).read_text().partition("\n")[0]
    except (OSError, ValueError) as problem:
        raise argparse.ArgumentTypeError(str(problem)) from problem


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--node", required=True, metavar="URL", help="URL of a node")
    parser.add_argument("--user", default="admin", help="a server administrator (default: admin)")
    sign_in = parser.add_mutually_exclusive_group(required=True)
    sign_in.add_argument("--password-file", dest="password", type=first_line, metavar="FILE", help="file with that user's password")
    sign_in.add_argument("--code", help="one-time code from `metrics-dashboard-server admin sign-in-code`")
    parser.add_argument("--receiver", required=True, metavar="URL", help="URL of a running resources/receiver.py")
    parser.add_argument("--dead-receiver", metavar="URL", help="webhook that fails (default: the path /unavailable of --receiver)")
    parser.add_argument("--prometheus", metavar="URL", help="a Prometheus for some of the dashboards (default: TestData only)")
    parser.add_argument("--dashboards", type=pathlib.Path, metavar="DIRECTORY", help="also import the JSON files below this directory")
    parser.add_argument("--users", type=int, default=300, metavar="N", help="number of users, at least 4 (default: 300)")
    parser.add_argument("--users-password-file", dest="users_password", type=first_line, metavar="FILE",
                        help="file with the password of new users (default: a random one that is not shown)")
    parser.add_argument("--interval", type=int, default=60, metavar="SECONDS", help="evaluation interval of the rules (default: 60)")
    arguments = parser.parse_args()
    if arguments.dashboards and not arguments.dashboards.is_dir():
        parser.error(f"--dashboards {arguments.dashboards}: expected a directory")
    return arguments


def main() -> None:
    arguments = parse_arguments()
    api = Api(arguments.node, {"code": arguments.code} if arguments.code else {"user": arguments.user, "password": arguments.password},
              False)
    print("Users, teams and service accounts …", flush=True)
    teams = add_teams(api, add_users(api, arguments.users, arguments.users_password or secrets.token_urlsafe(24)))
    add_service_accounts(api)
    add_organisation(api)
    print("Data sources and dashboards …", flush=True)
    add_data_sources(api, arguments.prometheus)
    add_dashboards(api, teams, bool(arguments.prometheus))
    if arguments.dashboards:
        import_dashboards(api, arguments.dashboards, PROMETHEUS if arguments.prometheus else TESTDATA)
    print("Contact points, policies, silences and alert rules …", flush=True)
    add_routing(api, arguments.receiver, arguments.dead_receiver or urllib.parse.urljoin(arguments.receiver, "/unavailable"))
    add_silences(api)
    add_rules(api, arguments.interval)
    api.ask("POST", "/api/login/console/logout")
    print(f"Done. The first alerts fire within {arguments.interval} seconds.")


if __name__ == "__main__":
    main()
