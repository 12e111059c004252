#!/usr/bin/env python3
"""The record of the steps of tests/extended.sh and of `tests/run.sh --all`: the last pass of each, and a failure after it. A run is known
by the Git ids of its inputs, so its record stays true through a rebase, and through changes to other files.

    passes.py inputs PATH …              prints the ids of those paths, of the product and of the tools of all tests
    passes.py add STEP STATUS INPUTS     records a run with that exit status, if those inputs have not changed meanwhile
    passes.py list STEP …                prints the state of the steps, the most overdue first"""
import collections.abc
import datetime
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import typing

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECORD = "tests/extended-passes.tsv"
COMMON_INPUTS = ("CMakeLists.txt", "CMakePresets.json", "app", "cmake", "resources", "server", "shared", "translations", "tests/corpus",
                 "tests/runner", "tests/support", "tests/vectors")
ID_LENGTH = 10


class Run(typing.NamedTuple):
    step: str
    outcome: str  # "passed" or "failed"
    time: str  # ISO 8601, in UTC
    inputs: dict[str, str]  # the id of each path


def git(root: pathlib.Path, *words: str, **variables: str) -> str:
    """Empty if it fails, as it does without a repository."""
    return subprocess.run(["git", "-c", "core.quotePath=false", *words], cwd=root, env=os.environ | variables, capture_output=True,
                          text=True, check=False).stdout.strip()


def working_tree(root: pathlib.Path) -> str:
    """The id of the tree that committing all changes would give."""
    with tempfile.TemporaryDirectory() as directory:
        index = f"{directory}/index"
        if (present := root / git(root, "rev-parse", "--git-path", "index")).is_file():
            shutil.copy2(present, index)
        git(root, "add", "--all", GIT_INDEX_FILE=index)
        return git(root, "write-tree", GIT_INDEX_FILE=index)


def ids_in(tree: str, paths: collections.abc.Iterable[str], root: pathlib.Path) -> dict[str, str]:
    """Empty for a path that does not exist."""
    return {path: git(root, "rev-parse", "--quiet", "--verify", f"{tree}:{path}")[:ID_LENGTH] if tree else "" for path in sorted(paths)}


def inputs(paths: collections.abc.Iterable[str], root: pathlib.Path = ROOT) -> dict[str, str]:
    return ids_in(working_tree(root), {*COMMON_INPUTS, *paths}, root)


def changed_inputs(ids: dict[str, str], tree: str, root: pathlib.Path) -> list[str]:
    return [path for path, present in ids_in(tree, ids, root).items() if present != ids[path]]


def changed_paths(ids: dict[str, str], root: pathlib.Path = ROOT) -> list[str] | None:
    """The files that have changed since; a whole input if it is a file, or if the repository lacks its old tree. None without Git."""
    if not (tree := working_tree(root)):
        return None
    paths = []
    for path in changed_inputs(ids, tree, root):
        names = git(root, "diff-tree", "-r", "--name-only", ids[path], f"{tree}:{path}").splitlines()
        paths += [f"{path}/{name}" for name in names] or [path]
    return paths


def to_text(ids: dict[str, str]) -> str:
    return " ".join(f"{path}={id}" for path, id in ids.items())


def from_text(text: str) -> dict[str, str]:
    return dict(word.split("=") for word in text.split())


def read(root: pathlib.Path = ROOT) -> list[Run]:
    rows = [line.split("\t") for line in (root / RECORD).read_text().splitlines() if not line.startswith("#")]
    return [Run(step, outcome, time, from_text(ids)) for step, outcome, time, ids in rows]


def last_pass(runs: list[Run], step: str) -> Run | None:
    return next((run for run in runs if run.step == step and run.outcome == "passed"), None)


def add(step: str, has_passed: bool, before: dict[str, str], root: pathlib.Path = ROOT) -> str:
    """Says what it did. `before` are the inputs at the start of the run."""
    if not (tree := working_tree(root)):
        return f"{step} is not recorded, because this is no Git repository."
    if changed := changed_inputs(before, tree, root):
        return f"{step} is not recorded, because these changed during the run: {' '.join(changed)}"
    new = Run(step, "passed" if has_passed else "failed", datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ"), before)
    # A failure stays until the inputs change: a second try does not explain it.
    kept = [run for run in read(root) if run.step != step or (run.outcome != new.outcome and (not has_passed or run.inputs == before))]
    comments = [line for line in (root / RECORD).read_text().splitlines() if line.startswith("#")]
    rows = ["\t".join((*run[:3], to_text(run.inputs))) for run in sorted([*kept, new], key=lambda run: run.step)]
    (root / RECORD).write_text("\n".join(comments + rows) + "\n")
    return f"{step} is recorded as {new.outcome} in {RECORD}."


def states(steps: collections.abc.Iterable[str], root: pathlib.Path = ROOT) -> list[tuple[str, str]]:
    """Each step and a sentence. First those that failed or never ran, then those whose inputs have changed, each from the oldest."""
    runs, tree = read(root), working_tree(root)

    def state(step: str) -> tuple[int, str, str]:
        of_step = [run for run in runs if run.step == step]
        if not (last := next((run for run in of_step if run.outcome == "failed"), last_pass(of_step, step))):
            return 0, "", "never recorded"
        changed = changed_inputs(last.inputs, tree, root)
        text = f"{last.outcome} on {last.time[:10]}; " + (f"changed since: {' '.join(changed)}" if changed else "same inputs")
        if last.outcome == "failed":
            passed = last_pass(of_step, step)
            return 0, last.time, text + (f"; passed on {passed.time[:10]}" if passed else "")
        return 1 if changed else 2, last.time, text

    found = {step: state(step) for step in steps}
    return [(step, found[step][2]) for step in sorted(found, key=lambda step: found[step][:2])]


def main(action: str, *arguments: str) -> None:
    if action == "inputs":
        print(to_text(inputs(arguments)))
    elif action == "add":
        print(add(arguments[0], arguments[1] == "0", from_text(arguments[2])))
    else:
        for step, state in states(arguments):
            print(f"{step:24} {state}")


if __name__ == "__main__":
    main(*sys.argv[1:])
