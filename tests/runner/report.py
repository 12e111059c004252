"""What a run prints: its progress, its costs, and its failures."""
import collections
import os
import pathlib
import shlex
import time

import evidence
from job import BUILD, FAILED, OUTCOMES, ROOT, SKIPPED, Job, Result, last_lines
from schedule import Queue

DETAILED_FAILURES, LISTED_FAILURES, COSTLIEST_FILES = 3, 30, 10


def counts_of(jobs: list[Job]) -> collections.Counter:
    return collections.Counter(result.outcome for job in jobs for result in job.results)


def summary(counts: collections.Counter) -> str:
    return ", ".join(f"{counts[outcome]} {outcome}" for outcome in OUTCOMES)


def title_of(job: Job, result: Result) -> str:
    name = ": ".join(filter(None, (result.file or f"{job.part} {job.name}", result.test or (job.name if result.file else ""))))
    return name + (f" on {job.database}" if job.database else "")


class Progress:
    """Prints each failure at once, and a line each minute."""

    def __init__(self, queue: Queue, started_at: float):
        self.queue, self.started_at, self.printed_at = queue, started_at, time.time()

    def __call__(self, ended: list[Job]) -> None:
        for job in ended:
            for result in job.failures[:LISTED_FAILURES]:
                print(f"FAILED {title_of(job, result)}", flush=True)
        if time.time() - self.printed_at >= 60:
            self.printed_at = time.time()
            running = [f"{job.name} {self.build_step(job)}" if job.part == BUILD else job.part for job in self.queue.running]
            print(f"Minute {(time.time() - self.started_at) // 60:.0f}: {summary(counts_of(self.queue.ended))}. "
                  f"Running: {', '.join(dict.fromkeys(running))}", flush=True)

    @staticmethod
    def build_step(job: Job) -> str:
        steps = [line.split()[0] for line in job.output().splitlines() if line.startswith("[")]
        return f"(build {steps[-1].strip('[]')})" if steps else "(build)"


def costs_of_files(job: Job) -> dict[str, float]:
    suffix = f" on {job.database}" if job.database else ""
    by_file = job.cpu_seconds_of_files or {job.name: job.cpu_seconds}
    return {file.removeprefix("tests/") + suffix: seconds for file, seconds in by_file.items()}


def costs(jobs: list[Job]) -> str:
    lines = []
    for part in dict.fromkeys(job.part for job in sorted(jobs, key=lambda job: job.started_at)):
        of_part = [job for job in jobs if job.part == part]
        files = collections.Counter({file: seconds for job in of_part for file, seconds in costs_of_files(job).items()})
        results = "" if part == BUILD else f"; {summary(counts_of(of_part))}"
        lines.append(f"{part}: {sum(job.cpu_seconds for job in of_part) / 60:.1f} CPU minutes{results}")
        lines += [f"  {seconds:6.0f} s  {file}" for file, seconds in files.most_common(COSTLIEST_FILES)]
    return "\n".join(lines)


def skipped(jobs: list[Job]) -> str:
    return "\n".join([f"SKIPPED {title_of(job, result)}: {last_lines(result.message.strip(), 2)[:200]}"
                      for job in jobs for result in job.results if result.outcome == SKIPPED][:10])


def command_to_repeat(job: Job, result: Result) -> str:
    """A whole file, because a test can depend on those before it."""
    if job.part == BUILD or result.file == "tests/simulator":
        return shlex.join(job.command).replace(f"{ROOT}/", "")
    seeds = [f"{name}={value}" for name, value in os.environ.items() if name.startswith("MD_TEST_SEED")]
    files = [file for file in ([result.file] if result.file else job.files) if pathlib.Path(ROOT, file).is_file() and job.part != "web"]
    mode = [job.step.partition(".")[0]] if job.step and not job.step.startswith(job.part) else []
    options = (["--all"] if job.environment.get("MD_TEST_MATRIX") == "full" else []) + (["--on", job.database] if job.database else [])
    return " ".join([*seeds, "sh tests/run.sh", *options, *mode, *(files or [job.part])])


def tests_beside(failed: Job, result: Result, jobs: list[Job]) -> list[str]:
    """For a job with several tests, the last one that had begun."""
    names = []
    for job in jobs:
        if job is not failed and job.started_at < result.ended_at and result.started_at < job.ended_at:
            begun = [other for other in job.results if job.started_at < other.started_at < result.ended_at]
            names.append(title_of(job, begun[-1]) if begun else f"{job.part} {job.name}")
    return names


def details(job: Job, result: Result, jobs: list[Job], server_logs: dict[str, str]) -> str:
    """`server_logs` are of the database servers that all tests share."""
    is_on_shared_server = "/test_cluster_" not in result.file
    shared = [evidence.Program(f"shared {database}", None, evidence.between(log, result.started_at, result.ended_at))
              for database, log in server_logs.items() if is_on_shared_server and (database == job.database or job.part == "unit")]
    return "\n".join(filter(None, [
        f"==== FAILED {title_of(job, result)}",
        f"At {evidence.clock(result.ended_at)} UTC, after {result.ended_at - result.started_at:.1f} s. "
        f"Seed: {os.environ.get('MD_TEST_SEED', 'the default of the test')}. Log: {job.log.relative_to(ROOT)}",
        f"To repeat: {command_to_repeat(job, result)}",
        evidence.describe(result.programs + [program for program in shared if program.log], result.requests),
        f"Load average: {result.load:.1f} on {len(os.sched_getaffinity(0))} processors. Beside it ran:",
        *(f"  {name[:200]}" for name in tests_beside(job, result, jobs)[-12:] or ["nothing"]),
        f"Failure of {title_of(job, result)}:", result.message.strip()]))


def failures(jobs: list[Job], server_logs: dict[str, str]) -> str:
    """The details go to different files if there are any, because one cause often fails the rest of its file."""
    found = sorted(((job, result) for job in jobs for result in job.results if result.outcome == FAILED), key=lambda pair: pair[1].ended_at)
    firsts = {(job, result.file): result for job, result in reversed(found)}
    detailed = sorted(found, key=lambda pair: firsts[pair[0], pair[1].file] is not pair[1])[:DETAILED_FAILURES]
    listed = [f"FAILED {title_of(job, result)}" for job, result in found[:LISTED_FAILURES]]
    more = [f"… and {len(found) - LISTED_FAILURES} more"] if len(found) > LISTED_FAILURES else []
    return "\n\n".join(filter(None, [*(details(job, result, jobs, server_logs) for job, result in detailed), "\n".join(listed + more)]))


def not_started(jobs: list[Job]) -> str:
    """Each file once, with its databases."""
    databases = collections.defaultdict(list)
    for job in jobs:
        for name in [job.name] if job.part == "unit" else job.files:
            databases[pathlib.PurePath(name).name] += [job.database] if job.database else []
    return ", ".join(name + (f" ({' '.join(on)})" if on else "") for name, on in databases.items())
