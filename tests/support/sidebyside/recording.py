"""What a run has observed. Times are seconds since the epoch."""
import collections
import dataclasses
import datetime
import json
import math
import pathlib
from collections.abc import Iterator
from typing import Any, NamedTuple

from .scenario import Labels, Scenario

Log = list[tuple[float, str, Any]]  # time, path and body of each request
GroupId = tuple[str, str]  # receiver and group key


class Fault(NamedTuple):
    what: str
    start: float
    end: float


class AlertId(NamedTuple):
    """An alert that fires again is another alert."""
    labels: tuple[tuple[str, str], ...]
    start: float


@dataclasses.dataclass
class Alert:
    """An alert as Prometheus evaluated it, whether or not Alertmanager sent it."""
    labels: Labels
    start: float
    end: float = math.inf
    annotations: list[Labels] = dataclasses.field(default_factory=list)  # of each evaluation


@dataclasses.dataclass
class Recording:
    scenario: Scenario
    start: int = 0
    ours: Log = dataclasses.field(default_factory=list)
    theirs: Log = dataclasses.field(default_factory=list)
    evaluated: Log = dataclasses.field(default_factory=list)  # what Prometheus sent to Alertmanager
    faults: list[Fault] = dataclasses.field(default_factory=list)

    def save(self, path: pathlib.Path) -> None:
        path.write_text(json.dumps(self, default=vars))

    def alerts(self) -> dict[AlertId, Alert]:
        alerts: dict[AlertId, Alert] = {}
        for posted in (each for _, _, body in self.evaluated for each in body):
            alert = alerts.setdefault(id_of(posted), Alert(posted["labels"], seconds_of(posted["startsAt"])))
            alert.end = seconds_of(posted["endsAt"])
            if posted.get("annotations", {}) not in alert.annotations:
                alert.annotations.append(posted.get("annotations", {}))
        return alerts


def seconds_of(text: str) -> float:
    return datetime.datetime.fromisoformat(text).timestamp()


def id_of(alert: dict) -> AlertId:
    return AlertId(tuple(sorted(alert["labels"].items())), seconds_of(alert["startsAt"]))


def by_group(log: Log, integration: str = "webhook", key: str = "groupKey") -> dict[GroupId, list[tuple[float, dict]]]:
    groups = collections.defaultdict(list)
    for at, path, body in log:
        if path.startswith(f"/{integration}/"):
            groups[path.split("/")[2], body[key]].append((at, body))
    return groups


def notified_alerts(log: Log) -> Iterator[tuple[GroupId, float, dict]]:
    for group, notifications in by_group(log).items():
        yield from ((group, at, alert) for at, body in notifications for alert in body["alerts"])


def state_changes(log: Log) -> dict[tuple[GroupId, AlertId, str], tuple[float, dict]]:
    """When and how each group first reported each alert as firing, and as resolved."""
    changes = {}
    for group, at, alert in notified_alerts(log):
        changes.setdefault((group, id_of(alert), alert["status"]), (at, alert))
    return changes
