#!/usr/bin/python3
"""Times every route, command and page on a usual large installation and on ten times its data, and prints the worst growth first.

CPU time is that of the node and the database together; for a page, that of the client's main thread. Work on one object or one page may
grow 2 times, and work on everything 12 times. Exits with status 1 if a route or command has neither a case nor a stated reason."""
import argparse
import contextlib
import json
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path[1:1] = [str(HERE.parents[1] / folder) for folder in ("support", "performance", "http/platform")]

import routes  # noqa: E402
from cluster import own_database_server  # noqa: E402
from commands import run_each_command  # noqa: E402
from crowd import post_beside_viewers  # noqa: E402
from installation import Installation  # noqa: E402
from lists import run_sql  # noqa: E402
from measure_console import run_benchmark  # noqa: E402
from meter import Cost, Meter  # noqa: E402
from mockservices.httpmock import HttpMock  # noqa: E402
from mockservices.mailbox import Mailbox  # noqa: E402
from node import PASSWORD, Node  # noqa: E402
from sampledata.licences import install_licence  # noqa: E402

PARTS = ("reads", "browser", "console", "commands", "writes")
NOISE = 5  # ms; a lower cost counts as this
SETTINGS = {"database.outage_mode": "false",  # the local copy's work would count towards the requests
            "database.migration_api_enabled": "true", "quota.enabled": "true",
            **{f"quota.{name}": "-1" for name in ("org_user", "org_dashboard", "org_data_source", "org_alert_rule", "user_org")}}


def respond(request):
    if re.search(r"/api/v1/(query|labels)", request.target):
        return 200, {"status": "success", "data": [] if "labels" in request.target else {"resultType": "matrix", "result": []}}
    return routes.writes.respond(request)


def page_costs(node, parts):
    costs = {}
    if "browser" in parts:
        pages = json.loads(subprocess.run(["node", HERE / "pages.mjs", node.url, PASSWORD], stdout=subprocess.PIPE, check=True).stdout)
        costs |= {f"browser /{path}": Cost(milliseconds) for path, milliseconds in pages.items()}
    if "console" in parts:
        output = run_benchmark(node, 1, 0, stdout=subprocess.PIPE, text=True).stdout
        costs |= {f"console {page}, longest stall": Cost(int(ms)) for page, ms in re.findall(r"stall on (\S+): (\d+)", output)}
    return costs


def measure(server, scale, options):
    """Returns the costs by case, and what lacks a case."""
    def new_database():
        return server.url(server.make_database()) if server else ""

    with Mailbox() as mailbox, HttpMock(respond) as mock, contextlib.ExitStack() as ending:
        url, missing = new_database(), []
        node = Node(url, mailbox.settings() | SETTINGS)
        ending.callback(node.remove)
        install_licence(node.start()).raise_for_status()
        meter = Meter(node, server and server.process.pid)
        site = Installation(meter, lambda script: run_sql(node, url, script), mock, scale, options.seed).fill()
        if "reads" in options.parts:
            routes.read_each_route(meter, site)
            routes.read_with_parameters(meter, site)
            print(f"At scale {scale}: {post_beside_viewers(meter, mock)}", flush=True)
        meter.costs |= page_costs(node, options.parts)
        if "commands" in options.parts:
            missing += run_each_command(meter, new_database)
        if "writes" in options.parts:
            routes.write_whole_collections(meter, site)
            missing += routes.write_single_objects(meter, mock, mailbox)
        return meter.costs, missing + (routes.routes_without_a_case(meter) if {"reads", "writes"} <= set(options.parts) else [])


def line_of(name, small, large):
    """Returns by how much it exceeds its limit, and its text."""
    is_whole = large.is_whole or large.size > 3 * max(small.size, 1000) or any(re.fullmatch(each, name) for each in routes.WHOLE)
    limit = 12 if is_whole else 2
    growth = large.milliseconds / max(small.milliseconds, NOISE)
    return growth / limit, (f"{growth:6.1f} {limit:5} {small.milliseconds:7.0f} {large.milliseconds:7.0f} {small.mebibytes:5.0f} "
                            f"{large.mebibytes:5.0f} {small.statements or '':>6} {large.statements or '':>6}  {name}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("database", nargs="?", default="sqlite", choices=["sqlite", "postgres", "mysql"])
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--parts", nargs="+", choices=PARTS, default=PARTS)
    options = parser.parse_args()
    with contextlib.nullcontext() if options.database == "sqlite" else own_database_server(options.database) as server:
        (small, missing), (large, also_missing) = (measure(server, scale, options) for scale in (1, 10))
    missing = sorted({*missing, *also_missing, *(small.keys() - large.keys())})
    lines = sorted((line_of(name, small[name], large[name]) for name in small.keys() & large.keys()), reverse=True)
    print("growth limit   CPU time in ms  memory, MiB    statements", *(text for _, text in lines), sep="\n")
    print(f"{sum(excess > 1 for excess, _ in lines)} of {len(lines)} cases exceed their limit.")
    for name in missing:
        print(f"Neither a case at both sizes nor a reason: {name}")
    return int(bool(missing))


if __name__ == "__main__":
    sys.exit(main())
