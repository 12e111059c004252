"""[dashboards] allow_equal_titles."""
SETTING = "dashboards.allow_equal_titles"


def add_folder(api, uid, title="Team", **more):
    return api("POST", "/api/folders", json={"uid": uid, "title": title, **more}).status_code


def save(api, uid, title="Hosts", **more):
    return api("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": title}, **more}).status_code


def found(api, title):
    return {hit["uid"]: hit.get("folderUid", "") for hit in api("GET", "/api/search", params={"query": title}).json()}


def test_equal_titles_are_rejected_unless_allowed_and_stay_usable_afterwards(make_node):
    node = make_node(**{SETTING: "true"}).start()
    api = node.api()
    assert {add_folder(api, "a"), add_folder(api, "b"), add_folder(api, "c", parentUid="a"), add_folder(api, "d", "Other")} == {200}
    assert api("POST", "/api/folders/c/move", json={"parentUid": ""}).ok
    assert api("PUT", "/api/folders/d", json={"title": "Team", "overwrite": True}).ok
    assert {save(api, "one"), save(api, "two"), save(api, "", overwrite=True), save(api, "e", "Team")} == {200}
    assert len(found(api, "Hosts")) == 3 and found(api, "Team") == dict.fromkeys("abcde", "")
    assert api("DELETE", "/api/folders/a").ok

    node.stop()
    del node.settings[SETTING]
    node.start()
    assert save(api, "e", "Team", overwrite=True) == 200 and api("DELETE", "/api/dashboards/uid/e").ok
    assert (add_folder(api, "f"), save(api, "three")) == (409, 412)
    assert api("PUT", "/api/folders/b", json={"title": "Team", "description": "Edited", "overwrite": True}).ok


def test_folders_with_equal_titles_stay_apart_in_the_trash_and_in_an_export(make_node):
    source, target = (make_node(**{SETTING: "true"}).start().api() for _ in range(2))
    for uid in "ab":
        assert add_folder(source, uid) == save(source, uid + "1", folderUid=uid) == save(source, uid + "2", folderUid=uid) == 200
    assert add_folder(source, "c", parentUid="b") == add_folder(source, "d", parentUid="b") == 200
    deleted = source("DELETE", "/api/folders/b").json()["id"]
    assert source("POST", f"/api/trash/folders/{deleted}/restore", json={}).ok
    assert found(source, "Team") == {"a": "", "b": "", "c": "b", "d": "b"}

    for _ in range(2):
        assert target("POST", "/api/content/import", json=source("GET", "/api/content/export").json()).ok
        assert found(target, "Hosts") == {"a1": "a", "a2": "a", "b1": "b", "b2": "b"}
