"""The resource API under /apis."""
import concurrent.futures
import itertools
import uuid

import pytest
import requests
from apiclients.resourceclient import FOLDER, Resources

pytestmark = pytest.mark.once_on("sqlite")

VERSIONS = {"dashboard": ["v0alpha1", "v1", "v1beta1", "v2", "v2alpha1", "v2beta1"], "folder": ["v1", "v1beta1"],
            "playlist": ["v0alpha1", "v1"]}
JSON_PATCH, APPLY = "application/json-patch+json", "application/apply-patch+yaml"
TRASH = "grafana.app/get-trash=true"


def account(node, role):
    """The id of a new service account, and its API."""
    api = node.api()
    number = api("POST", "/api/serviceaccounts", json={"name": uuid.uuid4().hex, "role": role}).json()["id"]
    return number, node.api("api_key", api("POST", f"/api/serviceaccounts/{number}/tokens", json={"name": uuid.uuid4().hex}).json()["key"])


@pytest.fixture(scope="module")
def api(node):
    return account(node, "Admin")[1]


@pytest.fixture
def dashboards(api):
    return Resources(api)


@pytest.fixture
def folders(api):
    return Resources(api, "folder")


@pytest.fixture(params=VERSIONS)
def each(api, request):
    return Resources(api, request.param)


def test_discovery_lists_the_served_resources(api):
    groups = api("GET", "/apis").json()["groups"]
    versions = VERSIONS | {"rules": ["v0alpha1"], "notifications": ["v0alpha1", "v1beta1"]}
    assert {one["name"].split(".")[0]: sorted(version["version"] for version in one["versions"]) for one in groups} == versions
    for group in groups:
        assert api("GET", "/apis/" + group["name"]).json()["preferredVersion"] in group["versions"]
        verbs = api("GET", "/apis/" + group["versions"][-1]["groupVersion"]).json()["resources"][0]["verbs"]
        assert ("watch" in verbs) == ("alerting" not in group["name"])
    assert api("GET", "/bootdata").json() == {"settings": {"namespace": "default"}}
    assert api("GET", "/api").status_code == 404


@pytest.mark.parametrize("kind, version", [(kind, version) for kind in VERSIONS for version in VERSIONS[kind]])
def test_object_lifecycle(api, kind, version):
    client = Resources(api, kind, version)
    sent = client.draft(labels={"team": "a"}, annotations={"grafana.app/managedBy": "terraform"})
    name, created = sent["metadata"]["name"], client("POST", body=sent, status=201)
    assert (created["spec"], created["status"], created["metadata"]["labels"]["team"]) == (sent["spec"], {}, "a")
    assert created["metadata"]["annotations"]["grafana.app/createdBy"].startswith("service-account:")
    assert client("GET", name) == client("PUT", name, created) == created
    assert client("POST", body=sent, status=409)["reason"] == "AlreadyExists"

    created["spec"]["title"] += " changed"
    changed = client("PUT", name, created)
    assert (changed["metadata"]["generation"], changed["metadata"]["uid"]) == (2, created["metadata"]["uid"])
    assert client("GET", fieldSelector=f"metadata.name={name}")["items"] == [changed]
    assert client("PUT", name, created, status=409)["reason"] == "Conflict"
    client("DELETE", name, {"preconditions": {"resourceVersion": created["metadata"]["resourceVersion"]}}, status=409)
    client("DELETE", name, {"preconditions": {"uid": created["metadata"]["uid"]}})
    assert client("GET", name, status=404)["details"] == {"group": f"{kind}.grafana.app", "kind": kind + "s", "name": name}


@pytest.mark.on_each_database
def test_a_dry_run_stores_nothing(each):
    name = each.create()
    before = each("GET")
    created = each("POST", body=each.draft(name=None, generateName="try-"), status=201, dryRun="All")
    assert created["metadata"]["name"].startswith("try-")
    assert each.merge(name, {"spec": {"title": "Tried"}}, dryRun="All")["spec"]["title"] == "Tried"
    each.merge(name, {"metadata": {"labels": {"a": "b"}}}, dryRun="All")
    each("DELETE", name, {"dryRun": ["All"]})
    assert each("GET") == before


@pytest.mark.on_each_database
def test_history_and_trash(each):
    name = each.create()
    first = each("GET", name)
    each.merge(name, {"spec": {"title": f"Second {name}"}})
    only = f"metadata.name={name}"
    history = each("GET", labelSelector="grafana.app/get-history=true", fieldSelector=only)["items"]
    assert [one["metadata"]["generation"] for one in history] == [2, 1]
    assert each("GET", name, resourceVersion=first["metadata"]["resourceVersion"])["spec"] == first["spec"]
    each("DELETE", name)
    [gone] = each("GET", labelSelector=TRASH, fieldSelector=only)["items"]
    del gone["metadata"]["resourceVersion"]
    assert each("POST", body=gone, status=201)["spec"]["title"] == f"Second {name}"
    assert name not in each.names(labelSelector=TRASH)


@pytest.mark.on_each_database
@pytest.mark.parametrize("kind", ["dashboard", "folder"])
def test_the_trash_lists_an_item_whose_name_is_in_use_again(api, kind):
    each = Resources(api, kind)
    name = each.create()
    deleted = each("GET", name)["metadata"]["uid"]
    each("DELETE", name)
    each.create(name=name)
    [gone] = each("GET", labelSelector=TRASH, fieldSelector=f"metadata.name={name}")["items"]
    assert gone["metadata"]["uid"] == deleted != each("GET", name)["metadata"]["uid"]
    del gone["metadata"]["resourceVersion"]
    assert each("POST", body=gone, status=409)["reason"] == "AlreadyExists"


def test_pages_and_selectors(dashboards):
    for name, labels in [("p1", {"tier": "1"}), ("p2", {"tier": "2"}), ("p3", {})]:
        dashboards.create(name=name, labels={"paged": "", **labels})
    token = dashboards("GET", labelSelector="paged", limit=2)["metadata"]["continue"]
    last = dashboards("GET", labelSelector="paged", limit=1, **{"continue": token})
    assert [one["metadata"]["name"] for one in last["items"]] == ["p3"] and "continue" not in last["metadata"]
    wanted = {"tier==1": "p1", "tier!=1": "p2 p3", "tier in (1, 2)": "p1 p2", "tier notin (2)": "p1 p3", "!tier": "p3", "tier>1": "p2"}
    assert {one: " ".join(dashboards.names(labelSelector="paged," + one)) for one in wanted} == wanted


@pytest.mark.on_each_database
@pytest.mark.on_each_database
def test_a_list_has_the_newest_version_of_small_and_large_dashboards(dashboards):
    names = [dashboards.create(labels={"sized": ""}) for _ in range(3)]
    for name, size in zip(names, (1, 90_000, 200_000), strict=True):
        dashboards.merge(name, {"spec": {"description": "ü" * size}})
    listed = {each["metadata"]["name"]: each for each in dashboards("GET", labelSelector="sized")["items"]}
    assert listed == {name: dashboards("GET", name) for name in names}


def test_labels_create_no_version_and_survive_a_classic_save(api, dashboards):
    name = dashboards.create(annotations={"grafana.app/message": "Born"})
    before = dashboards("GET", name)["metadata"]
    after = dashboards.merge(name, {"metadata": {"labels": {"a": "b"}}})["metadata"]
    assert after["generation"] == 1 and after["resourceVersion"] != before["resourceVersion"]
    api("POST", "/api/dashboards/db", json=api("GET", f"/api/dashboards/uid/{name}").json() | {"message": "By hand"})
    assert dashboards("GET", name)["metadata"]["labels"]["a"] == "b"
    assert [one["message"] for one in api("GET", f"/api/dashboards/uid/{name}/versions").json()] == ["By hand", "Born"]


def test_a_classic_client_moves_a_dashboard_without_losing_its_tabs(api, dashboards, folders):
    new = Resources(api, version="v2beta1")
    name, folder = new.create(), folders.create()
    stored = new("GET", name)["spec"]
    moved = dashboards.merge(name, {"metadata": {"annotations": {FOLDER: folder}}})
    assert moved["status"]["conversion"] == {"failed": False, "storedVersion": "v2beta1"}
    assert (new("GET", name)["spec"], moved["metadata"]["annotations"][FOLDER]) == (stored, folder)


def test_a_classic_client_renames_a_dashboard_without_losing_its_tabs(api, dashboards):
    new = Resources(api, version="v2")
    name = new.create()
    stored = new("GET", name)["spec"]
    dashboards.merge(name, {"spec": {"title": "Renamed"}})
    assert new("GET", name)["spec"] == stored | {"title": "Renamed"}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("version", VERSIONS["dashboard"])
def test_a_classic_dashboard_is_read_in_each_version_and_stored_unchanged(api, dashboards, version):
    sent, other = dashboards.draft(), Resources(api, version=version)
    sent["spec"] |= {"gnetId": 7, "panels": [{"id": 1, "type": "graph", "title": "Load"}]}
    name = dashboards("POST", body=sent, status=201)["metadata"]["name"]
    spec = other("PUT", name, other("GET", name))["spec"]
    assert (spec["elements"]["panel-1"]["spec"] if version.startswith("v2") else spec["panels"][0])["title"] == "Load"
    assert dashboards("GET", name)["spec"] == sent["spec"]


def test_kinds_of_patches(dashboards):
    dashboards("PATCH", "applied", "spec: {title: A, old: 1}", media=APPLY, status=201)
    dashboards("PATCH", "applied", "spec: {title: A, tags: [x, z], a/b: 1, gone: 1}", media=APPLY)
    operations = [{"op": "test", "path": "/spec/a~1b", "value": 1.0}, {"op": "add", "path": "/spec/tags/1", "value": "y"},
                  {"op": "copy", "from": "/spec/title", "path": "/spec/tags/-"}, {"op": "move", "from": "/spec/a~1b", "path": "/spec/c"},
                  {"op": "remove", "path": "/spec/tags/0"}, {"op": "replace", "path": "/spec/title", "value": "B"}]
    dashboards("PATCH", "applied", operations, media=JSON_PATCH)
    assert "patch[0]" in dashboards("PATCH", "applied", operations, media=JSON_PATCH, status=422)["message"]
    assert dashboards.merge("applied", {"spec": {"gone": None}})["spec"] == {"title": "B", "tags": ["y", "z", "A"], "c": 1}


@pytest.mark.only_on("sqlite")
def test_a_patch_that_repeatedly_doubles_the_object_is_stopped(dashboards):
    doubling = [{"op": "copy", "from": "/spec", "path": f"/spec/{i}"} for i in range(60)]
    patch = [{"op": "add", "path": "/spec/text", "value": "x" * 1000}, *doubling]
    assert "32 MiB" in dashboards("PATCH", dashboards.create(), patch, media=JSON_PATCH, status=413)["message"]


@pytest.mark.on_each_database
def test_concurrent_patches_lose_nothing(dashboards):
    name = dashboards.create()
    patches = [patch for key in "abcd" for patch in ({"spec": {key: 1}}, {"metadata": {"labels": {key: "1"}}})]
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda patch: dashboards.merge(name, patch), patches))
    result = dashboards("GET", name)
    assert set(result["spec"]) & set(result["metadata"]["labels"]) == set("abcd")


@pytest.mark.parametrize("change, status, words", [
    ({"spec": {}}, 400, "spec.title"),
    ({"spec": {"title": "A", "refresh": "1s"}}, 400, "spec.refresh"),
    ({"kind": "Folder"}, 400, "kind: expected Dashboard"),
    ({"metadata": {}}, 422, "metadata.name"),
    ({"metadata": {"name": "a b"}}, 422, "metadata.name"),
    ({"metadata": {"name": "a", "resourceVersion": "1"}}, 400, "resourceVersion"),
    ({"metadata": {"name": "a", "labels": {"a": "b c"}}}, 422, "metadata.labels"),
    ({"metadata": {"name": "a", "annotations": {FOLDER: "nowhere"}}}, 404, "nowhere"),
])
def test_an_invalid_object_is_rejected_with_the_field_name(dashboards, change, status, words):
    assert words in dashboards("POST", body=dashboards.draft() | change, status=status)["message"]


def test_every_error_is_a_status(node, api, dashboards, folders):
    responses = {"Unauthorized": requests.get(node.url + "/apis", timeout=30).json(),
                 "Forbidden": Resources(api, namespace="org-9")("GET", status=403),
                 "NotFound": Resources(api, version="v9")("GET", status=404),
                 "MethodNotAllowed": dashboards("POST", "a", {}, status=405),
                 "UnsupportedMediaType": dashboards("PATCH", "a", {}, status=415),
                 "RequestEntityTooLarge": folders("DELETE", "a", " " * 5000, status=413),
                 "BadRequest": dashboards("GET", labelSelector="a in b", status=400)}
    assert [one["reason"] for one in responses.values()] == list(responses)


def test_the_namespace_selects_the_organisation(node, dashboards):
    number = node.api()("POST", "/api/orgs", json={"name": "Other"}).json()["orgId"]
    other = Resources(node.api(), namespace=f"org-{number}")
    name = other.create()
    assert other.names() == [name]
    dashboards("GET", name, status=404)


@pytest.mark.on_each_database
def test_permissions_apply_to_lists_trash_and_watches(node, api, dashboards):
    editor, viewer = Resources(account(node, "Editor")[1]), Resources(account(node, "Viewer")[1])
    since, secret, common = dashboards.newest_version(), dashboards.create(), dashboards.create()
    api("POST", f"/api/dashboards/uid/{secret}/permissions", json={"items": []})
    editor("GET", secret, status=403)
    editor.merge(secret, {"metadata": {"labels": {"a": "b"}}}, status=403)
    viewer("DELETE", common, status=403)
    assert {secret, common} & set(editor.names()) == {common}
    for name in (secret, common):
        api("DELETE", f"/api/dashboards/uid/{name}")
    assert {secret, common} & set(editor.names(labelSelector=TRASH)) == {common}
    with editor.watch(resourceVersion=since, fieldSelector=f"metadata.name={secret}") as events:
        kind, notified = next(events)
    assert (kind, notified["spec"]) == ("DELETED", {})


@pytest.mark.on_each_database
def test_subresources_and_search(api, dashboards, folders):
    top, inner = folders.create(), folders.create()
    folders.merge(inner, {"metadata": {"annotations": {FOLDER: top}}, "spec": {"title": "Inner"}})
    folders.merge(top, {"metadata": {"annotations": {FOLDER: inner}}}, status=400)
    name = dashboards.create(annotations={FOLDER: inner})
    assert [one["name"] for one in folders("GET", inner + "/parents")["items"]] == [top, inner]
    assert {one["resource"] for one in folders("GET", top + "/counts")["counts"] if one["count"] == 1} == {"folders", "dashboards"}
    assert folders("GET", top + "/access")["canAdmin"] and dashboards("GET", name + "/dto")["access"]["url"].startswith(f"/d/{name}/")
    search = f"/apis/dashboard.grafana.app/v0alpha1/namespaces/default/search?type=dashboard&folder={inner}"
    hits = api("GET", search).json()["hits"]
    assert [one["name"] for one in hits] == [name]
    folders("DELETE", top)
    assert api("GET", search + "&deleted=true").json()["hits"] == hits


@pytest.mark.on_each_database
def test_a_watch_reports_each_change_live_and_on_replay(each):
    each.create()
    since = each.newest_version()
    with each.watch(resourceVersion=since) as live:
        name = each.create()
        each.merge(name, {"spec": {"title": "Watched"}})
        each("DELETE", name)
        with each.watch(resourceVersion=since) as late:
            for events in (live, late):
                notified = [(kind, one["spec"]["title"]) for kind, one in itertools.islice(events, 3)]
                assert notified == [("ADDED", f"Title of {name}"), ("MODIFIED", "Watched"), ("DELETED", "Watched")]


def test_a_watch_begins_with_the_existing_objects_and_follows_its_selector(dashboards):
    name = dashboards.create(labels={"watched": "yes"})
    with dashboards.watch(labelSelector="watched", sendInitialEvents="true") as events:
        assert [next(events)[0], next(events)[0]] == ["ADDED", "BOOKMARK"]
        dashboards.merge(name, {"metadata": {"labels": None}})
        assert next(events)[0] == "DELETED"


@pytest.mark.only_on("sqlite")
def test_a_watch_ends_at_its_timeout_with_a_bookmark(dashboards):
    with dashboards.watch(sendInitialEvents="false", allowWatchBookmarks="true", timeoutSeconds=1) as events:
        assert [(kind, one["metadata"]["resourceVersion"]) for kind, one in events] == [("BOOKMARK", dashboards.newest_version())]


def test_a_watch_ends_at_an_unknown_version(dashboards):
    with dashboards.watch(resourceVersion=10**9) as events:
        assert [(kind, one["code"]) for kind, one in events] == [("ERROR", 410)]


@pytest.mark.parametrize("fail_point", ["", "watch.reading:delay=1000@1"], ids=["idle", "while it reads"])
def test_a_watch_sends_nothing_that_follows_the_end_of_its_token(make_node, fail_point):
    node = make_node()
    node.environment["MD_FAILPOINT"] = fail_point
    number, viewer = account(node.start(), "Viewer")
    with Resources(viewer).watch(sendInitialEvents="false") as events:
        assert node.api()("DELETE", f"/api/serviceaccounts/{number}").ok
        Resources(node.api()).create()
        assert [(kind, one.get("code")) for kind, one in events] == [("ERROR", 401)]


@pytest.mark.only_on("sqlite")
def test_resource_clients_see_provisioned_dashboards_and_the_configured_version(make_node):
    node = make_node(**{"server.reported_version": "13.0.0"})
    files = node.folder / "provisioning/dashboards"
    (files / "kept").mkdir(parents=True)
    (files / "all.yaml").write_text(f"apiVersion: 1\nproviders: [{{name: files, options: {{path: {files}/kept}}}}]")
    (files / "kept/one.json").write_text('{"uid": "one", "title": "One"}')
    dashboards = Resources(node.start().api())
    assert dashboards.api("GET", "/api/health").json()["version"] == "13.0.0"
    assert dashboards.api("POST", "/api/admin/provisioning/dashboards/reload").ok
    assert dashboards("GET", "one")["metadata"]["annotations"]["grafana.app/managerId"] == "files"
    for patch in ({"spec": {"title": "Two"}}, {"metadata": {"labels": {"a": "b"}}}):
        dashboards.merge("one", patch, status=400)
    dashboards("DELETE", "one", status=400)
