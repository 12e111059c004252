"""Search by the titles of panels."""
import pytest
from node import PASSWORD

pytestmark = pytest.mark.once_on("sqlite")


def save(api, uid, folder="", **content):
    response = api("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid, **content}, "folderUid": folder,
                                                       "overwrite": True})
    assert response.ok, response.text


def panel(number, title):
    return {"id": number, "type": "stat", "title": title}


def found(api, query, **more):
    hits = api("GET", "/api/search", params={"query": query, "panelTitleSearch": "true", **more}).json()
    return {hit["uid"]: [each["title"] for each in hit.get("panels", [])] for hit in hits}


@pytest.fixture(scope="module")
def api(node):
    return node.api()


def test_it_finds_panels_of_each_schema_in_pages_and_only_on_request(api):
    save(api, "a", panels=[panel(1, "Disk ÜBER"), {"type": "row", "title": "disk row", "panels": [panel(2, "disk 2"), panel(3, "CPU")]}])
    save(api, "b", rows=[{"title": "disk row", "panels": [panel(1, "old disk")]}])
    save(api, "c", elements={"p": {"kind": "Panel", "spec": panel(1, "new disk")}}, layout={"kind": "GridLayout", "spec": {"items": []}})
    save(api, "disks")
    assert found(api, "disk") == {"a": ["Disk ÜBER", "disk 2"], "b": ["old disk"], "c": ["new disk"], "disks": []}
    assert found(api, "über") == {"a": ["Disk ÜBER"]}
    assert list(found(api, "disk", limit=2, page=2, sort="alpha-desc")) == ["b", "a"]
    assert found(api, "disk", panelTitleSearch=None) == {"disks": []}


def test_it_follows_saves_and_deletions(api):
    for title in ("queue 1", "queue 2"):
        save(api, "changing", panels=[panel(1, title)])
        assert found(api, "queue") == {"changing": [title]}
    api("DELETE", "/api/dashboards/uid/changing")
    assert found(api, "queue") == {}
    save(api, "changing", panels=[panel(1, "queue 3")])
    assert found(api, "queue") == {"changing": ["queue 3"]}


def test_it_finds_only_dashboards_and_library_panels_that_the_caller_can_read(node, api):
    api("POST", "/api/admin/users", json={"login": "viewer", "password": PASSWORD})
    api("POST", "/api/folders", json={"uid": "closed", "title": "Closed"})
    element = {"uid": "pay", "name": "Pay", "kind": 1, "folderUid": "closed", "model": panel(1, "salary")}
    assert api("POST", "/api/library-elements", json=element).ok
    save(api, "open", panels=[{**panel(1, "salary"), "libraryPanel": {"uid": "pay", "name": "salary"}}])
    save(api, "secret", "closed", panels=[panel(1, "salary")])
    assert list(found(node.api("viewer"), "salary")) == ["open", "secret"]
    assert api("POST", "/api/folders/closed/permissions", json={"items": []}).ok
    assert found(node.api("viewer"), "salary") == {}
    assert api("PATCH", "/api/library-elements/pay", json={**element, "version": 1, "model": panel(1, "net salary")}).ok
    assert found(api, "salary") == {"open": ["net salary"], "secret": ["salary"]}


def test_a_search_in_a_folder_includes_its_subfolders_on_request(api):
    for uid, parent in ("outer", ""), ("middle", "outer"), ("inner", "middle"), ("beside", ""):
        assert api("POST", "/api/folders", json={"uid": uid, "title": uid, "parentUid": parent}).ok
        save(api, f"within-{uid}", uid)
    for panels in (None, "true"):
        assert list(found(api, "within", folderUIDs="outer", panelTitleSearch=panels)) == ["within-outer"]
        assert list(found(api, "within", folderUIDs="outer", subfolders="true", panelTitleSearch=panels)) == [
            "within-inner", "within-middle", "within-outer"]
