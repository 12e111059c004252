"""The jobs of each part, and the builds that they wait for."""
import collections
import collections.abc
import itertools
import json
import math
import os
import pathlib
import re
import subprocess
import sys

import changed
from job import BUILD, LOGS, ROOT, Job, read_counts, read_json_lines, read_qt_test, read_status, read_vitest
from plan import Plan

Jobs = collections.abc.Callable[[], list[Job]]
NODE_PROGRAMS = ["metrics-dashboard-server", "metrics-dashboard-server-next", "metrics-dashboard-licence"]
SERVERS = {"sqlite": "", "postgres": "MD_TEST_POSTGRES", "mysql": "MD_TEST_MYSQL"}
SIMULATOR = "tests/simulator"
BATCH_SECONDS = 240  # each pytest process starts Python, migrates a database and may start a server, so it gets several files


def files_of(pattern: str) -> list[str]:
    return sorted(str(path.relative_to(ROOT)) for path in ROOT.glob(pattern))


def test_job(plan: Plan, part: str, name: str, files: list[str], command: list[str], environment: dict[str, str] | None = None,
             timeout: int = 1800, **more) -> Job:
    variables = {"MD_TEST_MATRIX": plan.matrix, "QT_QPA_PLATFORM": "offscreen", **plan.mode.environment, **(environment or {})}
    return Job(part, name, command, environment=variables, files=files, step=plan.step_of(part, files[0]),
               timeout=timeout * plan.mode.slowness, relevance=plan.relevance and plan.relevance(part, files[0]), **more)


def pytest_job(plan: Plan, part: str, name: str, files: list[str], environment: dict[str, str] | None = None, **more) -> Job:
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", "-p", "no:xdist", "-p", "pytestreport", "--tb=short",
               "-o", "faulthandler_timeout=900", *files]
    # With CI set, pytest shows the whole assertion.
    variables = {"CI": "1", "PYTHONPATH": str(ROOT / "tests/support"), "MD_TEST_RESULTS": "{job}.jsonl", **(environment or {})}
    return test_job(plan, part, name, files, command, variables, read=read_json_lines, **more)


def preparation(name: str, command: list[str], then: Jobs, **more) -> Job:
    return Job(BUILD, name, command, processors=0, timeout=7200, then=then, **more)


def build(name: str, preset: str, targets: list[str], then: Jobs, environment: dict[str, str] | None = None) -> Job:
    script = ['. resources/install.sh && build_preset "$@"', "sh", preset, *targets]
    return preparation(name, ["sh", "-c", *script], then, environment={"LOGS": str(LOGS), "STEP": name, **(environment or {})})


def with_npm_packages(directory: str, then: Jobs) -> list[Job]:
    command = ["cmake", f"-DFOLDER={ROOT / directory}", "-P", "server/web/install.cmake"]
    return [preparation(f"npm packages of {directory}", command, then)]


def unit_jobs(plan: Plan) -> list[Job]:
    listed = subprocess.run(["ctest", "--show-only=json-v1", "-LE", "web"], cwd=plan.mode.build, check=True, capture_output=True).stdout
    sources = {pathlib.PurePath(file).stem: file for file in files_of("tests/unit/**/tst_*.cpp") + files_of("tests/architecture/tst_*.cpp")}
    jobs = []
    for test in json.loads(listed)["tests"]:
        name, properties = test["name"], {entry["name"]: entry["value"] for entry in test["properties"]}
        file, is_repetition = sources.get(name, SIMULATOR), "repetition" in properties.get("LABELS", [])
        if plan.includes("unit", file, is_repetition) and (plan.matrix == "full" or not is_repetition):
            is_simulated, variables = file == SIMULATOR, dict(entry.split("=", 1) for entry in properties.get("ENVIRONMENT", []))
            jobs.append(test_job(
                plan, "unit", name, [file], test["command"], {"MD_TEST_REQUIRE_DATABASES": "1", **variables}, int(properties["TIMEOUT"]),
                read=read_status if is_simulated else read_qt_test, directory=pathlib.Path(properties["WORKING_DIRECTORY"]),
                processors=1 if is_simulated else 0.6, seconds=100 if is_repetition else 5 if is_simulated else size_of(file) / 2000))
    return jobs


def size_of(file: str) -> int:
    return (ROOT / file).stat().st_size


def batches(seconds: dict[str, float], limit: float) -> list[list[str]]:
    """Of about equal length."""
    found: list[list[str]] = [[] for _ in range(min(len(seconds), math.ceil(sum(seconds.values()) / limit)))]
    for file in sorted(seconds, key=seconds.get, reverse=True):
        min(found, key=lambda batch: sum(map(seconds.get, batch))).append(file)
    return found


def http_batches(plan: Plan, counts: list[dict]) -> list[Job]:
    """`counts` has the number of tests of each file on each database in each matrix."""
    groups: dict[tuple, dict[str, float]] = collections.defaultdict(dict)
    for count in counts:
        file, database, tests = count["file"], count["database"], count[plan.matrix]
        if tests and plan.database in ("", database) and plan.includes("http", file, count["full"] > count["default"]):
            is_cluster, relevance = "/test_cluster_" in file, plan.relevance and plan.relevance("http", file)
            groups[database, is_cluster, plan.step_of("http", file), relevance][file] = tests * 12 if is_cluster else 8 + tests / 3
    jobs: list[Job] = []
    for (database, is_cluster, _, _), seconds in groups.items():
        variables = {"MD_HTTP_TEST_DATABASE": os.environ.get(SERVERS[database], ""), "MD_TEST_REQUIRE_DATABASES": "1"}
        for files in batches(seconds, BATCH_SECONDS * (2 if is_cluster else 1) / (4 if plan.relevance else 1)):
            jobs.append(pytest_job(plan, "http", f"{database} {len(jobs) + 1}", files, variables, database=database,
                                   processors=0.45 if is_cluster else 0.7, seconds=sum(map(seconds.get, files))))
    return jobs


def http_jobs(plan: Plan) -> list[Job]:
    of_tools = [file for file in files_of("tests/support/selftests/test_*.py")
                if plan.includes("http", file) and plan.database in ("", "sqlite")]
    by_step = {plan.step_of("http", file) for file in of_tools}
    jobs = [pytest_job(plan, "http", f"tools {step}", [file for file in of_tools if plan.step_of("http", file) == step], processors=0.6)
            for step in sorted(by_step)]
    if files := [file for file in files_of("tests/http/*/test_*.py") if plan.includes("http", file, True)]:
        counts = LOGS / "jobs/http-tests.json"
        command = [sys.executable, "-m", "pytest", "-qq", "-p", "no:cacheprovider", "--collect-only", *files]
        jobs.append(preparation("list of the HTTP tests", command, lambda: http_batches(plan, json.loads(counts.read_text())),
                                environment={**plan.mode.environment, "MD_TEST_COUNTS": str(counts), "MD_HTTP_TEST_DATABASE": ""}))
    return jobs


def node_test_jobs(plan: Plan, part: str, directory: str) -> list[Job]:
    reporters = ["--test-reporter=spec", "--test-reporter-destination=stdout", f"--test-reporter={ROOT}/tests/web/reporter.mjs",
                 "--test-reporter-destination={job}.jsonl"]
    variables = {"MDASH_WEB_DIST": os.environ.get("MDASH_WEB_DIST", f"{plan.mode.build}/server/web/dist"),
                 "NODE_COMPILE_CACHE": f"{ROOT}/build/node-cache"}  # Node.js then compiles Playwright only once
    jobs = [test_job(plan, part, pathlib.PurePath(file).name, [file], ["node", *reporters, str(ROOT / file)], variables,
                     read=read_json_lines, directory=ROOT / directory, seconds=size_of(file) / 150)
            for file in filter(changed.part_of, files_of(changed.TEST_FILES[part][0]))
            if plan.includes(part, file, bool(re.search(r"from '.*/repetitions\.mjs'", (ROOT / file).read_text())))]
    return with_npm_packages(directory, lambda: jobs) if jobs else []


def web_jobs(plan: Plan) -> list[Job]:
    command = ["node", "node_modules/vitest/vitest.mjs", "run", "--reporter=default", "--reporter=json", "--outputFile.json={job}.jsonl"]
    return [test_job(plan, "web", "vitest", ["server/web"], command, read=read_vitest, directory=ROOT / "server/web", seconds=100)]


def console_jobs(plan: Plan) -> list[Job]:
    return [pytest_job(plan, "console", pathlib.PurePath(file).name, [file], processors=0.5, seconds=size_of(file) / 60)
            for file in files_of("tests/app/test_*.py") if plan.includes("console", file)]


def lint_jobs() -> list[Job]:
    web = ROOT / "server/web"
    install = f"{sys.executable} -m venv build/lint && build/lint/bin/pip install -q -r tests/lint/requirements.txt"
    return [preparation("ruff", ["sh", "-c", install], lambda: [
        Job("lint", "formatters and linters", [sys.executable, "tests/lint/run.py"], read_counts, processors=2, seconds=2, timeout=7200),
        Job("lint", "types of the browser UI", ["npm", "run", "types"], read_status, directory=web, seconds=1),
        Job("lint", "linter of the browser UI", ["npm", "run", "lint"], read_status, directory=web)])]


def unit_programs(plan: Plan) -> list[str]:
    files = [pathlib.PurePath(file) for file in plan.selection.files_of("unit")]
    return sorted({"-".join(file.parent.parts[1:]) for file in files}) or ["unit-tests"]


def jobs_with_the_node(plan: Plan) -> list[Job]:
    runs = plan.selection.runs
    return [*(http_jobs(plan) if runs("http") else []), *(web_jobs(plan) if runs("web") else []), *(lint_jobs() if runs("lint") else []),
            *node_test_jobs(plan, "browser", "tests/web"), *node_test_jobs(plan, "reference", "tests/reference")]


def one_after_another(builds: list[Job]) -> list[Job]:
    """Returns the first. Each starts the next beside its own tests."""
    for one, following in itertools.pairwise(builds):
        one.then = lambda tests=one.then, following=following: [*tests(), following]
    return builds[:1]


def first_jobs(plan: Plan) -> list[Job]:
    """The console's tests wait longer than the unit tests, so its build comes first."""
    runs, preset, builds = plan.selection.runs, plan.mode.preset, []
    targets = NODE_PROGRAMS if any(map(runs, ("http", "browser", "reference", "console"))) else []
    if targets := targets + (["mdash_web", "mdash_web_types"] if any(map(runs, ("web", "lint", "install"))) else []):
        builds.append(build("node and browser UI", preset, targets, lambda: jobs_with_the_node(plan)))
    if runs("console"):
        builds.append(build("console and its tests", preset, ["metrics-dashboard-console", "console-steps"], lambda: console_jobs(plan)))
    if runs("install"):
        builds.append(build("server-only", "server-only", [], lambda: [pytest_job(plan, "install", "installed", ["tests/install"])],
                            {"MDASH_WEB_FILES": f"{plan.mode.build}/server/web/webfiles.cpp"}))
    if runs("unit"):
        builds.append(build("unit tests", preset, unit_programs(plan), lambda: unit_jobs(plan)))
    return one_after_another(builds)
