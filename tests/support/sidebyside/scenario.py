"""What both sides run. Times are seconds from the start of the run."""
import dataclasses
import random
import re

INTERVAL = 10  # of rule groups and samples
GROUP_WAIT = GROUP_INTERVAL = 2
HEARTBEAT_REPEAT = 15
RECEIVERS = ("default", "pager", "chat", "tickets")

Labels = dict[str, str]
Matcher = tuple[str, str, str]  # label, operator, value


def matches(matchers: list[Matcher], labels: Labels) -> bool:
    return all(bool(re.fullmatch(value if "~" in operator else re.escape(value), labels.get(name, ""))) != operator.startswith("!")
               for name, operator, value in matchers)


def uses_query(template: object) -> bool:
    """Whether it calls the template function `query`, which returns nothing in the cluster."""
    return bool(re.search(r"{{((?!}}).)*[ (|]query\b", str(template)))


def written(matchers: list[Matcher]) -> list[str]:
    return [f'{name}{operator}"{value}"' for name, operator, value in matchers]


@dataclasses.dataclass
class Series:
    labels: Labels
    values: list[float | None]  # one per interval; None while the series does not exist


@dataclasses.dataclass
class Group:
    rules: list[dict]
    offset: int  # the second of each interval at which it is evaluated


@dataclasses.dataclass
class Inhibition:
    source: list[Matcher]
    target: list[Matcher]
    equal: list[str]

    def applies(self, source: Labels, target: Labels) -> bool:
        return (all(source.get(name) == target.get(name) for name in self.equal) and matches(self.source, source)
                and matches(self.target, target) and not (matches(self.source, target) and matches(self.target, source)))


@dataclasses.dataclass
class Silence:
    matchers: list[Matcher]
    start: float
    end: float


@dataclasses.dataclass
class Scenario:
    seconds: int  # after this time, no rule returns a series
    groups: list[Group]
    series: list[Series]
    routes: list[dict]
    inhibitions: list[Inhibition]
    silences: list[Silence]

    def alertmanager_config(self, url: str) -> dict:
        heartbeat = {"matchers": ['alertname="Watchdog"'], "receiver": "heartbeat", "repeat_interval": f"{HEARTBEAT_REPEAT}s"}
        return {
            "route": {"receiver": "default", "group_by": ["alertname"], "group_wait": f"{GROUP_WAIT}s",
                      "group_interval": f"{GROUP_INTERVAL}s", "repeat_interval": "24h", "routes": [heartbeat, *self.routes]},
            "receivers": [{"name": name, "webhook_configs": [{"url": f"{url}/webhook/{name}"}],
                           "pagerduty_configs": [{"routing_key": "key", "url": f"{url}/pagerduty/{name}"}]}
                          for name in (*RECEIVERS, "heartbeat")],
            "time_intervals": [{"name": "always", "time_intervals": [{"weekdays": ["sunday:saturday"]}]},
                               {"name": "never", "time_intervals": [{"years": ["2001"]}]}],
            "inhibit_rules": [{"source_matchers": written(each.source), "target_matchers": written(each.target), "equal": each.equal}
                              for each in self.inhibitions]}


def random_matcher(chance: random.Random, name: str, values: list[str]) -> Matcher:
    operator = chance.choice(["=", "=", "!=", "=~", "!~"])
    return name, operator, "|".join(chance.sample([*values, ""], 2)) if "~" in operator else chance.choice(values)


def random_routes(chance: random.Random, labels: dict[str, list[str]], depth: int = 2) -> list[dict]:
    """Siblings match on different labels, because Alertmanager confuses the groups of siblings with equal matchers."""
    routes = []
    for name in chance.sample(sorted(labels), min(len(labels), depth + 1)):
        route = {"matchers": written([random_matcher(chance, name, labels[name])]), "continue": chance.random() < 0.5}
        if chance.random() < 0.8:
            route["receiver"] = chance.choice(RECEIVERS)
        if chance.random() < 0.8:
            # No empty list: it inherits in Debian's Alertmanager, but not in later releases.
            route["group_by"] = chance.choice([["..."], ["unused"], ["alertname", name], chance.sample(sorted(labels), 2)])
        if depth > 1:
            route["routes"] = random_routes(chance, labels, depth - 1)
        elif chance.random() < 0.3:
            route[chance.choice(["mute_time_intervals", "active_time_intervals"])] = [chance.choice(["always", "never"])]
        routes.append(route)
    return routes


def random_silences(chance: random.Random, labels: dict[str, list[str]], seconds: int) -> list[Silence]:
    """One silence lasts for the whole run, one ends during it, and the others begin during it."""
    periods = [(-60, seconds + 600), (-60, seconds // 3)]
    periods += [(start, start + chance.randrange(20, 120)) for start in chance.sample(range(seconds), 1 + seconds // 300)]
    return [Silence([(name, "=", chance.choice(labels[name])) for name in chance.sample(sorted(labels), 2)], *each) for each in periods]
