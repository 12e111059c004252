"""Grafana's database is behind PgBouncer in transaction mode, where a session's state stays for the next client."""
import concurrent.futures
import threading
import urllib.parse

import pytest

from conftest import fresh_database, run_sql
from sampledata.grafanadatabase import LONG_AGO, GrafanaDatabase
from proxies.pooler import pgbouncer

pytestmark = pytest.mark.only_on("postgres")
SESSION = ("SELECT name, setting FROM pg_settings WHERE source = 'session' AND name <> 'application_name'"
           " UNION ALL SELECT name, statement FROM pg_prepared_statements")


@pytest.fixture
def grafana_url():
    grafana = GrafanaDatabase(fresh_database(), True)
    grafana.add("org", name="ACME", created=LONG_AGO)
    grafana.user("admin", {1: "Admin"}, "their password", is_admin=True)
    for number in range(60):
        grafana.add("dashboard", org_id=1, uid=f"d{number}", title=f"D{number}", folder_id=0, is_folder=False, data={})
    url = urllib.parse.urlsplit(grafana.commit().place)
    with pgbouncer(url.port, url.username) as port:
        yield url._replace(netloc=f"{url.username}@127.0.0.1:{port}").geturl()


def write_as_grafana(url):
    done = run_sql(url, "UPDATE org SET name = name")
    assert done.returncode == 0, done.stderr


@pytest.mark.parametrize("options", [[], ["--apply"]], ids=["preview", "apply"])
def test_an_import_leaves_nothing_on_the_shared_connection(make_node, grafana_url, options):
    def session():
        return run_sql(grafana_url, "SELECT pg_backend_pid()").stdout, run_sql(grafana_url, SESSION).stdout

    before = session()
    make_node().run("import-database", "--from", grafana_url, *options).check_returncode()
    assert session() == before
    write_as_grafana(grafana_url)


def test_an_import_works_while_grafana_uses_the_pool(make_node, grafana_url):
    is_over = threading.Event()

    def keep_writing():
        while not is_over.is_set():
            write_as_grafana(grafana_url)

    node = make_node()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        writers = [pool.submit(keep_writing) for _ in range(2)]
        done = node.run("import-database", "--from", grafana_url, "--apply")
        is_over.set()
    assert done.returncode == 0, done.stderr
    assert [each.exception() for each in writers] == [None, None]
    assert len(node.start().api()("GET", "/api/search").json()) == 60
