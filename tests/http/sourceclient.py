"""Queries data sources through each API of a node."""
import json
import uuid

from ports import HANG_SECONDS

from node import PASSWORD

BEGIN = 1_700_000_100_000  # 2023-11-14 22:15:00 UTC
MINUTE = 60_000
END = "2023-11-14T22:20:00Z"


class SourceClient:
    """Creates a data source and queries the five minutes from BEGIN."""
    range = {"from": str(BEGIN), "to": str(BEGIN + 5 * MINUTE)}

    def __init__(self, node, kind, url, **settings):
        self.node, self.api, self.uid = node, node.api(), uuid.uuid4().hex
        self.ref, self.path = {"uid": self.uid, "type": kind}, f"/api/datasources/uid/{self.uid}"
        self.api("POST", "/api/datasources",
                 json={**self.ref, "name": self.uid, "access": "proxy", "url": url, **settings}).raise_for_status()

    def health(self):
        return self.api("GET", self.path + "/health").json()["message"]

    def query(self, **model):
        return self.api("POST", "/api/ds/query", json={**self.range, "queries": [{"datasource": self.ref, **model}]}).json()["results"]["A"]

    def columns(self, **model):
        result = self.query(**model)
        assert "error" not in result, result["error"]
        return {name: values for frame in result["frames"] for name, values in columns_of(frame).items()}

    def dashboard(self, targets=(), variables=(), annotations=(), kind="table"):
        def with_source(parts):
            return [{"datasource": self.ref, **part} for part in parts]
        return {"uid": self.uid, "title": self.uid, "schemaVersion": 39,
                "panels": with_source([{"id": 1, "type": kind, "targets": list(targets)}]),
                "templating": {"list": with_source(variables)}, "annotations": {"list": with_source(annotations)}}

    def preview(self, dashboard, **request):
        return lines_of(self.api("POST", "/api/panels/preview", timeout=3 * HANG_SECONDS,
                                 json={**self.range, "dashboard": dashboard, **request}))

    def shown(self, target, *variables):
        """The columns that a panel receives, by series name."""
        lines = self.preview(self.dashboard([target], variables), stages=True)
        assert not lines["panel"]["view"].get("error"), lines["panel"]["view"]
        return {name: values for frame in lines["stages"]["stages"][0] for name, values in columns_of(frame).items()}

    def view(self, *targets, variables=(), kind="table"):
        return self.preview(self.dashboard(targets, variables, kind=kind))["panel"]["view"]

    def typed(self, target, text):
        """The panel of a saved dashboard, after its viewer has typed `text` for the variable v."""
        dashboard = self.dashboard([target], [{"name": "v", "type": "textbox", "query": "saved"}])
        self.api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).raise_for_status()
        self.api("POST", "/api/admin/users", json={"login": "typist", "password": PASSWORD})
        response = self.node.api("typist")("POST", f"/api/dashboards/uid/{self.uid}/view", json={**self.range, "variables": {"v": [text]}})
        return lines_of(response)["panel"]["view"]

    def options(self, query):
        line = self.preview(self.dashboard(variables=[{"name": "v", "type": "query", "query": query}]))["variable"]
        assert not line.get("error"), line["error"]
        return {option["text"]: option["value"] for option in line["options"]}

    def events(self, **annotation):
        return self.preview(self.dashboard(annotations=[{"name": "Events", "enable": True, **annotation}]))["annotations"]["items"]

    def alerts(self, now=None, **model):
        """The preview of a rule that fires above 5."""
        steps = [("A", self.uid, model),
                 ("B", "__expr__", {"type": "reduce", "expression": "A", "reducer": "max", "settings": {"mode": "dropNN"}}),
                 ("C", "__expr__", {"type": "math", "expression": "$B > 5"})]
        data = [{"refId": ref, "datasourceUid": uid, "relativeTimeRange": {"from": 600, "to": 0}, "model": step}
                for ref, uid, step in steps]
        condition = {"condition": "C", "data": data} | ({"now": now} if now else {})
        return self.api("POST", "/api/v1/rule/test/grafana", json={"grafana_condition": condition}).json()

    def states(self, **model):
        """The states of that rule's alerts, by their first label."""
        columns = columns_of(self.alerts(**model)["instances"][0])
        return dict(zip(next(iter(columns.values())), columns["State"]))


def custom_variable(name, *values):
    """A custom variable with all of these values selected."""
    return {"name": name, "type": "custom", "query": ",".join(values), "multi": len(values) > 1, "current": {"value": list(values)}}


def ad_hoc_variable(*filters):
    """An ad hoc variable with these (key, operator, value) filters."""
    return {"name": "filters", "type": "adhoc", "filters": [dict(zip(("key", "operator", "value"), each)) for each in filters]}


def columns_of(frame):
    names = [field.get("config", {}).get("displayNameFromDS", field.get("name")) for field in frame["schema"]["fields"]]
    return dict(zip(names, frame["data"]["values"]))


def lines_of(response):
    """The last line of each kind."""
    assert response.ok, response.text
    return {line["kind"]: line for line in map(json.loads, response.content.splitlines())}
