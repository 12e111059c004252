"""The manual's links, size and reference pages. MD_WRITE_PAGES=1 rewrites the generated sections."""
import collections
import os
import re
import subprocess
import urllib.parse

import pytest
import requests

from sampledata import licences
from generatedpages import check_generated_section, check_help
from node import BINARY, ROOT

pytestmark = pytest.mark.only_on("sqlite")

DOCS = ROOT / "docs"
INSTALLED = ("docs", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
GENERATED = {DOCS / "reference" / name for name in ("command-line.md", "configuration.md", "metrics.md")}


def files_in(top, suffixes):
    for directory, children, names in os.walk(top):
        children[:] = [name for name in children if name not in ("build", "node_modules") and not name.startswith(".")]
        yield from (ROOT / directory / name for name in names if name.endswith(suffixes))


def without_code_blocks(page):
    return re.sub(r"^ *```.*?^ *```", "", page.read_text(), flags=re.S | re.M)


def anchors_of(page):
    """GitHub's anchors: lower case, no punctuation, hyphens for spaces, and a number after a repeated heading."""
    seen, anchors = collections.Counter(), set()
    for heading in re.findall(r"^#+ (.+)", without_code_blocks(page), re.M):
        anchor = re.sub(r"[^\w -]", "", re.sub(r"\]\([^)]*\)", "", heading).lower()).replace(" ", "-")
        anchors.add(f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
        seen[anchor] += 1
    return anchors


def relative_links_of(page):
    """Yields the target file and the anchor of each link and image."""
    text = re.sub(r"`[^`]*`", "", without_code_blocks(page))
    for link in map(urllib.parse.urlsplit, re.findall(r"\]\(([^)\s]+)", text)):
        if not link.scheme:
            yield (page.parent / urllib.parse.unquote(link.path)).resolve() if link.path else page, link.fragment


def word_count(page):
    return len(page.read_text().split())


def server_sources():
    return [path.read_text() for path in files_in(ROOT / "server", (".cpp", ".h"))]


def test_every_relative_link_has_a_target():
    broken = [f"{page.relative_to(ROOT)}: {os.path.relpath(target, ROOT)}#{anchor}".rstrip("#")
              for page in files_in(ROOT, ".md") for target, anchor in relative_links_of(page)
              if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors_of(target))]
    assert not broken, "\n".join(broken)


def test_the_manual_links_only_to_what_is_installed_with_it_and_to_the_source():
    pages = [*DOCS.rglob("*.md"), *(ROOT / name for name in INSTALLED[1:])]
    tops = {target.relative_to(ROOT).parts[0] for page in pages for target, _ in relative_links_of(page)}
    assert tops <= {*INSTALLED, "app", "server", "shared"}


def test_the_contents_list_every_page():
    contents = DOCS / "README.md"
    assert set(DOCS.rglob("*.md")) - {target for target, _ in relative_links_of(contents)} == {contents}


def test_each_page_has_at_most_2500_words():
    pages = {ROOT / "README.md", ROOT / "CONTRIBUTING.md", *DOCS.rglob("*.md")} - GENERATED
    assert {str(page.relative_to(ROOT)): word_count(page) for page in pages if word_count(page) > 2_500} == {}


@pytest.mark.parametrize("heading, program", [("Server", BINARY), ("Licence tool", licences.PROGRAM)], ids=["server", "licence"])
def test_the_command_line_page_shows_the_help(heading, program):
    check_help(heading, subprocess.run([program, "--help"], capture_output=True, text=True, timeout=30, check=True).stdout)


def registered_metrics():
    """Type and help text by name. They are read from the source, because a node serves some metrics only after their first event."""
    registration = re.compile(r'(BuildHistogram\(\)\s*\.Name\()?"(md_\w+)"(?:,|\)\s*\.Help\()((?:\s*"[^"\n]*")+)')
    metrics = {}
    for source in server_sources():
        for histogram, name, literals in registration.findall(source):
            description = "".join(re.findall(r'"([^"]*)"', literals))
            if description.endswith("."):  # in the series of the built-in data source, the name is followed by a label value
                metrics[name] = ("histogram" if histogram else "counter" if name.endswith("_total") else "gauge", description)
    return metrics


def test_the_metrics_page_lists_every_registered_metric():
    rows = "".join(f"| `{name}` | {kind} | {description} |\n" for name, (kind, description) in sorted(registered_metrics().items()))
    check_generated_section("docs/reference/metrics.md", "All metrics", "| Name | Type | Description |\n| --- | --- | --- |\n" + rows)


def test_a_node_serves_its_metrics_as_listed(node):
    served = re.findall(r"^# HELP (md_\w+) (.*)\n# TYPE \1 (\w+)", requests.get(node.url + "/metrics", timeout=10).text, re.M)
    assert len(served) > 50
    registered = registered_metrics()
    assert [name for name, description, kind in served if registered.get(name) != (kind, description)] == []


def test_the_warnings_page_explains_every_kind():
    kind = r'"([a-z]+(?:-[a-z]+)+)"'
    declaration = re.compile(rf'{kind}_s,[^;{{]*?FindingLevel::|(?:Finding|Warning)\(\s*u{kind}|'
                             rf'(?:\.kind|WarningKind) = (?:QStringLiteral\(|u){kind}|Check, {kind}_L1')
    declared = {"".join(groups) for source in server_sources() for groups in declaration.findall(source)}
    assert set(re.findall(r"^\| `([a-z-]+)` \|", (DOCS / "reference/cluster-warnings.md").read_text(), re.M)) == declared
