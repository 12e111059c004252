"""What the programs of a failed test were doing, as text: their exit statuses, their logs merged by time, and the last requests."""
import datetime
import os
import re
import signal
import typing

LINES, REQUESTS = 150, 10
LINE_WIDTH = 400
# The times in the logs of nodes, databases, Prometheus and nginx; and in HAProxy's.
NUMERIC_TIME = re.compile(r"(\d{4})[-/](\d\d)[-/](\d\d)[T ] ?(\d?\d):(\d\d):(\d\d)(\.\d+)?(UTC|Z| UTC)?")
HAPROXY_TIME = re.compile(r"\[(\d\d/\w{3}/\d{4}:\d\d:\d\d:\d\d\.\d+)\]")
# A first start logs a hundred of these, which would crowd out the rest.
EARLIER_MIGRATION_STEPS = re.compile(r"^.* migration step \S+\n(?=.* migration step \S+$)", re.M)


class Program(typing.NamedTuple):
    name: str
    status: int | None  # None while it runs; negative for a signal
    log: str


class Request(typing.NamedTuple):
    time: float  # seconds since 1970, when it ended
    method: str
    url: str
    status: str  # or the error
    node: str


def end_of(log: typing.BinaryIO) -> str:
    size = os.fstat(log.fileno()).st_size
    return os.pread(log.fileno(), size, max(0, size - 2 * LINES * LINE_WIDTH)).decode(errors="replace") if size else ""


def time_in(line: str) -> float | None:
    try:
        if found := NUMERIC_TIME.search(line[:60]):
            zone = datetime.UTC if found[8] else None
            return datetime.datetime(*map(int, found.groups()[:6]), tzinfo=zone).timestamp() + float(found[7] or 0)
        found = HAPROXY_TIME.search(line[:60])
        return found and datetime.datetime.strptime(found[1], "%d/%b/%Y:%H:%M:%S.%f").timestamp()
    except ValueError:
        return None


def timed_lines(log: str) -> list[tuple[float, str]]:
    """A line without a time, or with an earlier one, gets that of the line before, so that each log keeps its order."""
    lines = EARLIER_MIGRATION_STEPS.sub("", log).splitlines()
    times = list(map(time_in, lines))
    latest = next(filter(None, times), float("inf"))
    return [(latest := max(latest, time or latest), line) for time, line in zip(times, lines)]


def between(log: str, first: float, last: float) -> str:
    """With a second on each side, because MariaDB logs whole seconds."""
    return "\n".join(line for time, line in timed_lines(log) if first - 1 <= time <= last + 1)


def merged_logs(programs: list[Program]) -> list[str]:
    """The programs share the lines evenly, so that one that logs each request cannot hide the others."""
    logs = sorted(((program.name, timed_lines(program.log)) for program in programs), key=lambda log: len(log[1]))
    kept: list[tuple[float, str]] = []
    for number, (name, lines) in enumerate(logs):
        share = (LINES - len(kept)) // (len(logs) - number)
        kept += [(time, f"[{name}] {line}"[:LINE_WIDTH]) for time, line in lines[max(0, len(lines) - share):]]
    return [line for _, line in sorted(kept, key=lambda entry: entry[0])]


def status_of(program: Program) -> str:
    if program.status is None:
        return "running"
    return f"exit status {program.status}" if program.status >= 0 else f"ended by {signal.Signals(-program.status).name}"


def clock(time: float) -> str:
    return datetime.datetime.fromtimestamp(time, datetime.UTC).strftime("%H:%M:%S.%f")[:-3]


def describe(programs: list[Program], requests: list[Request]) -> str:
    sections = {
        "Programs": [f"{program.name}: {status_of(program)}" for program in programs],
        "The ends of their logs": merged_logs(programs),
        "Last requests (UTC)": [f"{clock(one.time)} {one.method} {one.url[:150]} -> {one.status}" + (one.node and f" from {one.node}")
                                for one in requests[-REQUESTS:]]}
    return "\n".join(f"{title}:\n  " + "\n  ".join(lines) for title, lines in sections.items() if lines)
