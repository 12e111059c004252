#!/usr/bin/env python3
"""The record of when each part of tests/extended.sh last passed. That script calls this one.

    passes.py clean                 prints the commit, if the tree is clean apart from the record
    passes.py add PART COMMIT       records a pass, if the tree is still that clean commit
    passes.py list PART …           prints the parts with their last pass, the most overdue first"""
import datetime
import pathlib
import re
import subprocess
import sys
import typing

ROOT = pathlib.Path(__file__).resolve().parents[2]
RECORD, PAGE, HEADING = "tests/extended-passes.tsv", "docs/testing.md", "Tested systems"
SECTION = re.compile(rf"(?<=^## {HEADING}\n\n).*?(?=\n## |\Z)", re.S | re.M)
SYSTEMS = {
    "debian12": ("Minimal Debian 12, x86-64, Clang 16", "Both commands of the README"),
    "debian13": ("Minimal Debian 13, x86-64, Clang 19", "Both commands of the README"),
    "gcc": ("GCC", "A build, and some HTTP tests"),
    "arm64": ("Debian 13, arm64 under `qemu-user`", "A cross build, and some HTTP tests"),
    "archives": ("The archives on a minimal Debian 13", "Both programs, without root"),
    "image": ("The container image under runc", "One node, and a cluster")}


class Pass(typing.NamedTuple):
    commit: str
    date: str  # ISO 8601, in UTC


def read(root: pathlib.Path = ROOT) -> dict[str, Pass]:
    rows = [line.split("\t") for line in (root / RECORD).read_text().splitlines() if not line.startswith("#")]
    return {part: Pass(commit, date) for part, commit, date in rows}


def described(last: Pass | None) -> str:
    return f"{last.date[:10]} at `{last.commit[:8]}`" if last else "None recorded"


def tested_systems(passes: dict[str, Pass]) -> str:
    rows = [f"| {system} | {tests} | `{part}` | {described(passes.get(part))} |\n" for part, (system, tests) in SYSTEMS.items()]
    return (f"`tests/extended.sh` generates this table from `{RECORD}`.\n\n"
            "| System | What runs | Part | Last pass |\n| --- | --- | --- | --- |\n" + "".join(rows))


def clean_commit(root: pathlib.Path = ROOT) -> str:
    """Empty if anything differs from the last commit, other than the record and the table that is generated from it."""
    def git(*words: str) -> str:
        return subprocess.run(["git", *words], cwd=root, capture_output=True, text=True, check=False).stdout

    changed = {line[3:] for line in git("status", "--porcelain", "--untracked-files=all").splitlines()}
    is_page_clean = SECTION.sub("", git("show", f"HEAD:{PAGE}")) == SECTION.sub("", (root / PAGE).read_text())
    return git("rev-parse", "HEAD").strip() if changed <= {RECORD, PAGE} and is_page_clean else ""


def add(part: str, commit: str, root: pathlib.Path = ROOT) -> bool:
    if not commit or clean_commit(root) != commit:
        return False
    passes = read(root) | {part: Pass(commit, datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%SZ"))}
    comments = [line for line in (root / RECORD).read_text().splitlines() if line.startswith("#")]
    (root / RECORD).write_text("\n".join([*comments, *("\t".join((name, *last)) for name, last in sorted(passes.items()))]) + "\n")
    (root / PAGE).write_text(SECTION.sub(lambda _: tested_systems(passes), (root / PAGE).read_text()))
    return True


def by_age(parts: list[str], passes: dict[str, Pass]) -> list[str]:
    return sorted(parts, key=lambda part: passes[part].date if part in passes else "")


def main(action: str, *arguments: str) -> None:
    if action == "clean":
        print(clean_commit())
    elif action == "add":
        print(f"Recorded in {RECORD}." if add(*arguments) else "Not recorded, because the tree is not a clean commit.")
    else:
        passes = read()
        for part in by_age(list(arguments), passes):
            print(f"{part:15} {described(passes.get(part)).replace('`', '')}")


if __name__ == "__main__":
    main(*sys.argv[1:])
