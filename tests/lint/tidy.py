"""Runs clang-tidy on changed files in batches. A run spends six seconds on library headers, and a fraction of a second on each project
file."""
import concurrent.futures
import dataclasses
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import tempfile

from changes import ROOT, Change

BUILD = ROOT / "build/release"
PRECOMPILED = BUILD / "shared/base/CMakeFiles/mdash_base.dir/cmake_pch.hxx"  # the build includes these headers in every file
CLANG_TIDY = shutil.which("clang-tidy-16") or "clang-tidy"  # as cmake/PreferClang.cmake chooses the compiler
BATCH_SIZE = 60
# Types, and functions and constants up to their ( { [ or =
DEFINITION = re.compile(r"^(?:(?:struct|class|enum class) (\w+)\b(?!:)|[A-Za-z][^][({=;\n]*[ *&](\w+)(?: =|[({[]))", re.M)


@dataclasses.dataclass
class Batch:
    """Files from one part of the tree whose file-local names do not collide."""
    top: str
    sources: list[pathlib.Path] = dataclasses.field(default_factory=list)
    names: set[str] = dataclasses.field(default_factory=set)


def sources_of(unit: pathlib.Path) -> list[pathlib.Path]:
    if not unit.is_relative_to(ROOT / "build"):
        return [unit]
    names = re.findall(r'^#include "(.*\.cpp)"', unit.read_text(), re.M) if unit.exists() else []
    return [path for name in names for path in {ROOT / top / name for top in ("", "shared", "server", "app", "tests")} if path.exists()]


def flags_of(command: str) -> list[str]:
    """The flags that affect the meaning of the code. Clang does not support all of GCC's other flags."""
    return [word for word in shlex.split(command.replace("-isystem ", "-isystem")) if word.startswith(("-D", "-I", "-std", "-isystem"))]


def flags_by_source() -> dict[pathlib.Path, list[str]]:
    entries = json.loads((BUILD / "compile_commands.json").read_text())
    return {path: flags_of(entry["command"]) for entry in entries for path in sources_of(pathlib.Path(entry["file"]))}


def has_new_code(path: str, change: Change) -> bool:
    lines = (ROOT / path).read_text().splitlines()
    return any(line and not line.lstrip().startswith(("//", "#include")) for a, b in change.ranges for line in lines[a - 1:b])


def batches_of(sources: list[pathlib.Path]) -> list[Batch]:
    batches: list[Batch] = []
    for path in sources:
        parts = path.relative_to(ROOT).parts
        top = next(name for name in ("app", "tests", "features", "server", "shared") if name in parts)
        names = {kind or other for kind, other in DEFINITION.findall(path.read_text())}
        batch = next((one for one in batches if one.top == top and len(one.sources) < BATCH_SIZE and not one.names & names), None)
        if not batch:
            batches.append(batch := Batch(top))
        batch.sources.append(path)
        batch.names |= names
    return sorted(batches, key=lambda one: -len(one.sources))


def findings_in(sources: list[pathlib.Path], flags: dict[pathlib.Path, list[str]], line_filter: str) -> list[str]:
    with tempfile.TemporaryDirectory(dir=ROOT / "build") as folder:  # inside the tree, so that .clang-tidy applies
        batch, options = pathlib.Path(folder, "batch.cpp"), pathlib.Path(folder, "options")
        before = f'#include "{ROOT}/tests/support/testclass.h"\n' if any(path.name.startswith("tst_") for path in sources) else ""
        batch.write_text(f'#include "{PRECOMPILED}"\n' + before + "".join(f'#include "{path}"\n' for path in sources))
        options.write_text(f"--quiet '--line-filter={line_filter}'")
        all_flags = {flag.partition("=")[0]: flag for path in sources for flag in flags[path]}.values()
        done = subprocess.run([CLANG_TIDY, f"@{options}", batch, "--", "-w", "-fPIC", *all_flags],
                              cwd=ROOT, capture_output=True, text=True, errors="replace")
    clash = re.search(r".*\[clang-diagnostic-error]", done.stdout)
    if clash and (half := len(sources) // 2):
        print(f"{len(sources)} files are read in halves: {clash[0]}", flush=True)
        return findings_in(sources[:half], flags, line_filter) + findings_in(sources[half:], flags, line_filter)
    return [done.stdout + done.stderr] if done.returncode else []


def source_for(path: str, sources: dict[pathlib.Path, str]) -> pathlib.Path | None:
    """A header is analysed with the source file of its name, or else with one that includes it. `sources` has their texts."""
    own = (ROOT / path).with_suffix(".cpp")
    if own.exists():
        return own
    name = "/".join(pathlib.Path(path).parts[-2:])
    return next((source for source, text in sources.items() if f'{name}"' in text), None)


def clang_tidy(changed: dict[str, Change]) -> list[str]:
    flags = flags_by_source()
    sources = {path: path.read_text() for path in sorted(flags) if path.exists()}
    wanted = {source_for(path, sources) for path, change in changed.items() if has_new_code(path, change)}
    line_filter = json.dumps([{"name": path, "lines": change.ranges} for path, change in changed.items()], separators=(",", ":"))
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        found = pool.map(lambda batch: findings_in(batch.sources, flags, line_filter), batches_of(sorted(wanted & flags.keys())))
        return [text for texts in found for text in texts]
