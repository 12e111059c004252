"""The steps of tst_content.cpp, and checks of what they stored in the cluster and on disk."""
import json

import pytest

from cluster import Cluster, own_database_server
from conftest import begin_step, finish
from node import Node
from ports import free_port, wait_until


def panel(number, title, source="made-up", kind="timeseries", x=0, y=0, **query):
    return {"id": number, "type": kind, "title": title, "gridPos": {"x": x, "y": y, "w": 12, "h": 8},
            "datasource": {"type": "testdata", "uid": source}, "targets": [{"refId": "A", "scenarioId": "random_walk", **query}]}


def dashboard(uid, title, *panels, **more):
    return {"uid": uid, "title": title, "schemaVersion": 39, "panels": panels, **more}


def post(api, path, **body):
    response = api("POST", path, json=body)
    assert response.ok, response.text
    return response.json()


@pytest.fixture(scope="module")
def filled():
    node = Node(settings={"instance_name": "node-a"}).start()
    api = node.api()
    for uid, name in [("made-up", "Made up"), ("spare", "Spare"), ("doomed", "Doomed")]:
        post(api, "/api/datasources", uid=uid, name=name, type="testdata", access="proxy", isDefault=uid == "made-up")
    post(api, "/api/folders", uid="prod", title="<b>Prod</b>")
    load = panel(1, "Load of $host")
    load["targets"].append({"refId": "B", "scenarioId": "random_walk", "alias": "=1+1"})
    host = {"name": "host", "type": "custom", "query": "web-1,web-2"}
    post(api, "/api/dashboards/db", folderUid="prod", dashboard=dashboard(
        "hosts", "Hosts", load, panel(2, "Memory", "doomed", "stat", x=12), panel(3, "Processes", kind="table", y=8),
        tags=["linux"], templating={"list": [host]}))
    post(api, "/api/dashboards/db", dashboard=dashboard("edited", "Edited", panel(1, "<i>CPU</i>")))
    post(api, "/api/playlists", name="Wall", interval="5m", items=[{"type": "dashboard_by_uid", "value": "hosts"}])
    yield node
    node.remove()


def run(step, node, home):
    finish(begin_step("content", step, node, home, MDASH_FILES=str(home), MDASH_NOBODY=f"http://127.0.0.1:{free_port()}"))


def stored(node, uid):
    return node.api()("GET", f"/api/dashboards/uid/{uid}?apiVersion=stored").json()


def test_the_preview(filled, tmp_path):
    run("thePreviewFollowsVariablesAndItsChartIsRead", filled, tmp_path)


def test_switching_the_theme(filled, tmp_path):
    run("panelTextFollowsTheTheme", filled, tmp_path)


@pytest.mark.parametrize("step", ["aStatIsColouredOnlyIfThePanelEnablesIt", "aPanelWithoutContentShowsTheReason",
                                  "theFilterOpensFoldersAndTheDetailFollows", "aDeadDataSourceHasABadgeBeforeItsPageIsVisited"])
def test_displayed_content(step, filled, tmp_path):
    run(step, filled, tmp_path)


def test_a_draft(filled, tmp_path):
    run("aDraftSurvivesErrorsAndAConflict", filled, tmp_path)
    assert stored(filled, "edited")["dashboard"]["panels"][0]["targets"][0]["scenarioId"] == "logs"


def test_a_draft_survives_a_crash_and_is_merged(filled, tmp_path):
    api = filled.api()
    post(api, "/api/dashboards/db", dashboard=dashboard("kept", "Kept", panel(1, "One"), panel(2, "Two", x=12)))
    (tmp_path / "drafts").mkdir()
    run("aDraftIsTypedAndTheProgramDies", filled, tmp_path)
    [draft] = (tmp_path / "drafts").glob("*/*.json")
    assert draft.parent.stat().st_mode & 0o777 == 0o700
    wider = panel(1, "One", alias="theirs")
    post(api, "/api/dashboards/db", overwrite=True,
         dashboard=dashboard("kept", "Kept", wider, panel(2, "Second", x=12), panel(3, "Three", y=8)))

    run("theDraftIsOfferedAndMerged", filled, tmp_path)

    panels = stored(filled, "kept")["dashboard"]["panels"]
    assert ([each["title"] for each in panels], panels[0]["targets"][0]["alias"]) == (["One of mine", "Second", "Three"], "theirs")
    assert not list(draft.parent.iterdir())


def test_problems_usage_and_sharing(filled, tmp_path):
    api = filled.api()
    post(api, "/api/library-elements", uid="common", name="Common", kind=1, model=panel(9, "Common", "spare"))
    lost = {**panel(3, "Hidden <b>", y=9), "datasource": {"type": "loki", "uid": "gone"}}
    row = {"id": 2, "type": "row", "title": "More", "collapsed": True, "gridPos": {"x": 0, "y": 8, "w": 24, "h": 1}, "panels": [lost]}
    common = {"id": 4, "gridPos": {"x": 12, "y": 0, "w": 12, "h": 8}, "libraryPanel": {"uid": "common", "name": "Common"}}
    post(api, "/api/dashboards/db", dashboard=dashboard("troubled", "Troubled", panel(1, "Fine"), common, row))
    post(api, "/api/playlists", name="Troubles", interval="5m", items=[{"type": "dashboard_by_uid", "value": "troubled"}])

    run("aProblemLinksToItsJson", filled, tmp_path)

    shared = json.loads((tmp_path / "shared.json").read_text())
    assert shared["__elements"]["common"]["model"]["datasource"]["uid"] == "${DS_SPARE}"
    inputs = [{**each, "value": "spare"} for each in shared["__inputs"]]
    post(api, "/api/dashboards/import", inputs=inputs, dashboard={**shared, "uid": "elsewhere", "title": "Elsewhere"})
    assert stored(filled, "elsewhere")["dashboard"]["panels"][0]["datasource"]["uid"] == "spare"


def test_folders_and_the_trash(filled, tmp_path):
    api = filled.api()
    post(api, "/api/admin/users", login="vera", password="vera-password-1")
    dragged = post(api, "/api/dashboards/convert", to="v2", dashboard=dashboard("dragged", "Dragged", panel(1, "CPU")))["dashboard"]
    post(api, "/api/dashboards/db", dashboard=dragged)
    (tmp_path / "dropped.json").write_text(json.dumps(dashboard("dropped", "Dropped")))

    run("aFolderIsCreatedFilledDeletedAndRestored", filled, tmp_path)

    back = stored(filled, "dragged")
    assert (back["meta"]["folderTitle"], len(back["dashboard"]["elements"])) == ("<i>Shop</i>", 1)
    grants = api("GET", f"/api/folders/{back['meta']['folderUid']}/permissions").json()
    assert "Viewer" not in [each.get("role") for each in grants] and "vera" in [each.get("userLogin") for each in grants]
    assert api("GET", "/api/dashboards/uid/dropped").status_code == 404


def test_production(filled, tmp_path):
    run("productionRequiresTypingTheName", filled, tmp_path)


def test_import_and_export(filled, tmp_path):
    second = post(filled.api(), "/api/dashboards/convert", to="v2",
                  dashboard=dashboard("second", "Second", panel(1, "Old name")))["dashboard"]
    inputs = [{"name": "DS", "type": "datasource", "pluginId": "testdata"}]
    (tmp_path / "in/Team").mkdir(parents=True)
    for name, content in {"Team/shared.json": dashboard("shared", "../Shared", panel(1, "CPU", "${DS}"), __inputs=inputs),
                          "Team/second.json": second, "hosts.json": dashboard("hosts", "Hosts")}.items():
        (tmp_path / "in" / name).write_text(json.dumps(content))
    (tmp_path / "in/broken.json").write_text('{\n"title": "a",\n}')
    with (tmp_path / "in/huge.json").open("w") as huge:
        huge.truncate(50 << 20)

    run("dashboardsAreImportedMovedDeletedAndExported", filled, tmp_path)

    assert stored(filled, "shared")["dashboard"]["panels"][0]["datasource"]["uid"] == "spare"
    assert len(stored(filled, "hosts")["dashboard"]["panels"]) == 3
    assert json.loads((tmp_path / "out/Team/-Shared (shared).json").read_text())["title"] == "../Shared"
    assert json.loads((tmp_path / "out/-b-Prod--b-/.folder.json").read_text()).items() >= {"uid": "prod", "title": "<b>Prod</b>"}.items()
    exported = json.loads((tmp_path / "out/-b-Prod--b-/Second (second).json").read_text())
    assert [each["spec"]["title"] for each in exported["elements"].values()] == ["New name"]
    assert exported["id"] is None and "version" not in exported


def test_data_sources(filled, tmp_path):
    run("aDataSourceIsAddedQueriedAndDeleted", filled, tmp_path)
    source = filled.api()("GET", "/api/datasources/name/Theirs").json()
    assert (source["jsonData"], source["secureJsonFields"]) == ({"own": 1, "timeout": 7}, {"basicAuthPassword": True})


def test_an_alertmanager_with_sigv4(filled, tmp_path):
    run("anAlertmanagerIsAddedWithSigV4", filled, tmp_path)
    source = filled.api()("GET", "/api/datasources/name/eu-west-1").json()
    assert source["type"] == "alertmanager"
    assert source["jsonData"] == {"implementation": "prometheus", "sigV4Auth": True, "sigV4Region": "eu-west-1"}
    assert source["secureJsonFields"] == {"sigV4AccessKey": True, "sigV4SecretKey": True}


def test_a_save_fails_over_to_another_node_and_is_applied_once(tmp_path):
    with own_database_server("postgres") as server, Cluster(server, balancer=None, start=False) as cluster:
        first, *others = cluster.nodes
        first.environment["MD_FAILPOINT"] = "dashboard.saved:exit"
        cluster.start()
        post(others[0].api(), "/api/dashboards/db", dashboard=dashboard("one", "One", description="first"))
        steps = begin_step("content", "aSaveSurvivesANodeFailure", first, tmp_path, MDASH_FILES=str(tmp_path))
        try:
            wait_until(lambda: (tmp_path / "freeze").exists() or steps.poll() is not None, 90, "the first save")
            if steps.poll() is None:
                others.sort(key=lambda node: node.name != (tmp_path / "freeze").read_text())
                others[0].freeze()
        finally:
            (tmp_path / "frozen").touch()
            finish(steps)
        assert not first.is_running
        others[0].thaw()  # the node now reads the pending save request
        others[0].wait_ready()
        api = others[0].api()
        versions = [each["version"] for each in api("GET", "/api/dashboards/uid/one/versions").json()]
        texts = [api("GET", f"/api/dashboards/uid/one/versions/{number}").json()["data"]["description"] for number in versions]
        assert texts == ["third", "second", "first"]
