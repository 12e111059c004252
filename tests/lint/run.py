#!/usr/bin/env python3
"""Formatters and linters on new and changed code. `sh tests/run.sh lint` installs them and calls this."""
import argparse
import concurrent.futures
import os
import re
import subprocess
import sys

from changes import BASE, RECENT, ROOT, Change, changes, git, has_history
from tidy import clang_tidy
from trymacro import misuses

NODE_TOOLS = ROOT / "server/web/node_modules/.bin"
MAY_USE_JSON_DEFAULTS = (
    # documents that a node has written
    "delivery/", "routing/notificationdocument.cpp", "rules/alertruledefinition.cpp", "integrations/urltemplate.cpp",
    "integrations/notificationpayload.cpp",
    # responses of notification services
    "integrations/serviceexchange.cpp", "integrations/types/", "integrations/typesupport.cpp", "integrations/wecomapi.cpp",
    # accessors of the same name that return an error (YAML) or no value (templates)
    "files/", "import/", "templates/templateprint.cpp",
    # already validated by a BodyReader
    "backtest/backtestfeature.cpp")


def complaints(*commands: list) -> list[str]:
    """Runs the commands, and returns the output of those that fail."""
    def one(command: list) -> str:
        done = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, errors="replace")
        return done.stdout + done.stderr + f"{command[0]} exited with {done.returncode}" if done.returncode else ""

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        return [text for text in pool.map(one, commands) if text]


def on_changed_lines(command: list, changed: dict[str, Change]) -> list[str]:
    """Runs a linter that checks whole files and prints `path:line:…`, and keeps the findings on changed lines."""
    output = complaints([*command, *changed])
    found = list(re.finditer(r"^([^\s:]+):(\d+):.*", "\n".join(output), re.M))
    return [one[0] for one in found if one[1] in changed and changed[one[1]].has(int(one[2]))] if found else output


def clang_format(fix: bool) -> list[str]:
    mode = ["-i"] if fix else ["--dry-run", "--Werror"]
    changed = {path: change for path, change in changes(".cpp", ".h").items() if not path.startswith("translations/")}
    new = [path for path, change in changed.items() if change.is_new]
    batches = [new[first:first + 200] for first in range(0, len(new), 200)]  # starting the program costs more than formatting a file
    old = [[*(f"--lines={first}:{last}" for first, last in change.ranges), path] for path, change in changed.items() if not change.is_new]
    return complaints(*(["clang-format-19", *mode, *arguments] for arguments in batches + old))


def prettier(fix: bool) -> list[str]:
    """Checks new files only, because Prettier cannot be limited to line ranges."""
    paths = [path
             for path, change in changes(".ts", ".tsx", ".mjs", ".css").items() if change.is_new and not path.startswith("translations/")]
    return complaints([NODE_TOOLS / "prettier", "--config", "tests/lint/prettier.json", "--write" if fix else "--check", *paths])


def tidy(_: bool) -> list[str]:
    """Checks the last commits and what is not committed. All new code takes a quarter of an hour: see `tests/extended.sh tidy`."""
    return clang_tidy(changes(".cpp", ".h", since=os.environ.get("MDASH_TIDY_SINCE", RECENT)))


def json_defaults(_: bool) -> list[str]:
    """`value["x"].integer()` is 0 for "90" and for "soon". Alerting code must not read user input that way."""
    lines = git("grep", "--untracked", "-nE", r"\]\.(number|integer|boolean)\(", "--", "server/features/alerting").splitlines()
    return [f"{line}\nRead it with BodyReader, asNumber() or asBoolean()." for line in lines
            if not line.removeprefix("server/features/alerting/").startswith(MAY_USE_JSON_DEFAULTS)]


def try_macro(_: bool) -> list[str]:
    paths = git("grep", "--untracked", "-lw", "TRY", "--", "*.cpp", "*.h").splitlines()
    return [f"{path}:{line}: use TRY as a whole statement or a whole right-hand side; elsewhere it skips destructors"
            for path in paths for line in misuses((ROOT / path).read_text())]


CHECKS = {
    "try-macro": try_macro,
    "json-defaults": json_defaults,
    "clang-format": clang_format,
    "prettier": prettier,
    "ruff": lambda _: on_changed_lines(
        [ROOT / "build/lint/bin/ruff", "check", "--no-cache", "--config=tests/lint/ruff.toml", "--output-format=concise"], changes(".py")),
    "shellcheck": lambda _: on_changed_lines(["shellcheck", "--external-sources", "--shell=sh", "--format=gcc"],
                                             changes(".sh", "/postinst", "/prerm", "/postrm")),
    "oxlint": lambda _: on_changed_lines([NODE_TOOLS / "oxlint", "--deny-warnings", "--format=unix"], changes(".mjs")),
    "clang-tidy": tidy,
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--fix", action="store_true", help="let the formatters write")
    parser.add_argument("--only", nargs="+", choices=CHECKS, default=list(CHECKS))
    options = parser.parse_args()
    if not has_history():
        print(f"SKIPPED: finding new code needs the Git history back to {BASE}.\n0 passed, 0 failed, {len(options.only)} skipped")
        return 0
    failed = 0
    for name in options.only:
        if found := CHECKS[name](options.fix):
            print(*found, f"FAILED: {name}", sep="\n", flush=True)
            failed += 1
    print(f"{len(options.only) - failed} passed, {failed} failed, 0 skipped")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
