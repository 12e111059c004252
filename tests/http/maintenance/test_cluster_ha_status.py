"""The figures of the HA status, against what the receiver recorded. extended/try_outage_ledger.py has seeded runs."""
import pytest

from apiclients.maintenance import ha_status, wait_for_agreement
from outagecluster import ask


def test_a_run_without_faults_has_no_repeats_also_through_an_outage(make_outage):
    outage = make_outage(count=2)
    node = outage.nodes[0]
    assert ha_status(node)["level"] == "unknown", "nothing was measured"
    outage.settle(node)
    outage.begin_outage()
    outage.settle(node)
    outage.end_outage()
    status = wait_for_agreement(node, outage.receiver)
    assert status["total"]["once"] == status["total"]["due"] >= 4 and status["level"] == "good"
    assert sum(each["due"] for each in status["steps"]) == sum(each["sent"] for each in status["nodes"]) == status["total"]["due"]
    assert "database-outage" in [each["kind"] for each in status["events"]]
    of_organisation = ask(node, outage.token, "GET", "/api/alerting/ha-status").json()
    assert of_organisation["nodes"] == of_organisation["events"] == []


def test_only_an_attempt_that_may_have_arrived_counts_as_a_possible_repeat(make_outage):
    outage = make_outage(count=1, has_links=False)
    node = outage.nodes[0]
    outage.receiver.behave(status=429, times=1)
    outage.post(node, "refused")
    outage.statuses("refused", 2)
    outage.receiver.behave(answers=False, times=1)
    outage.post(node, "unanswered")
    outage.statuses("unanswered", 2)
    status = wait_for_agreement(node, outage.receiver)
    assert {"due": 2, "once": 1, "repeated": 0, "possiblyRepeated": 1}.items() <= status["total"].items()
    assert [each["possibleDuplicates"] for each in outage.call("GET", "/api/alerting/delivery-status")["nodes"]] == [1]
    [doubtful] = outage.call("GET", "/api/alerting/notifications", state="possiblyRepeated")["notifications"]
    assert doubtful["nkey"] == outage.receiver.requests()[-1]["headers"]["Idempotency-Key"].strip('"')


@pytest.mark.starts_empty
def test_a_restore_leaves_a_gap(make_node, tmp_path):
    assert make_node().start().run("backup", str(tmp_path / "backup")).returncode == 0
    restored = make_node()
    assert restored.run("restore", str(tmp_path / "backup")).returncode == 0
    [gap] = ha_status(restored.start())["gaps"]
    assert "restored" in gap


def test_a_period_that_ends_before_it_begins_is_refused(node):
    response = node.api()("GET", "/api/alerting/ha-status", params={"from": 2000, "to": 1000})
    assert response.status_code == 400 and "expected" in response.json()["message"]
