"""Builds and runs the tests, and ends with the line "N passed, N failed, N skipped". tests/run.sh installs the tools and calls this."""
import argparse
import collections
import collections.abc
import contextlib
import json
import os
import pathlib
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time

sys.path.insert(1, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

import changed  # noqa: E402
import passes  # noqa: E402
import processes  # noqa: E402
import report  # noqa: E402
import schedule  # noqa: E402
from job import BUILD, FAILED, LOGS, ROOT, execute  # noqa: E402
from parts import SERVERS, first_jobs  # noqa: E402
from plan import INPUTS, MODES, STEPS, Mode, Plan, steps_of  # noqa: E402
from repetitions import since_last_passes  # noqa: E402

LAST_MINUTE = 55  # of the default run and --remaining together, at which a repetition may start
JOBS_PER_PROCESSOR = 1.3  # the jobs' needs are averages, and more at once would only starve the nodes' timers
LAST_RUN = LOGS / "default-run.json"
TEST_PARTS = [part for part in changed.PARTS if part != "lint"]
OVERRIDES = ("MDASH_SERVER", "MDASH_CONSOLE", "MDASH_WEB_DIST", "MDASH_STEPS", "MD_TEST_SEED", "MD_TEST_SEEDS")


def parse(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser("sh tests/run.sh", add_help=False, usage="%(prog)s --help")
    parser.add_argument("names", nargs="*")
    parser.add_argument("--on", choices=SERVERS, default="")
    group = parser.add_mutually_exclusive_group()
    for option in ("--all", "--remaining", "--steps"):
        group.add_argument(option, action="store_true")
    group.add_argument("--changed", nargs="?", const="HEAD")
    options = parser.parse_intermixed_args(arguments)
    options.files = {os.path.relpath(name, ROOT) for name in options.names if "/" in name}
    options.parts = {name.partition(".")[0] for name in options.names if "/" not in name}
    known = {name for part in STEPS for name in (part, *steps_of(part))}
    for name in options.names:
        if name not in known and not (pathlib.Path(name).is_file() and changed.part_of(os.path.relpath(name, ROOT))):
            parser.error(f'"{name}" is no part, step or test file')
    if options.names and (options.changed or options.remaining):
        parser.error("--changed and --remaining choose the tests themselves, so they take no parts or files")
    if options.parts & MODES.keys() and len(options.parts) > 1 and not options.steps:
        parser.error(f"each of {', '.join(MODES)} runs alone")
    return options


def plan_of(options: argparse.Namespace) -> Plan:
    if options.remaining:
        return Plan(changed.Selection({"lint", "unit", "http", "browser", "reference"}), "full", relevance=since_last_passes())
    if options.changed:
        selection = changed.since(options.changed)
        os.environ["MDASH_TIDY_SINCE"] = options.changed
        return Plan(selection, "default" if selection.needs_each_database else "once", database=options.on)
    mode = next((MODES[name] for name in options.parts & MODES.keys()), Mode())
    parts = set() if mode.name and options.files else set(mode.parts or options.parts or ([] if options.files else TEST_PARTS))
    left_out = {step for part in options.parts - set(options.names) for step in steps_of(part)} - set(options.names)
    return Plan(changed.Selection(parts, options.files), "full" if options.all else mode.matrix, mode, left_out, options.on)


@contextlib.contextmanager
def database_servers(are_needed: bool) -> collections.abc.Iterator[pathlib.Path]:
    """Their directory. While they run, the environment has their URLs."""
    with tempfile.TemporaryDirectory(prefix="mdash-databases-", dir="/dev/shm" if os.access("/dev/shm", os.W_OK) else None) as parent:
        os.chmod(parent, 0o755)  # the servers run as users of their own
        command, directory = [sys.executable, ROOT / "tests/support/databases.py"], pathlib.Path(parent, "servers")
        try:
            if are_needed:
                exports = subprocess.run([*command, "start", directory], check=True, stdout=subprocess.PIPE, text=True).stdout
                os.environ.update(word.split("=", 1) for word in shlex.split(exports) if "=" in word)
            yield directory
        finally:
            subprocess.run([*command, "stop", directory], check=False)


def inputs_to_record(options: argparse.Namespace, plan: Plan) -> dict[str, dict[str, str]]:
    """Of each whole step of --all that this run makes."""
    if not options.all or options.on or plan.mode.name or any(name in os.environ for name in OVERRIDES):
        return {}
    return {step: passes.inputs(INPUTS[part]) for part in plan.selection.parts & INPUTS.keys()
            for step in steps_of(part) if step not in plan.left_out_steps}


def record(inputs: dict[str, dict[str, str]], queue: schedule.Queue) -> None:
    if not any(job.part == BUILD and job.failures for job in queue.ended):
        for step, before in sorted(inputs.items()):
            print(passes.add(f"all.{step}", not any(job.failures for job in queue.ended if job.step == step), before))


def busy_and_all_ticks() -> tuple[int, int]:
    ticks = list(map(int, pathlib.Path("/proc/stat").read_text().split()[1:9]))
    return sum(ticks) - ticks[3] - ticks[4], sum(ticks)


def run(plan: Plan, started_at: float) -> tuple[schedule.Queue, dict[str, str]]:
    """Prints the progress and the costs. Also returns the logs of the shared database servers."""
    processors = 0 if plan.mode.is_serial else JOBS_PER_PROCESSOR * len(os.sched_getaffinity(0))
    queue = schedule.Queue(processors, started_at + 60 * LAST_MINUTE, first_jobs(plan))
    begun_at, (busy_before, all_before) = time.time(), busy_and_all_ticks()
    with database_servers(plan.selection.runs("unit") or plan.selection.runs("http")) as servers:
        schedule.run(queue, execute, report.Progress(queue, started_at))
        of_servers = sum(processes.cpu_seconds(int(file.read_text())) for file in servers.glob("*/pid"))
        logs = {file.parent.name: file.read_text(errors="replace") for file in servers.glob("*/log")}
    busy, ticks = busy_and_all_ticks()
    of_all = sum(job.cpu_seconds for job in queue.ended) + of_servers
    print(f"\n{report.costs(queue.ended)}\nshared database servers: {of_servers / 60:.1f} CPU minutes\n"
          f"In all: {of_all / 60:.1f} CPU minutes in {(time.time() - begun_at) / 60:.1f} minutes. "
          f"The machine was {100 * (busy - busy_before) / max(1, ticks - all_before):.0f} % busy.")
    return queue, logs


def main(arguments: list[str]) -> int:
    options = parse(arguments)
    if options.steps:
        print(*(step for part in sorted(options.parts) or TEST_PARTS for step in steps_of(part)))
        return 0
    earlier = json.loads(LAST_RUN.read_text()) if options.remaining and LAST_RUN.exists() else {}
    started_at = earlier.get("started_at") or float(os.environ.get("STARTED_AT", time.time()))
    LAST_RUN.unlink(missing_ok=True)
    if not options.remaining:
        shutil.rmtree(LOGS / "jobs", ignore_errors=True)
    plan = plan_of(options)
    os.environ["PATH"] = f"{plan.mode.build}/server/web/node/bin:{os.environ['PATH']}"
    inputs = inputs_to_record(options, plan)
    queue, server_logs = run(plan, started_at)
    record(inputs, queue)
    counts = report.counts_of(queue.ended) + collections.Counter(earlier.get("counts", {}))
    late = report.not_started([job for job in queue.waiting if job.relevance is not None])
    late = late and f"These repetitions did not start by minute {LAST_MINUTE}; sh tests/run.sh --all runs them: {late}"
    sections = [late, report.skipped(queue.ended), report.failures(queue.ended, server_logs), report.summary(counts)]
    print("\n" + "\n\n".join(filter(None, sections)))
    if not arguments:
        LAST_RUN.write_text(json.dumps({"started_at": started_at, "counts": counts}))
    return 1 if counts[FAILED] else 0


if __name__ == "__main__":
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):  # so that the jobs and the database servers are stopped
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    try:
        sys.exit(main(sys.argv[1:]))
    except subprocess.CalledProcessError as error:
        sys.exit(f"{error}\n{(error.stderr or b'').decode()}")
