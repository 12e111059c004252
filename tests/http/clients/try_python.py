"""grafana-client and openapi-spec-validator (Python)."""
import json
import sys

import pytest
from installed import run
from node import PASSWORD


@pytest.fixture(scope="module")
def client(node):
    from grafana_client import GrafanaApi  # importing `installed` adds it to the path
    return GrafanaApi.from_url(node.url, credential=("admin", PASSWORD), timeout=30)


def check_lifecycle(key, read, change, listed, delete):
    """Reads, changes, lists and deletes an object that was created as "Before" and that `change` renames to "After"."""
    assert "Before" in str(read(key))
    change(key)
    assert "After" in str(read(key)) and "After" in str(listed())
    delete(key)
    assert "After" not in str(listed())


def test_the_document_is_openapi_3_1(openapi_document, tmp_path):
    (tmp_path / "openapi.json").write_text(json.dumps(openapi_document))
    run(tmp_path, sys.executable, "-m", "openapi_spec_validator", "openapi.json")


def test_users_and_teams(client):
    users, teams, orgs, accounts = client.users, client.teams, client.organizations, client.serviceaccount
    ada, after = {"login": "ada", "email": "ada@example.org", "name": "Before", "password": PASSWORD}, {"name": "After"}
    check_lifecycle(client.admin.create_user(ada)["id"], users.get_user, lambda key: users.update_user(key, ada | after),
                    users.search_users,
                    client.admin.delete_user)
    check_lifecycle(teams.add_team({"name": "Before"})["teamId"], teams.get_team, lambda key: teams.update_team(key, after),
                    teams.search_teams,
                    teams.delete_team)
    check_lifecycle(client.organization.create_organization({"name": "Before"})["orgId"],
                    lambda _: client.user.get_actual_user_organisations(),
                    lambda key: orgs.update_organization(key, after), orgs.list_organization, orgs.delete_organization)
    check_lifecycle(accounts.create({"name": "Before", "role": "Viewer"})["id"], accounts.get, lambda key: accounts.update(key, after),
                    accounts.search_all, accounts.delete)


def test_content(client):
    folders, boards, library, notes = client.folder, client.dashboard, client.libraryelement, client.annotations
    check_lifecycle(folders.create_folder("Before")["uid"], folders.get_folder,
                    lambda key: folders.update_folder(key, "After", overwrite=True),
                    folders.get_all_folders, folders.delete_folder)
    check_lifecycle(boards.update_dashboard({"dashboard": {"title": "Before"}})["uid"], boards.get_dashboard,
                    lambda key: boards.update_dashboard({"dashboard": boards.get_dashboard(key)["dashboard"] | {"title": "After"}}),
                    client.search.search_dashboards, boards.delete_dashboard)
    library.create_library_element({"type": "text"}, "Before", uid="shared")
    check_lifecycle("shared", library.get_library_element,
                    lambda key: library.update_library_element(key, {"type": "stat"}, "After", version=1),
                    library.list_library_elements, library.delete_library_element)
    check_lifecycle(notes.add_annotation(time_from=1000, time_to=2000, tags=["a"], text="Before")["id"],
                    lambda _: notes.find_annotations(tags=["a"]),
                    lambda key: notes.update_annotation(key, 1000, 3000, ["a"], "After"), notes.find_annotations,
                    notes.delete_annotations_by_id)


def test_snapshots(client):
    key = client.snapshots.create_new_snapshot({"title": "Still", "panels": []}, "Still")["key"]
    assert client.snapshots.get_snapshot_by_key(key)["dashboard"]["title"] == "Still"
    assert [one["key"] for one in client.snapshots.get_dashboard_snapshots()] == [key]
    client.snapshots.delete_snapshot_by_key(key)
    assert client.snapshots.get_dashboard_snapshots() == []


def test_data_sources(client):
    sources, source = client.datasource, {"uid": "test", "name": "Before", "type": "testdata", "access": "proxy"}
    sources.create_datasource(source)
    assert sources.health("test")["status"] == "OK"
    check_lifecycle("test", sources.get_datasource_by_uid, lambda key: sources.update_datasource_by_uid(key, source | {"name": "After"}),
                    sources.list_datasources, sources.delete_datasource_by_uid)


def test_alerting(client):
    api = client.alertingprovisioning
    rule = {"title": "Before", "folderUID": client.folder.create_folder("Rules")["uid"], "ruleGroup": "sums", "condition": "A", "for": "1m",
            "noDataState": "OK", "execErrState": "OK",
            "data": [{"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "0 > 1"}}]}
    check_lifecycle(api.create_alertrule(rule)["uid"], api.get_alertrule, lambda key: api.update_alertrule(key, rule | {"title": "After"}),
                    api.get_alertrules_all, api.delete_alertrule)
    point = {"name": "Before", "type": "email", "settings": {"addresses": "ops@example.org"}}
    check_lifecycle(api.create_contactpoint(point)["uid"], lambda _: api.get_contactpoints(),
                    lambda key: api.update_contactpoint(key, point | {"name": "After"}), api.get_contactpoints, api.delete_contactpoint)
    api.create_or_update_template("short", {"template": "Before"})
    check_lifecycle("short", api.get_template, lambda key: api.create_or_update_template(key, {"template": "After"}), api.get_templates,
                    api.delete_template)
