"""A crash is reported, and the work that caused it is refused."""
import os
import re
import signal
import subprocess

import pytest
from apiclients import reports
from apiclients.alertscenario import AlertScenario, threshold_rule
from containment import crash, crashes_of, publish, save_panels, states_of, supervised, visit
from sampledata.licences import install_licence
from mockservices.mailbox import Mailbox
from outagecluster import V2
from ports import wait_until
from receiver import Receiver
from mockservices.scriptedprometheus import ScriptedPrometheus

pytestmark = pytest.mark.once_on("sqlite")


def started(make_node, fail_points):
    node = make_node()
    node.environment["MD_FAILPOINT"] = fail_points
    return node.start()


def warnings_of(node):
    return {each["kind"] for each in node.api()("GET", "/api/cluster").json()["findings"]}


@pytest.mark.on_each_database
def test_a_panel_is_refused_for_its_caller_until_it_is_lifted(make_node):
    node = started(make_node, "work.panel/shop/1:abort")
    save_panels(node.api(), "shop")
    link = publish(node.api(), "shop")
    node.environment = {}
    crash(node, lambda: visit(node, link))
    assert states_of(visit(node, link)) == ["work.refused", "done"]
    token = link.split("/")[4]
    assert states_of(visit(node, link.replace(token, f"{token[:8]}-{token[8:].upper()}"))) == ["work.refused", "done"]
    assert states_of(node.api()("POST", "/api/dashboards/uid/shop/view", json={})) == ["done", "done"]
    assert "the previous run of this node crashed" in node.process.text()
    wait_until(lambda: "crashed with SIGABRT" in node.api()("GET", "/api/cluster/events").text, 5, "the event", 0.2)
    wait_until(lambda: "work-refused" in warnings_of(node), 10, "the warning", 0.2)

    [refusal] = crashes_of(node)["refusals"]
    assert 'panel 1 of dashboard "shop" (version 1)' in refusal["work"]
    assert [node.api()("DELETE", f"/api/cluster/refusals/{refusal['id']}").status_code for _ in range(2)] == [200, 404]
    assert states_of(visit(node, link)) == ["done", "done"]


def test_a_report_leads_to_the_source_and_saving_lifts_the_refusal(make_node):
    node = started(make_node, "work.panel/shop/1:abort")
    save_panels(node.api(), "shop")
    link = publish(node.api(), "shop")
    node.environment = {}
    crash(node, lambda: visit(node, link))
    [report] = crashes_of(node)["crashes"]
    assert link.split("/")[4] not in report["text"]
    source = subprocess.run(report["text"].splitlines()[-1], shell=True, capture_output=True, text=True, check=True).stdout
    assert re.search(r"drawPanel.*paneldrawing\.cpp:\d+", source), source
    node.stop()
    assert states_of(visit(node.start(), link)) == ["work.refused", "done"] and len(crashes_of(node)["crashes"]) == 1
    save_panels(node.api(), "shop")
    assert states_of(visit(node, link)) == ["done", "done"] and not crashes_of(node)["refusals"]
    wait_until(lambda: "the item was saved" in node.api()("GET", "/api/cluster/events").text, 10, "other nodes are told", 0.2)


def test_saving_its_dashboard_lifts_the_refusal_of_a_report(make_node):
    with Mailbox() as mailbox:
        node = make_node(**mailbox.settings())
        node.environment["MD_FAILPOINT"] = "work.report:abort"
        assert install_licence(node.start()).ok
        del node.environment["MD_FAILPOINT"]
        reports.save_dashboard(node.api(), "shop")
        number = reports.create(node.api(), "shop")
        crash(node, lambda: reports.send_now(node.api(), number))
        assert "crashed a node" in reports.run_in_state(node.api(), number, "failed")["error"]
        save_panels(node.api(), "shop")
        assert reports.send_now(node.api(), number).ok
        reports.run_in_state(node.api(), number, "sent")
        assert not crashes_of(node)["refusals"]


def test_signals_from_outside_are_reported_but_blame_nothing(make_node, monkeypatch):
    monkeypatch.setenv("ASAN_OPTIONS", os.environ.get("ASAN_OPTIONS", "") + " handle_segv=0")  # it would report the signal as a fault
    node = started(make_node, "work.panel:spin")
    save_panels(node.api(), "shop", 1)
    for sent in (signal.SIGSEGV, signal.SIGKILL, signal.SIGABRT):
        with node.api()("POST", "/api/dashboards/uid/shop/view", json={}, stream=True):
            crash(node, lambda sent=sent: os.kill(node.process.pid, sent))
    found = crashes_of(node)
    assert sorted(each["signal"] for each in found["crashes"]) == ["SIGABRT", "SIGSEGV"] and not found["refusals"]
    wait_until(lambda: "repeated-crashes" in warnings_of(node), 10, "the warning", 0.2)


@pytest.mark.parametrize("step", ["parse", "state"])
def test_a_rule_is_refused_after_two_crashes_and_keeps_its_alerts(make_node, tmp_path, step):
    node = make_node().start()
    with ScriptedPrometheus() as source, Receiver(tmp_path) as receiver:
        source.set(bad=9, good=0)
        scenario = AlertScenario(node, receiver, prom=source.url)
        scenario.configure({"all": [{}]})
        scenario.put_rules([threshold_rule("bad", execErrState="OK", labels={"team": '{{ "ops" }}'}), threshold_rule("good")])
        scenario.notified("bad", 1)
        node.stop()
        node.environment["MD_FAILPOINT"] = f"work.{step}/bad:abort"
        node.launch()
        with supervised([node]) as ended:
            [message] = scenario.notified("DatasourceError", 1, 90, rulename="bad", team="ops")
            source.set(good=9)
            scenario.notified("good", 1)
        assert "not evaluated" in message["commonAnnotations"]["summary"] and len(ended) == 2
        assert [each["status"] for each in scenario.notified("bad")] == ["firing"]


def post_alert(node, receiver):
    scenario = AlertScenario(node, receiver)
    scenario.configure({"all": [{"title": "{{ .Status }} by template", "fallbackAfter": "5s", "fallbackTo": "spare"}], "spare": [{}]},
                       [{"group_wait": "2s"}])
    scenario.call("POST", f"{V2}/alerts", [{"labels": {"alertname": "full", "disk": "sda"}}])
    return scenario


@pytest.mark.parametrize("step", ["template", "notification"])
def test_after_two_crashes_a_notification_has_the_default_text(make_node, tmp_path, step):
    node = started(make_node, f"work.{step}/all-0:abort")
    with Receiver(tmp_path) as receiver:
        scenario = post_alert(node, receiver)
        for environment in (node.environment, {} if step == "notification" else node.environment):
            wait_until(lambda: not node.is_running, 20, "the crash")
            node.environment = environment
            node.launch()
        wait_until(lambda: any(each["receiver"] == "all" for each in scenario.notified("full")), 30, "the notification", 0.2)
        [message] = [each for each in scenario.notified("full") if each["receiver"] == "all"]
    assert message["title"].startswith("[FIRING:1] full") and message["message"].count("default text") == 1
    assert "disk = sda" in message["message"]


def test_a_rejected_replacement_of_a_custom_payload_has_failed_and_its_fallback_is_notified(make_node, tmp_path):
    node = started(make_node, "work.template/all-0:throw")
    with Receiver(tmp_path) as receiver:
        receiver.behave(status=400, times=1)
        scenario = AlertScenario(node, receiver)
        scenario.configure({"all": [{"payload": {"template": "{{ .Status }}"}, "fallbackAfter": "5m", "fallbackTo": "spare"}],
                            "spare": [{}]}, [{"receiver": "all", "group_interval": "1h"}])  # the next flush would succeed
        scenario.call("POST", f"{V2}/alerts", [{"labels": {"alertname": "full"}}])
        rejected = scenario.notified("full", 1)[0]
        assert "default text" in rejected["message"]
        wait_until(lambda: any(each["receiver"] == "spare" for each in scenario.notified("full")), 20, "the fallback", 0.2)
        assert re.search(r"\b400\b", node.api()("GET", "/api/alerting/notifications?state=failed").text)


def test_after_three_crashes_it_has_failed_and_its_fallback_is_notified(make_node, tmp_path):
    node = started(make_node, "work.notification/all-0:abort")
    with Receiver(tmp_path) as receiver, supervised([node]) as ended:
        scenario = post_alert(node, receiver)
        wait_until(lambda: len(ended) == 3 and node.status_of("/readyz") == 200, 60, "three crashes", 0.2)
        assert {each["receiver"] for each in scenario.notified("full", 1)} == {"spare"}
        wait_until(lambda: "crashed a node" in node.api()("GET", "/api/alerting/notifications?state=failed").text, 20, "the failure", 0.2)
    assert len(ended) == 3
