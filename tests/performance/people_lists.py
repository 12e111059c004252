#!/usr/bin/env python3
"""Median time of lists and searches with 10,000 users and 1,000 teams, as a multiple of that with 100 of each.

Starts two nodes of the release preset (MDASH_SERVER names another), on SQLite or on two empty databases, and asks them in turn. Rows
are written by SQL, since 10,000 passwords take minutes to hash. Ends with 1 if a multiple is above 2. About 15 s."""
import argparse
import contextlib
import http.client
import pathlib
import sqlite3
import statistics
import subprocess
import sys
import time
import urllib.parse

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from node import PASSWORD, Node  # noqa: E402

LIMIT = 2
# {number} and {word} change with each request: the first finds one row, the second all.
PATHS = [
    "/api/users/search?perpage=50",
    "/api/users/search?perpage=50&page={last}",
    "/api/users/search?perpage=50&query={number}",
    "/api/users/search?perpage=50&query={word}",
    "/api/org/users/search?perpage=50",
    "/api/org/users/search?perpage=50&query={number}",
    "/api/org/users/lookup?limit=50&query={number}",
    "/api/users/lookup?loginOrEmail=person{number}",
    "/api/teams/search?perpage=50",
    "/api/teams/search?perpage=50&query={number}",
    "/api/teams/search?name=team{number}",
    "/api/teams/2/members",
    "/api/users/2/teams",
    "/api/serviceaccounts/search?perpage=50",
]


def filling(users, teams):
    people = ",".join(f"('u{n}','person{n:05}','person{n:05}@example.org','Person {n:05}',1,0,0,0,'',0,1,1)" for n in range(users))
    crews = ",".join(f"('t{n}',1,'team{n:05}','',1,1)" for n in range(teams))
    members = ",".join(f"(1,{team + 1},{(team * 10 + n) % users + 2},0,1)" for team in range(teams) for n in range(10))
    return f"""
        INSERT INTO user_account (uid, login, email, name, org_id, is_admin, is_disabled, is_service_account, theme, help_flags,
                                  created_at, updated_at) VALUES {people};
        INSERT INTO user_identifier (name, user_id) SELECT login, id FROM user_account WHERE id > 1;
        INSERT INTO org_user (org_id, user_id, role, created_at, updated_at) SELECT 1, id, 'Viewer', 1, 1 FROM user_account WHERE id > 1;
        INSERT INTO team (uid, org_id, name, email, created_at, updated_at) VALUES {crews};
        INSERT INTO team_member (org_id, team_id, user_id, permission, created_at) VALUES {members};"""


def run_sql(node, url, script):
    parts = urllib.parse.urlsplit(url)
    if not url:
        with contextlib.closing(sqlite3.connect(next((node.folder / "data").glob("*.db")))) as database:
            database.executescript(script)
    elif parts.scheme.startswith("postgres"):
        subprocess.run(["psql", "-q", "-v", "ON_ERROR_STOP=1", url], input=script + "ANALYZE;", text=True, check=True)
    else:
        command = ["mariadb", "-h", parts.hostname, "-P", str(parts.port or 3306), "-u", parts.username, parts.path[1:]]
        subprocess.run(command, input=script, text=True, check=True)


def timer_of(node, users):
    cookies = node.api()("POST", "/login", json={"user": "admin", "password": PASSWORD}).cookies
    headers = {"Cookie": "; ".join(f"{name}={value}" for name, value in cookies.items())}
    connection = http.client.HTTPConnection("127.0.0.1", node.port, timeout=30)

    def milliseconds(path, turn):
        target = path.format(last=users // 50, number=f"{turn % 100:05}", word=("person", "example")[turn % 2])
        began = time.perf_counter()
        connection.request("GET", target, headers=headers)
        answer = connection.getresponse()
        body = answer.read()
        assert answer.status == 200, body
        return (time.perf_counter() - began) * 1000

    return milliseconds


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--databases", nargs=2, default=["", ""], metavar="URL", help="two empty databases; default SQLite")
    parser.add_argument("--turns", type=int, default=200)
    options = parser.parse_args()
    timers, worst = [], 0
    with contextlib.ExitStack() as ending:
        for url, (users, teams) in zip(options.databases, [(100, 100), (10_000, 1_000)], strict=True):
            node = Node(url)
            ending.callback(node.remove)
            run_sql(node.start(), url, filling(users, teams))
            timers.append(timer_of(node, users))
        for path in PATHS:
            times = [[timer(path, turn) for timer in timers] for turn in range(options.turns)]
            few, many = (statistics.median(column) for column in zip(*times, strict=True))
            print(f"{path:52} {few:6.2f} ms {many:6.2f} ms {many / few:5.2f} x   first {times[0][1]:6.1f} ms")
            worst = max(worst, many / few)
    return int(worst > LIMIT)


if __name__ == "__main__":
    sys.exit(main())
