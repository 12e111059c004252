"""The server-only preset, installed under a prefix and packaged for Debian."""
import pathlib
import re
import subprocess
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from node import PASSWORD, ROOT, Node  # noqa: E402

BUILD = ROOT / "build/server-only"


def run(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True, timeout=300).stdout


@pytest.fixture(scope="module")
def prefix(tmp_path_factory):
    folder = tmp_path_factory.mktemp("prefix")
    run("cmake", "--install", BUILD, "--prefix", folder)
    return folder


def test_a_node_needs_no_gui_library(prefix):
    assert re.findall(r"Qt6Gui|Qt6Widgets|libX11|libGL", run("ldd", prefix / "bin/metrics-dashboard-server")) == []


def test_it_issues_licences(prefix, tmp_path):
    assert len(run(prefix / "bin/metrics-dashboard-licence", "create-key", tmp_path / "key.pem").strip()) == 43


def test_it_finds_its_settings_and_dashboards_and_an_upgrade_keeps_local_changes(prefix):
    ini = prefix / "etc/metrics-dashboard/metrics-dashboard.ini"
    ini.write_text(ini.read_text().replace(";admin_password =", f"admin_password = {PASSWORD}"))
    run("cmake", "--install", BUILD, "--prefix", prefix)
    node = Node()
    node.binary = str(prefix / "bin/metrics-dashboard-server")
    node.settings = {key: value for key, value in node.settings.items() if key.startswith("server.")}
    try:
        assert node.start().api()("GET", "/api/dashboards/uid/this-cluster").status_code == 200
    finally:
        node.remove()
    assert (prefix / "var/lib/metrics-dashboard/metrics-dashboard.db").exists()


@pytest.mark.parametrize("file", ["man/man1/metrics-dashboard-server.1", "bash-completion/completions/metrics-dashboard-server",
                                  "zsh/vendor-completions/_metrics-dashboard-server"])
def test_man_page_and_completions_list_every_command_and_option(prefix, file):
    commands, options = run(prefix / "bin/metrics-dashboard-server", "--help").split("Options:")
    words = " ".join(re.findall(r"^  (.{23})", commands, re.M)).split() + re.findall(r"--[a-z-]+", options)
    text = (prefix / "share" / file).read_text().replace("\\-", "-")
    assert len(words) > 15 and [word for word in words if word not in text] == []


def test_the_notices_have_the_licences_of_the_browser_dependencies(prefix):
    notices = (prefix / "share/doc/metrics-dashboard/NOTICE").read_text()
    for package in ("preact", "@preact/signals", "@preact/signals-core", "uplot", "yaml"):
        assert re.search(r"Copyright.*", (ROOT / "server/web/node_modules" / package / "LICENSE").read_text())[0] in notices


def test_the_installed_manual_has_every_page_and_image_that_it_links_to(prefix):
    top = (prefix / "share/doc/metrics-dashboard").resolve()
    targets = {(page.parent / link).resolve().relative_to(top)
               for page in top.rglob("*.md") for link in re.findall(r"\]\(([\w./-]+)[#)]", page.read_text())}
    assert {"CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md"} <= set(map(str, targets))
    sources = {"app", "server", "shared"}  # contributor pages also link to the source code, which is not installed
    assert [target for target in targets if target.parts[0] not in sources and not (top / target).exists()] == []


def test_the_package_marks_every_file_in_etc_as_a_conffile(tmp_path):
    run("cpack", "--config", BUILD / "CPackConfig.cmake", "-B", tmp_path)
    root = tmp_path / "root"
    run("dpkg-deb", "--raw-extract", next(tmp_path.glob("*.deb")), root)
    assert {f"/{path.relative_to(root)}" for path in root.glob("etc/**/*.*")} == set((root / "DEBIAN/conffiles").read_text().split())
    assert re.search(r"^Depends: .*libqt6sql6-psql.*libsimdjson\d+", (root / "DEBIAN/control").read_text(), re.M)
    unit = (root / "usr/lib/systemd/system/metrics-dashboard-server.service").read_text()
    assert "ExecStart=/usr/bin/metrics-dashboard-server serve --config /etc/metrics-dashboard/metrics-dashboard.ini" in unit
    assert "OnCalendar=daily" in (root / "usr/lib/systemd/system/metrics-dashboard-backup.timer").read_text()
    backup = (root / "usr/lib/systemd/system/metrics-dashboard-backup.service").read_text()
    assert "ExecStart=/usr/bin/metrics-dashboard-server backup --keep" in backup
    assert "data = /var/lib/metrics-dashboard\n" in (root / "etc/metrics-dashboard/metrics-dashboard.ini").read_text()
