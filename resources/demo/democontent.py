"""The folders, dashboards and alert rules that demodata.py creates. They are the same on every run."""
import re
from collections.abc import Iterator
from typing import Any

Json = dict[str, Any]

TESTDATA, PROMETHEUS = "demo-data", "demo-prometheus"
# Folder path, the team that owns it, and the system that its dashboards and rules are about.
AREAS = [("Infrastructure/Kubernetes/Production", "platform", "Kubernetes production cluster"),
         ("Infrastructure/Kubernetes/Staging", "platform", "Kubernetes staging cluster"),
         ("Infrastructure/Networking", "networking", "Edge load balancers"), ("Infrastructure/Storage", "storage", "Object storage"),
         ("Databases/PostgreSQL", "databases", "PostgreSQL orders cluster"), ("Databases/Redis", "caching", "Redis session cache"),
         ("Services/Payments", "payments", "Payment gateway"), ("Services/Checkout", "checkout", "Checkout API"),
         ("Services/Search", "search", "Product search"), ("Data platform", "data", "Kafka event pipeline")]
VIEWS = {"Overview": "overview", "Latency and error budget by endpoint": "slo", "CPU, memory and disk by instance": "resources",
         "Capacity planning (last 90 days)": "capacity", "Traffic by region and availability zone": "traffic",
         "On-call troubleshooting": "on-call", "Deployments and rollbacks": "releases", "Cost allocation by team": "cost",
         "Upstream and downstream dependencies": "dependencies", "Weekly service review": "review"}
# Title, threshold, unit and severity.
CHECKS = [("CPU usage is above 85 %", 85, "%", "warning"), ("Disk is almost full", 90, "%", "critical"),
          ("99th percentile latency is above 750 ms", 750, "ms", "warning"), ("Error rate is above 5 %", 5, "%", "critical"),
          ("Memory usage is above 80 %", 80, "%", "warning"), ("Queue is longer than usual", 1000, "jobs", "info")]


def slug(text: str) -> str:
    return re.sub(r"[^a-z0-9]+", "-", text.lower()).strip("-")


def folder_uid(path: str) -> str:
    return "demo-" + slug(path.rpartition("/")[2])


def folders() -> Iterator[Json]:
    """Parents come first."""
    paths = {"/".join(path.split("/")[:depth]) for path, _, _ in AREAS for depth in (1, 2, 3)}
    for path in sorted(paths):
        parent, _, title = path.rpartition("/")
        yield {"uid": folder_uid(path), "title": title} | ({"parentUid": folder_uid(parent)} if parent else {})


def panels(uses_prometheus: bool) -> list[Json]:
    def panel(title: str, kind: str, place: tuple[int, int, int, int], unit: str, most: int, expression: str, **custom: object) -> Json:
        target = {"expr": expression, "legendFormat": "{{job}}"} if uses_prometheus else {
            "scenarioId": "random_walk", "seriesCount": 3 if kind == "timeseries" else 1, "min": 0, "max": most, "startValue": most / 2,
            "spread": most / 25, "labels": "instance=node-$seriesIndex"}
        source = {"type": "prometheus", "uid": PROMETHEUS} if uses_prometheus else {"type": "testdata", "uid": TESTDATA}
        defaults = {"unit": unit, "custom": custom} | ({"min": 0, "max": 100} if unit == "percent" else {})
        defaults["thresholds"] = {"mode": "absolute", "steps": [{"color": "green", "value": None}, {"color": "red", "value": most * 0.8}]}
        return {"title": title, "type": kind, "gridPos": dict(zip("xywh", place)), "datasource": source,
                "targets": [{"refId": "A", **target}],
                "fieldConfig": {"defaults": defaults, "overrides": []}}

    cpu, memory = "100 * rate(process_cpu_seconds_total[5m])", "process_resident_memory_bytes"
    requests = "sum by (job) (rate(prometheus_http_requests_total[5m]))"
    made = [panel("Requests", "stat", (0, 0, 8, 5), "reqps", 900, requests),
            panel("CPU usage", "gauge", (8, 0, 8, 5), "percent", 100, f"sum({cpu})"),
            panel("Memory in use", "stat", (16, 0, 8, 5), "bytes", 16 << 30, f"sum({memory})"),
            panel("CPU usage by instance", "timeseries", (0, 5, 12, 8), "percent", 100, cpu),
            panel("Memory by instance", "timeseries", (12, 5, 12, 8), "bytes", 8 << 30, memory, stacking={"mode": "normal"},
                  fillOpacity=25),
            panel("Response time", "timeseries", (0, 13, 24, 8), "s", 2, "scrape_duration_seconds")]
    return [each | {"id": number} for number, each in enumerate(made, 1)]


def dashboards(has_prometheus: bool) -> Iterator[tuple[str, Json]]:
    """Yields each dashboard with the uid of its folder. The overviews use Prometheus if it is available."""
    for path, team, system in AREAS:
        for view, tag in VIEWS.items():
            yield folder_uid(path), {
                "uid": f"{folder_uid(path)}-{tag}", "title": f"{system} / {view}", "schemaVersion": 39,
                "time": {"from": "now-1h", "to": "now"},
                "tags": sorted({tag, team, slug(path.partition("/")[0])}), "panels": panels(has_prometheus and tag == "overview")}


def rule(number: int, team: str, system: str, check: tuple[str, int, str, str]) -> Json:
    """A rule with four instances. In every fifth rule, two are above the threshold. A few rules are pending or paused."""
    def step(name: str, source: str, **model: object) -> Json:
        return {"refId": name, "datasourceUid": source, "relativeTimeRange": {"from": 300, "to": 0}, "model": {"refId": name, **model}}

    title, threshold, unit, severity = check
    shares = (0.42, 0.67, 1.04, 1.09) if number % 5 == 0 else (0.31, 0.48, 0.55, 0.73)
    waves = [{"timeStep": 60, "valuesCSV": ",".join(f"{threshold * (share + drift):.1f}" for drift in (0, 0.01, -0.01)),
              "labels": f"instance={team}-{place:02}.{region}.example.com:9100,region={region}"}
             for place, (share, region) in enumerate(zip(shares, ("ams", "ams", "fra", "fra")), 1)]
    return {"uid": f"demo-rule-{number:02}", "title": f"{system}: {title}", "condition": "C", "for": "12h" if number % 25 == 20 else "0s",
            "isPaused": number % 29 == 0, "noDataState": "NoData", "execErrState": "Error",
            "labels": {"origin": "demo", "team": team, "severity": severity},
            "annotations": {"summary": f"{{{{ $labels.instance }}}} is at {{{{ $values.B.Value }}}} {unit}; "
                                       f"the limit is {threshold} {unit}.",
                            "runbook_url": f"https://runbooks.example.com/{team}/{slug(title)}"},
            "data": [step("A", TESTDATA, scenarioId="predictable_csv_wave", csvWave=waves),
                     step("B", "__expr__", type="reduce", expression="A", reducer="last"),
                     step("C", "__expr__", type="threshold", expression="B",
                          conditions=[{"evaluator": {"type": "gt", "params": [threshold]}}])]}


def rule_groups() -> Iterator[tuple[str, str, list[Json]]]:
    """Yields the folder uid, the group name and the rules of each group."""
    for area, (path, team, system) in enumerate(AREAS):
        yield folder_uid(path), system, [rule(area * len(CHECKS) + place, team, system, check) for place, check in enumerate(CHECKS, 1)]
