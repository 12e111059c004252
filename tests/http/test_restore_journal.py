"""A restored backup lacks later notifications on purpose, so the delivery journal must not bring them back."""
import pytest
from alertscenario import ALERTMANAGER, AlertScenario
from receiver import Receiver


@pytest.mark.only_on("sqlite")
def test_the_journal_queues_nothing_after_a_restore(make_node, tmp_path):
    node = make_node().start()
    with Receiver(tmp_path / "receiver") as receiver:
        scenario = AlertScenario(node, receiver)

        def page(name):
            scenario.call("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": name}}])
            scenario.notified(name, 1)

        scenario.configure({"team": [{}]})
        assert node.run("backup", str(tmp_path / "backup")).returncode == 0
        page("before")
        node.stop()
        for file in list(node.folder.rglob("*.db*")):
            file.unlink()
        assert node.run("restore", str(tmp_path / "backup")).returncode == 0
        node.start()
        page("after")

        assert len(scenario.call("GET", "/api/alerting/notifications")["notifications"]) == 1
        assert "lost commits" not in node.text()
