"""Lists of rules that the node reads in several pages, and sends in several parts."""
import pytest

from apiclients.alertscenario import PROVISIONING, AlertScenario, threshold_rule

pytestmark = pytest.mark.once_on("sqlite")

STATES = "/api/prometheus/grafana/api/v1/rules"


def test_each_list_has_every_rule_once_and_every_group_in_one_piece(node):
    scenario = AlertScenario(node, None, prom="http://127.0.0.1:9")
    groups = {group: [f"{group}{number}" for number in range(count)] for group, count in (("a", 600), ("b", 450), ("c", 50))}
    for group, uids in groups.items():
        scenario.put_rules([threshold_rule(uid, ruleGroup=group, isPaused=True, annotations={"note": "ü" * 4000}) for uid in uids], group)
    expected = list(groups.values())

    assert [rule["uid"] for rule in scenario.call("GET", f"{PROVISIONING}/alert-rules")] == [uid for uids in expected for uid in uids]
    ruler = scenario.call("GET", "/api/ruler/grafana/api/v1/rules")["Ops"]
    assert [[rule["grafana_alert"]["uid"] for rule in group["rules"]] for group in ruler] == expected
    assert [[rule["uid"] for rule in group["rules"]] for group in scenario.call("GET", STATES)["data"]["groups"]] == expected
    exported = scenario.call("GET", f"{PROVISIONING}/alert-rules/export", format="json")["groups"]
    assert [[rule["uid"] for rule in group["rules"]] for group in exported] == expected
    page = scenario.call("GET", STATES, group_limit=1, group_next_token=1)["data"]
    assert ([group["name"] for group in page["groups"]], page["groupNextToken"]) == (["b"], "2")
    assert "totals" not in page and scenario.call("GET", STATES)["data"]["totals"]["inactive"] == 1100  # as in Grafana
