"""clang-tidy on the batches of the build, without their files that did not change: most of its time goes into the headers of libraries."""
import json
import pathlib
import re
import shlex

from changes import ROOT, Change

BUILDS = [ROOT / "build/asan", ROOT / "build/release"]  # the first has all unit tests, the second the console
SCRATCH = ROOT / "build/lint/batches"


def sources_of(unit: pathlib.Path) -> list[pathlib.Path]:
    if not unit.is_relative_to(ROOT / "build"):
        return [unit]
    names = re.findall(r'^#include "(.*\.cpp)"', unit.read_text(), re.M) if unit.exists() else []
    return [path for name in names for path in {ROOT / top / name for top in ("shared", "server", "app")} if path.exists()]


def flags_of(command: str) -> list[str]:
    """Those that say what the code means; GCC's others are not clang's."""
    words = shlex.split(command)
    return [word for before, word in zip(["", *words], words) if word.startswith(("-D", "-I", "-std", "-isystem")) or before == "-isystem"]


def tidy_commands(changed: dict[str, Change]) -> list[list]:
    def has_new_code(path: str) -> bool:
        lines = (ROOT / path).read_text().splitlines()
        return any(line and not line.lstrip().startswith(("//", "#include")) for a, b in changed[path].ranges for line in lines[a - 1:b])

    wanted = {(ROOT / path).with_suffix(".cpp") for path in changed if has_new_code(path)}
    lines = json.dumps([{"name": path, "lines": change.ranges} for path, change in changed.items()], separators=(",", ":"))
    SCRATCH.mkdir(parents=True, exist_ok=True)
    (SCRATCH / "options").write_text(f"--quiet '--line-filter={lines}'")
    commands = []
    for entry in (entry for build in BUILDS for entry in json.loads((build / "compile_commands.json").read_text())):
        if sources := [path for path in sources_of(pathlib.Path(entry["file"])) if path in wanted]:
            wanted.difference_update(sources)
            before = '#include "support/testclass.h"\n' if sources[0].name.startswith("tst_") else ""
            batch = SCRATCH / f"{len(commands)}.cpp"
            batch.write_text("".join(f'{before}#include "{path}"\n' for path in sources))
            commands.append(["clang-tidy-16", f"@{SCRATCH}/options", batch, "--", "-w", "-fPIC", *flags_of(entry["command"])])
    return commands
