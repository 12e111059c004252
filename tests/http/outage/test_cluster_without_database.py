"""What users and clients see while the database is killed, frozen or read-only, and when it returns."""
import contextlib
import http.client
import socket
import struct
import time
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests

from apiclients.metrics import metric
from failovers import readiness, try_to_save
from node import PASSWORD
from apiclients.person import COOKIE, Person
from ports import ENFORCES_TIME_LIMITS, time_limit, wait_until
from standbys import set_read_only

LEAST_WAIT = 1.5  # s: before a request is refused
PATIENCE = 2.3  # s: two, and how often the network looks
SILENCE = 5.5  # s: until a database that does not respond counts as unavailable


@pytest.fixture
def pair(make_cluster, database_server):
    """Two nodes; their database is whole again at the end, whatever the test did to it."""
    yield make_cluster(2, balancer=None)
    database_server.thaw()
    database_server.start()


def sign_in(node):
    return Person(node.url).sign_in("admin", PASSWORD)


def save(node, uid, **more):
    answer = node.api()("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid, "panels": [], **more}, "overwrite": True})
    assert answer.status_code == 200, answer.text
    return answer.json()


def wait_for_outage(node):
    wait_until(lambda: metric(node, "md_db_up") == 0, 10, "the node notices")


def assert_unavailable(answer):
    """For answers of Person and of requests."""
    body = answer.body if hasattr(answer, "body") else answer.json()
    status = answer.status if hasattr(answer, "status") else answer.status_code
    assert status == 503 and body["messageId"] == "database.unavailable", f"{status} {body}"
    assert answer.headers["Retry-After"] == "2"
    assert "Set-Cookie" not in answer.headers


def everybody(node, person):
    """Requests of all kinds of callers."""
    account = node.api()("POST", "/api/serviceaccounts", json={"name": "robot", "role": "Viewer"}).json()
    key = node.api()("POST", f"/api/serviceaccounts/{account['id']}/tokens", json={"name": "key"}).json()["key"]
    return {
        "session": lambda: person.request("GET", "/api/user"),
        "write": lambda: person.request("POST", "/api/dashboards/db", json={"dashboard": {"title": "x"}}),
        "unknown path": lambda: person.request("PUT", "/api/no-such-thing"),
        "logout": lambda: person.request("GET", "/logout"),
        "basic": lambda: node.api()("GET", "/api/search"),
        "wrong password": lambda: node.api(password="not the one")("GET", "/api/user"),
        "token": lambda: requests.get(node.url + "/api/search", headers={"Authorization": f"Bearer {key}"}, timeout=30),
        "sign-in": lambda: requests.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, timeout=30),
    }


def timed(ask):
    begun = time.monotonic()
    return ask(), time.monotonic() - begun


@pytest.mark.parametrize("harm, heal", [("kill", "start"), ("freeze", "thaw")])
def test_everybody_is_asked_to_come_back_and_nobody_is_thrown_out(pair, database_server, harm, heal):
    node = pair.nodes[0]
    person = sign_in(node)
    cookies = dict(person.cookies)
    asked = everybody(node, person)
    getattr(database_server, harm)()
    with ThreadPoolExecutor(len(asked)) as pool:
        for turn in range(2):  # at the moment of the fault, and while it lasts
            for name, future in {name: pool.submit(timed, ask) for name, ask in asked.items()}.items():
                answer, seconds = future.result()
                assert_unavailable(answer)
                limit = SILENCE if (harm, turn) == ("freeze", 0) else PATIENCE
                assert seconds <= time_limit(limit), f"{name}, turn {turn}: {seconds:.2f} s"
    assert node.status_of("/livez") == 200 and node.status_of("/login") == 200
    assert metric(node, "md_db_up") == 0

    getattr(database_server, heal)()
    took = wait_until(lambda: person.request("GET", "/api/user").status == 200, 10, "served again")
    assert took <= time_limit(2.5)
    assert person.cookies == cookies
    assert metric(node, "md_db_up") == 1
    wait_until(lambda: metric(node, "md_db_reconnects_total") > 0, 3, "reconnects are counted")


def test_a_request_that_waits_is_answered_when_the_database_returns(pair, database_server):
    node = pair.nodes[0]
    person = sign_in(node)
    database_server.freeze()
    wait_for_outage(node)
    with ThreadPoolExecutor(1) as pool:
        sent_at = time.monotonic()
        waiting = pool.submit(timed, lambda: person.request("GET", "/api/user"))
        database_server.thaw()
        wait_until(lambda: metric(node, "md_db_up") == 1, 10, "the node reconnects")
        was_back_in_time = time.monotonic() < sent_at + LEAST_WAIT
        answer, waited = waiting.result()
    if ENFORCES_TIME_LIMITS or was_back_in_time or waited < LEAST_WAIT:  # only how fast the node reconnects is a time limit
        assert answer.status == 200
    elif answer.status != 200:
        assert_unavailable(answer)


def flood(node, person, count):
    """Sends `count` requests at once, and yields each status and duration. The kernel records when a response arrives, because on a busy
    machine this process can read it much later."""
    so_timestamp = 29
    headers = {"Cookie": f"{COOKIE}={person.token}"}
    with contextlib.ExitStack() as stack:
        sent = []
        for _ in range(count):
            connection = stack.enter_context(contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.port, timeout=30)))
            connection.connect()
            connection.sock.setsockopt(socket.SOL_SOCKET, so_timestamp, 1)
            connection.request("GET", "/api/user", headers=headers)
            sent.append((connection, time.time()))
        for connection, sent_at in sent:
            _, stamps, _, _ = connection.sock.recvmsg(1, 64, socket.MSG_PEEK)
            seconds, microseconds = struct.unpack("ll", stamps[0][2]) if stamps else (time.time(), 0)  # the first may have none
            yield connection.getresponse().status, seconds + microseconds / 1e6 - sent_at


def test_a_flood_during_an_outage_is_answered_in_time(pair, database_server):
    node = pair.nodes[0]
    person = sign_in(node)
    database_server.kill()
    wait_for_outage(node)
    for _ in range(3):
        statuses, seconds = zip(*flood(node, person, 100))
        assert set(statuses) == {503} and max(seconds) <= time_limit(PATIENCE + 0.7)
    assert node.status_of("/livez") == 200


def test_health_is_told_from_memory(pair, database_server):
    node = pair.nodes[0]
    assert node.status_of("/api/health") == 200
    database_server.freeze()
    wait_until(lambda: node.status_of("/api/health") == 503, 8, "/api/health")
    assert requests.get(node.url + "/api/health", timeout=30).json()["database"] == "failing"
    wait_until(lambda: node.status_of("/readyz") == 503, 8, "/readyz")
    told = requests.get(node.url + "/readyz", timeout=30)
    assert told.json()["database"] == "failing" and told.json()["state"] == "ready"
    assert set(told.json()) >= {"state", "database", "schema", "waitingFor", "eventLagSeconds"}
    assert (told.json()["reason"], told.json()["waitingFor"]) == ("database-unreachable", "the database is unreachable")
    assert told.elapsed.total_seconds() < time_limit(0.5)
    database_server.thaw()
    wait_until(lambda: node.status_of("/readyz") == 200, 4, "/readyz again")

    def outages():
        return [event["text"] for event in node.api()("GET", "/api/cluster/events").json()["events"] if event["kind"] == "database-outage"]

    wait_until(outages, 10, "the outage is in the event list", 0.2)
    pair.nodes[1].wait_ready()
    [text] = outages()
    assert 5 <= int(text.removeprefix("The database was unavailable for ").removesuffix(" s.")) < 30
    usage = node.api()("GET", "/api/admin/database").json()["usage"]
    assert usage["kind"] == database_server.kind and usage["sizeBytes"] > 100_000 and 2 <= usage["connections"] <= usage["maxConnections"]


def test_dashboards_seen_here_stay_readable(pair, database_server):
    node = pair.nodes[0]
    node.api()("POST", "/api/library-elements", json={"uid": "lent", "kind": 1, "model": {"type": "text", "title": "From the library"}})
    save(node, "seen", panels=[{"libraryPanel": {"uid": "lent"}}])
    save(node, "unseen")
    person, stranger = sign_in(node), sign_in(node)
    assert person.request("GET", "/api/dashboards/uid/seen").status == 200
    assert person.request("POST", "/api/dashboards/uid/seen/view", json={"width": 1000}).status == 200
    database_server.kill()
    wait_for_outage(node)

    read = person.request("GET", "/api/dashboards/uid/seen")
    assert read.status == 200 and read.body["dashboard"]["title"] == "seen"
    assert 0 < int(read.headers["X-MD-Stale"]) <= 75
    assert read.body["meta"]["staleForSeconds"] == int(read.headers["X-MD-Stale"])
    assert "Set-Cookie" not in read.headers
    drawn = person.request("POST", "/api/dashboards/uid/seen/view", json={"width": 1000})
    assert drawn.status == 200 and '"staleSince":' in drawn.body and '"kind":"end"' in drawn.body
    assert "From the library" in drawn.body
    page = person.request("GET", "/d/seen/x")
    assert page.status == 200 and "<html" in page.body

    assert_unavailable(person.request("GET", "/api/dashboards/uid/unseen"))
    assert_unavailable(person.request("POST", "/api/dashboards/db", json={"dashboard": {"title": "x"}}))
    assert_unavailable(node.api()("GET", "/api/dashboards/uid/seen"))
    stranger.url = pair.nodes[1].url  # which never saw that session
    assert_unavailable(stranger.request("GET", "/api/dashboards/uid/seen"))

    database_server.start()
    wait_until(lambda: "X-MD-Stale" not in person.request("GET", "/api/dashboards/uid/seen").headers, 5, "fresh again")


def test_nothing_old_is_shown_where_that_is_switched_off(make_cluster, database_server):
    node = make_cluster(1, balancer=None, settings={"database.serve_stale": "false"}).nodes[0]
    save(node, "seen")
    person = sign_in(node)
    assert person.request("GET", "/api/dashboards/uid/seen").status == 200
    database_server.kill()
    wait_for_outage(node)
    assert_unavailable(person.request("GET", "/api/dashboards/uid/seen"))
    database_server.start()


def test_a_session_that_ended_on_another_node_reads_nothing_old(pair, database_server):
    node, other = pair.nodes
    save(node, "seen")
    person = sign_in(node)
    kept = dict(person.cookies)
    person.url = other.url
    assert person.request("GET", "/api/dashboards/uid/seen").status == 200
    applied = metric(other, "md_events_applied_total", topic="session")
    person.url = node.url
    assert person.request("GET", "/logout").status == 302
    wait_until(lambda: metric(other, "md_events_applied_total", topic="session") > applied, 2, "the event of the sign-out")
    database_server.kill()
    wait_for_outage(other)
    person.url, person.cookies = other.url, kept
    assert_unavailable(person.request("GET", "/api/dashboards/uid/seen"))


def test_a_fail_over_that_lost_commits_shows_what_the_database_has(pair, database_server):
    """The lost version's number is given again: no node may show what it kept of the lost one."""
    node = pair.nodes[0]
    api = node.api()
    save(node, "lost")
    assert save(node, "lost", description="gone")["version"] == 2
    assert api("GET", "/api/dashboards/uid/lost").json()["dashboard"]["description"] == "gone"
    database_server.freeze()
    wait_for_outage(node)
    database_server.thaw()
    pair.sql("DELETE FROM dashboard_version WHERE version = 2")
    pair.sql("UPDATE dashboard SET version = 1")
    wait_until(lambda: api("GET", "/api/dashboards/uid/lost").status_code == 200, 5, "served again")
    assert save(node, "lost", description="again")["version"] == 2
    assert api("GET", "/api/dashboards/uid/lost").json()["dashboard"]["description"] == "again"


def test_a_primary_that_became_read_only_serves_reads_and_says_why_it_saves_nothing(make_cluster, database_server):
    node, restarted = make_cluster(2, balancer=None).nodes
    person = sign_in(node)
    save(node, "kept")
    restarted.stop()

    set_read_only(database_server, "on")
    try:
        restarted.launch()
        wait_until(lambda: readiness(node)["reason"] == "database-read-only", 8, "/readyz says why", 0.2)
        wait_until(lambda: readiness(restarted).get("waitingFor") == "the database is read-only", 8, "also after a restart", 0.2)
        for _ in range(10):
            answer = person.request("GET", "/api/dashboards/uid/kept")
            assert answer.status == 200 and "X-MD-Stale" not in answer.headers
        refused = try_to_save(node, "refused")
        assert_unavailable(refused)
        assert "read-only" in refused.json()["message"]
    finally:
        set_read_only(database_server, "off")
    restarted.wait_ready()
    wait_until(lambda: try_to_save(node, "saved").ok, 5, "writable again")


def test_every_node_notices_the_end_of_each_read_only_period(make_cluster, database_server):
    nodes = make_cluster(3, balancer=None, settings={"database.outage_mode": "false"}).nodes
    for _ in range(4):
        set_read_only(database_server, "on")
        try:
            wait_until(lambda: all(readiness(node).get("reason") == "database-read-only" for node in nodes), 15, "all nodes notice", 0.2)
        finally:
            set_read_only(database_server, "off")
        wait_until(lambda: all(node.status_of("/readyz") == 200 for node in nodes), 15, "all nodes are ready again", 0.2)
