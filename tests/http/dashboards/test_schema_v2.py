"""Schema v2 dashboards: accepted in every format, stored unchanged, converted in both directions, and laid out."""
import copy
import json
from pathlib import Path

import pytest

from mockservices.fakeprometheus import fake_prometheus
from sampledata.schemav2 import auto_grid, custom, grid, kind, panel, query, repeat, resource, rows, rule, section, spec_of, tabs

pytestmark = pytest.mark.once_on("sqlite")

FLEET = spec_of(
    tabs(section("Overview", grid(1), variables=[custom("zone", "east,west")]),
         section("By host", rows(section("Disks", tabs(section("Read", auto_grid(2, 3)), section("Write", grid(4))))),
                 variables=[custom("zone", "north,south")], headerStyle="of a later release")),
    *(panel(n, f"{n} $zone") for n in (1, 2, 3, 4)))
YAML = """
kind: GrafanaManifest
spec:
  template:
    apiVersion: dashboard.grafana.app/v2beta1
    kind: Dashboard
    metadata: {name: from-yaml}
    spec: {title: Größe $HOME, elements: {}, layout: {kind: GridLayout, spec: {items: null}}}
"""
FORMS = {
    "resource": lambda uid: resource(uid, FLEET),
    "bare": lambda uid: FLEET | {"uid": uid},
    "answer": lambda uid: {"meta": {}, "dashboard": resource(uid, FLEET) | {"kind": "DashboardWithAccessInfo", "access": {}}},
    "operator": lambda uid: resource("replaced", FLEET) | {"uid": uid, "id": None},
    "manifest": lambda uid: kind("GrafanaManifest", template=resource(uid, FLEET)),
}


@pytest.fixture(scope="module")
def api(module_node, tmp_path_factory):
    folder = tmp_path_factory.mktemp("provisioning") / "dashboards"
    folder.mkdir()
    (folder / "provider.yaml").write_text("providers: [{name: files, options: {path: .}}]")
    (folder / "manifest.yml").write_text(YAML.replace("from-yaml", "file-yaml"), encoding="utf-16")
    for name, form in FORMS.items():
        (folder / f"{name}.json").write_text(json.dumps(form(f"file-{name}")))
    call = module_node(**{"paths.provisioning": str(folder.parent)}).api()
    with fake_prometheus() as url:
        call("POST", "/api/datasources", json={"name": "p", "uid": "p", "type": "prometheus", "access": "proxy", "url": url})
        yield call


def save(api, dashboard, status=200, route="db", **more):
    response = api("POST", f"/api/dashboards/{route}", json={"dashboard": dashboard, "overwrite": True} | more)
    assert response.status_code == status, response.text
    return response.json()


def read(api, uid, version=""):
    return api("GET", f"/api/dashboards/uid/{uid}?apiVersion={version}").json()["dashboard"]


def stored(api, uid, version="v2"):
    dashboard = read(api, uid, version)
    assert dashboard.pop("uid") == uid and dashboard.pop("id") > 0 and dashboard.pop("version") > 0
    return dashboard


def view(api, dashboard, **request):
    """The lines of the response by their kind."""
    response = api("POST", "/api/panels/preview", json={"dashboard": dashboard, "panels": []} | request)
    assert response.status_code == 200, response.text
    lines = [json.loads(line) for line in response.content.splitlines()]
    return {what: [line for line in lines if line["kind"] == what] for what in ("dashboard", "variable", "panel")}


def shown(api, dashboard, **request):
    return [one["title"] for one in view(api, dashboard, **request)["dashboard"][-1]["layout"] if not one.get("collapsed") and one["h"]]


@pytest.mark.parametrize("form", FORMS)
def test_save_import_and_files_keep_each_format_unchanged(api, form):
    for route in ("db", "import"):
        save(api, FORMS[form](f"{route}-{form}"), route=route)
    assert [stored(api, f"{way}-{form}") for way in ("db", "import", "file")] == [FLEET] * 3


def test_yaml_is_accepted_and_expands_no_environment_variable(api):
    sent = YAML.replace("Größe", "Sent").encode()
    assert api("POST", "/api/dashboards/db", data=sent, headers={"Content-Type": "application/yaml"}).json()["title"] == "Sent $HOME"
    response = api("GET", "/api/dashboards/uid/file-yaml").json()
    assert (response["dashboard"]["title"], response["meta"]["storedVersion"]) == ("Größe $HOME", "v2beta1")


def test_yaml_has_its_own_forms_of_numbers_and_strings(api):
    def send(values):
        body = f"overwrite: true\ndashboard:\n  uid: forms\n  title: Forms\n  values: {values}\n"
        return api("POST", "/api/dashboards/db", data=body, headers={"Content-Type": "application/yaml"})

    forms = {".95": 0.95, "-.5e1": -5, "+5": 5, "5.": 5, "1_000.5": 1000.5, "-0x1F": -31, "0o17": 15, "0b11": 3, "!!str 123": "123",
             "!!str true": "true", "!!int '7'": 7, "007": "007", "2024_01": "2024_01", ".": ".", "0x": "0x", "1.2.3": "1.2.3"}
    send(f"[{', '.join(forms)}]").raise_for_status()
    assert api("GET", "/api/dashboards/uid/forms").json()["dashboard"]["values"] == list(forms.values())
    assert "must be in quotes" in send("[http://host/p?x=1]").json()["message"]


def test_a_long_tag_finds_its_dashboard_and_no_other(api):
    for uid in "ab":
        save(api, {"uid": f"tagged-{uid}", "title": f"Tagged {uid}", "tags": ["x" * 300 + uid]})
    assert [hit["uid"] for hit in api("GET", "/api/search", params={"tag": "x" * 300 + "b"}).json()] == ["tagged-b"]


def test_a_classic_resource_goes_to_the_folder_that_it_names(api):
    api("POST", "/api/folders", json={"uid": "named", "title": "Named"})
    sent = resource("old", {"title": "Old", "panels": []}, "v1beta1")
    sent["metadata"]["annotations"] = {"grafana.app/folder": "named"}
    assert save(api, sent)["folderUid"] == "named" and stored(api, "old", "") == sent["spec"]


@pytest.mark.parametrize("sent, words", [
    (resource("bad", FLEET | {"elements": [1]}), "dashboard.elements: expected an object, got [1]"),
    (resource("bad", FLEET) | {"kind": "Folder"}, 'expected Dashboard, got "Folder"'),
    (resource("bad", FLEET | {"title": ""}), "title"),
])
def test_a_document_that_is_not_a_dashboard_is_not_stored(api, sent, words):
    assert words in save(api, sent, 400)["message"]
    assert api("GET", "/api/dashboards/uid/bad").status_code == 404


@pytest.mark.parametrize("dialect, viz", [("v2alpha1", "stat"), ("v2beta1", "VizConfig")])
def test_dialects_are_converted_and_detected_by_their_shape(api, dialect, viz):
    older = stored(api, "file-bare", dialect)
    first = older["elements"]["p1"]["spec"]
    assert (first["vizConfig"]["kind"], first["data"]["spec"]["transformations"][0]["kind"]) == (viz, "merge")
    save(api, older | {"uid": dialect})
    assert read(api, dialect, "stored")["apiVersion"].endswith(dialect) and stored(api, dialect) == FLEET


def test_a_spec_that_was_read_is_saved_with_the_usual_version_check(api):
    save(api, resource("checked", FLEET))
    changed = read(api, "checked", "v2") | {"description": "new"}
    save(api, changed, overwrite=False)
    assert save(api, changed, 412, overwrite=False)["status"] == "version-mismatch"
    api("POST", "/api/dashboards/uid/checked/restore", json={"version": 1})
    assert stored(api, "checked") == FLEET
    assert api("GET", "/api/dashboards/uid/checked/versions/2?apiVersion=v2").json()["data"] == changed | {"version": 2}


def test_the_classic_view_posted_back_changes_only_what_was_changed(api):
    save(api, resource("back", FLEET))
    classic = json.loads(json.dumps(read(api, "back"), sort_keys=True))
    assert [one["title"] for one in classic["panels"] if one["type"] == "row"] == ["Overview", "By host", "Disks", "Read", "Write"]
    save(api, classic)
    assert stored(api, "back") == FLEET
    classic["panels"][0]["title"], classic["panels"][1]["title"] = "First tab", "First panel"
    save(api, classic | {"tags": ["seen"], "panels": [one for one in classic["panels"] if one["id"] != 3]})
    wanted = copy.deepcopy(FLEET) | {"tags": ["seen"]}
    first, second = (tab["spec"] for tab in wanted["layout"]["spec"]["tabs"])
    first["title"], wanted["elements"]["p1"]["spec"]["title"] = "First tab", "First panel"
    second["layout"] = rows(section("Disks", tabs(section("Read", auto_grid(2)), section("Write", grid(4)))))
    del wanted["elements"]["p3"]
    assert stored(api, "back") == wanted
    assert save(api, classic | {"panels": classic["panels"][:2]}, 412)["status"] == "stored-as-v2"
    assert stored(api, "back") == wanted


def test_variables_changed_in_the_classic_view_keep_what_it_does_not_show(api):
    origin = {"type": "datasource", "group": "loki"}
    save(api,
         resource("lists", FLEET | {"variables": [custom("a", "1", origin=origin), custom("b", "2"), custom("c", "3", origin=origin)]}))
    classic = read(api, "lists")
    first, _, last = classic["templating"]["list"]
    save(api, classic | {"templating": {"list": [last | {"label": "C"}, first]}})
    assert stored(api, "lists")["variables"] == [custom("c", "3", origin=origin, label="C"), custom("a", "1", origin=origin)]


def test_an_unrelated_classic_dashboard_replaces_one_of_schema_v2(api):
    save(api, resource("replaced", FLEET))
    save(api, {"uid": "replaced", "title": "Plain"})
    assert stored(api, "replaced", "stored") == {"title": "Plain"}


def test_a_published_dashboard_looks_the_same_after_a_round_trip(api):
    def places(dashboard):
        return [[one[name] for name in ("type", "title", *"xywh")] for one in view(api, dashboard)["dashboard"][-1]["layout"] if one["h"]]
    classic = json.loads((Path(__file__).parents[2] / "corpus/dashboards/canal.json").read_text())
    second = save(api, classic, route="convert", to="v2")["dashboard"]
    back = save(api, second, route="convert", to="classic")
    assert places(classic) == places(second) == places(back["dashboard"]) and back["lost"] == []
    assert "Tabs become rows." in save(api, FLEET, route="convert", to="classic")["lost"]


def test_an_export_for_sharing_gets_its_data_sources_by_their_labels(api):
    shared = spec_of(grid(1), panel(1), uid="shared")
    shared["elements"]["p1"]["spec"]["data"]["spec"]["queries"][0]["spec"]["query"]["labels"] = {"grafana.app/export-label": "prometheus-1"}
    [wanted] = save(api, shared, route="convert", to="classic")["inputs"]
    save(api, shared, route="import", inputs=[wanted | {"value": "p"}])
    assert read(api, "shared")["panels"][0]["datasource"] == {"type": "prometheus", "uid": "p"}


@pytest.mark.parametrize("requested, titles", [
    ({}, ["Overview", "1 east"]),
    ({"tabs": {"dtab": "gone"}, "variables": {"zone": ["west"]}}, ["Overview", "1 west"]),
    ({"tabs": {"dtab": "By-host"}, "variables": {"zone-2": ["south"]}}, ["By host", "Disks", "Read", "2 south", "3 south"]),
    ({"tabs": {"dtab": "by-host", "by-host-disks-dtab": "write"}}, ["By host", "Disks", "Write", "4 north"]),
    ({"reveal": "panel-4"}, ["By host", "Disks", "Write", "4 north"]),
])
def test_only_the_chosen_tabs_are_laid_out_with_their_own_variables(api, requested, titles):
    assert shown(api, FLEET, **requested) == titles


def test_a_clone_in_a_closed_tab_is_returned_when_requested(api):
    repeated = spec_of(tabs(section("$a", auto_grid(1, repeat=repeat("b")), repeat=repeat("a"))), panel(1, "$a$b"),
                       variables=[custom("a", "x,y", includeAll=True), custom("b", "1,2", includeAll=True)])
    assert shown(api, repeated, tabs={"dtab": "y"}) == ["y", "y1", "y2"]
    assert view(api, repeated, panels=[{"id": 1, "repeatIndex": 2}])["panel"][0]["view"]["title"] == "y1"


def env(operator, value):
    return kind("ConditionalRenderingVariable", variable="env", operator=operator, value=value)


@pytest.mark.parametrize("condition, outcome", [
    (rule(env("equals", "prod")), [None]), (rule(env("notEquals", "prod")), []), (rule(env("matches", "^pr"), visibility="hide"), []),
    (rule(env("notMatches", "o"), env("equals", "prod"), condition="or"), [None]), (rule(env("matches", "(")), [None]),
    (rule(kind("ConditionalRenderingTimeRangeSize", value="7d")), [None]),
    (rule(kind("ConditionalRenderingTimeRangeSize", value="1h")), []),
    (rule(kind("ConditionalRenderingData", value=True)), [True]),
    (rule(kind("ConditionalRenderingData", value=True), visibility="hide"), [False]),
])
def test_a_rule_shows_hides_or_leaves_it_to_the_data(api, condition, outcome):
    ruled = spec_of(auto_grid(1, conditionalRendering=condition), panel(1), variables=[custom("env", "prod,test")])
    assert [one.get("shownWithData") for one in view(api, ruled)["dashboard"][-1]["layout"] if one["id"] == 1] == outcome


def test_switches_static_options_and_groupings_reach_the_query(api):
    variables = [kind("SwitchVariable", name="on", enabledValue="1", disabledValue="0"),
                 kind("QueryVariable", name="job", query=query("absent"), staticOptions=[{"text": "Any", "value": "any"}]),
                 kind("GroupByVariable", name="by", options=[{"value": "pod"}]) | {"group": "prometheus"}]
    dashboard = spec_of(grid(1), panel(1, expr='sum(a{job="$job",b="sum(x)"}) / max(b) by (c) * min without (d) (e) * $on'),
                        variables=variables)
    [line] = view(api, dashboard, panels=[{"id": 1}], inspect=True, variables={"by": ["pod", 'no "label"'], "on": ["neither"]})["panel"]
    assert (
        line["view"]["queries"][0]["expression"] == 'sum by (pod) (a{job="any",b="sum(x)"}) / max(b) by (c, pod) * min without (d) (e) * 0'
    )


def test_annotations_of_a_row_have_a_notice(api):
    spec = spec_of(rows(section("Row", grid(1), annotations=[kind("AnnotationQuery", name="Deploys")])), panel(1))
    assert "Annotations of a single row or tab are not shown" in view(api, spec)["dashboard"][-1]["notices"][0]["text"]


def test_a_repeat_over_ten_thousand_values_is_truncated_with_a_notice(api):
    many = [custom("n", ",".join(map(str, range(10_000))), includeAll=True)]
    nested = spec_of(rows(section("", grid(1, repeat=repeat("n")), repeat=repeat("n"))), panel(1), variables=many)
    lines = view(api, nested, panels=[{"id": 1, "repeatIndex": 99}])
    assert len(lines["dashboard"][-1]["layout"]) == 2_000
    assert "repeats for 10000 values; the first 100 are shown" in lines["panel"][0]["view"]["notices"][-1]["text"]


def test_a_dashboard_of_ten_mebibytes_is_truncated_with_a_notice_on_its_last_panel(api):
    large = {"panels": [{"id": n, "type": "text", "options": {"content": "x" * 5_000}} for n in range(1, 2_100)]}
    assert "the rest are not shown" in view(api, large, panels=[{"id": 2_000}])["panel"][0]["view"]["notices"][0]["text"]
