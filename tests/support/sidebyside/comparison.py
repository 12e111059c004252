"""Compares the notifications of a run. Contents must be equal. Only what depends on the moment of a flush may differ."""
import collections
import hashlib
import re
import statistics

from .recording import AlertId, GroupId, Recording, by_group, id_of, notified_alerts, seconds_of, state_changes
from .scenario import HEARTBEAT_REPEAT, INTERVAL, Labels, uses_query
from .timing import Timing


def rounded(annotations: Labels) -> Labels:
    """The last digits of a sum depend on the order in which a Prometheus has stored the series."""
    return {name: re.sub(r"\d+\.\d{9,}", lambda number: f"{float(number[0]):.9g}", text) for name, text in annotations.items()}


def states_of(body: dict) -> list[tuple[AlertId, str]]:
    return [(id_of(alert), alert["status"]) for alert in body["alerts"]]


class Comparison:
    """`differences` and `tolerated` hold descriptions by kind. See Timing for `slack`."""

    def __init__(self, recording: Recording, slack: float) -> None:
        self.recording, self.timing = recording, Timing(recording, slack)
        self.alerts, self.theirs = self.timing.alerts, state_changes(recording.theirs)
        self.ours = {(group, self.timing.counterpart(key), status): change
                     for (group, key, status), change in state_changes(recording.ours).items()}
        self.with_query = {(rule["alert"], name) for group in recording.scenario.groups for rule in group.rules
                           for name, text in rule.get("annotations", {}).items() if uses_query(text)}
        self.differences: dict[str, list[str]] = collections.defaultdict(list)
        self.tolerated: dict[str, list[str]] = collections.defaultdict(list)
        self.delays: list[float] = []  # of the state changes that both sides notified
        self.join_continued_alerts()
        for change in sorted(self.ours.keys() | self.theirs.keys()):
            (self.compare_change if change in self.ours and change in self.theirs else self.explain_one_sided)(*change)
        self.check_order()
        self.check_repeats()
        self.compare_groups()

    def report(self) -> str:
        lines = [f"{len(self.alerts)} alerts with {len({each.labels['alertname'] for each in self.alerts.values()})} names, "
                 f"{len(self.recording.faults)} node failures",
                 f"state changes notified: {len(self.theirs)} by the reference, {len(self.ours)} by the cluster, "
                 f"{len(self.delays)} by both"]
        if len(self.delays) > 1:
            lines.append(f"later than the reference: median {statistics.median(self.delays):.1f} s, "
                         f"95th percentile {statistics.quantiles(self.delays, n=20)[-1]:.1f} s, maximum {max(self.delays):.1f} s")
        lines += [f"tolerated, {len(cases)}: {kind}" for kind, cases in self.tolerated.items()]
        for kind, cases in self.differences.items():
            lines += [f"DIFFERENT, {len(cases)}: {kind}", *(f"    {each}" for each in cases[:5])]
        return "\n".join(lines)

    def describe(self, group: GroupId, alert: AlertId, status: str) -> str:
        return f"{status} {dict(alert.labels)}, started at {alert.start - self.recording.start:g} s, to {group[0]}"

    def note(self, kind: str, description: str, is_tolerated: bool) -> None:
        (self.tolerated if is_tolerated else self.differences)[kind].append(description)

    def join_continued_alerts(self) -> None:
        """Where the cluster's alert kept firing through a failover, its end is compared with that of the reference's second alert."""
        for group, key, _ in sorted(change for change in self.theirs.keys() - self.ours.keys() if change[2] == "firing"):
            first_end = group, self.timing.continued_in_failover(key), "resolved"
            if first_end in self.ours and seconds_of(self.ours[first_end][1]["endsAt"]) > key.start:
                self.ours[group, key, "resolved"] = self.ours.pop(first_end)
                self.theirs.pop(first_end, None)
                del self.theirs[group, key, "firing"]
                self.tolerated["kept firing through a failover"].append(self.describe(group, key, "firing"))

    def compare_change(self, group: GroupId, key: AlertId, status: str) -> None:
        (at, ours), (their_time, theirs) = self.ours[group, key, status], self.theirs[group, key, status]
        alert, name = self.alerts[key], self.describe(group, key, status)
        if ours["fingerprint"] != theirs["fingerprint"]:
            self.differences["fingerprint"].append(name)
        field = "startsAt" if status == "firing" else "endsAt"
        shift = self.timing.allowed_shift(alert.labels["alertname"], seconds_of(theirs[field]))
        if later := seconds_of(ours[field]) - seconds_of(theirs[field]):
            self.note(field, f"{name}: {later:g} s later", abs(later) <= shift)
        if at < alert.end + INTERVAL:  # later, the series may be pending again with other values
            self.compare_annotations(key, ours["annotations"], name)
        self.delays.append(at - their_time)
        due = self.timing.due_at(alert) if status == "firing" else alert.end + shift
        if due is not None and at - max(due, their_time) > self.timing.allowed_delay(due, at):
            self.note("late", f"{name}: by {at - their_time:.1f} s", self.timing.may_be_merged(key, status))
        if status == "firing" and self.timing.is_surely_suppressed(alert, at):
            self.differences["sent although suppressed"].append(name)

    def compare_annotations(self, key: AlertId, ours: Labels, description: str) -> None:
        """They may be those of any evaluation, because the cluster stores changed values only once a minute."""
        alert = self.alerts[key]
        different = min((rounded(ours).items() ^ rounded(each).items() for each in alert.annotations), key=len)
        if different:
            is_known = all((alert.labels["alertname"], name) in self.with_query for name, _ in different)
            self.note("the template function query" if is_known else "annotations", f"{description}: {sorted(different)}", is_known)

    def explain_one_sided(self, group: GroupId, key: AlertId, status: str) -> None:
        is_ours = (group, key, status) in self.ours
        if reason := key in self.alerts and self.reason_for(group, key, status, is_ours):
            self.tolerated[f"only the {'cluster' if is_ours else 'reference'}: {reason}"].append(self.describe(group, key, status))
        else:
            self.differences["extra" if is_ours else "missing"].append(self.describe(group, key, status))

    def reason_for(self, group: GroupId, key: AlertId, status: str, is_ours: bool) -> str | None:
        """Why only one side may have notified this state change."""
        alert = self.alerts[key]
        sender, other = (self.ours, self.theirs) if is_ours else (self.theirs, self.ours)
        at = sender[group, key, status][0]
        if status == "firing" and self.timing.is_surely_suppressed(alert, at):
            return None if is_ours else "sent although suppressed"
        if status == "firing" and self.timing.due_at(alert) is None:
            return "unsuppressed only briefly"
        if status == "resolved" and (group, key, "firing") not in other:
            return "resolves an alert that the other side did not notify"
        ended = alert if status == "resolved" else self.timing.previous(key)
        if is_ours and ended and self.timing.was_suppressed(ended):
            return "Alertmanager does not resolve an alert that was suppressed after its notification"
        return "resolved and fired again between two flushes" if self.timing.may_be_merged(key, status) else None

    def check_order(self) -> None:
        latest = {}
        for group, _, alert in notified_alerts(self.recording.ours):
            key, status = id_of(alert), alert["status"]
            if (key.start, status) < latest.get((group, key.labels), (0, "")):
                self.differences["sent after a later state"].append(self.describe(group, key, status))
            latest[group, key.labels] = key.start, status
        for (group, labels), (start, status) in latest.items():
            if status == "firing":
                self.differences["never resolved"].append(self.describe(group, AlertId(labels, start), status))

    def check_repeats(self) -> None:
        for group, notifications in by_group(self.recording.ours).items():
            known, previous = set(), notifications[0][0]
            for at, body in notifications:
                name, states = f"{group} at {at - self.recording.start:.1f} s", states_of(body)
                if len({key.labels for key, _ in states}) < len(states):
                    self.differences["an alert twice in one notification"].append(name)
                if group[0] == "heartbeat":
                    if at - previous > HEARTBEAT_REPEAT + self.timing.allowed_delay(previous, at):
                        self.differences["late heartbeat"].append(name)
                elif known.issuperset(states):
                    self.note("duplicate", name, self.timing.is_disturbed(previous, previous))
                known.update(states)
                previous = at

    def compare_groups(self) -> None:
        """The fields and the PagerDuty incident of each group that both sides notified."""
        logs = self.recording.ours, self.recording.theirs
        ours, theirs = (by_group(log) for log in logs)
        our_events, their_events = (by_group(log, "pagerduty", "dedup_key") for log in logs)
        for group in sorted(ours.keys() & theirs.keys()):
            incident = group[0], hashlib.sha256(group[1].encode()).hexdigest()
            actions = [body["event_action"] for _, body in our_events[incident]]
            if not their_events[incident] or actions[:1] + actions[-1:] != ["trigger", "resolve"]:
                self.differences["incident"].append(f"{group}: {actions}, and {len(their_events[incident])} events of the reference")
                continue
            mine = self.fields_of(ours[group][0][1], our_events[incident][0][1])
            expected = self.fields_of(theirs[group][0][1], their_events[incident][0][1])
            if sorted(mine["alerts"]) == sorted(expected["alerts"]):
                for field in [each for each in mine if mine[each] != expected[each]]:
                    kind = "late, with a note" if field == "summary" and "fired and ended" in " ".join(mine[field]) else f"field {field}"
                    self.differences[kind].append(f"{group}: {mine[field]!r}, expected {expected[field]!r}")

    @staticmethod
    def fields_of(webhook: dict, event: dict) -> dict:
        return {"alerts": states_of(webhook), "summary": event["payload"]["summary"].split(),
                **{field: webhook[field] for field in ("status", "receiver", "groupLabels", "commonLabels")}}
