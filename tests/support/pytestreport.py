"""A pytest plugin that adds the evidence to the report of a failed test. For tests/runner, it also appends each result, and each file's CPU
time, to the file that MD_TEST_RESULTS names."""
import collections
import json
import os
import pathlib
import re
import time

import pytest
import requests

import evidence
import processes

ROOT = pathlib.Path(__file__).resolve().parents[2]
RESULTS = os.environ.pop("MD_TEST_RESULTS", "")  # not for a pytest that a test starts
last_requests: collections.deque[evidence.Request] = collections.deque(maxlen=evidence.REQUESTS)
started_at, counted_cpu_seconds = 0.0, 0.0


def write(**entry: object) -> None:
    if RESULTS:
        with open(RESULTS, "a") as file:
            file.write(json.dumps(entry) + "\n")


def note_request(request: requests.PreparedRequest, status: object, node: str = "") -> None:
    last_requests.append(evidence.Request(time.time(), request.method, request.url, str(status), node))


def pytest_sessionstart() -> None:
    send = requests.adapters.HTTPAdapter.send

    def noted(adapter, request, **options):
        try:
            response = send(adapter, request, **options)
        except requests.RequestException as error:
            note_request(request, type(error).__name__)
            raise
        note_request(request, response.status_code, response.headers.get("X-Mdash-Node", ""))
        return response

    requests.adapters.HTTPAdapter.send = noted


def name_of(process: processes.Process) -> str:
    settings = dict(re.findall(r"^cfg:([\w.]+)=(.*)", "\n".join(process.command), re.M))
    if port := settings.get("server.http_port"):
        return f"{settings.get('instance_name', 'node')} :{port}"
    return pathlib.PurePath(process.command[0]).name


def programs() -> list[evidence.Program]:
    return [evidence.Program(name_of(one), one.exit_code, evidence.end_of(log)) for one, log in list(processes.open_logs.items())]


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item, nextitem: pytest.Item | None):
    global started_at, counted_cpu_seconds
    for process in [process for process in list(processes.open_logs) if not process.is_running]:
        processes.open_logs.pop(process).close()
    started_at = time.time()
    yield
    if RESULTS and (not nextitem or nextitem.path != item.path):
        before, counted_cpu_seconds = counted_cpu_seconds, processes.cpu_seconds(os.getpid())
        write(file=os.path.relpath(item.path, ROOT), cpu_seconds=counted_cpu_seconds - before)


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item):
    report = (yield).get_result()
    result = {"file": os.path.relpath(item.path, ROOT), "test": item.nodeid.partition("::")[2], "outcome": report.outcome,
              "started_at": started_at, "ended_at": time.time()}
    if report.failed:
        found, printed = programs(), "".join(f"\n{title}:\n{text[-3000:]}" for title, text in report.sections)
        write(**result, message=report.longreprtext + printed, programs=found, requests=list(last_requests), load=os.getloadavg()[0])
        report.sections.append(("Programs and requests", evidence.describe(found, list(last_requests))))
    elif report.skipped:
        write(**result, message=str(report.longrepr))
    elif report.when == "call":
        write(**result)
