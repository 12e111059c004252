"""docs/http-api.md lists the routes that a node has. MD_WRITE_PAGES=1 writes the table instead of comparing it."""
import os
from pathlib import Path

import pytest

pytestmark = pytest.mark.only_on("sqlite")

PAGE = Path(__file__).parents[2] / "docs" / "http-api.md"
HEAD = "| route | who | database away |\n| --- | --- | --- |\n"


def table(routes):
    rows = []
    for route in sorted(routes, key=lambda one: (one["path"], one["method"])):
        who = f"`{route['who']}`" if ":" in route["who"] else route["who"]
        away = "" if route["withoutDatabase"] == "fails" else route["withoutDatabase"]
        rows.append(f"| `{route['method']} {route['path']}` | {who} | {away} |\n")
    return "".join(rows)


def test_the_page_lists_every_route(node):
    routes = node.api()("GET", "/api/routes").json()
    before, _, listed = PAGE.read_text(encoding="utf-8").partition(HEAD)
    if os.environ.get("MD_WRITE_PAGES"):
        PAGE.write_text(before + HEAD + table(routes), encoding="utf-8")
        return
    assert listed == table(routes), "docs/http-api.md is old: run `MD_WRITE_PAGES=1 /usr/bin/python3 -m pytest tests/http/test_api_page.py`"
