"""Generated sections of the manual."""
import os
import re

from node import ROOT


def check_generated_section(page, heading, expected):
    """Asserts that `expected` is the whole section under `heading`. With MD_WRITE_PAGES=1, writes it there first."""
    path = ROOT / page
    section = re.compile(rf"(?<=^## {re.escape(heading)}\n\n).*?(?=\n## |\Z)", re.S | re.M)
    if os.environ.get("MD_WRITE_PAGES"):
        path.write_text(section.sub(lambda _: expected, path.read_text()))
    assert section.findall(path.read_text()) == [expected], f"{page} is out of date: run this test with MD_WRITE_PAGES=1"


def check_help(heading, output):
    check_generated_section("docs/reference/command-line.md", heading, f"```text\n{output.strip()}\n```\n")
