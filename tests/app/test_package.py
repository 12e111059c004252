"""The console's Debian package, unpacked outside the checkout."""
import re
import subprocess

import pytest

from conftest import BUILD, environment_in
from node import PASSWORD

NAME = "metrics-dashboard-console"


def run(*command, **options):
    done = subprocess.run(command, capture_output=True, text=True, timeout=120, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.fixture(scope="module")
def root(tmp_path_factory):
    folder = tmp_path_factory.mktemp("package")
    run("cpack", "--config", BUILD / "CPackConsole.cmake", "-B", folder)
    run("dpkg-deb", "--raw-extract", next(folder.glob(f"{NAME}_*.deb")), folder / "root")
    return folder / "root"


def test_it_shows_a_cluster(root, node, tmp_path):
    run(root / "usr/bin" / NAME, "--connect", node.url, "--user", "admin", "--password-file", "-", "--screenshot", "page.png",
        input=PASSWORD, cwd=tmp_path, env=environment_in(tmp_path))
    assert (tmp_path / "page.png").read_bytes().startswith(b"\x89PNG")


def test_it_has_no_server_files_and_matches_the_installed_component(root, tmp_path):
    run("cmake", "--install", BUILD, "--component", "console", "--prefix", tmp_path / "usr")
    packed, installed = ({str(path.relative_to(top)) for path in top.rglob("*") if path.is_file()} for top in (root, tmp_path))
    assert packed - installed == {"DEBIAN/control", "DEBIAN/md5sums"} and installed <= packed
    assert [path for path in installed if "console" not in path] == []


def test_it_depends_on_each_library_that_it_links(root):
    needed = re.findall(r"NEEDED +(\S+)", run("objdump", "-p", root / "usr/bin" / NAME))
    owners = {line.split(":")[0] for line in run("dpkg", "--search", "*-linux-gnu/lib*.so.*").splitlines()
              if line.rsplit("/", 1)[1] in needed}
    depends = re.search(r"^Depends: (.*)", (root / "DEBIAN/control").read_text(), re.M)[1]
    names = {owner: re.findall(r"lib[\w.+-]+", run("dpkg-query", "-W", "-f", "${Package} ${Provides}", owner)) for owner in owners}
    assert len(owners) > 8 and [owner for owner in owners if set(names[owner]).isdisjoint(re.split(r"[, ]+", depends))] == []


@pytest.mark.parametrize("file", [f"man/man1/{NAME}.1", f"bash-completion/completions/{NAME}", f"zsh/vendor-completions/_{NAME}"])
def test_man_page_and_completions_list_every_option_and_page(root, file):
    usage = run(root / "usr/bin" / NAME, "--help")
    words = re.findall(r"--[a-z-]+", usage) + re.search(r"--page PAGE +(.*)", usage)[1].split(", ")
    text = (root / "usr/share" / file).read_text().replace("\\-", "-")
    assert len(words) > 15 and [word for word in words if word not in text] == []


def test_its_desktop_files_are_valid(root):
    share = root / "usr/share"
    assert run("desktop-file-validate", share / f"applications/{NAME}.desktop") == ""
    report = subprocess.run(["appstreamcli", "validate", "--no-net", *share.glob("metainfo/*.xml")], capture_output=True, text=True)
    problems = re.findall(r"^[EW]: \S+ (\S+)", report.stdout, re.M)
    assert report.returncode == 0 or problems == ["url-homepage-missing"], report.stdout  # the project has no home page
    assert (share / f"icons/hicolor/scalable/apps/{NAME}.svg").exists()
