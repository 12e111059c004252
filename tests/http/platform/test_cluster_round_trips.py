"""Counts database round trips, and checks that saves which take their lock last still exclude each other."""
import concurrent.futures
import itertools
import statistics

import pytest
from cluster import Cluster
from ports import wait_until
from proxies.faultproxy import FaultProxy

NUMBERS = itertools.count()


@pytest.fixture(scope="module")
def proxy(database_server):
    with FaultProxy(database_server.port) as one:
        yield one


@pytest.fixture(scope="module")
def cluster(database_server, proxy):
    """Without a local copy, whose connection is the busiest while it is being filled. The same holds for the schema's backfill."""
    with Cluster(database_server, 1, None, {"server.worker_threads": "4", "database.outage_mode": "false"}, proxy.port) as one:
        admin = one.person()
        admin.request("POST", "/api/folders", json={"uid": "f", "title": "F"})
        editor = admin.request("POST", "/api/admin/users", json={"login": "editor", "password": "of the editor"}).body["id"]
        admin.request("PATCH", f"/api/org/users/{editor}", json={"role": "Editor"})
        wait_until(lambda: not one.sql("SELECT 1 FROM cluster_job WHERE name LIKE 'schema-backfill-%'"), 30, "the backfill ends", 0.2)
        yield one


def save(person, uid, folder="f", overwrite=False, **members):
    body = {"dashboard": {"uid": uid, "title": uid, **members}, "folderUid": folder, "overwrite": overwrite}
    return person.request("POST", "/api/dashboards/db", json=body).status


def round_trips(proxy, request):
    """The median of 21 requests, because statements are prepared on first use. A request counts only if one connection was used
    meanwhile: the node's background threads also query the database."""
    counts = []
    for _ in range(1000):
        before = list(proxy.exchanges)
        assert request() == 200
        used = [now - then for now, then in itertools.zip_longest(proxy.exchanges, before, fillvalue=0) if now != then]
        if len(used) == 1:
            counts += used
        if len(counts) == 21:
            return statistics.median(counts)
    pytest.fail(f"only {len(counts)} of 1000 requests used a single connection")


def concurrently(proxy, *calls):
    proxy.latency = 0.005  # so that all saves read before any of them writes
    with concurrent.futures.ThreadPoolExecutor(len(calls)) as pool:
        statuses = list(pool.map(lambda request: request(), calls))
    proxy.restore()
    return statuses


@pytest.mark.parametrize("who, for_permissions", [((), 0), (("editor", "of the editor"), 1)])
def test_a_read_takes_one_round_trip_and_a_save_at_most_six(cluster, proxy, who, for_permissions):
    person = cluster.person(*who)
    assert round_trips(proxy, lambda: save(person, f"new-{next(NUMBERS)}")) == 5 + for_permissions
    assert round_trips(proxy, lambda: save(person, "kept", overwrite=True)) == 4 + for_permissions
    assert round_trips(proxy, lambda: person.request("GET", "/api/dashboards/uid/kept").status) == 1


def test_a_revoked_permission_applies_to_the_next_read(cluster):
    admin, editor = cluster.person(), cluster.person("editor", "of the editor")
    save(admin, "secret", "")
    assert [editor.request("GET", "/api/dashboards/uid/secret").status for _ in range(2)] == [200, 200]
    admin.request("POST", "/api/dashboards/uid/secret/permissions", json={"items": []})
    assert editor.request("GET", "/api/dashboards/uid/secret").status == 403


def test_one_of_several_concurrent_saves_gets_the_version_the_uid_or_the_title(cluster, proxy):
    person = cluster.person()
    for request in (lambda: save(person, "raced"), lambda: save(person, "raced", version=1),
                    lambda: save(person, f"new-{next(NUMBERS)}", title="Wanted")):
        assert sorted(concurrently(proxy, request, request, request)) == [200, 412, 412]


def test_nothing_is_saved_into_a_folder_that_is_deleted_concurrently(cluster, proxy):
    person = cluster.person()
    for _ in range(3):
        person.request("POST", "/api/folders", json={"uid": "going", "title": "Going"})
        concurrently(proxy, lambda: person.request("DELETE", "/api/folders/going"), lambda: save(person, "orphan", "going"))
        assert person.request("GET", "/api/dashboards/uid/orphan").status == 404
