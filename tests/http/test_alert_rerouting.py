"""Changes of the policy tree while an alert fires."""
import pytest

from alertscenario import AlertScenario, threshold_rule
from receiver import Receiver
from scriptedprometheus import ScriptedPrometheus

pytestmark = pytest.mark.once_on("sqlite")


def test_an_alert_whose_route_is_removed_and_restored_fires_again(node, tmp_path):
    with ScriptedPrometheus() as prometheus, Receiver(tmp_path / "receiver") as receiver:
        prometheus.set(load=9)
        scenario = AlertScenario(node, receiver, prom=f"http://127.0.0.1:{prometheus.port}")
        points, route = {"others": [{}], "pager": [{}]}, {"matchers": ["alertname=load"], "receiver": "pager"}
        scenario.configure(points, [route])
        scenario.put_rules([threshold_rule("load")])
        scenario.notified("load", 1)
        scenario.configure(points)
        scenario.notified("load", 3)
        scenario.configure(points, [route])
        sent = scenario.notified("load", 5)
        assert [each["status"] for each in sent if each["receiver"] == "pager"] == ["firing", "resolved", "firing"]
        assert [each["status"] for each in sent if each["receiver"] == "others"] == ["firing", "resolved"]
        moved = [each for each in sent if each["status"] == "resolved"]
        assert {each["alerts"][0]["annotations"]["grafana_state_reason"] for each in moved} == {"Moved"}
        assert [each["message"].startswith("Moved, not recovered") for each in sent] == [each in moved for each in sent]
