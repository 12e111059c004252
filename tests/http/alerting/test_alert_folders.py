"""How rules refer to their folders, and what dollar signs in their labels mean."""
import json

import pytest

from ports import wait_until

pytestmark = pytest.mark.once_on("sqlite")

PROVISIONING = "/api/v1/provisioning"
QUERY = {"refId": "A", "datasourceUid": "numbers", "relativeTimeRange": {"from": 600, "to": 0},
         "model": {"scenarioId": "csv_content", "csvContent": "host,load\na,0.9312"}}
CONDITION = {"refId": "B", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "$A > 0"}}
LABELS = {"escaped": "{{ $$labels.host }}", "plain": "{{ $labels.host }}", "stage": "${STAGE}-$STAGE", "price": "5 $$"}


def rule(uid, **more):
    return {"uid": uid, "title": "Same title", "condition": "B", "data": [QUERY, CONDITION], **more}


def rule_file(**folders):
    groups = [{"name": uid, "folder": folder, "rules": [rule(uid, labels=LABELS, annotations={"a": "$$ $STAGE"})]}
              for uid, folder in folders.items()]
    return json.dumps({"apiVersion": 1, "groups": groups})


class Site:
    """A node with the folders Teams and Teams/Network."""

    def __init__(self, node):
        self.node, self.api = node, node.api()
        self("POST", "/api/datasources", {"name": "numbers", "uid": "numbers", "type": "testdata", "access": "proxy"})
        self("POST", "/api/folders", {"uid": "teams", "title": "Teams"})
        self("POST", "/api/folders", {"uid": "net", "title": "Network", "parentUid": "teams"})

    def __call__(self, method, path, body=None):
        response = self.api(method, path, json=body)
        assert response.ok, response.text
        return response.json()

    def provision(self, text):
        (self.node.folder / "provisioning/alerting").mkdir(parents=True, exist_ok=True)
        (self.node.folder / "provisioning/alerting/rules.yaml").write_text(text)
        assert "warnings" not in self("POST", "/api/admin/provisioning/alerting/reload")

    def rule(self, uid):
        return self("GET", f"{PROVISIONING}/alert-rules/{uid}")

    def path_of(self, uid):
        folder = self("GET", "/api/folders/" + self.rule(uid)["folderUID"])
        return [each["title"] for each in [*folder.get("parents", []), folder]]

    def previewed(self):
        draft = rule("", folderUID="net", annotations={"value": "{{ $value }}", "percent": "{{ $value | humanizePercentage }}"})
        [instance] = self("POST", "/api/alerting/preview", {"rule": draft})["instances"]
        return instance["labels"]["grafana_folder"], instance["annotations"]


@pytest.fixture(scope="module")
def site(module_node):
    node = module_node()
    node.stop()
    node.environment = {"STAGE": "prod"}
    created = Site(node.start())
    created.provision(rule_file(below="Teams/Network", top="Network", new="Teams/Payments/EU", slash="CI\\/CD"))
    return created


def test_a_file_names_a_folder_by_its_path(site):
    assert [site.path_of(uid) for uid in ("below", "top", "new", "slash")] == [
        ["Teams", "Network"], ["Network"], ["Teams", "Payments", "EU"], ["CI/CD"]]
    names = {"Teams/Network", "Network", "Teams/Payments/EU", "CI/CD"}
    assert names <= set(site("GET", "/api/ruler/grafana/api/v1/rules"))
    assert names <= {each["file"] for each in site("GET", "/api/prometheus/grafana/api/v1/rules")["data"]["groups"]}


def test_labels_in_files_expand_variables_and_annotations_do_not(site):
    assert site.rule("top")["labels"] == {"escaped": "{{ $labels.host }}", "plain": "{{ $labels.host }}", "stage": "prod-prod",
                                          "price": "5 $"}
    assert site.rule("top")["annotations"] == {"a": "$$ $STAGE"}


def test_an_upload_only_unescapes_dollar_signs_and_creates_the_same_folders(site):
    text = rule_file(deep="Uploads/Deep/Er", middle="Uploads/Deep", known="Teams/Network")
    for _ in range(2):
        report = site("POST", "/api/alerting/import", {"files": [{"name": "export.json", "content": text}]})
        assert (report["rules"], report["files"][0]["notes"]) == (3, [])
    assert site.rule("deep")["labels"] == {"escaped": "{{ $labels.host }}", "plain": "{{ $labels.host }}", "stage": "${STAGE}-$STAGE",
                                           "price": "5 $", "__origin__": "import"}
    assert [site.path_of(uid)
            for uid in ("deep", "middle", "known")] == [["Uploads", "Deep", "Er"], ["Uploads", "Deep"], ["Teams", "Network"]]
    assert (site.rule("known")["title"], site.rule("below")["title"]) == ("Same title", "Same title")


def test_an_export_provisions_the_same_rules_again(site):
    uids = ("below", "top", "new", "slash")
    before = [site.rule(uid) for uid in uids]
    groups = site("GET", f"{PROVISIONING}/alert-rules/export?format=json")["groups"]
    site.provision(json.dumps({"groups": [each for each in groups if each["name"] in uids]}))
    assert [site.rule(uid) for uid in uids] == before


def test_the_folder_label_is_the_path_and_the_value_a_number(site):
    assert site.previewed() == ("Teams/Network", {"value": "0.9312", "percent": "93.12%"})


def test_the_label_follows_when_a_parent_folder_is_renamed_and_moved(site):
    site("POST", "/api/folders", {"uid": "parent", "title": "Old"})
    site("POST", "/api/folders", {"uid": "child", "title": "Child", "parentUid": "parent"})
    site("PUT", f"{PROVISIONING}/folder/child/rule-groups/g", {"interval": 10, "rules": [rule("moving")]})
    site("PUT", "/api/folders/parent", {"title": "New", "overwrite": True})
    site("POST", "/api/folders/parent/move", {"parentUid": "teams"})
    wait_until(lambda: "Teams/New/Child" in {each["labels"]["grafana_folder"]
                                             for each in site("GET", "/api/alertmanager/grafana/api/v2/alerts")},
               25, "an alert with the new path", 0.2)
