"""When each alert of a run had to be notified, and how much the load of the machine and failed nodes may change that."""
import collections
import math
import re

from .recording import Alert, AlertId, Recording
from .scenario import GROUP_INTERVAL, INTERVAL, Group, matches

FAILOVER = 20  # seconds by which a failed node may delay a notification

Period = tuple[float, float]


def gaps(period: Period, covered: list[Period]) -> list[Period]:
    """The parts of `period` that are not covered."""
    found, (start, end) = [], period
    for first, last in [*sorted(covered), (end, end)]:
        if start < min(first, end):
            found.append((start, min(first, end)))
        start = max(start, last)
    return found


def readers(groups: list[Group]) -> dict[str, int]:
    """The alerts whose queries read what rules write: their pending periods in seconds, by name."""
    rules = [rule for group in groups for rule in group.rules]
    written = {rule.get("record", "ALERTS") for rule in rules}
    return {rule["alert"]: int(rule.get("for", "0s").removesuffix("s")) for rule in rules
            if "alert" in rule and written & {*re.findall(r"[\w:]+", rule["expr"])}}


class Timing:
    """`slack` is the delay in seconds that the load of the machine may cause."""

    def __init__(self, recording: Recording, slack: float) -> None:
        self.recording, self.slack, self.alerts = recording, slack, recording.alerts()
        self.by_labels: dict[tuple, list[Alert]] = collections.defaultdict(list)
        for key, alert in self.alerts.items():
            self.by_labels[key.labels].append(alert)
        self.readers = readers(recording.scenario.groups)

    def is_disturbed(self, start: float, end: float) -> bool:
        return any(start <= max(each.end, each.start + FAILOVER) + self.slack and each.start - self.slack <= end
                   for each in self.recording.faults)

    def allowed_delay(self, start: float, end: float) -> float:
        return GROUP_INTERVAL + self.slack + FAILOVER * self.is_disturbed(start, end)

    def allowed_shift(self, name: str, at: float) -> float:
        """Of the start or end of an alert that reads what rules write. A write can be late, or be skipped in a failover."""
        if name not in self.readers:
            return 0
        return FAILOVER if self.is_disturbed(at - 3 * INTERVAL, at) else INTERVAL  # the pending period began earlier

    def counterpart(self, ours: AlertId) -> AlertId:
        """The same alert in Prometheus, or `ours` if there is none."""
        start = min((each.start for each in self.by_labels[ours.labels]), key=lambda each: abs(each - ours.start), default=ours.start)
        return ours._replace(start=start) if abs(start - ours.start) <= self.allowed_shift(dict(ours.labels)["alertname"], start) else ours

    def suppressions(self, alert: Alert, surely: bool = False) -> list[Period]:
        """The periods in which the alert is possibly, or surely, silenced or inhibited."""
        scenario, start = self.recording.scenario, self.recording.start
        periods = [(start + each.start, start + each.end) for each in scenario.silences if matches(each.matchers, alert.labels)]
        for inhibition in (each for each in scenario.inhibitions if matches(each.target, alert.labels)):
            for source in (each for each in self.alerts.values() if inhibition.applies(each.labels, alert.labels)):
                before, after = (self.allowed_shift(source.labels["alertname"], at) for at in (source.start, source.end))
                periods.append((source.start + before, source.end - after) if surely else (source.start - before, source.end + after))
        return periods

    def due_at(self, alert: Alert) -> float | None:
        """When the alert began to fire unsuppressed for so long that a flush cannot miss it."""
        firing = alert.start + self.allowed_shift(alert.labels["alertname"], alert.start), alert.end
        return next((start for start, end in gaps(firing, self.suppressions(alert))
                     if end - start > self.allowed_delay(start, start)), None)

    def was_suppressed(self, alert: Alert) -> bool:
        return any(start <= alert.end + self.slack and alert.start <= end for start, end in self.suppressions(alert))

    def is_surely_suppressed(self, alert: Alert, at: float) -> bool:
        return any(start + self.allowed_delay(start, start) < at < end for start, end in self.suppressions(alert, surely=True))

    def previous(self, key: AlertId) -> Alert | None:
        return next((each for each in reversed(self.by_labels[key.labels]) if each.start < key.start), None)

    def continued_in_failover(self, key: AlertId) -> AlertId | None:
        """The previous alert of a rule that reads what rules write, if a failover can skip all evaluations that separate the two."""
        previous, pending = self.previous(key), self.readers.get(dict(key.labels)["alertname"])
        if previous is None or pending is None:
            return None
        last_inactive = key.start - (math.ceil(pending / INTERVAL) + 1) * INTERVAL
        is_skipped = any(each.start - self.slack <= previous.end and last_inactive < each.start + FAILOVER
                         for each in self.recording.faults)
        return key._replace(start=previous.start) if is_skipped else None

    def may_be_merged(self, key: AlertId, status: str) -> bool:
        """Whether the alert resolves and fires again so quickly that a flush may see neither."""
        alert = self.alerts[key]
        pauses = [(other.end, alert.start) if status == "firing" else (alert.end, other.start) for other in self.by_labels[key.labels]]
        return any(0 <= end - start <= self.allowed_delay(start, end) for start, end in pauses)
