"""Two nodes behind HAProxy, with the default timers, while work waits on a database that looks healthy. Prints how late each page was."""
import contextlib
import time

import pytest

from apiclients.alertscenario import threshold_rule
from cluster import own_database_server
from databasefaults import closed_history, copy_rows, locked_states, stalled_table
from outagecluster import VIEW

DEFAULTS = {"database.outage_after": "30s"}
LOCKED, IDLE = [f"locked-{number}" for number in range(3)], [f"idle-{number}" for number in range(25)]


@pytest.fixture(params=["postgres", "mysql"])
def database_server(request):
    with own_database_server(request.param) as server:
        yield server


@contextlib.contextmanager
def locked_firing_rules(outage):
    with locked_states(outage, LOCKED):
        outage.source.set(**dict.fromkeys(LOCKED, 9))
        time.sleep(20)
        yield


FAULTS = {"closed history": closed_history, "locked rows": locked_firing_rules,
          "hanging statements": lambda outage: stalled_table(outage, "alert_outbox")}


def time_to_page(outage, rule):
    """From the first evaluation that could see the change."""
    since = time.time()
    outage.source.set(**{rule: 9})
    outage.statuses(rule, 1)
    return time.time() - min(at for each in outage.source.asked if each["query"] == rule and (at := float(each["time"])) >= since)


@pytest.mark.parametrize("fault", FAULTS)
def test_a_page_is_at_most_a_minute_late_and_comes_once(make_outage, fault):
    outage = make_outage(count=2, balancer="haproxy", settings=DEFAULTS, rules=["before", "new", *LOCKED, *IDLE],
                         shows_statements=fault == "hanging statements")
    outage.wait_for_states(30)
    usual = time_to_page(outage, "before")
    outage.wait_for_copies()
    with FAULTS[fault](outage):
        late = time_to_page(outage, "new") - usual
        print(f"{fault} on {outage.cluster.server.kind}: the page came {late:.0f} s later than the usual {usual:.1f} s")
        assert late <= 60
        assert outage.through_balancer("POST", VIEW, {"from": "now-5m", "to": "now"}).ok
        time.sleep(40)
        outage.source.set(before=0)
        outage.statuses("before", 2)
    outage.end_outage()
    outage.settle(outage.nodes[0])
    assert [outage.statuses(name) for name in ("before", "new", "DatasourceOverloaded")] == [["firing", "resolved"], ["firing"], []]
    if fault == "locked rows":
        assert [outage.statuses(name, 1) for name in LOCKED] == [["firing"]] * 3
        assert not outage.has_used_copies()
    else:
        assert outage.statuses("DatabaseUnavailable", 2) == ["firing", "resolved"]


@pytest.mark.parametrize("database_server", ["postgres"], indirect=True)
def test_quick_rules_that_have_not_run_yet_wait_for_one_pass_of_those_that_time_out(make_outage):
    outage = make_outage(count=1, settings={"unified_alerting.evaluation_timeout": "5s"})
    quick, slow = [f"quick-{number}" for number in range(8)], [f"slow-{number}" for number in range(160)]
    outage.source.set(**dict.fromkeys(quick, 9))
    outage.source.delays = dict.fromkeys(slow, 6)
    began = time.monotonic()
    outage.scenario.put_rules([threshold_rule(name, execErrState="KeepLast") for name in slow + quick])
    assert [outage.statuses(name, 1) for name in quick] == [["firing"]] * 8
    took = time.monotonic() - began
    print(f"the quick rules paged after {took:.0f} s")
    assert took < 60  # an interval, and a pass of 25 s over 32 connections


def test_rules_and_policies_that_change_behind_the_counters_are_reloaded(make_outage):
    outage = make_outage(count=2, settings=DEFAULTS, rules=("returned", "removed"))
    sql = outage.cluster.sql
    outage.wait_for_states(2)
    sql("CREATE TABLE kept AS SELECT * FROM alert_rule WHERE uid = 'returned'")
    outage.call("DELETE", "/api/v1/provisioning/alert-rules/returned")
    time.sleep(70)  # a comparison, after which the counters stand still
    sql(f"{copy_rows(outage, 'kept', 'alert_rule')}; DELETE FROM alert_rule WHERE uid = 'removed';"
        """ UPDATE alert_config SET config = REPLACE(config, '"all"', '"restored"')""")
    time.sleep(70)
    outage.source.set(returned=9, removed=9)
    outage.statuses("returned", 1)
    time.sleep(12)
    assert [(each["body"]["receiver"], each["body"]["commonLabels"]["alertname"]) for each in outage.receiver.requests()] == [
        ("restored", "returned")]
    assert all("changed outside the nodes" in node.process.text() for node in outage.nodes)
