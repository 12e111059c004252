"""Public dashboards and snapshots give out what their panels show, from the data sources that an editor chose."""
import json
import sqlite3
import uuid

import pytest

pytestmark = pytest.mark.once_on("sqlite")

TESTDATA = "grafana-testdata-datasource"
TIME = {"from": "2023-11-14T22:00:00Z", "to": "2023-11-14T23:00:00Z"}
ORDERS = "customer,email,orders\nacme,hidden-mail,4711\nother,hidden-too,7"
SERIES = "time,first,hidden-name,last\n2023-11-14T22:10:00Z,1,987654,3\n2023-11-14T22:20:00Z,2,987655,4711"
EVERYWHERE = {"viz": True, "legend": True, "tooltip": True}


def override(name, option, value):
    return {"overrides": [{"matcher": {"id": "byName", "options": name}, "properties": [{"id": option, "value": value}]}]}


def by_pattern(pattern, option, value):
    return {"overrides": [{"matcher": {"id": "byRegexp", "options": pattern}, "properties": [{"id": option, "value": value}]}]}


def step(kind, **options):
    return {"transformations": [{"id": kind, "options": options}]}


WITHHELD = {
    "a filtered row": ("table", "customer,orders\nacme,4711\nhidden-one,7", step(
        "filterByValue", type="exclude", match="any",
        filters=[{"fieldName": "customer", "config": {"id": "equal", "options": {"value": "hidden-one"}}}])),
    "a removed column": ("table", ORDERS, step("organize", excludeByName={"email": True})),
    "the rows behind a group": ("table", ORDERS, step("groupBy", fields={
        "customer": {"operation": "groupby"}, "orders": {"operation": "aggregate", "aggregations": ["sum"]}})),
    "a hidden column": ("table", ORDERS, {"fieldConfig": override("email", "custom.hidden", True)}),
    "a masked text": ("table", ORDERS, {"fieldConfig": override("email", "mappings", [
        {"type": "regex", "options": {"pattern": ".*", "result": {"text": "masked"}}}])}),
    "a hidden column of a nested table": ("table", ORDERS, step("groupToNestedTable", fields={"customer": {"operation": "groupby"}}) | {
        "fieldConfig": override("email", "custom.hidden", True)}),
    "a column that a stat ignores": ("stat", "email,orders\nhidden-mail,4711", {}),
    "the rows behind a total": ("stat", "pay\n987654\n-982943", {
        "options": {"reduceOptions": {"calcs": ["sum"]}, "graphMode": "none"}, "fieldConfig": {"defaults": {"min": 0, "max": 10}}}),
    "the texts behind a count": ("stat", "email\n" + "hidden-mail\n" * 4711, {
        "options": {"reduceOptions": {"calcs": ["count"], "fields": "email"}}}),
    "the texts behind a distinct count": ("stat", "email\n" + "\n".join(f"hidden-{n}" for n in range(4711)), {
        "options": {"reduceOptions": {"calcs": ["distinctCount"], "fields": "email"}}}),
    "the rows behind a range": ("stat", "pay\n987654\n992365", {"options": {"reduceOptions": {"calcs": ["range"]}, "graphMode": "none"}}),
    "the rows after the first text": ("stat", "name\nn4711\nhidden-name",
                                      {"options": {"reduceOptions": {"calcs": ["first"], "fields": "name"}}}),
    "a series that is hidden everywhere": ("timeseries", SERIES, {"fieldConfig": by_pattern("/-name/", "custom.hideFrom", EVERYWHERE)}),
    "a column that a bar chart ignores": ("barchart", ORDERS, {"options": {"xField": "customer", "tooltip": {"mode": "none"}}}),
}


class Site:
    def __init__(self, node):
        self.node, self.api = node, node.api()

    def call(self, method, path, body=None):
        response = self.api(method, path, json=body)
        assert response.ok, response.text
        return response.json()

    def visit(self, method, path, body=None):
        return self.api(method, path, json=body, auth=lambda request: request).text

    def source(self, name, **fields):
        self.call("POST", "/api/datasources", {"uid": name, "name": name, "type": TESTDATA, "access": "proxy", **fields})

    def save(self, panel, **dashboard):
        uid = uuid.uuid4().hex
        self.call("POST", "/api/dashboards/db", {"dashboard": {"uid": uid, "title": uid, "time": TIME, "panels": [panel], **dashboard}})
        return f"/api/dashboards/uid/{uid}"

    def publish(self, path):
        return "/api/public/dashboards/" + self.call("POST", path + "/public-dashboards", {"isEnabled": True})["accessToken"]

    def snapshot(self, path):
        return "/api/snapshots/" + self.call("POST", path + "/snapshots", {})["key"]

    def owners_view(self, path):
        return view_in(self.api("POST", path + "/view", json={}).text)

    def visitors_view(self, path):
        return view_in(self.visit("POST", path + "/view", {}))


def view_in(text):
    return next(line["view"] for line in map(json.loads, text.splitlines()) if line["kind"] == "panel")


def panel_of(kind, rows, source="data", **fields):
    return {"id": 1, "type": kind, "gridPos": {"x": 0, "y": 0, "w": 12, "h": 8}, "datasource": {"type": TESTDATA, "uid": source},
            "targets": [{"refId": "A", "scenarioId": "csv_content", "csvContent": rows}], **fields}


def leaks(text):
    return [each for each in ("hidden-", "987654") if each in text]


@pytest.fixture(scope="module")
def site(module_node):
    created = Site(module_node())
    created.source("data")
    return created


@pytest.fixture
def empty_site(make_node):
    return Site(make_node().start())


@pytest.mark.parametrize("case", WITHHELD)
def test_no_route_gives_a_visitor_what_the_panel_withholds(site, case):
    kind, rows, fields = WITHHELD[case]
    path = site.save(panel_of(kind, rows, **fields))
    link, snapshot = site.publish(path), site.snapshot(path)

    for shared in (link, snapshot):
        assert leaks(site.visit("GET", shared)) == []
        for body in ({}, {"data": {"stage": "query"}}, {"inspect": True, "stages": True}):
            assert leaks(site.visit("POST", shared + "/view", body)) == []
    assert leaks(site.visit("POST", link + "/panels/1/query", {})) == []
    assert "4711" in json.dumps(site.visitors_view(link))
    assert site.visitors_view(snapshot) == site.visitors_view(link)


def test_a_snapshot_writes_several_values_of_a_variable_as_the_screen_does(site):
    hosts = {"name": "h", "type": "custom", "query": "a b,<c>", "multi": True, "current": {"value": ["a b", "<c>"]}}
    named = {"defaults": {"displayName": "$h", "links": [{"title": "$h", "url": "https://example.org/?host=$h"}]}}
    for panel in (panel_of("text", "", options={"content": "On $h"}), panel_of("stat", "n\n1", fieldConfig=named)):
        path = site.save(panel, templating={"list": [hosts]})
        assert site.visitors_view(site.snapshot(path)) == site.owners_view(path)


def test_a_snapshot_of_a_pages_moment_keeps_a_panels_own_range_and_its_comparison(site):
    walk = panel_of("timeseries", "", timeFrom="1h", targets=[{"refId": "A", "scenarioId": "random_walk"}])
    page = {"from": "now-6h", "to": "now", "now": 1_700_000_100_000, "compareWith": "1d", "window": {"width": 1000, "height": 100}}
    key = site.call("POST", site.save(walk | {"gridPos": {"x": 0, "y": 50, "w": 12, "h": 8}}) + "/snapshots", page)["key"]

    graph = site.visitors_view(f"/api/snapshots/{key}")["timeseries"]
    assert (graph["range"], len(graph["series"])) == ({"from": page["now"] - 3_600_000, "to": page["now"]}, 2)


def test_a_locked_range_is_rounded_as_it_was_while_it_moved(site):
    target = {"refId": "A", "scenarioId": "csv_metric_values", "stringInput": "1,2"}  # the last value is at the end of the query's range
    path = site.save(panel_of("table", "", interval="1m", targets=[target]))

    def end_of_query(**more):
        view = view_in(site.api("POST", path + "/view", json={"from": "1699978405000", "to": "1700000005000", **more}).text)
        return view["table"]["rows"][-1][0]["v"]

    assert (end_of_query(), end_of_query(rounded="to-from")) == (1_700_000_005_000, 1_700_000_000_000)


def test_a_legends_count_is_not_mapped_like_a_value(site):
    mapped = {"defaults": {"mappings": [{"type": "value", "options": {"2": {"text": "CRITICAL"}}}]}}
    panel = panel_of("timeseries", SERIES, fieldConfig=mapped, options={"legend": {"calcs": ["count", "max"]}})
    assert site.owners_view(site.save(panel))["timeseries"]["series"][0]["legend"] == ["2", "CRITICAL"]


def test_a_filter_by_a_missing_column_is_reported(site):
    def notices(name):
        condition = {"fieldName": name, "config": {"id": "equal", "options": {"value": "acme"}}}
        panel = panel_of("table", ORDERS, **step("filterByValue", type="exclude", filters=[condition]))
        return site.owners_view(site.save(panel)).get("notices")

    assert 'no field is named "client"' in notices("client")[0]["text"]
    assert not notices("customer")


def test_a_hidden_column_that_a_link_shows_stays_in_the_snapshot(site):
    link = {"title": "Write", "url": "mailto:${__data.fields.email}"}
    options = override("email", "custom.hidden", True) | {"defaults": {"links": [link]}}
    path = site.save(panel_of("table", ORDERS, fieldConfig=options))

    assert site.visitors_view(site.snapshot(path))["table"] == site.owners_view(path)["table"]


def test_a_snapshot_keeps_the_sparklines_of_a_table(site):
    path = site.save(panel_of("table", SERIES, **step("timeSeriesTable")))

    assert site.owners_view(path)["table"]["rows"][0][0]["s"] == [1, 2]
    assert site.visitors_view(site.snapshot(path))["table"] == site.owners_view(path)["table"]


def test_an_uploaded_snapshot_is_filtered_when_it_is_read(site):
    frame = {"fields": [{"name": "email", "type": "string", "values": ["hidden-mail"]},
                        {"name": "orders", "type": "number", "values": [4711]}]}
    whole = {"id": 1, "type": "table", "snapshotData": [frame]}
    keys = [site.call("POST", "/api/snapshots", {"dashboard": {"title": "Orders", "panels": [panel]}})["key"]
            for panel in (whole, whole | step("organize", excludeByName={"email": True}))]

    unchanged, filtered = (site.visit("GET", "/api/snapshots/" + key) for key in keys)

    assert json.loads(unchanged)["dashboard"]["panels"] == [whole]
    assert "4711" in filtered and leaks(filtered) == []


def test_a_viewer_cannot_upload_a_snapshot(site):
    site.call("POST", "/api/admin/users", {"login": "viewer", "password": "viewer-password"})

    response = site.node.api("viewer", "viewer-password")("POST", "/api/snapshots", json={"dashboard": {"title": "Anything"}})

    assert response.status_code == 403


def shows_data(view):
    return view["state"] == "done"


@pytest.mark.parametrize("reference", ["p1", "production"])
def test_nothing_stands_in_for_a_data_source_that_has_existed(empty_site, reference):
    site = empty_site
    site.source("staging", isDefault=True)
    site.source("production", uid="p1")
    path = site.save(panel_of("table", ORDERS, reference))
    link = site.publish(path)
    assert shows_data(site.visitors_view(link))

    site.call("PUT", "/api/datasources/uid/p1", {"uid": "p1", "name": "renamed", "type": TESTDATA, "access": "proxy"})
    assert shows_data(site.visitors_view(link))

    site.call("DELETE", "/api/datasources/uid/p1")

    assert not shows_data(site.visitors_view(link)) and not shows_data(site.owners_view(path))


@pytest.mark.parametrize("current", [{"value": "a-production", "text": "a-production"}, {}])
def test_a_variable_does_not_move_a_link_to_the_next_data_source(empty_site, current):
    site = empty_site
    for name in ("a-production", "b-staging", "c-unrelated"):
        site.source(name)
    variable = {"type": "datasource", "name": "source", "query": TESTDATA, "regex": "/^[abc]-/", "current": current}
    link = site.publish(site.save(panel_of("table", ORDERS, "$source"), templating={"list": [variable]}))

    site.call("DELETE", "/api/datasources/uid/c-unrelated")
    assert shows_data(site.visitors_view(link))
    site.call("DELETE", "/api/datasources/uid/a-production")
    assert not shows_data(site.visitors_view(link))


@pytest.mark.parametrize("kind, pattern, named", [(TESTDATA, "/^st/", "source (/^st/)"), ("loki", "", "source (loki)")])
def test_a_variable_without_a_data_source_does_not_use_the_default_one(empty_site, kind, pattern, named):
    site = empty_site
    site.source("production", isDefault=True)
    site.source("staging", type=kind, url="http://127.0.0.1:9")
    variable = {"type": "datasource", "name": "source", "query": kind, "regex": pattern, "current": {"value": "staging"}}
    path = site.save(panel_of("table", ORDERS, datasource="$source"), templating={"list": [variable]})
    site.call("DELETE", "/api/datasources/uid/staging")

    lines = [json.loads(line) for line in site.api("POST", path + "/view", json={}).text.splitlines()]
    assert [line["error"] for line in lines if line["kind"] == "variable"] == [f"Data source not found: {named}"]
    assert not shows_data(view := site.owners_view(path)) and f"Data source not found: {named}" in json.dumps(view)


def test_a_variable_whose_data_source_was_deleted_earlier_is_not_published_with_another(empty_site):
    site = empty_site
    for name in ("production", "staging"):
        site.source(name)
    variable = {"type": "datasource", "name": "source", "query": TESTDATA, "current": {"value": "production"}}
    path = site.save(panel_of("table", ORDERS, "$source"), templating={"list": [variable]})
    site.call("DELETE", "/api/datasources/uid/production")

    assert not shows_data(site.visitors_view(site.publish(path))) and not shows_data(site.visitors_view(site.snapshot(path)))


def test_a_patch_with_the_whole_link_turns_off_the_switches_that_it_omits(site):
    links = site.save(panel_of("table", ORDERS)) + "/public-dashboards"
    link = site.call("POST", links, {"isEnabled": True})
    path = f"{links}/{link['uid']}"

    assert site.call("PATCH", path, {"annotationsEnabled": True})["isEnabled"]
    assert not site.call("PATCH", path, {"uid": link["uid"], "accessToken": link["accessToken"], "share": "public"})["isEnabled"]


def test_visitors_get_a_substitute_only_once_an_editor_has_chosen_it(empty_site):
    site = empty_site
    site.source("local", isDefault=True)
    path = site.save(panel_of("table", ORDERS, "of-the-author"))
    link = site.publish(path)
    assert shows_data(site.owners_view(path))
    assert not shows_data(site.visitors_view(link)) and not shows_data(site.visitors_view(site.snapshot(path)))

    missing, = json.loads(site.api("POST", path + "/view", json={}).text.splitlines()[0])["missingSources"]
    site.call("PUT", path + "/datasources", {"choices": [{name: missing[name] for name in ("name", "type", "uid")}]})

    assert shows_data(site.visitors_view(link)) and shows_data(site.visitors_view(site.snapshot(path)))


def test_a_link_of_the_previous_release_keeps_its_guess(empty_site):
    site = empty_site
    site.source("local", isDefault=True)
    link = site.publish(site.save(panel_of("table", ORDERS, "of-the-author")))
    site.node.stop()
    with sqlite3.connect(site.node.folder / "data/metrics-dashboard.db") as database:
        database.execute("UPDATE public_dashboard SET has_choices = 0")
    site.node.start()

    assert shows_data(site.visitors_view(link))
    site.source("later", isDefault=True)
    site.call("DELETE", "/api/datasources/uid/local")
    assert not shows_data(site.visitors_view(link))
