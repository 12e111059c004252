"""What the release command refuses before it builds anything. tests/platforms/try_release.py has the rest."""
import re
import shutil
import subprocess

import pytest

from node import BINARY, ROOT

pytestmark = pytest.mark.only_on("sqlite")


def commit(checkout):
    for words in ("add .", "-c user.name=test -c user.email=test@example.org commit -qm state"):
        subprocess.run(["git", *words.split()], cwd=checkout, check=True)


@pytest.fixture
def checkout(tmp_path):
    (tmp_path / "resources").mkdir()
    for name in ("resources/release.sh", "resources/install.sh", "CMakePresets.json"):
        shutil.copy(ROOT / name, tmp_path / name)
    (tmp_path / "CMakeLists.txt").write_text("project(MetricsDashboard VERSION 1.2.3 LANGUAGES CXX)\n")
    (tmp_path / "CHANGELOG.md").write_text("# Changelog\n\n## 1.2.3\n")
    subprocess.run(["git", "init", "-q"], cwd=tmp_path, check=True)
    commit(tmp_path)
    return tmp_path


def refusal(checkout, *words):
    done = subprocess.run(["sh", "resources/release.sh", *words], cwd=checkout, capture_output=True, text=True, timeout=60)
    assert done.returncode == 1 and not (checkout / "build").exists()
    return done.stderr


@pytest.mark.parametrize("name", ["CMakePresets.json", "untracked.txt"])
def test_a_tree_with_changes_is_refused(checkout, name):
    (checkout / name).write_text("{}")
    assert re.search(f"the tree has changes.*{name}", refusal(checkout))


@pytest.mark.parametrize("heading", ["Unreleased", "1.2.30"])
def test_a_version_that_differs_from_the_changelog_is_refused(checkout, heading):
    (checkout / "CHANGELOG.md").write_text(f"# Changelog\n\n## {heading}\n\n## 1.2.3\n")
    commit(checkout)
    assert f'CHANGELOG.md is "{heading}", expected 1.2.3' in refusal(checkout)


def test_the_tag_of_another_version_is_refused(checkout):
    assert '--tag is "v1.2.4", expected v1.2.3' in refusal(checkout, "--tag", "v1.2.4")


def test_a_build_that_trusts_the_licence_key_of_the_tests_is_refused(checkout):
    assert "has a test build" in refusal(checkout, "--build", f"{BINARY}/../..")
