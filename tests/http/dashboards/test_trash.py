"""Deleting a folder or dashboard is reversible, and restoring it never gives more users access."""
import random
import uuid

import pytest
from apiclients.alertscenario import threshold_rule
from test_legacy_alerts import panel
from test_sharing import client, member

from node import PASSWORD

RULES = "/api/v1/provisioning/alert-rules"


@pytest.fixture(scope="module")
def node(module_node):
    return module_node(**{"quota.enabled": "true", "quota.org_dashboard": "-1", "quota.org_user": "-1", "quota.org_api_key": "-1"})


@pytest.fixture(scope="module")
def admin(node):
    call = signed_in(node, "admin")
    call("POST", "/api/datasources", {"name": "Made up", "uid": "prom", "type": "testdata", "access": "proxy"})
    return call


@pytest.fixture(scope="module")
def viewer(node):
    return member(node, "Viewer")


@pytest.fixture(scope="module")
def editor(node):
    return member(node, "Editor")


@pytest.fixture
def uid():
    return uuid.uuid4().hex[:12]


def signed_in(node, login):
    return client(node,
                  Authorization="Bearer " + client(node)("POST", "/api/login/console", {"user": login, "password": PASSWORD})["token"])


def person(node, admin, login):
    return admin("POST", "/api/admin/users", {"login": login, "password": PASSWORD})["id"], signed_in(node, login)


def folder(call, uid, grants=None, **more):
    call("POST", "/api/folders", {"uid": uid, "title": f"Folder {uid}", **more})
    if grants is not None:
        call("POST", f"/api/folders/{uid}/permissions", {"items": grants})


def save(call, uid, folder_uid="", **more):
    return call("POST", "/api/dashboards/db", {"dashboard": {"uid": uid, "title": uid, **more}, "folderUid": folder_uid, "overwrite": True})


def in_trash(call, uid):
    return [f"/api/trash/{item['kind']}s/{item['id']}" for item in call("GET", "/api/trash")["items"] if item["uid"] == uid]


def restore(call, uid, status=200, **body):
    return call("POST", in_trash(call, uid)[0] + "/restore", body, status)


def post_from_trash(call, uid, status=201, **params):
    path = "/apis/dashboard.grafana.app/v1/namespaces/default/dashboards"
    [item] = call("GET", path, labelSelector="grafana.app/get-trash=true", fieldSelector=f"metadata.name={uid}")["items"]
    item["metadata"] = {name: value for name, value in item["metadata"].items() if name != "resourceVersion"}
    return call("POST", path, item, status, **params)


@pytest.mark.parametrize("bring_back", [restore, post_from_trash])
def test_a_dashboard_is_restored_completely(node, admin, viewer, uid, bring_back):
    path = f"/api/dashboards/uid/{uid}"
    save(admin, uid)
    save(admin, uid, tags=["kept"], panels=[panel(1, f"Alert of {uid}")])
    admin("POST", f"{path}/permissions", {"items": [{"role": "Editor", "permission": 1}]})
    note = admin("POST", "/api/annotations", {"dashboardUID": uid, "text": "Outage", "tags": [uid]})["id"]
    admin("POST", f"/api/user/stars/dashboard/uid/{uid}")
    public = "/api/public/dashboards/" + admin("POST", f"{path}/public-dashboards", {"isEnabled": True})["accessToken"]
    [rule] = admin("GET", "/api/alerting/rules", dashboardUid=uid)["rules"]
    admin("POST", "/api/alerting/bulk-edit", {"uids": [rule["uid"]], "paused": True})
    views = (path, f"{path}/permissions", f"{path}/versions", f"/api/annotations/{note}", f"/api/search?tag=kept&query={uid}")
    before = [admin("GET", view) for view in views]

    admin("DELETE", path)
    admin("GET", f"/api/annotations/{note}", status=404)
    client(node)("GET", public, status=404)
    assert admin("GET", "/api/annotations", tags=uid) == [] and uid not in admin("GET", "/api/user/stars")
    [hit] = admin("GET", "/api/search", deleted="true", tag="kept", query=uid)
    assert (hit["uid"], hit["isDeleted"]) == (uid, True) and viewer("GET", "/api/search", deleted="true") == []
    [item] = admin("GET", in_trash(admin, uid)[0])["items"]
    assert (item["publicLink"], item["alertRules"]) == ("enabled", [f"Alert of {uid}"])

    bring_back(admin, uid)
    assert [admin("GET", view) for view in views] == before
    assert admin("GET", f"{RULES}/{rule['uid']}")["isPaused"] and in_trash(admin, uid) == []
    client(node)("GET", public)
    viewer("GET", path, status=403)


def test_a_new_dashboard_with_the_uid_inherits_nothing_and_hides_nothing(admin, editor, uid):
    first = save(admin, uid)["id"]
    admin("POST", f"/api/dashboards/uid/{uid}/permissions", {"items": []})
    admin("POST", "/api/annotations", {"dashboardUID": uid, "text": "Private"})
    admin("POST", f"/api/dashboards/uid/{uid}/public-dashboards", {"isEnabled": True})
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    editor("POST", f"/api/trash/dashboards/{first}/restore", {}, 404)

    assert save(editor, uid)["version"] == 1
    assert editor("GET", "/api/annotations", dashboardUID=uid) == []
    assert not editor("GET", f"/api/dashboards/uid/{uid}")["meta"]["hasPublicDashboard"]
    editor("DELETE", f"/api/dashboards/uid/{uid}")
    admin("POST", f"/api/trash/dashboards/{first}/restore", {})
    assert len(admin("GET", "/api/annotations", dashboardUID=uid)) == 1


def test_a_folder_is_restored_with_its_contents_but_without_users_who_left(node, admin, viewer, uid):
    (stays, staying), (leaves, _) = person(node, admin, f"stays-{uid}"), person(node, admin, f"leaves-{uid}")
    team = admin("POST", "/api/teams", {"name": uid})["teamId"]
    folder(admin, uid, [{"userId": stays, "permission": 2}, {"userId": leaves, "permission": 1}, {"teamId": team, "permission": 1}])
    folder(admin, f"in-{uid}", parentUid=uid)
    save(admin, f"d-{uid}", f"in-{uid}")
    admin("POST", "/api/library-elements", {"uid": uid, "name": uid, "kind": 1, "folderUid": uid, "model": {"type": "text"}})
    for name in (uid, f"taken-{uid}"):
        admin("POST", RULES, threshold_rule(name, folderUID=f"in-{uid}", isPaused=True), 201)
    admin("DELETE", f"/api/folders/{uid}", forceDeleteRules="true")
    assert "dashboards:write" not in staying("GET", "/api/access-control/user/permissions")

    admin("DELETE", f"/api/org/users/{leaves}")
    admin("DELETE", f"/api/teams/{team}")
    folder(admin, f"other-{uid}")
    admin("POST", RULES, threshold_rule(f"taken-{uid}", folderUID=f"other-{uid}", isPaused=True), 201)
    assert [item["alertRules"] for item in admin("GET", in_trash(admin, uid)[0])["items"]] == [[], [uid], []]
    [warning] = restore(admin, uid)["warnings"]
    assert f"taken-{uid}" in warning
    assert [(one["userId"], one["permission"]) for one in admin("GET", f"/api/folders/{uid}/permissions")] == [(stays, 2)]
    for path in (f"/api/dashboards/uid/d-{uid}", f"/api/library-elements/{uid}", f"/api/alerting/rules/{uid}"):
        staying("GET", path)
    viewer("GET", f"/api/dashboards/uid/d-{uid}", status=403)


def test_a_tree_that_exceeds_a_batch_comes_back_as_it_was(admin, editor, uid):
    chance, folders = random.Random(1), [uid]
    team = admin("POST", "/api/teams", {"name": uid})["teamId"]
    folder(admin, uid, [{"role": "Editor", "permission": 2}, {"teamId": team, "permission": 1}])
    for n in range(12):
        grants = [{"role": "Viewer", "permission": 1}] if n % 5 == 4 else None
        folder(admin, f"f{n}-{uid}", grants, parentUid=chance.choice(folders))
        folders.append(f"f{n}-{uid}")
    for n in range(140):
        save(admin, f"d{n}-{uid}", chance.choice(folders), tags=[f"t{n % 3}"])
        if n % 20 == 0:
            admin("POST", f"/api/dashboards/uid/d{n}-{uid}/permissions", {"items": [{"teamId": team, "permission": 2}]})
            admin("POST", f"/api/dashboards/uid/d{n}-{uid}/public-dashboards", {"isEnabled": True})
            admin("POST", RULES, threshold_rule(f"r{n}-{uid}", folderUID=chance.choice(folders), isPaused=True), 201)

    def state():
        export = admin("GET", "/api/content/export", folderUid=uid)
        return [*(sorted(export[kind], key=lambda each: each["uid"]) for kind in ("folders", "dashboards")),
                admin("GET", "/api/search", folderUIDs=",".join(folders)), admin("GET", f"/api/folders/{uid}/counts"),
                admin("GET", "/api/dashboards/public-dashboards")]
    before = state()
    assert [len(each) for each in before[:2]] == [13, 140]
    for _ in range(2):
        editor("DELETE", f"/api/folders/{uid}", forceDeleteRules="true")
        assert admin("GET", "/api/search", query=uid) == []
        assert restore(editor, uid)["warnings"] == []
        assert state() == before
    versions = admin("GET", f"/api/ruler/grafana/api/v1/rule/r0-{uid}/versions")
    assert [each["grafana_alert"]["version"] for each in versions] == [3, 2, 1]


def test_losing_its_folder_does_not_expose_a_dashboard(admin, editor, viewer, uid):
    folder(admin, f"f-{uid}", [])
    folder(editor, f"older-{uid}")
    save(admin, uid, f"f-{uid}")
    admin("DELETE", f"/api/folders/f-{uid}")
    editor("PUT", f"/api/folders/older-{uid}", {"uid": f"f-{uid}", "title": uid, "overwrite": True}, 400)
    folder(editor, f"f-{uid}")

    assert in_trash(editor, uid) == []
    assert "more users" in post_from_trash(admin, uid, 409)["message"]
    restore(admin, uid)
    assert admin("GET", f"/api/dashboards/uid/{uid}")["meta"]["folderUid"] == ""
    for outsider in (viewer, editor):
        outsider("GET", f"/api/dashboards/uid/{uid}", status=403)


def test_a_dry_run_and_a_full_quota_restore_nothing(admin, uid):
    save(admin, uid)
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    assert post_from_trash(admin, uid, dryRun="All")["spec"]["title"] == uid
    admin("PUT", "/api/orgs/1/quotas/dashboard", {"limit": 0})
    restore(admin, uid, 403)
    admin("PUT", "/api/orgs/1/quotas/dashboard", {"limit": -1})
    assert len(in_trash(admin, uid)) == 1


def test_a_reference_by_a_user_without_access_does_not_block_deleting_a_library_panel(admin, editor, uid):
    folder(admin, uid, [])
    for name in (f"named-{uid}", f"placed-{uid}"):
        admin("POST", "/api/library-elements", {"uid": name, "name": name, "kind": 1, "folderUid": uid, "model": {"type": "text"}})
    placed, named = ({"id": number, "libraryPanel": {"uid": f"{word}-{uid}"}} for number, word in enumerate(("placed", "named"), 1))
    save(admin, f"d-{uid}", panels=[placed])
    save(editor, f"d-{uid}", panels=[placed, named])
    admin("DELETE", f"/api/library-elements/named-{uid}")
    admin("DELETE", f"/api/library-elements/placed-{uid}", status=403)


def test_only_an_administrator_deletes_permanently(admin, editor, uid):
    save(editor, uid)
    editor("DELETE", f"/api/dashboards/uid/{uid}")
    [path] = in_trash(editor, uid)
    editor("DELETE", path, None, 403)
    assert admin("DELETE", path) == {"uid": uid, "title": uid}
    assert in_trash(admin, uid) == []
    admin("POST", path + "/restore", {}, 404)
    admin("DELETE", path, None, 404)
    assert save(editor, uid)["version"] == 1


def test_a_permanent_deletion_takes_the_contents_of_a_folder_but_not_its_parent(admin, editor, uid):
    folder(editor, f"own-{uid}")
    folder(admin, f"outer-{uid}")
    folder(admin, uid, parentUid=f"outer-{uid}")
    save(admin, f"inner-{uid}", uid)
    admin("DELETE", f"/api/folders/outer-{uid}")
    admin("DELETE", in_trash(admin, uid)[0])
    assert in_trash(admin, uid) == in_trash(admin, f"inner-{uid}") == []
    restore(admin, f"outer-{uid}")
    admin("GET", f"/api/folders/{uid}", None, 404)
    # The folder's deleted alert rules would be visible through an older folder with its uid.
    editor("PUT", f"/api/folders/own-{uid}", {"uid": uid, "title": uid, "overwrite": True}, 400)


def test_a_restored_dashboard_cannot_be_deleted_through_the_trash(admin, uid):
    save(admin, uid)
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    [path] = in_trash(admin, uid)
    restore(admin, uid)
    admin("DELETE", path, None, 404)
    admin("GET", f"/api/dashboards/uid/{uid}")


def library_panel(call, uid, folder_uid=""):
    model = {"type": "text", "options": {"content": "Revenue"}}
    call("POST", "/api/library-elements", {"uid": uid, "name": uid, "kind": 1, "folderUid": folder_uid, "model": model})
    return [{"id": 1, "libraryPanel": {"uid": uid}}]


def uses(call, folder_uid):
    return {use["kind"]: use["titles"] for use in call("GET", f"/api/folders/{folder_uid}/usage")["uses"]}


@pytest.mark.parametrize("bring_back", [restore, post_from_trash])
def test_a_deleted_library_panel_returns_with_its_dashboard_into_its_own_folder(admin, viewer, uid, bring_back):
    path = f"/api/library-elements/{uid}"
    folder(admin, f"f-{uid}", [])
    save(admin, uid, panels=library_panel(admin, uid, f"f-{uid}"))
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    before = admin("GET", path)["result"]
    assert (before["meta"]["connectedDashboards"], before["meta"]["deletedDashboards"]) == (0, 1)
    admin("DELETE", path)
    admin("POST", "/api/library-elements", {"name": uid, "kind": 1, "folderUid": f"f-{uid}", "model": {}})

    bring_back(admin, uid)
    after = admin("GET", path)["result"]
    assert (after["model"], after["folderUid"], after["meta"]["connectedDashboards"]) == (before["model"], f"f-{uid}", 1)
    viewer("GET", path, status=404)


def test_a_library_panel_is_not_kept_for_an_earlier_version_or_a_permanently_deleted_dashboard(admin, uid):
    panels = library_panel(admin, uid)
    save(admin, f"earlier-{uid}", panels=panels)
    save(admin, f"earlier-{uid}")
    save(admin, uid, panels=panels)
    for each in (uid, f"earlier-{uid}"):
        admin("DELETE", f"/api/dashboards/uid/{each}")
    assert admin("GET", f"/api/library-elements/{uid}")["result"]["meta"]["deletedDashboards"] == 1
    admin("DELETE", f"/api/library-elements/{uid}")
    admin("DELETE", in_trash(admin, f"earlier-{uid}")[0])
    admin("DELETE", in_trash(admin, uid)[0])

    save(admin, uid, panels=panels)
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    [warning] = restore(admin, uid)["warnings"]
    assert f"lacks the library panel {uid}" in warning


def test_deleting_a_folder_names_the_library_panels_of_deleted_dashboards(admin, uid):
    folder(admin, f"f-{uid}")
    save(admin, uid, panels=library_panel(admin, uid, f"f-{uid}"))
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    assert uses(admin, f"f-{uid}") == {"libraryPanelsOfDeleted": [uid]}
    admin("DELETE", f"/api/folders/f-{uid}")
    assert "restore the panel's folder" in restore(admin, uid)["warnings"][0]


def test_a_folder_is_deleted_and_restored_with_a_library_panel_that_only_its_own_dashboards_use(admin, uid):
    folder(admin, uid)
    folder(admin, f"in-{uid}", parentUid=uid)
    save(admin, f"d-{uid}", uid, panels=library_panel(admin, uid, f"in-{uid}"))
    assert uses(admin, uid) == {"libraryPanels": [uid]}
    admin("DELETE", f"/api/folders/{uid}", forceDeleteRules="true")
    assert restore(admin, uid)["warnings"] == []
    assert admin("GET", f"/api/library-elements/{uid}")["result"]["meta"]["connectedDashboards"] == 1


def test_a_dashboard_whose_uid_is_in_use_stays_listed_and_is_restored_beside_its_successor(admin, uid):
    save(admin, uid)
    save(admin, uid, tags=["changed"], panels=[panel(1, f"Old {uid}")])
    admin("DELETE", f"/api/dashboards/uid/{uid}")
    admin("POST", "/api/dashboards/import", {"dashboard": {"uid": uid, "title": f"New {uid}"}})
    [item] = admin("GET", in_trash(admin, uid)[0])["items"]
    assert item["isUidInUse"]

    restored = restore(admin, uid, title=f"Old {uid}")
    assert restored["uid"] != uid and "new uid" in restored["warnings"][0]
    board = admin("GET", f"/api/dashboards/uid/{restored['uid']}")["dashboard"]
    assert (board["uid"], board["title"], board["tags"], board["version"]) == (restored["uid"], f"Old {uid}", ["changed"], 3)
    assert len(admin("GET", f"/api/dashboards/uid/{restored['uid']}/versions")) == 3
    assert [hit["title"] for hit in admin("GET", "/api/search", query=uid)] == [f"New {uid}", f"Old {uid}"]
    assert [len(admin("GET", "/api/alerting/rules", dashboardUid=each)["rules"]) for each in (uid, restored["uid"])] == [0, 1]


@pytest.mark.parametrize("reuses_uid", [False, True])
def test_a_folder_is_restored_under_another_name_or_in_another_place(admin, uid, reuses_uid):
    folder(admin, uid)
    save(admin, f"d-{uid}", uid)
    admin("POST", RULES, threshold_rule(uid, folderUID=uid, isPaused=True), 201)
    admin("DELETE", f"/api/folders/{uid}", forceDeleteRules="true")
    folder(admin, uid if reuses_uid else f"new-{uid}", title=f"Folder {uid}")
    assert f'the name "Folder {uid}" is in use' in restore(admin, uid, 409)["message"]
    assert "title" in str(restore(admin, uid, 400, title="x" * 256))

    restored = restore(admin, uid, title=f"Earlier {uid}")
    meta = admin("GET", f"/api/dashboards/uid/d-{uid}")["meta"]
    assert (meta["folderUid"], meta["folderTitle"]) == (restored["uid"], f"Earlier {uid}")
    assert admin("GET", f"{RULES}/{uid}")["folderUID"] == restored["uid"]
    assert (restored["uid"] != uid) == reuses_uid


def test_an_import_replaces_nothing_unasked_and_names_only_what_the_caller_may_see(admin, editor, uid):
    folder(admin, uid, [])
    save(admin, f"d-{uid}", uid, title="Payroll")
    export = {"dashboard": {"uid": f"d-{uid}", "title": f"Second {uid}", "version": 1}}
    assert '"Payroll" has the same uid' in admin("POST", "/api/dashboards/import", export, 412)["message"]
    assert "Payroll" not in str(editor("POST", "/api/dashboards/import", export, 412))


def test_restoring_a_version_does_not_replace_one_that_the_caller_has_not_seen(admin, uid):
    for _ in range(3):
        save(admin, uid)
    admin("POST", f"/api/dashboards/uid/{uid}/restore", {"version": 1, "replacesVersion": 2}, 412)
    assert admin("POST", f"/api/dashboards/uid/{uid}/restore", {"version": 1, "replacesVersion": 3})["version"] == 4
