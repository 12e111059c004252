"""A scenario from a directory of rule files. Series are derived from the selectors, so that many of the rules fire and resolve."""
import collections
import itertools
import pathlib
import random
import re
import subprocess
import tempfile

import yaml

from .scenario import INTERVAL, Group, Inhibition, Labels, Matcher, Scenario, Series, matches, random_routes, random_silences, uses_query
from .schedule import during_the_run

STRING = r'''"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`[^`]*`'''
LABEL_LIST = r"(?i:\b(by|on|without|ignoring|group_left|group_right))\s*\(([^)]*)\)"
SELECTOR = rf"{STRING}|#.*|\[[^]]*]|(?<![\w.])([a-zA-Z_:][\w:]*+)(?!\s*\()\s*(\{{(?:{STRING}|[^}}])*}})?"
KEYWORDS = {"and", "or", "unless", "bool", "offset", "group_left", "group_right", "inf", "nan", "alerts"}
BUCKETS = ("0.1", "1", "5", "30", "1000", "+Inf")
COPIES = 2  # of each series, with other label values
LABELS = {"severity": ["critical", "warning", "info"], "namespace": ["namespace-0", "namespace-1", "monitoring"],
          "instance": ["instance-0", "instance-1"]}
# As in the Alertmanager configuration of kube-prometheus.
INHIBITIONS = [Inhibition([("severity", "=", "critical")], [("severity", "=~", "warning|info")], ["namespace", "alertname"]),
               Inhibition([("severity", "=", "warning")], [("severity", "=", "info")], ["namespace", "alertname"]),
               Inhibition([("alertname", "=", "InfoInhibitor")], [("severity", "=", "info")], ["namespace"])]


def shortened(rule: dict) -> dict:
    """The rule with windows and timers that pass many times in one run, and without the labels that are known to differ."""
    expression = re.sub(r"\[(?:\d+[smhdwy])+(:\w*)?]", lambda found: "[45s:10s]" if found[1] else "[45s]", str(rule["expr"]))
    timers = {name: "20s" for name in ("for", "keep_firing_for") if name in rule}
    kept = {name: rule[name] for name in ("alert", "record", "annotations") if rule.get(name)}
    kept["labels"] = {name: text for name, text in (rule.get("labels") or {}).items() if not uses_query(text)}
    return kept | timers | {"expr": re.sub(r"\boffset\s+\w+", "offset 30s", expression)}


def read_groups(directory: pathlib.Path) -> list[list[dict]]:
    """The groups in rule files and PrometheusRule resources."""
    groups = []
    for path in sorted(each for each in directory.rglob("*") if each.suffix in (".yml", ".yaml", ".json", ".rules", ".alerts")):
        for document in yaml.safe_load_all(path.read_text()):
            if isinstance(document, dict):
                groups += document.get("spec", document).get("groups", [])
    return [[shortened(rule) for rule in group["rules"]] for group in groups if group.get("rules")]


def accepted(groups: list[list[dict]]) -> list[list[dict]]:
    """Without the rules that Debian's Prometheus rejects, and those that return a scalar."""
    with tempfile.NamedTemporaryFile("w") as file:
        yaml.safe_dump({"groups": [{"name": str(i), "rules": [*map(during_the_run, rules)]} for i, rules in enumerate(groups)]}, file)
        errors = subprocess.run(["promtool", "check", "rules", "--lint=none", file.name], capture_output=True, text=True).stderr
    rejected = {(int(group), int(rule)) for group, rule in re.findall(r'group "(\d+)", rule (\d+)', errors)}
    print(f"{sum(map(len, groups))} rules, of which {len(rejected)} are left out\n{errors}")
    return [kept for i, rules in enumerate(groups) if (kept := [rule for k, rule in enumerate(rules, 1) if (i, k) not in rejected])]


def selectors_of(rule: dict) -> list[tuple[str, list[Matcher]]]:
    return [(name, [(label, operator, text[1:-1].replace("\\\\", "\\"))
                    for label, operator, text in re.findall(rf"(\w+)\s*([=!]~|!?=)\s*({STRING})", braces)])
            for name, braces in re.findall(SELECTOR, re.sub(LABEL_LIST, " ", rule["expr"])) if name and name.lower() not in KEYWORDS]


def scheduled(groups: list[list[dict]]) -> list[Group]:
    """A group runs a few seconds after the groups whose series it reads. Otherwise chance would decide which samples it sees."""
    written = [{rule.get("record") for rule in rules} for rules in groups]
    read = [{name for rule in rules for name, _ in selectors_of(rule)} for rules in groups]
    offsets = [0] * len(groups)
    for _ in range(2):
        offsets = [max((offsets[other] + 3 for other, names in enumerate(written) if other != own and names & read[own]), default=0)
                   for own in range(len(groups))]
    return [Group(rules, 8 if any("ALERTS" in rule["expr"] for rule in rules) else offset) for rules, offset in zip(groups, offsets)]


def label_names_of(rule: dict) -> set[str]:
    lists = " ".join(names for keyword, names in re.findall(LABEL_LIST, rule["expr"]) if keyword.lower() in ("by", "on"))
    return {*re.findall(r"\w+", lists), *re.findall(r"\$labels\.(\w+)", str(rule.get("annotations")))} - {"le", "__name__"}


def value_for(name: str, matchers: list[Matcher], copy: int) -> str:
    """A value of the label that satisfies its matchers, if one is easy to find."""
    own = [each for each in matchers if each[0] == name]
    candidates = [f"{name}-{copy}", *(value for _, operator, value in own if operator == "=")]
    candidates += [re.sub(r"\.[*+]?", "0", part).strip("^$") for _, _, value in own for part in re.split(r"[|()]", value)]
    return next((each for each in candidates if matches(own, {name: each})), "")


def label_sets(rules: list[dict]) -> list[Labels]:
    """Metrics whose names begin alike get the same labels, so that operators find matching series."""
    def family(metric: str) -> tuple[str, ...]:
        return tuple(metric.split("_")[:2])

    recorded = {rule.get("record") for rule in rules}
    selectors = [(rule, *each) for rule in rules for each in selectors_of(rule) if each[0] not in recorded]
    names = collections.defaultdict(lambda: {"instance"})
    for rule, metric, _ in selectors:
        names[family(metric)] |= label_names_of(rule)
    found = collections.defaultdict(list)
    for (_, metric, matchers), copy in itertools.product(sorted(selectors, key=lambda each: -len(each[2])), range(COPIES)):
        wanted = [each for each in matchers if each[0] != "le"]
        labels = {name: value for name in sorted(names[family(metric)] | {each[0] for each in wanted})
                  if (value := value_for(name, wanted, copy))}
        if labels not in found[metric] and sum(matches(wanted, each) for each in found[metric]) < COPIES:
            found[metric].append(labels)
    return [{"__name__": metric, **labels} for metric, sets in found.items() for labels in sets]


def changing_series(chance: random.Random, labels: Labels, count: int) -> list[Series]:
    values: list[float | None] = []
    while len(values) < count:
        values += [chance.choice([None, 0, 0, 0, 1, 1, 1, 1 / 64, 3, 96, 100, 2 ** 20])] * chance.randint(8, 24)
    values = values[:count]
    if labels["__name__"].endswith(("_total", "_count", "_sum", "_bucket")):
        values = list(itertools.accumulate(INTERVAL * (each or 0) for each in values))
    if not labels["__name__"].endswith("_bucket"):
        return [Series(labels, values)]
    return [Series(labels | {"le": bound}, [each * share for each in values]) for share, bound in enumerate(BUCKETS, 1)]


def public_scenario(directory: pathlib.Path, seed: int, seconds: int) -> Scenario:
    chance, groups = random.Random(seed), accepted(read_groups(directory))
    assert groups, f"{directory} has no Prometheus rules"
    series = [each for labels in label_sets(list(itertools.chain(*groups)))
              for each in changing_series(chance, labels, seconds // INTERVAL)]
    return Scenario(seconds, scheduled(groups), series, random_routes(chance, LABELS), INHIBITIONS,
                    random_silences(chance, LABELS, seconds))
