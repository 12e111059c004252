"""`backup` and `restore`. extended/try_backup.py covers load, size and every pair of databases."""
import base64
import contextlib
import pathlib
import sqlite3
import subprocess
from collections.abc import Callable, Iterator

import pytest

from databases import postgres_program
from node import ROOT, Node
from ports import wait_until
from processes import Process
from receiver import Receiver

pytestmark = pytest.mark.starts_empty

MakeNode = Callable[..., Node]
on_sqlite = pytest.mark.only_on("sqlite")


def succeeds(node: Node, *words: object) -> str:
    done = node.run(*map(str, words))
    assert done.returncode == 0, done.stderr
    return done.stdout


def refusal(node: Node, *words: object) -> str:
    done = node.run(*map(str, words))
    assert done.returncode == 1, done.stdout
    return done.stderr


def save(node: Node, uid: str) -> int:
    return node.api()("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": f"{uid} 📈"}}).json()["id"]


@pytest.fixture(scope="module")
def upstream(node: Node) -> Iterator[Receiver]:
    with Receiver(node.folder / "upstream") as receiver:
        yield receiver


@pytest.fixture(scope="module")
def backup(node: Node, upstream: Receiver) -> pathlib.Path:
    api = node.api()
    assert api("POST", "/api/datasources", json={
        "name": "guarded", "uid": "guarded", "type": "prometheus", "access": "proxy", "url": f"http://127.0.0.1:{upstream.port}",
        "basicAuth": True, "basicAuthUser": "reader", "secureJsonData": {"basicAuthPassword": "hidden"}}).ok
    save(node, "kept")
    assert api("POST", "/api/teams", json={"name": "deleted"}).json()["teamId"] == 1 and api("DELETE", "/api/teams/1").ok
    succeeds(node, "backup", node.folder / "backup")
    save(node, "later")
    return node.folder / "backup"


def test_an_interrupted_restore_is_not_served_and_can_be_repeated(backup: pathlib.Path, upstream: Receiver, make_node: MakeNode) -> None:
    target = make_node()
    for point in ("migration.statement:exit@5", "move.copied:exit"):
        assert target.run("restore", str(backup), environment={"MD_FAILPOINT": point}).returncode != 0
        assert "run restore again" in refusal(target, "serve")
    assert "run restore again" in refusal(target, "backup", target.folder / "partial")

    assert "tables match" in succeeds(target, "restore", backup)

    api = target.start().api()
    assert [hit["title"] for hit in api("GET", "/api/search?query=📈").json()] == ["kept 📈"]
    assert api("POST", "/api/teams", json={"name": "new"}).json()["teamId"] == 2, "ids are not reused"
    assert api("POST", "/api/datasources/proxy/uid/guarded/api/v1/query", data="query=up").ok
    assert upstream.requests()[-1]["headers"]["Authorization"] == "Basic " + base64.b64encode(b"reader:hidden").decode()
    assert api("GET", "/api/cluster").json()["health"] == "ok"


@on_sqlite
def test_old_backups_are_deleted_only_after_a_new_one_is_verified(node: Node, tmp_path: pathlib.Path) -> None:
    old = [tmp_path / f"metrics-dashboard-2020010{day}T000000Z.backup" for day in (1, 2, 3)]
    for file in (*old, tmp_path / "by-hand.backup"):
        file.write_text("old")
    assert node.run("backup", "--keep", "2", str(tmp_path), environment={"MD_DATABASE_URL": "sqlite3:///missing/db"}).returncode == 1
    assert len(list(tmp_path.iterdir())) == 4
    assert "verified" in succeeds(node, "backup", "--keep", 2, tmp_path)
    *kept, newest = sorted(tmp_path.iterdir())
    assert kept == [tmp_path / "by-hand.backup", old[-1]] and newest.stat().st_size > 1000


def test_a_database_in_use_is_refused(node: Node, backup: pathlib.Path) -> None:
    assert "not empty" in refusal(node, "restore", backup)
    assert node.api()("GET", "/api/dashboards/uid/later").ok


@on_sqlite
def test_a_backup_is_private_and_replaces_only_a_backup(node: Node, backup: pathlib.Path, tmp_path: pathlib.Path) -> None:
    file = tmp_path / "file"
    file.write_text("notes")
    assert "is not a backup" in refusal(node, "backup", file) and file.read_text() == "notes"

    file.write_bytes(backup.read_bytes())
    assert subprocess.run(["prlimit", "--fsize=2000", "--core=0", *node.command("backup", file)], capture_output=True,
                          timeout=60).returncode
    assert file.read_bytes() == backup.read_bytes(), "a failed backup leaves the previous one"

    succeeds(node, "backup", file)
    assert file.stat().st_mode & 0o777 == backup.stat().st_mode & 0o777 == 0o600


@on_sqlite
def test_a_bad_file_or_key_is_refused_before_any_write(backup: pathlib.Path, make_node: MakeNode, tmp_path: pathlib.Path) -> None:
    target, good, file = make_node(), backup.read_bytes(), tmp_path / "bad"
    middle, empty_block = len(good) // 2, 40
    for content, message in [(b"", "is not a backup"), (good[:middle], "truncated"), (good[:-empty_block], "truncated"),
                             (good + b"\n", "damaged"), (good[:middle] + bytes([good[middle] ^ 1]) + good[middle + 1:], "damaged"),
                             (good.replace(b"format 1", b"format 2"), "newer release")]:
        file.write_bytes(content)
        assert message in refusal(target, "restore", file)
    for key, message in [("", "secret_key is not set"), ("another-key-0123456789", "secret_key does not match")]:
        target.settings["security.secret_key"] = key
        assert message in refusal(target, "restore", backup)
    assert not (target.folder / "data").exists()


@pytest.mark.only_on("postgres")
def test_a_large_table_is_restored_with_its_indexes_and_any_text(make_node: MakeNode, tmp_path: pathlib.Path) -> None:
    def sql(node: Node, statement: str) -> str:
        return subprocess.check_output([postgres_program("psql"), "-XAtc", statement, node.settings["database.url"]], text=True)

    source, target = make_node(), make_node()
    succeeds(source, "migrate")
    sql(source, r"""INSERT INTO annotation (org_id, dashboard_id, panel_id, user_id, begins_at, ends_at, body, tags, data,
                                            created_at, updated_at)
                    SELECT 1, 0, 0, 1, n, n, (ARRAY['NULL', '', ' a, {b} ', '"\', E'📈\n'])[n % 5 + 1], '[]', '{}', 1, 1
                    FROM generate_series(1, 1500) n""")
    succeeds(source, "backup", tmp_path / "backup")

    succeeds(target, "restore", tmp_path / "backup")

    for statement in ("SELECT * FROM annotation ORDER BY id", "SELECT indexdef FROM pg_indexes WHERE schemaname = 'public' ORDER BY 1"):
        assert sql(target, statement) == sql(source, statement)


@on_sqlite
def test_a_terminated_restore_does_not_report_success(backup: pathlib.Path, make_node: MakeNode) -> None:
    target = make_node()
    process = Process(target.command("restore", backup), target.folder / "log",
                      environment={"MD_FAILPOINT": "move.copied:delay=60000"}).start()
    wait_until(lambda: "copying" in process.text(), 30, "the restore reports progress")
    assert process.stop() == 143


@on_sqlite
def test_a_backup_of_an_earlier_schema_is_restored_and_then_upgraded(make_node: MakeNode, tmp_path: pathlib.Path) -> None:
    with contextlib.closing(sqlite3.connect(tmp_path / "old.db")) as database:
        database.executescript((ROOT / "tests/releases/2/sqlite.sql").read_text())
    succeeds(make_node(**{"database.path": tmp_path / "old.db"}), "backup", tmp_path / "backup")
    target = make_node()
    succeeds(target, "migrate")  # an unused schema counts as empty

    succeeds(target, "restore", tmp_path / "backup")

    assert "3_001_compatibility" in succeeds(target, "migrate", "--dry-run")
    assert "migrate --accept-changes" in refusal(target, "migrate")
    succeeds(target, "migrate", "--accept-changes")
    assert target.start().api()("GET", "/api/search").json()


@on_sqlite
def test_a_backup_of_a_later_release_is_refused(make_node: MakeNode, tmp_path: pathlib.Path) -> None:
    later = make_node()
    later.binary += "-next"
    succeeds(later, "migrate")
    succeeds(later, "backup", tmp_path / "backup")
    assert "newer schema" in refusal(make_node(), "restore", tmp_path / "backup")


def test_a_backup_passes_through_pipes(node: Node, backup: pathlib.Path, make_node: MakeNode) -> None:
    content = subprocess.run(node.command("backup", "-"), capture_output=True, check=True, timeout=60).stdout
    target = make_node()
    cut = subprocess.run(target.command("restore", "-"), input=content[:-10], capture_output=True, timeout=60)
    assert cut.returncode == 1 and b"damaged or truncated" in cut.stderr
    subprocess.run(target.command("restore", "-"), input=content, capture_output=True, check=True, timeout=120)
    assert target.start().api()("GET", "/api/dashboards/uid/later").ok
    assert not [*node.folder.glob("data/piped-*"), *target.folder.glob("data/piped-*")]
