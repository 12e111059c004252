"""An object keeps its readers when it goes to the top level, and when its provisioning files change."""
import contextlib
import json
import shutil
import sqlite3

import pytest
from apiclients.alertscenario import PROVISIONING, threshold_rule
from node import PASSWORD
from ports import wait_until

DASHBOARDS = "/apis/dashboard.grafana.app/v1beta1/namespaces/default/dashboards"
TREE = {"providers": [{"name": "tree", "options": {"path": "../tree", "foldersFromFilesStructure": True}}]}
INSIDERS, EVERYONE = {"named", "teammate"}, {"named", "teammate", "viewer"}


class Site:
    def __init__(self, node):
        self.node, self.api = node, node.api()
        self.users = {login: self("POST", "/api/admin/users", {"login": login, "password": PASSWORD})["id"] for login in EVERYONE}
        self.team = self("POST", "/api/teams", {"name": "Readers"})["teamId"]
        self("POST", f"/api/teams/{self.team}/members", {"userId": self.users["teammate"]})

    def __call__(self, method, path, body=None, **options):
        response = self.api(method, path, json=body, **options)
        assert response.ok, response.text
        return response.json() if response.content else None

    def close(self, folder):
        items = [{"teamId": self.team, "permission": 1}, {"userId": self.users["named"], "permission": 2}]
        self("POST", f"/api/folders/{folder}/permissions", {"items": items})

    def readers(self, uid, kind="dashboards"):
        return {login for login, number in self.users.items()
                if self("GET", f"/api/access-control/{kind}/{uid}/users/{number}").get("permission") in ("View", "Edit", "Admin")}

    def folder_of(self, uid):
        return self("GET", f"/api/dashboards/uid/{uid}")["meta"].get("folderUid", "")

    def path_of(self, uid):
        folder = self("GET", f"/api/folders/{self.folder_of(uid)}")
        return "/".join(each["title"] for each in [*folder.get("parents", []), folder])

    def provision(self, files):
        for path, content in files.items():
            place = self.node.folder / "provisioning" / path
            place.parent.mkdir(parents=True, exist_ok=True)
            place.write_text(json.dumps(content))
        assert self.api("POST", "/api/admin/provisioning/dashboards/reload").status_code != 409

    def restart_after_release_4(self, *statements):
        """Removes what release 4 does not record."""
        self.node.stop()
        with contextlib.closing(sqlite3.connect(next((self.node.folder / "data").glob("*.db")), isolation_level=None)) as database:
            for sql in ("DELETE FROM provisioned_folder", "UPDATE dashboard_provisioning SET place = '', place_checksum = NULL",
                        "UPDATE data_source_secret SET from_file = 0", *statements):
                database.execute(sql)
        self.api = self.node.start().api()


@pytest.fixture
def site(make_node):
    return Site(make_node().start())


def board(uid, **more):
    return {"uid": uid, "title": uid.title(), **more}


def test_a_dashboard_and_a_folder_keep_their_readers_at_the_top_level(site):
    def restore(uid, number):
        site("DELETE", f"/api/dashboards/uid/{uid}")
        site("POST", f"/api/trash/dashboards/{number}/restore", {"folderUid": ""})

    moves = {
        "saved": lambda uid, _: site("POST", "/api/dashboards/db", {"dashboard": board(uid), "folderUid": "", "overwrite": True}),
        "imported": lambda uid, _: site("POST", "/api/dashboards/import", {"dashboard": board(uid), "overwrite": True}),
        "applied": lambda uid, _: site("PUT", f"{DASHBOARDS}/{uid}", {"metadata": {"name": uid}, "spec": {"title": uid}}),
        "restored": restore}
    site("POST", "/api/folders", {"uid": "hr", "title": "HR"})
    site("POST", "/api/folders", {"uid": "pay", "title": "Pay", "parentUid": "hr"})
    site.close("hr")
    for uid, move in moves.items():
        number = site("POST", "/api/dashboards/db", {"dashboard": board(uid), "folderUid": "pay"})["id"]
        assert site("POST", "/api/content/move/preview", {"folderUid": "", "dashboards": [uid]})["gain"]["count"] == 0
        move(uid, number)
        assert (site.folder_of(uid), site.readers(uid)) == ("", INSIDERS), uid
    site("POST", "/api/library-elements", {"uid": "panel", "name": "Panel", "kind": 1, "model": {}, "folderUid": "pay"})
    assert site.api("PATCH", "/api/library-elements/panel", json={"kind": 1, "version": 1, "folderUid": ""}).status_code == 409
    site("POST", "/api/folders/pay/move", {"parentUid": ""})
    assert site.readers("pay", "folders") == INSIDERS


def test_provisioning_follows_its_folders(site):
    def files(edit):
        rules = [threshold_rule(f"rule{number}", isPaused=True) for number in range(edit)]
        return {"dashboards/a.yaml": TREE, "tree/HR/Pay/old.json": board("old", description=str(edit)),
                f"tree/HR/Pay/new{edit}.json": board(f"new{edit}"),
                "alerting/a.yaml": {"groups": [{"name": "all", "folder": "HR/Pay", "rules": rules}]}}

    site.provision(files(1))
    assert site.path_of("old") == "HR/Pay"
    pay = site.folder_of("old")
    site.close(site("GET", f"/api/folders/{pay}")["parentUid"])
    changes = [("PUT", f"/api/folders/{pay}", {"title": "Salaries", "overwrite": True}),
               ("POST", f"/api/folders/{pay}/move", {"parentUid": ""}),
               ("DELETE", f"/api/folders/{pay}?forceDeleteRules=true")]
    for edit, change in enumerate(changes, 2):
        site(*change)
        site.provision(files(edit))
        assert site.folder_of("old") == site.folder_of(f"new{edit}") == pay and site.readers("old") == INSIDERS, change
        assert {each["folderUID"] for each in site("GET", f"{PROVISIONING}/alert-rules")} == {pay}, change
    site("DELETE", f"/api/trash/folders/{site('DELETE', f'/api/folders/{pay}?forceDeleteRules=true')['id']}")
    site.provision(files(1))
    assert site.readers("old") <= INSIDERS


def test_a_folder_that_is_renamed_in_the_files_keeps_its_readers(site):
    def files(name):
        return {"dashboards/a.yaml": {"providers": [{"name": "one", "folder": name, "options": {"path": "../one"}}]},
                "one/old.json": board("old"), f"one/a-{name}.json": board(name.lower()),
                "alerting/a.yaml": {"groups": [{"name": "all", "folder": f"{name} rules",
                                                "rules": [threshold_rule("rule", isPaused=True)]}]}}

    def folder_of_rule():
        return site("GET", f"{PROVISIONING}/alert-rules/rule")["folderUID"]

    site.provision(files("Finance"))
    site.close(site.folder_of("old"))
    site.close(folder_of_rule())

    site.provision(files("Treasury"))

    assert site.path_of("old") == "Treasury" and site.readers("old") == site.readers("treasury") == INSIDERS
    assert site("GET", f"/api/folders/{folder_of_rule()}")["title"] == "Treasury rules"
    assert site.readers(folder_of_rule(), "folders") == INSIDERS


def test_a_providers_folder_is_a_path_unless_a_folder_has_that_title(site):
    site("POST", "/api/folders", {"uid": "ci", "title": "CI/CD"})
    providers = [{"name": name, "folder": folder, "options": {"path": f"../{name}"}}
                 for name, folder in (("ci", "CI/CD"), ("hr", "HR/Pay"))]
    site.provision({"dashboards/a.yaml": {"providers": providers}, "ci/a.json": board("builds"), "hr/a.json": board("pay")})
    assert site.folder_of("builds") == "ci"
    assert site("GET", f"/api/folders/{site.folder_of('pay')}")["title"] == "Pay"


@pytest.mark.only_on("sqlite")
def test_flattened_dashboards_move_without_a_change_of_access_once_release_4_cannot_run(site):
    nested = {"north": "north/prod", "south": "south/prod", "pay": "north/pay", "wages": "public/pay"}
    site.provision({"dashboards/a.yaml": TREE, "tree/public/news.json": board("news"),
                    **{f"tree/{path}/{uid}.json": board(uid) for uid, path in nested.items()}})
    for uid in "prod", "pay":
        site("POST", "/api/folders", {"uid": uid, "title": uid})
    site.close("pay")
    site("POST", f"{PROVISIONING}/alert-rules", threshold_rule("load", folderUID="prod", isPaused=True))
    site.restart_after_release_4(*(f"UPDATE dashboard SET folder_uid = '{path[path.index('/') + 1:]}' WHERE uid = '{uid}'"
                                   for uid, path in nested.items()),
                                 "DELETE FROM folder WHERE parent_uid <> '' OR title IN ('north', 'south')",
                                 "UPDATE schema_state SET contracted = 4")
    site.provision({"tree/north/pay/pay.json": board("pay", description="edited"), "tree/north/pay/bonus.json": board("bonus")})
    before = {"north": EVERYONE, "south": EVERYONE, "pay": INSIDERS, "bonus": INSIDERS, "wages": INSIDERS}
    assert [site.path_of(uid) for uid in before] == ["prod", "prod", "pay", "pay", "pay"]

    site("POST", "/api/cluster/jobs/schema-contract-5/run")
    wait_until(lambda: site.path_of("south") != "prod" and "public/pay stay" in site.node.text(), 60, "the dashboards move")
    wait_until(lambda: site.path_of("south") == "south/prod", 60, "the last directory moves")
    assert [site.path_of(uid) for uid in before] == ["north/prod", "south/prod", "north/pay", "north/pay", "pay"]
    assert {uid: site.readers(uid) for uid in before} == before
    assert site("GET", f"{PROVISIONING}/alert-rules/load")["folderUID"] == "prod"


@pytest.mark.only_on("sqlite")
def test_folders_that_were_renamed_under_release_4_are_followed(site):
    def files(edit, folder="Finance"):
        rules = [threshold_rule(f"rule{number}", isPaused=True) for number in range(edit)]
        return {"dashboards/a.yaml": {"providers": [{"name": "a", "folder": folder, "options": {"path": "../files"}}]},
                f"files/new{edit}.json": board(f"new{edit}"),
                "alerting/a.yaml": {"groups": [{"name": "all", "folder": folder, "rules": rules}]}}

    site.provision(files(1))
    finance = site.folder_of("new1")
    site("PUT", f"/api/folders/{finance}", {"title": "Finance (EU)", "overwrite": True})
    site.restart_after_release_4()
    site.provision(files(2))
    assert {site.folder_of("new2"), *(each["folderUID"] for each in site("GET", f"{PROVISIONING}/alert-rules"))} == {finance}
    site.provision(files(2, "Accounts"))
    assert site.path_of("new1") == "Accounts"
    assert {each["folderUID"] for each in site("GET", f"{PROVISIONING}/alert-rules")} == {site.folder_of("new1")}


@pytest.mark.only_on("sqlite")
def test_a_secret_goes_when_it_leaves_the_file_or_the_file_names_another_host(site):
    def secrets_after(url="http://127.0.0.1:9", replicas=(), **secrets):
        source = {"name": "p", "uid": "p", "type": "prometheus", "editable": True, "url": url, "jsonData": {"replicas": replicas}}
        site.provision({"datasources/a.yaml": {"datasources": [source | {"secureJsonData": secrets}]}})
        return set(site("GET", "/api/datasources/uid/p")["secureJsonFields"])

    assert secrets_after(first="1", second="2", third="3") == {"first", "second", "third"}
    site.restart_after_release_4()
    site("PUT", "/api/datasources/uid/p", site("GET", "/api/datasources/uid/p") | {"secureJsonData": {"typed": "4"}})
    assert secrets_after("http://127.0.0.1:9/prefix", first="1", second="[REDACTED]") == {"first", "second", "typed"}
    assert secrets_after(replicas=["http://127.0.0.1:10"], first="1", second="[REDACTED]") == {"first"}


@pytest.mark.parametrize("provider", ["tree", "renamed"])
def test_a_file_without_a_uid_keeps_its_dashboard_when_its_directory_is_renamed(site, provider):
    def found():
        return [each["uid"] for each in site("GET", "/api/search?type=dash-db")]

    site.provision({"dashboards/a.yaml": TREE, "tree/HR/a.json": {"title": "Salaries"}})
    [uid] = found()
    site.close(site.folder_of(uid))

    (site.node.folder / "provisioning/tree/HR").rename(site.node.folder / "provisioning/tree/People")
    site.provision({"dashboards/a.yaml": {"providers": [TREE["providers"][0] | {"name": provider}]}})

    assert (found(), site.path_of(uid), site.readers(uid)) == ([uid], "People", INSIDERS)


def test_a_dashboard_waits_for_its_move_while_the_new_folder_has_more_readers(site):
    site.provision({"dashboards/a.yaml": TREE, "tree/HR/a.json": board("pay"), "tree/People/b.json": board("news")})
    site.close(site.folder_of("pay"))

    (site.node.folder / "provisioning/tree/HR/a.json").unlink()
    site.provision({"tree/People/a.json": board("pay", description="edited")})
    version = site("GET", "/api/dashboards/uid/pay")["dashboard"]["version"]
    [warning] = site("POST", "/api/admin/provisioning/dashboards/reload")["warnings"]

    stored = site("GET", "/api/dashboards/uid/pay")["dashboard"]
    assert "People/a.json" in warning and "more readers" in warning
    assert (site.path_of("pay"), site.readers("pay"), stored["description"], stored["version"]) == ("HR", INSIDERS, "edited", version)

    site.close(site.folder_of("news"))
    site.provision({})
    assert (site.path_of("pay"), site.readers("pay")) == ("People", INSIDERS)


def salaries(title="Salaries", **more):
    return {"title": title, "tags": ["secret"], **more}


REORGANISATIONS = {
    "new title": [{"People/a.json": salaries("Wages"), "All/a.json": {"title": "News"}}],
    "new uid": [{"People/a.json": salaries(uid="pay"), "All/a.json": {"title": "News"}}],
    "reused path": [{"All/a.json": salaries(), "Public/a.json": {"title": "News"}}],
    "copied first": [{"HR/a.json": salaries(), "People/a.json": salaries()}, {"People/a.json": salaries()}],
    "common parent": [{"Company/HR/a.json": salaries(), "Company/Public/a.json": {"title": "News"}}],
}


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("change", REORGANISATIONS)
def test_a_reorganisation_of_files_without_uids_keeps_the_readers(site, change):
    def secrets():
        return [each["uid"] for each in site("GET", "/api/search?tag=secret")]

    site.provision({"dashboards/a.yaml": TREE, "tree/HR/a.json": salaries(), "tree/All/a.json": {"title": "News"}})
    site.close(site.folder_of(*secrets()))
    for files in REORGANISATIONS[change]:
        shutil.rmtree(site.node.folder / "provisioning/tree")
        site.provision({f"tree/{path}": content for path, content in files.items()})
        assert {frozenset(site.readers(uid)) for uid in secrets()} == {frozenset(INSIDERS)}


def test_a_released_dashboard_keeps_its_readers_when_it_is_provisioned_again(site):
    def provider(folder):
        return {"providers": [{"name": folder, "folder": folder, "options": {"path": "../files"}}]}

    site.provision({"dashboards/a.yaml": provider("HR"), "files/a.json": board("pay")})
    site.close(site.folder_of("pay"))
    site.provision({"dashboards/a.yaml": {"providers": []}})
    site.provision({"dashboards/a.yaml": provider("People")})
    assert (site.path_of("pay"), site.readers("pay")) == ("People", INSIDERS)


def test_a_provisioned_dashboard_keeps_its_readers_when_the_folder_that_it_was_moved_to_is_deleted(site):
    site.provision({"dashboards/tree.yaml": {"providers": [TREE["providers"][0] | {"allowUiUpdates": True}]},
                    "tree/open/pay.json": board("pay")})
    site("POST", "/api/folders", {"uid": "closed", "title": "Closed"})
    site.close("closed")
    site("POST", "/api/dashboards/db", {"dashboard": board("pay"), "folderUid": "closed", "overwrite": True})
    site("DELETE", "/api/folders/closed")
    site.provision({})
    assert site.readers("pay") == INSIDERS
