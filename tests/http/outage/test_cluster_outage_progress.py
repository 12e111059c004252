"""Work that waits while the database looks healthy. extended/try_outage_progress.py times these faults with the default settings."""
import concurrent.futures

import pytest

from apiclients.alertscenario import threshold_rule
from databasefaults import closed_history, locked_rows, locked_states, refused_history, stalled_table
from outagecluster import V2, ask, outage_of, silence_of, view
from ports import wait_until


def test_the_copies_page_if_the_history_takes_no_new_rows(make_outage):
    outage = make_outage(count=2, rules=("one", "two"))
    outage.wait_for_states(2)
    outage.wait_for_copies()
    with closed_history(outage):
        outage.source.set(one=9, two=9)
        outage.statuses("one", 1), outage.statuses("two", 1)
        warnings = outage.warnings()
        assert "alerting-blocked" in warnings and not {"alert-source-overloaded", "alert-states-unstored"} & set(warnings)
    outage.end_outage()
    outage.settle(outage.nodes[0])
    assert (outage.statuses("one"), outage.statuses("two")) == (["firing"], ["firing"])


@pytest.mark.only_on("postgres")
@pytest.mark.parametrize(("error", "at_commit"), [("unique_violation", False), ("index_corrupted", True)])
def test_the_copies_page_however_all_states_are_refused(make_outage, error, at_commit):
    outage = make_outage(count=1, rules=("one", "two"), has_links=False)
    outage.wait_for_states(2)
    outage.wait_for_copies()
    with refused_history(outage, error, at_commit):
        outage.source.set(one=9, two=9)
        assert (outage.statuses("one", 1), outage.statuses("two", 1)) == (["firing"], ["firing"])
        assert "alert-states-unstored" not in outage.warnings()


def test_a_locked_row_does_not_keep_the_cluster_in_outage_mode(make_outage):
    outage = make_outage(count=1, rules=("locked", "other", "idle"))
    outage.wait_for_states(3)
    outage.wait_for_copies()
    with locked_states(outage, ["locked"]):
        outage.begin_outage()
        outage.source.set(locked=9)
        outage.statuses("locked", 1)
        outage.end_outage()
        outage.source.set(other=9)
        assert "database outage" not in outage.scenario.notified("other", 1, 75)[0]["message"]
    outage.source.set(locked=0)
    wait_until(lambda: outage.statuses("locked")[-1] == "resolved", 75, "the locked rule's alert resolves", 1)
    assert outage.nodes[0].process.text().count("entering outage mode") == 1


@pytest.mark.once_on("postgres")
def test_locked_alerts_of_one_rule_start_no_outage_and_its_deletion_delays_no_other(make_outage):
    outage = make_outage(count=1, rules=("locked", "other", "idle"), has_links=False)
    outage.source.set(locked=9, other=9)
    outage.statuses("locked", 1), outage.statuses("other", 1)
    columns = "labels, annotations, state, reason, value, starts_at, since, last_tick"
    for digit in "12":  # most alerts are now its own
        outage.cluster.sql(f"INSERT INTO alert_instance (org_id, rule_uid, labels_hash, {columns}) SELECT org_id, rule_uid, '{digit * 16}',"
                           f" {columns} FROM alert_instance WHERE rule_uid = 'locked' LIMIT 1")
    with locked_states(outage, ["locked"], "alert_instance"):
        outage.source.set(locked=0)
        wait_until(lambda: "locked" in outage.warnings().get("alert-states-unstored", ""), 60, "the warning", 1)
        outage.scenario.put_rules([threshold_rule("idle")])
        assert outage.statuses("other", 2) == ["firing", "resolved"]
    assert "alerting cannot use the database" not in outage.nodes[0].process.text()


@pytest.mark.only_on("mysql")
def test_the_copies_page_if_the_lock_of_one_rule_leaves_no_room_for_the_alerts_of_others(make_outage):
    outage = make_outage(count=1, rules=("locked", "other", "idle"), has_links=False)
    outage.source.set(locked=9)
    outage.statuses("locked", 1)
    outage.wait_for_copies()
    with locked_states(outage, ["locked"], "alert_instance", with_gaps=True):
        outage.source.set(other=9)
        assert "Sent during a database outage" in outage.scenario.notified("other", 1, 75)[0]["message"]


@pytest.mark.once_on("postgres")
def test_a_locked_row_of_one_group_holds_back_no_other_group(make_outage):
    names = [f"rule-{number}" for number in range(6)]
    outage = make_outage(count=2, rules=names, has_links=False)
    outage.source.set(**dict.fromkeys(names, 9))
    wait_until(lambda: outage.cluster.sql("SELECT COUNT(*) FROM alert_outbox WHERE state = 'sent'") == [["6"]], 60, "all have fired", 0.5)
    [[group, locked]] = outage.cluster.sql("SELECT group_id, rule_uid FROM alert_group_member LIMIT 1")
    with locked_rows(outage, f"UPDATE alert_told SET group_id = group_id WHERE group_id = '{group}'"):
        outage.source.set(**dict.fromkeys(names, 0))
        assert [outage.statuses(name, 2) for name in names if name != locked] == [["firing", "resolved"]] * 5
    assert outage.statuses(locked, 2) == ["firing", "resolved"]
    assert not outage.has_used_copies()


@pytest.mark.once_on("postgres")
@pytest.mark.parametrize("table", ["alert_group", "alert_outbox"])
def test_the_copies_page_if_all_waiting_groups_or_notifications_are_locked(make_outage, table):
    outage = make_outage(count=1, rules=("one", "two"), has_links=False)
    outage.wait_for_copies()
    outage.receiver.behave(status=503)
    outage.source.set(one=9, two=9)
    wait_until(lambda: outage.cluster.sql("SELECT COUNT(*) FROM alert_outbox") == [["2"]], 60, "both are waiting", 0.2)
    due = "UPDATE alert_group SET next_flush_at = 0" if table == "alert_group" else "UPDATE alert_outbox SET state = 'queued'"
    outage.nodes[0].freeze()
    outage.cluster.sql(due)
    with locked_rows(outage, due):
        outage.nodes[0].thaw()
        wait_until(outage.has_used_copies, 120, "outage mode", 1)


@pytest.mark.once_on("postgres")
def test_a_locked_notification_or_checkpoint_holds_back_no_other_notification(make_outage):
    outage = make_outage(count=2, has_links=False)
    outage.wait_for_copies()
    outage.receiver.behave(delay=4, times=1)
    outage.post(outage.nodes[0], "locked")
    outage.statuses("locked", 1)
    [[key]] = outage.cluster.sql("SELECT nkey FROM alert_outbox")
    checkpoints = [f"UPDATE alert_checkpoint SET written_at = written_at WHERE node_id = '{node}'"
                   for (node,) in outage.cluster.sql("SELECT node_id FROM alert_checkpoint")]
    with locked_rows(outage, f"UPDATE alert_outbox SET fence = fence WHERE nkey = '{key}'", *checkpoints):
        for number in range(8):
            outage.post(outage.nodes[number % 2], f"other-{number}")
            assert outage.statuses(f"other-{number}", 1) == ["firing"]
    wait_until(lambda: outage.cluster.sql("SELECT DISTINCT state FROM alert_outbox") == [["sent"]], 60, "all are stored as sent", 0.5)
    assert (outage.statuses("locked"), outage.has_used_copies()) == (["firing"], False)


@pytest.mark.once_on("postgres")
def test_an_alert_that_fires_and_ends_under_a_lock_outlasts_the_node_that_could_not_store_it(make_outage):
    outage = make_outage(count=2, rules=("locked", "other", "idle"), has_links=False)
    outage.wait_for_states(3)

    def evaluations():
        return sum(each["query"] == "locked" for each in outage.source.asked)

    with locked_states(outage, ["locked"]):
        outage.source.set(locked=9)
        wait_until(lambda: "alert-states-unstored" in outage.warnings(), 60, "the warning", 1)
        outage.source.set(locked=0)
        before = evaluations()
        wait_until(lambda: evaluations() > before + 14, 120, "the results are older than those that a node keeps", 1)
        [owner] = [node for node in outage.nodes if "failed to store alert rule state" in node.process.text()]
        owner.stop()
    assert outage.statuses("locked", 2) == ["firing", "resolved"]


@pytest.mark.once_on("postgres")
def test_an_alert_that_fires_and_ends_under_a_lock_outlasts_restarts_of_the_only_node(make_outage):
    outage = make_outage(count=1, rules=("locked", "other", "idle"), has_links=False)
    outage.wait_for_states(3)

    def wait_for_evaluations():
        before = len(outage.source.asked)
        wait_until(lambda: sum(each["query"] == "locked" for each in outage.source.asked[before:]) > 2, 60, "evaluations", 0.5)

    with locked_states(outage, ["locked"]):
        for value in 9, 0:
            outage.source.set(locked=value)
            wait_for_evaluations()
        for _ in range(2):
            outage.nodes[0].stop()
            outage.nodes[0].start()
            wait_for_evaluations()
    assert outage.statuses("locked", 2) == ["firing", "resolved"]
    outage.nodes[0].stop()
    outage.nodes[0].start()
    wait_for_evaluations()
    assert outage.statuses("locked") == ["firing", "resolved"]


@pytest.mark.once_on("postgres")
@pytest.mark.parametrize("count", [1, 2])
def test_an_alert_that_fires_and_ends_under_a_lock_outlasts_moves_of_its_rule(make_outage, count):
    outage = make_outage(count=count, rules=("locked", "other", "idle"), has_links=False)
    outage.wait_for_states(3)
    path = "/api/v1/provisioning/alert-rules/locked"

    def wait_for_evaluations():
        before = len(outage.source.asked)
        wait_until(lambda: sum(each["query"] == "locked" for each in outage.source.asked[before:]) > 2 * count, 60, "evaluations", 0.5)

    with locked_states(outage, ["locked"]):
        outage.source.set(locked=9)
        wait_until(lambda: "alert-states-unstored" in outage.warnings(), 60, "the warning", 1)
        outage.source.set(locked=0)
        wait_for_evaluations()
        for group in "second", "third":
            outage.scenario.call("PUT", path, outage.scenario.call("GET", path) | {"ruleGroup": group})
            wait_for_evaluations()
    assert outage.statuses("locked", 2) == ["firing", "resolved"]


def test_locked_rows_hold_back_only_their_own_rules(make_outage):
    locked, others = [f"locked-{number}" for number in range(3)], [f"other-{number}" for number in range(7)]
    outage = make_outage(count=1, rules=locked + others, has_links=False)
    outage.wait_for_states(10)
    outage.wait_for_copies()
    with locked_states(outage, locked):
        outage.source.set(**dict.fromkeys(locked, 9))
        wait_until(lambda: all(name in outage.warnings().get("alert-states-unstored", "") for name in locked), 60, "the warning", 1)
        outage.source.set(**dict.fromkeys(others, 9))
        assert [outage.statuses(name, 1) for name in others] == [["firing"]] * 7
        warnings = outage.warnings()
        assert "another transaction holds a lock" in warnings["alert-states-unstored"] and "other-" not in warnings["alert-states-unstored"]
        assert not {"alert-source-overloaded", "alerting-blocked"} & set(warnings)
    assert [outage.statuses(name, 1) for name in locked] == [["firing"]] * 3
    wait_until(lambda: "alert-states-unstored" not in outage.warnings(), 30, "the warning ends", 1)
    assert (len(outage.receiver.requests()), outage.has_used_copies()) == (10, False)


@pytest.mark.only_on("postgres")
def test_the_copies_page_while_statements_on_one_table_hang(make_outage):
    outage = make_outage(count=2, rules=("new",), shows_statements=True)
    outage.wait_for_copies()
    with stalled_table(outage, "alert_outbox"):
        outage.source.set(new=9)
        assert "Sent during a database outage" in outage.scenario.notified("new", 1, 75)[0]["message"]
    outage.end_outage()
    outage.settle(outage.nodes[0])
    assert outage.statuses("new") == ["firing"]


@pytest.mark.once_on("postgres")
def test_a_node_that_joins_during_a_lock_does_not_interrupt_the_pages(make_outage):
    outage = make_outage(count=2)
    first, late = outage.nodes
    outage.wait_for_copies()  # the late node returns with this copy, which must have the token
    late.stop()
    outage.wait_for_copies()
    with outage.locked("alert_outbox"):
        outage.post(first, "before")
        outage.statuses("before", 1)
        late.launch()

        def has_joined():
            assert outage_of(first), "the first node stays in outage mode"
            return outage_of(late)

        wait_until(has_joined, 60, "the late node is in outage mode", 0.3)
        outage.post(late, "after")
        outage.statuses("after", 1)
    outage.end_outage()
    outage.settle(late)
    assert (outage.statuses("before"), outage.statuses("after")) == (["firing"], ["firing"])


@pytest.mark.once_on("postgres")
def test_a_quick_rule_does_not_wait_for_rules_that_time_out(make_outage):
    settings = {"unified_alerting.evaluation_timeout": "3s", "dataproxy.max_conns_per_host": "4"}
    outage = make_outage(count=1, settings=settings, rules=("quick",), has_links=False)
    source, slow = outage.source, [f"slow-{number}" for number in range(60)]
    outage.wait_for_states(1)
    source.delays = dict.fromkeys(slow, 4)
    outage.scenario.put_rules([threshold_rule(name, ruleGroup="slow", execErrState="KeepLast") for name in slow], "slow")

    def slow_rules_asked():
        return {each["query"] for each in source.asked} & set(slow)

    wait_until(lambda: len(slow_rules_asked()) > 8, 60, "rules time out", 0.3)
    source.set(quick=9)
    assert outage.statuses("quick", 1) == ["firing"]
    assert len(slow_rules_asked()) < len(slow) / 2, "it has passed most of them"
    assert not outage.has_used_copies()


@pytest.mark.only_on("postgres")
def test_workers_without_a_connection_leave_the_requests_to_the_others(make_outage):
    outage = make_outage(count=1, settings={"server.worker_threads": "4"}, has_links=False)
    node, server, user = outage.nodes[0], outage.cluster.server, outage.cluster.database
    outage.settle(node)
    outage.wait_for_copies()
    waiting = f"SELECT pid FROM pg_stat_activity WHERE usename = '{user}' AND wait_event = 'relation'"
    with concurrent.futures.ThreadPoolExecutor(4) as users:
        with outage.locked("short_url", blocks_reads=False):  # shows which connections belong to workers
            links = [users.submit(ask, node, outage.token, "POST", "/api/short-urls", {"path": f"d/{name}"}) for name in "ab"]
            wait_until(lambda: len(server.sql(waiting)) == 2, 30, "two workers wait")
            workers = server.sql(waiting)
        concurrent.futures.wait(links)
        server.sql(f"ALTER ROLE {user} CONNECTION LIMIT 1")
        for (pid,) in workers:
            server.sql(f"SELECT pg_terminate_backend({pid}, 60000)")

        def visit(number):
            return view(node, outage.token), ask(node, outage.token, "POST", f"{V2}/silences", silence_of(f"alert-{number}")).status_code

        assert set(users.map(visit, range(40))) == {(200, 202)}
    wait_until(lambda: "database-refuses-connections" in outage.warnings(), 25, "the warning", 0.5)
    outage.settle(node)
    assert (outage.cluster.sql("SELECT COUNT(*) FROM alert_silence"), outage.has_used_copies()) == ([["40"]], False)
