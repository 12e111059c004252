#!/usr/bin/env python3
"""Time of "Who can see this?" with 10,000 users, 1,000 teams and 10,000 dashboards in one folder tree.

Every user sees the folder, and has a permission of their own on one dashboard. Starts one node (MDASH_SERVER, default: the release preset).
Exits with status 1 if a request takes more than 1 s."""
import argparse
import contextlib
import statistics
import sys

from lists import Node, content_rows, own_database_server, run_sql, timer_of, user_rows

COUNT = 10_000
LIMIT_MS = 1_000
PATHS = [
    f"/api/access-control/{target}/audience?format={form}" for target in ("folders/f1", "dashboards/d00001") for form in ("json", "csv")
]
ONE_TREE = "UPDATE folder SET parent_uid = 'f1' WHERE uid <> 'f1';"


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("database", nargs="?", default="sqlite", choices=["sqlite", "postgres", "mysql"])
    parser.add_argument("--turns", type=int, default=10)
    options = parser.parse_args()
    worst = 0.0
    with contextlib.ExitStack() as ending:
        server = None if options.database == "sqlite" else ending.enter_context(own_database_server(options.database))
        url = server.url(server.make_database()) if server else ""
        node = Node(url)
        ending.callback(node.remove)
        run_sql(node.start(), url, user_rows(COUNT, COUNT // 10) + content_rows(COUNT) + ONE_TREE)
        milliseconds = timer_of(node, "admin", COUNT)
        for path in [*PATHS, "/api/folders/f1/usage", "/api/users/2/offboarding"]:
            times = [milliseconds(path, turn) for turn in range(options.turns)]
            print(f"{path:62} median {statistics.median(times):6.1f} ms   slowest {max(times):6.1f} ms")
            worst = max(worst, *times)
        found = node.api()("GET", PATHS[0]).json()
        assert len(found["entries"]) == COUNT + 1 and len(found["reasons"]) > COUNT
    return int(worst > LIMIT_MS)


if __name__ == "__main__":
    sys.exit(main())
