"""Online database migration while users write. The target is a server of the database type under test."""
import collections
import concurrent.futures
import contextlib
import itertools
import os
import sqlite3
import threading

import pytest
import requests

from conftest import SERVER, fresh_database, run_sql
from node import PASSWORD, Node
from ports import free_port, wait_until
from processes import Process, state_of

pytestmark = [pytest.mark.only_on("postgres", "mysql"), pytest.mark.starts_empty]

OTHER_SERVER = os.environ.get("MD_TEST_MYSQL" if SERVER.startswith("postgres") else "MD_TEST_POSTGRES") or SERVER
MIGRATION = "/api/admin/database/migration"


@pytest.fixture
def node_on():
    """A factory that starts a node on a database URL, or on SQLite for ""."""
    with contextlib.ExitStack() as stack:
        def make(url, api=True, **settings):
            node = Node(url, settings | ({"database.migration_api_enabled": "true"} if api else {}))
            stack.callback(node.remove)
            return node.start()

        yield make


def signed_in(node):
    """A browser session whose cookie every node accepts."""
    session = requests.Session()
    session.trust_env = False
    assert session.post(node.url + "/login", json={"user": "admin", "password": PASSWORD}, timeout=30).ok
    return session


class Writers:
    """Each writer repeatedly saves its own dashboard, and creates and renames teams, until the block ends."""

    def __init__(self, nodes, cookies):
        self.versions, self.teams, self.statuses = collections.defaultdict(list), {}, collections.Counter()
        self.errors = collections.Counter()
        self._is_over = threading.Event()
        self._threads = [threading.Thread(target=self._write, args=(f"w{number}", node, cookies)) for number, node in enumerate(nodes)]

    def _write(self, uid, node, cookies):
        def request(method, path, body):
            try:
                got = requests.request(method, node.url + path, json=body, cookies=cookies, timeout=30)
            except requests.ConnectionError:
                self.statuses["no answer"] += 1
                return None
            self.statuses[got.status_code] += 1
            if got.ok:
                return got.json()
            self.errors[got.json()["message"]] += 1
            return None

        for turn in itertools.takewhile(lambda _: not self._is_over.wait(0.03), itertools.count()):
            if saved := request("POST", "/api/dashboards/db",
                                {"dashboard": {"uid": uid, "title": f"{uid} 监控 {turn}"}, "overwrite": True}):
                self.versions[uid].append((saved["version"], f"{uid} 监控 {turn}"))
            created = request("POST", "/api/teams", {"name": f"{uid} new"})  # a unique name that moves from row to row
            if created and request("PUT", f"/api/teams/{created['teamId']}", {"name": f"{uid} {turn}"}):
                self.teams[created["teamId"]] = f"{uid} {turn}"

    def wait_for_more(self):
        before = {uid: len(saves) for uid, saves in self.versions.items()}
        wait_until(lambda: sum(len(saves) > before.get(uid, 0) + 1 for uid, saves in list(self.versions.items())) == len(self._threads),
                   60, "saves of every writer")

    def __enter__(self):
        for thread in self._threads:
            thread.start()
        return self

    def __exit__(self, *_):
        self._is_over.set()
        for thread in self._threads:
            thread.join()

    def check(self, api):
        # allowed only for a request that, on a busy machine, is still running when the pause starts
        failed = self.statuses[503] + self.statuses["no answer"]
        assert set(self.statuses) <= {200, 409, 503, "no answer"} and failed <= len(self._threads), (self.statuses, self.errors)
        for uid, saves in self.versions.items():
            assert [version for version, _ in saves] == sorted({version for version, _ in saves})
            stored = api("GET", f"/api/dashboards/uid/{uid}").json()["dashboard"]
            assert (stored["version"], stored["title"]) == saves[-1]
        teams = {team["id"]: team["name"] for team in api("GET", "/api/teams/search?perpage=5000").json()["teams"]}
        assert self.teams.items() <= teams.items()


def database_of(node):
    try:
        return node.api()("GET", "/api/admin/database").json()
    except requests.ConnectionError:
        return {}


def wait_for_migration(node, target):
    wait_until(lambda: database_of(node).get("name", "").endswith(target.split("/")[-1].split("?")[0]), 90, f"the move, log: {node.text()}",
               0.1)


@contextlib.contextmanager
def migration_stopped_at(point, node, target):
    migrator = Process(node.command("migrate-database", "--to", target), node.folder / "move.log",
                       environment={"MD_FAILPOINT": f"{point}:stop"}).start()
    try:
        wait_until(lambda: not migrator.is_running or state_of(migrator.pid) == "T", 90, point)
        assert migrator.is_running, migrator.text()
        yield migrator
    finally:
        migrator.kill()


def sqlite_of(node):
    return contextlib.closing(sqlite3.connect(node.folder / "data/metrics-dashboard.db"))


def test_a_sqlite_file_is_migrated_while_users_write(node_on):
    node, target = node_on(""), fresh_database()
    api, browser = node.api(), signed_in(node)
    secret = {"name": "p", "type": "prometheus", "url": "http://127.0.0.1:1", "access": "proxy", "secureJsonData": {"password": "kept"}}
    source = api("POST", "/api/datasources", json=secret).json()["datasource"]
    gone = api("POST", "/api/folders", json={"title": "Gone"}).json()
    api("DELETE", f"/api/folders/{gone['uid']}")
    assert "rows can be migrated" in node.run("migrate-database", "--to", "-", "--dry-run", stdin=target + "\n").stdout

    with Writers([node] * 3, browser.cookies) as writers:
        writers.wait_for_more()
        moved = node.run("migrate-database", "--to", target)
        assert (moved.returncode, moved.stderr) == (0, "")
        wait_for_migration(node, target)
        writers.wait_for_more()

    writers.check(api)
    assert "the checksums of" in moved.stdout
    assert api("GET", f"/api/datasources/{source['id']}").json()["secureJsonFields"] == {"password": True}
    assert api("POST", "/api/folders", json={"title": "New"}).json()["id"] > gone["id"]
    assert api("GET", "/api/audit?kind=database").json()["events"][0]["action"] == "move"
    wait_until(lambda: "database-moved" in api("GET", "/api/cluster").text, 30, "the finding")
    with sqlite_of(node) as left, pytest.raises(sqlite3.IntegrityError, match="was migrated to another one"):
        left.execute("UPDATE org SET name = 'too late'")

    node.stop()
    node.start()  # with the old settings
    assert browser.get(node_on(target).url + "/api/user", timeout=30).json()["login"] == "admin"
    assert node.run("admin", "sign-in-code").returncode == 0
    wait_for_migration(node, target)


def test_a_cluster_is_migrated_through_the_api(node_on):
    source, target = fresh_database(OTHER_SERVER), fresh_database()
    first, second = (node_on(source, instance_name=name) for name in "ab")
    with Writers([first, second] * 2, signed_in(first).cookies) as writers:
        writers.wait_for_more()
        assert first.api()("POST", MIGRATION, json={"url": target}).status_code == 202
        assert second.api()("POST", MIGRATION, json={"url": target}).status_code == 409
        for node in (first, second):
            wait_for_migration(node, target)
        writers.wait_for_more()
    writers.check(second.api())
    move = database_of(second)["move"]
    assert (move["state"], move["startedBy"], move["changedRows"] > 0) == ("done", "admin", True)
    assert "was migrated to another one" in run_sql(source, "UPDATE org SET name = 'too late'").stderr


def test_requests_wait_through_the_pause(node_on):
    node, target = node_on(""), fresh_database()
    with concurrent.futures.ThreadPoolExecutor() as pool, migration_stopped_at("move.fenced", node, target) as migrator:
        created = pool.submit(node.api(), "POST", "/api/folders", json={"uid": "waited", "title": "Waited"})
        assert not concurrent.futures.wait([created], 0.2).done
        migrator.thaw()
        assert created.result(60).status_code == 200
    wait_for_migration(node, target)
    assert node.api()("GET", "/api/folders/waited").status_code == 200


def test_a_frozen_node_loses_no_write_and_follows(node_on):
    source, target = fresh_database(OTHER_SERVER), fresh_database()
    first, frozen = (node_on(source, instance_name=name) for name in "ab")
    frozen.freeze()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        try:
            assert first.run("migrate-database", "--to", target).returncode == 0
            wait_for_migration(first, target)
            assert first.api()("POST", "/api/folders", json={"uid": "new", "title": "New"}).status_code == 200
            late = pool.submit(frozen.api(), "POST", "/api/folders", json={"uid": "late", "title": "Late"})
            assert not concurrent.futures.wait([late], 0.2).done
        finally:
            frozen.thaw()
        is_acknowledged = not late.exception(60) and late.result().ok
    wait_for_migration(frozen, target)
    assert frozen.api()("GET", "/api/folders/new").status_code == 200
    assert first.api()("GET", "/api/folders/late").ok == is_acknowledged
    wait_until(lambda: [each["state"] for each in first.api()("GET", "/api/cluster").json()["nodes"]] == ["ready"] * 2, 30, "both ready")


def test_a_cancelled_migration_leaves_no_trace_and_can_be_restarted(node_on):
    node, target = node_on(""), fresh_database()
    with migration_stopped_at("move.copied", node, target) as migrator:
        early = Node(target)
        assert "to this database has not finished" in early.run("serve").stderr
        early.remove()
        assert node.api()("DELETE", MIGRATION).status_code == 200
        migrator.thaw()
        wait_until(lambda: not migrator.is_running, 60, "its end")
        assert (migrator.exit_code, "cancelled" in migrator.text()) == (1, True)
    with sqlite_of(node) as file:
        assert file.execute("SELECT name FROM sqlite_master WHERE type = 'trigger' UNION SELECT row_key FROM move_change").fetchall() == []
    assert database_of(node)["move"]["error"] == "cancelled by admin"

    with migration_stopped_at("move.left", node, target):  # the command is killed at that step
        wait_for_migration(node, target)


def test_the_node_aborts_a_migration_that_dies_while_holding_the_lock(node_on):
    node = node_on("")
    with migration_stopped_at("move.fenced", node, fresh_database()):
        pass
    assert node.api()("POST", "/api/folders", json={"title": "Still here"}).status_code == 200
    with sqlite_of(node) as file:
        file.execute("UPDATE database_move SET updated_at = 0")
        file.commit()
        wait_until(lambda: not file.execute("SELECT 1 FROM sqlite_master WHERE type = 'trigger'").fetchall(), 60, "the triggers gone")
    assert database_of(node)["move"]["state"] == "failed"


def test_data_that_does_not_fit_is_reported_and_the_old_database_stays(node_on):
    node = node_on("")
    with sqlite_of(node) as file:
        file.execute("UPDATE org SET city = ?", ["x" * 300])
        file.commit()
    moved = node.run("migrate-database", "--to", fresh_database())
    assert (moved.returncode, "table org of the new database" in moved.stderr, "too long" in moved.stderr) == (1, True, True)
    assert node.api()("POST", "/api/folders", json={"title": "Still here"}).status_code == 200


def test_rejected_migrations(node_on):
    used = fresh_database()
    node, closed = node_on(""), node_on(used, api=False)
    nobody = f"postgres://ana:a-secret@127.0.0.1:{free_port()}/db"
    for url, status, message in [(used, 412, "already contains data"), ("sqlite3:///tmp/other.db", 400, "expected postgres://"),
                                 ("ftp://x", 400, "an unknown scheme, expected postgres://"), ("", 400, "is empty, expected postgres://"),
                                 (nobody, 400, "127.0.0.1")]:
        response = node.api()("POST", MIGRATION, json={"url": url})
        assert (response.status_code, message in response.text, "a-secret" in response.text) == (status, True, False)
        assert "sqlite3:" not in response.text
    assert "a-secret" not in node.api()("GET", "/api/audit").text + node.text()
    assert node.api()("DELETE", MIGRATION).status_code == 404
    assert closed.api()("POST", MIGRATION, json={"url": nobody}).status_code == 403
    assert "expected --to" in node.run("migrate-database").stderr
    node.settings["security.secret_key"] = "another-key-of-the-tests-0123456789"
    assert "does not match the cluster's key" in node.run("migrate-database", "--to", fresh_database()).stderr
