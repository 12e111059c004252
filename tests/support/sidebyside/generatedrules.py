"""A scenario whose rules and series come from a seed. Every seed has each kind of rule."""
import math
import random

from .scenario import INTERVAL, Group, Inhibition, Labels, Scenario, Series, random_routes, random_silences

LABELS = {"host": ["a", "b", "c"], "team": ["db", "web", "Köln"], "severity": ["critical", "warning", "info"]}
TEMPLATES = ["{{ $value }}", "{{ $labels.host }} at {{ $value | humanize }}", '{{ printf "%.2f" $value }}', "{{ $labels }}",
             "{{ $value | humanizePercentage }}", "{{ .Value | humanizeDuration }}", "{{ $value | humanize1024 }}",
             "{{ $labels.missing }}", "{{ $labels.__name__ }}/{{ $labels.alertname }}/{{ $labels.severity }}",
             "{{ if gt $value 50.0 }}high{{ else }}low{{ end }}", "{{ .Labels.team | toUpper }} in {{ $externalLabels.site }}"]
EXPRESSIONS = {
    "Threshold": "load > 0",
    "Subset": "errors > 0",  # some series have a subset of the labels of others
    "EitherMetric": "load > 0 or queue > 0",
    "Sum": "sum by (team) (queue) > 0",
    "Join": "(errors > 0) * on (host) group_left () load",
    "Unless": "load unless queue > 0",
    "Window": "max_over_time(queue[15s]) > 0",
    "Absent": 'absent(load{host="a"} > 0)',
    "AnyValue": "unusual",
}


def changing_values(chance: random.Random, count: int, active: list[float], quiet: list[float | None]) -> list[float | None]:
    values = [chance.choice(quiet)] * chance.randrange(3)
    while len(values) < count:
        values += chance.choices(active, k=chance.randint(3, 5)) + [chance.choice(quiet)] * chance.randint(1, 3)
    return values[:count]


def generated_series(chance: random.Random, count: int) -> list[Series]:
    series = [Series({"__name__": "steps"}, list(range(count)))]
    for host, team in zip(LABELS["host"], LABELS["team"]):
        labels = {"host": host, "team": team}
        for name, more in ("load", {}), ("queue", {"site": "own"} if host == "c" else {}), ("errors", {}), ("errors", {"why": 'a "b"\\'}):
            series.append(Series({"__name__": name, **labels, **more}, changing_values(chance, count, [0.004, 1, 73.5, 2e6], [0, None])))
        series.append(Series({"__name__": "unusual", **labels}, changing_values(chance, count, [0, -1e21, math.inf, math.nan], [None])))
    return series


def alert_rule(chance: random.Random, name: str, expression: str) -> dict:
    labels: Labels = chance.choice([{}, {"place": "{{ $labels.host }}-{{ $labels.team }}"}, {"empty": "{{ $labels.missing }}"}])
    timer = chance.choice([{}, {}, {"for": "10s"}, {"for": "15s"}, {"keep_firing_for": "10s"}])
    return {"alert": name, "expr": expression, **timer, "labels": {"severity": chance.choice(LABELS["severity"]), **labels},
            "annotations": {f"text{i}": TEMPLATES[i] for i in chance.sample(range(len(TEMPLATES)), 5)}}


def generated_groups(chance: random.Random) -> list[Group]:
    twin = alert_rule(chance, "Twin", "queue > 0")
    chain = [{"record": "steps:copy", "expr": "steps"}, {"record": "steps:double", "expr": "2 * steps:copy"},
             alert_rule(chance, "OutOfOrder", "steps:double != 2 * steps"),
             {"record": "load:positive", "expr": "load > 0", "labels": {"recorded": "yes"}},
             alert_rule(chance, "Recorded", "load:positive")]
    alerts = [alert_rule(chance, "Source", "load > 0"), alert_rule(chance, "ReadsAlerts", 'count by (host) (ALERTS{alertname="Source"})')]
    constant = [{"alert": "Watchdog", "expr": "vector(1)"},
                {"alert": "Maintenance", "expr": "vector(1)", "labels": {"host": chance.choice(LABELS["host"])}}]
    groups = [chain, alerts, [twin, twin], *([alert_rule(chance, *each)] for each in EXPRESSIONS.items())]
    return [Group(constant, 0), *(Group(rules, chance.randrange(5)) for rules in groups)]


def generated_scenario(seed: int, seconds: int) -> Scenario:
    chance = random.Random(seed)
    each_alert = {"matchers": ['alertname=~"EitherMetric|Subset|Twin"'], "receiver": "pager", "group_by": ["..."], "continue": True}
    inhibitions = [Inhibition([("alertname", "=", "Maintenance")], [("severity", "=", "warning")], ["host"]),
                   Inhibition([("severity", "=", "critical")], [("severity", "=", "info")], chance.sample(["host", "team", "why"], 2))]
    return Scenario(seconds, generated_groups(chance), generated_series(chance, seconds // INTERVAL),
                    [each_alert, *random_routes(chance, LABELS)], inhibitions, random_silences(chance, LABELS, seconds))
