"""A command of the test run, and how its results are read."""
import collections.abc
import dataclasses
import json
import os
import pathlib
import re
import subprocess
import sys
import time

import evidence
from supervise import KILLED

ROOT = pathlib.Path(__file__).resolve().parents[2]
LOGS = ROOT / "build/logs"
PASSED, FAILED, SKIPPED = OUTCOMES = "passed", "failed", "skipped"
BUILD = "build"  # the part of the jobs that are no tests


@dataclasses.dataclass
class Result:
    outcome: str
    test: str = ""
    file: str = ""
    message: str = ""
    started_at: float = 0  # seconds since 1970
    ended_at: float = 0
    load: float = 0  # the load average at a failure
    programs: list[evidence.Program] = dataclasses.field(default_factory=list)
    requests: list[evidence.Request] = dataclasses.field(default_factory=list)


@dataclasses.dataclass(eq=False)
class Job:
    part: str
    name: str
    command: list[str]  # here and in the environment, "{job}" stands for the path of its log without the extension
    read: collections.abc.Callable[["Job"], list[Result]] = lambda _: []
    environment: dict[str, str] = dataclasses.field(default_factory=dict)
    directory: pathlib.Path = ROOT
    files: list[str] = dataclasses.field(default_factory=list)
    database: str = ""
    step: str = ""  # under which it is recorded
    processors: float = 1  # how many it keeps busy on average
    seconds: float = 0  # an estimate, for the order
    relevance: int | None = None  # of a repetition that may be left out; the highest starts first
    timeout: int = 1800  # seconds
    then: collections.abc.Callable[[], list["Job"]] = list  # the jobs that can start when it has passed

    started_at: float = 0
    ended_at: float = 0
    cpu_seconds: float = 0
    cpu_seconds_of_files: dict[str, float] = dataclasses.field(default_factory=dict)
    results: list[Result] = dataclasses.field(default_factory=list)

    @property
    def log(self) -> pathlib.Path:
        return LOGS / "jobs" / (re.sub(r"[^\w.-]+", "-", f"{self.part} {self.name}") + ".log")

    @property
    def results_file(self) -> pathlib.Path:
        return self.log.with_suffix(".jsonl")

    @property
    def failures(self) -> list[Result]:
        return [result for result in self.results if result.outcome == FAILED]

    def output(self) -> str:
        return self.log.read_text(errors="replace") if self.log.exists() else ""


def last_lines(text: str, count: int = 100) -> str:
    return "\n".join(text.splitlines()[-count:])


def read_json_lines(job: Job) -> list[Result]:
    """As tests/support/pytestreport.py and tests/web/reporter.mjs write them. A killed program can leave half a line."""
    results = []
    for entry in map(json.loads, job.results_file.read_text().split("\n")[:-1] if job.results_file.exists() else []):
        if "cpu_seconds" in entry:
            job.cpu_seconds_of_files[entry["file"]] = entry["cpu_seconds"]
        else:
            results.append(result := Result(**entry))
            result.programs = [evidence.Program(*program) for program in result.programs]
            result.requests = [evidence.Request(*request) for request in result.requests]
    return results


def read_qt_test(job: Job) -> list[Result]:
    """A failure's message has all that was printed since the result before it, such as the seed."""
    results, printed = [], ""
    for entry in re.split(r"^(?=[A-Z!]+ *: |Totals: )", job.output(), flags=re.M):
        printed += entry
        if found := re.match(r"(PASS|FAIL!|XPASS|SKIP) *: (\S+?\(.*?\))(?: |$)", entry, re.M):
            outcome = {"PASS": PASSED, "SKIP": SKIPPED}.get(found[1], FAILED)
            if outcome != SKIPPED or "not declared for this database" not in entry:  # see ONLY_ON in testdatabase.h
                results.append(Result(outcome, found[2], message="" if outcome == PASSED else last_lines(printed, 200)))
            printed = ""
    return results


def read_vitest(job: Job) -> list[Result]:
    files = json.loads(job.results_file.read_text())["testResults"] if job.results_file.exists() else []
    return [Result(test["status"] if test["status"] in OUTCOMES else SKIPPED, test["fullName"], os.path.relpath(file["name"], ROOT),
                   "\n".join(test["failureMessages"] or [])) for file in files for test in file["assertionResults"]]


def read_counts(job: Job) -> list[Result]:
    """For a program that ends with "N passed, N failed, N skipped". Its exit status reports the failures."""
    found = re.search(r"^(\d+) passed, \d+ failed, (\d+) skipped$", job.output(), re.M)
    return [Result(PASSED)] * int(found[1]) + [Result(SKIPPED, message=job.output())] * int(found[2]) if found else []


def read_status(_: Job) -> list[Result]:
    """For a program that is one test."""
    return [Result(PASSED)]


def results_of(job: Job, status: int) -> list[Result]:
    results = [] if status and job.read is read_status else job.read(job)
    is_explained = any(result.outcome == FAILED for result in results)
    if status and not (is_explained and status < KILLED):
        results.append(Result(FAILED, message=f"{last_lines(job.output(), 200)}\nExit status: {status}"))
    elif not results and job.part != BUILD:
        results.append(Result(FAILED, message=f"{last_lines(job.output())}\nIt ran no test."))
    for report in job.log.parent.glob(f"{job.log.stem}.sanitizer.*"):  # also of a process whose test passed
        results.append(Result(FAILED, "sanitizer report", message=report.read_text(errors="replace")))
    return results


def execute(job: Job) -> None:
    """Blocks until it has ended. The job is killed if the calling thread ends."""
    job.log.parent.mkdir(parents=True, exist_ok=True)
    variables = {name: value.replace("{job}", str(job.log.with_suffix(""))) for name, value in job.environment.items()}
    words = [word.replace("{job}", str(job.log.with_suffix(""))) for word in job.command]
    job.started_at = time.time()
    with open(job.log, "wb") as log, subprocess.Popen(
            [sys.executable, "-IS", ROOT / "tests/runner/supervise.py", str(job.timeout), *words], cwd=job.directory,
            env=os.environ | variables, stdin=subprocess.DEVNULL, stdout=log, stderr=log) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    job.ended_at, job.cpu_seconds = time.time(), usage.ru_utime + usage.ru_stime
    job.results = results_of(job, process.returncode)
    for result in job.results:
        result.file = result.file or (job.files[0] if len(job.files) == 1 else "")
        result.started_at, result.ended_at = result.started_at or job.started_at, result.ended_at or job.ended_at
        result.load = result.load or os.getloadavg()[0]
