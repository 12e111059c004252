"""The record of the extended parts."""
import subprocess

import pytest

import passes


def git(root, *words):
    subprocess.run(["git", "-c", "user.name=Test", "-c", "user.email=test@example.org", *words], cwd=root, check=True, capture_output=True)


@pytest.fixture
def root(tmp_path):
    page = f"# Testing\n\n## {passes.HEADING}\n\n{passes.tested_systems({})}\n## Next\n"
    for path, text in {passes.RECORD: "# comment\n", passes.PAGE: page, "source.cpp": ""}.items():
        (tmp_path / path).parent.mkdir(exist_ok=True)
        (tmp_path / path).write_text(text)
    git(tmp_path, "init")
    git(tmp_path, "add", ".")
    git(tmp_path, "commit", "-m", "First")
    return tmp_path


def test_passes_of_a_clean_tree_are_recorded_one_after_another_and_only_they_are_claimed(root):
    commit = passes.clean_commit(root)
    assert passes.add("gcc", commit, root) and passes.add("galera", commit, root)
    assert {part: last.commit for part, last in passes.read(root).items()} == {"gcc": commit, "galera": commit}
    assert [line.split("|")[3] for line in (root / passes.PAGE).read_text().splitlines() if commit[:8] in line] == [" `gcc` "]


@pytest.mark.parametrize("path", ["source.cpp", "tests/untracked.py", passes.PAGE])
def test_a_change_during_the_run_prevents_the_record(root, path):
    commit = passes.clean_commit(root)
    with open(root / path, "a") as file:
        file.write("changed\n")
    assert not passes.add("gcc", commit, root) and not passes.add("gcc", passes.clean_commit(root), root)
    git(root, "add", ".")
    git(root, "commit", "-m", "Second")
    assert not passes.add("gcc", commit, root)
    assert passes.read(root) == {}


def test_a_part_that_never_passed_is_the_most_overdue():
    record = {"new": passes.Pass("b", "2026-12-30T08:00:00Z"), "old": passes.Pass("a", "2026-12-30T07:00:00Z")}
    assert passes.by_age(["new", "old", "never"], record) == ["never", "old", "new"]
