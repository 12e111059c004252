"""import-database with what Grafana's upgrades, and our earlier imports, have left behind."""
import json

import pytest
from test_database_import import RULE, dashboard, folder, report_of, source_at, visible_to
from test_unread_input import write

pytestmark = pytest.mark.only_on("sqlite")
DEFAULT, PROVISIONING = "grafana-default-email", "/api/v1/provisioning"
ROUTING = {"route": {"receiver": DEFAULT}, "receivers": [{"name": DEFAULT, "grafana_managed_receiver_configs": [
    {"uid": "mail", "type": "email", "settings": {"addresses": "ops@example.org"}}]}]}


def resource(source, kind, name, number):
    source.add("resource", guid=name, group=f"{kind}.grafana.app", resource=f"{kind}s", namespace="default", name=name, value={
        "apiVersion": f"{kind}.grafana.app/v1", "kind": kind.title(), "spec": {"title": name},
        "metadata": {"name": name, "labels": {"grafana.app/deprecatedInternalID": str(number)}}})


def test_after_an_early_move_to_unified_storage_the_old_tables_are_ignored(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, True)
    source.add("kv_store", org_id=0, namespace="unified.dualwrite", key="dashboards.dashboard.grafana.app", value={"read_unified": True})
    dashboard(source, "deleted")
    for number, (kind, name) in enumerate([("folder", "finance"), ("dashboard", "current"), ("playlist", "wall")], 12):
        resource(source, kind, name, number)
    source.add("library_element", org_id=1, uid="moved", name="moved", kind=1, model={"type": "stat"}, folder_id=12, folder_uid="gone")
    report = report_of(node, source.commit(), "--apply")
    assert visible_to(node) & {"current", "deleted"} == {"current"}
    assert node.api()("GET", "/api/library-elements/moved").json()["result"]["folderUid"] == "finance"
    assert [each["kind"] for each in report["notes"] if "found)" in each["reason"]] == ["playlists"]


def test_the_default_contact_point_keeps_its_name_through_shadow_mode(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, True)
    source.add("alert_configuration", org_id=1, alertmanager_configuration={"alertmanager_config": ROUTING})
    report_of(node, source.commit(), "--apply", "--shadow")
    assert node.api()("POST", "/api/alerting/shadow/promote").ok and node.api()("DELETE", "/api/alerting/shadow").ok
    [point] = node.api()("GET", f"{PROVISIONING}/contact-points").json()
    assert (point["name"], point["settings"]["addresses"]) == (DEFAULT, "ops@example.org")


def test_trees_that_an_earlier_release_imported_keep_their_label(make_node, tmp_path):
    node, source = make_node().start(), source_at(tmp_path, True)
    earlier = {"receiver": DEFAULT, "routes": [{"object_matchers": [["policy_tree", "=", "payments"]]}]}
    assert node.api()("PUT", f"{PROVISIONING}/policies", json=earlier, headers={"X-Disable-Provenance": "true"}).ok
    folder(source, "ops")
    source.add("alert_configuration", org_id=1,
               alertmanager_configuration={"alertmanager_config": ROUTING, "managed_routes": {"payments": {"receiver": DEFAULT}}})
    source.add("alert_rule", **RULE, uid="cards", title="Cards", namespace_uid="ops", alert_routing_policy="payments")
    report_of(node, source.commit(), "--apply", "--update")
    rule = node.api()("GET", f"{PROVISIONING}/alert-rules/cards").json()
    assert rule["labels"]["policy_tree"] == "payments" and "policy" not in (rule.get("notification_settings") or {})


def test_a_contact_point_that_a_file_has_already_brought_is_not_copied(make_node, tmp_path):
    node, source = make_node(), source_at(tmp_path, True)
    integrations = ROUTING["receivers"][0]["grafana_managed_receiver_configs"]
    write(node, "alerting/a.yaml", json.dumps({"contactPoints": [{"name": "ops", "receivers": integrations}]}))
    source.add("alert_configuration", org_id=1, alertmanager_configuration={"alertmanager_config": {
        "route": {"receiver": "ops"}, "receivers": [{"name": "ops", "grafana_managed_receiver_configs": integrations}]}})
    report_of(node.start(), source.commit(), "--apply", "--shadow", "--silence-existing")
    assert {each["name"] for each in node.api()("GET", f"{PROVISIONING}/contact-points").json()} == {DEFAULT, "ops"}
    assert node.api()("GET", f"{PROVISIONING}/policies").json()["receiver"] == "ops"
