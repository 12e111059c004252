"""Special cases of outage mode that need real time, or root for a tmpfs."""
import collections
import contextlib
import glob
import shutil
import subprocess
import time

import pytest

from cluster import own_database_server
from node import ROOT
from outagecluster import V2, ask, in_seconds, outage_of, silence_of, view
from ports import wait_until


@pytest.fixture
def database_server():
    with own_database_server("postgres") as server:
        yield server


def assert_no_outage_mode(nodes, seconds):
    time.sleep(seconds)
    assert not any("entering outage mode" in node.process.text() for node in nodes)


def has_copy_warning(outage):
    return "outage-copy" in {each["kind"] for each in outage.call("GET", "/api/cluster")["findings"]}


def test_the_shipped_heartbeat_stops_and_resumes(make_outage):
    outage = make_outage(count=1)
    node = outage.nodes[0]
    node.stop()
    shutil.copytree(ROOT / "resources/heartbeat", node.folder / "provisioning", dirs_exist_ok=True)
    node.environment["HEARTBEAT_URL"] = outage.receiver.url
    node.start()
    outage.statuses("Heartbeat", 1)
    outage.begin_outage()
    count = len(outage.statuses("Heartbeat"))
    time.sleep(75)
    assert len(outage.statuses("Heartbeat")) == count
    outage.end_outage()
    outage.statuses("Heartbeat", count + 1)


def test_the_refused_write_of_one_rule_is_no_outage(make_outage):
    outage = make_outage(count=1, rules=("refused",))
    outage.cluster.sql("CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';"
                       " CREATE TRIGGER refuse BEFORE INSERT ON alert_instance FOR EACH ROW WHEN (NEW.rule_uid = 'refused')"
                       " EXECUTE FUNCTION refuse()")
    outage.source.set(refused=9)
    assert_no_outage_mode(outage.nodes, 45)
    assert "disk_full" in outage.nodes[0].process.text()


def test_a_schema_migration_that_blocks_the_heartbeats_is_no_outage(make_outage):
    outage = make_outage(count=2)
    outage.wait_for_copies()
    outage.cluster.sql(f"SELECT pg_advisory_xact_lock({int.from_bytes(b'md_migra', 'big')}); LOCK cluster_node; SELECT pg_sleep(30)")
    assert_no_outage_mode(outage.nodes, 0)
    outage.settle(outage.nodes[0])


def test_an_organisation_in_shadow_mode_sends_nothing(make_outage):
    outage = make_outage(count=1, rules=("new",))
    node = outage.nodes[0]
    outage.settle(node)
    outage.cluster.sql("UPDATE alert_origin SET trial_state = 'running', covering_trial = ended_trials + 1")
    outage.scenario.configure({"all": [{}], "other": [{}]})  # shadow mode begins with a new version of the configuration
    outage.begin_outage()
    outage.source.set(new=9)
    wait_until(lambda: len(ask(node, outage.token, "GET", f"{V2}/alerts").json()) == 2, 90, "the rule and DatabaseUnavailable fire", 1)
    time.sleep(5)
    assert len(outage.receiver.requests()) == 2


@pytest.mark.parametrize("options", ["size=512k", "ro"])
def test_a_full_or_read_only_directory_is_a_warning_and_the_peer_pages(make_outage, options):
    outage = make_outage(count=2)
    broken, sound = outage.nodes
    outage.wait_for_copies()
    with contextlib.ExitStack() as stack:
        subprocess.run(["mount", "-t", "tmpfs", "-o", options, "tmpfs", broken.folder / "data/outage"], check=True)
        stack.callback(subprocess.run, ["umount", "--lazy", broken.folder / "data/outage"], check=True)
        wait_until(lambda: has_copy_warning(outage), 40, "the warning", 0.5)
        assert view(broken, outage.token) == 200
        outage.cut_database()
        outage.wait_for([sound], sends=True, reads=True)
        outage.post(sound, "inside")
        outage.statuses("inside", 1)
        outage.end_outage()
        outage.settle(broken)
        assert outage.statuses("inside") == ["firing"]


def test_the_copy_of_another_cluster_is_never_used(make_outage, make_cluster):
    outage, other = make_outage(count=1), make_cluster(1, None).nodes[0]
    node = outage.nodes[0]
    outage.wait_for_copies([node, other])
    node.stop(), other.stop()
    shutil.copy(other.folder / "data/outage/copy.db", node.folder / "data/outage")
    outage.cut_database()
    node.launch()
    assert_no_outage_mode([node], 10)
    outage.end_outage()
    wait_until(lambda: has_copy_warning(outage), 30, "the warning", 0.5)


def test_a_sign_out_in_the_last_moment_and_the_read_limit_hold(make_outage):
    outage = make_outage(count=2, settings={"database.outage_read_limit": "25s"})
    session = outage.session()
    outage.wait_for_copies()
    ask(outage.nodes[0], session, "GET", "/logout")
    time.sleep(0.1)
    outage.cut_database()
    outage.wait_for(reads=True)
    assert [view(node, each) for node in outage.nodes for each in (session, outage.token)] == [401, 200] * 2
    outage.wait_for(reads=False)
    outage.settle(outage.nodes[1])


def test_a_node_with_a_wrong_clock_keeps_the_time_of_the_database(make_outage):
    outage = make_outage(count=1, rules=("new",))
    node = outage.nodes[0]
    node.stop()
    node.environment |= {"LD_PRELOAD": glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0], "FAKETIME": "+2h",
                         "DONT_FAKE_MONOTONIC": "1"}
    node.start()
    outage.begin_outage()
    assert ask(node, outage.token, "POST", f"{V2}/silences", silence_of("for an hour")).ok
    outage.source.set(new=9)
    assert outage.scenario.notified("new", 1)[0]["alerts"][0]["startsAt"] < in_seconds(1)


def test_at_most_once_waits_for_the_database_and_its_fallback_is_notified(make_outage):
    outage = make_outage(count=2)
    url = outage.receiver.url
    outage.scenario.configure({"all": [{"delivery": "at_most_once", "fallbackAfter": "5s"}, {"url": url + "/fallback"}]})
    outage.begin_outage()
    outage.post(outage.nodes[0], "new")
    outage.statuses("new", 1)
    outage.end_outage()
    assert [each["path"] for each in outage.receiver.wait_for(2, 30)] == ["/hook/fallback", "/hook"]


def test_nothing_repeats_if_all_nodes_restart_and_one_has_lost_its_disk(make_outage):
    outage = make_outage(rules=("ending", "inside", "new"))
    outage.source.set(ending=9)
    outage.statuses("ending", 1)
    outage.begin_outage()
    outage.source.set(ending=0, inside=9, new=9)
    outage.statuses("inside", 1)
    outage.source.set(inside=0)
    outage.statuses("inside", 2)
    sender = outage.sender()
    time.sleep(3)
    for node in outage.nodes:
        node.kill()
    shutil.rmtree(sender.folder / "data/outage")
    for node in outage.nodes:
        node.launch()
    outage.sender()
    outage.end_outage()
    outage.settle(sender)
    time.sleep(15)
    assert [outage.statuses(name) for name in ("ending", "inside", "new")] == [["firing", "resolved"]] * 2 + [["firing"]]


def test_the_journal_is_written_into_a_restored_backup(make_outage, tmp_path):
    outage = make_outage(count=2, rules=("new",))
    node, cluster = outage.nodes[0], outage.cluster
    assert node.run("backup", str(tmp_path / "backup")).returncode == 0
    outage.wait_for_copies()
    cluster.server.sql(f"DROP DATABASE {cluster.database} WITH (FORCE)")
    cluster.server.sql(f"CREATE DATABASE {cluster.database} OWNER {cluster.database}")
    outage.wait_for(silences=True)
    outage.source.set(new=9)
    outage.statuses("new", 1)
    assert ask(node, outage.token, "POST", f"{V2}/silences", silence_of("other")).ok
    restored = node.run("restore", str(tmp_path / "backup"))
    assert restored.returncode == 0, restored.stderr
    for each in outage.nodes:  # as systemd does: a node exits if it finds an unfinished restore
        each.kill()
        each.launch()
    outage.end_outage()
    outage.settle(node)
    assert (outage.statuses("new"), len(outage.call("GET", f"{V2}/silences"))) == (["firing"], 1)


def test_a_storm_arrives_once(make_outage):
    outage = make_outage(has_links=False)
    outage.call("PUT", "/api/v1/provisioning/policies", outage.scenario.policies | {"group_interval": "1m"})
    outage.wait_for_copies()
    outage.cluster.server.stop()
    outage.wait_for(silences=True)
    alerts = [{"labels": {"alertname": f"pod-{number}"}, "endsAt": in_seconds(3600)} for number in range(3000)]
    assert ask(outage.sender(), outage.token, "POST", f"{V2}/alerts", alerts).ok
    print(f"delivered in {wait_until(lambda: len(outage.receiver.requests()) >= len(alerts), 240, 'the storm', 2):.0f} s")
    outage.cluster.server.start()
    print(f"written back in {wait_until(lambda: not any(map(outage_of, outage.nodes)), 240, 'recovery', 1):.0f} s")
    time.sleep(20)
    counts = collections.Counter(each["body"]["groupLabels"]["alertname"] for each in outage.receiver.requests())
    assert {counts[each["labels"]["alertname"]] for each in alerts} == {1}


def test_a_node_that_joins_the_outage_late_keeps_the_database_alert_firing(make_outage):
    outage = make_outage(count=2)
    first, late = outage.nodes
    outage.wait_for_copies()
    late.kill()
    outage.cut_database()
    outage.statuses("DatabaseUnavailable", 1)
    late.launch()
    outage.wait_for(silences=True)
    outage.settle(late)
    outage.end_outage()
    outage.settle(first)
    assert outage.statuses("DatabaseUnavailable", 2) == ["firing", "resolved"]


def test_a_sender_that_is_stopped_during_a_slow_attempt_causes_no_duplicate(make_outage):
    outage = make_outage(count=2, rules=("slow",))
    outage.begin_outage()
    sender = outage.sender()
    other = next(node for node in outage.nodes if node is not sender)
    outage.receiver.behave(delay=9, times=1)
    outage.source.set(slow=9)
    outage.statuses("slow", 1)
    assert sender.stop() == 0
    outage.wait_for([other], sends=True)
    outage.statuses("DatabaseUnavailable", 1)
    outage.end_outage()
    outage.settle(other)
    assert outage.statuses("slow") == ["firing"]


def test_a_node_that_is_stopped_for_migrate_resolves_the_database_alert_at_its_start(make_outage):
    outage = make_outage(count=1, has_links=False)
    node = outage.nodes[0]
    outage.wait_for_copies()
    outage.empty_database()
    outage.statuses("DatabaseUnavailable", 1)
    node.stop()
    assert node.run("migrate").returncode == 0
    node.launch()
    assert outage.statuses("DatabaseUnavailable", 2) == ["firing", "resolved"]
    wait_until(lambda: node.status_of("/readyz") == 200 and not outage_of(node), 60, "it joins the new cluster", 0.5)
