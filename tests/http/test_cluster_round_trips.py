"""A network lies between node and database: how often it is crossed, and that saves which lock last still exclude each other."""
import concurrent.futures
import itertools
import statistics

import pytest
from cluster import Cluster
from faultproxy import FaultProxy

NUMBERS = itertools.count()


@pytest.fixture(scope="module")
def proxy(database_server):
    with FaultProxy(database_server.port) as one:
        yield one


@pytest.fixture(scope="module")
def cluster(database_server, proxy):
    with Cluster(database_server, 1, None, {"server.worker_threads": "4"}, proxy.port) as one:
        admin = one.person()
        admin.request("POST", "/api/folders", json={"uid": "f", "title": "F"})
        editor = admin.request("POST", "/api/admin/users", json={"login": "editor", "password": "of the editor"}).body["id"]
        admin.request("PATCH", f"/api/org/users/{editor}", json={"role": "Editor"})
        yield one


def save(person, uid, folder="f", overwrite=False, **members):
    body = {"dashboard": {"uid": uid, "title": uid, **members}, "folderUid": folder, "overwrite": overwrite}
    return person.request("POST", "/api/dashboards/db", json=body).status


def exchanges(proxy, ask):
    """On the busiest connection, and the median: the node's own threads ask too, and statements are prepared at their first use."""
    counts = []
    for _ in range(21):
        before = list(proxy.exchanges)
        assert ask() == 200
        counts.append(max(now - then for now, then in zip(proxy.exchanges, before, strict=False)))
    return statistics.median(counts)


def at_once(proxy, *asks):
    proxy.latency = 0.005  # so that all have read before one has written
    with concurrent.futures.ThreadPoolExecutor(len(asks)) as pool:
        statuses = list(pool.map(lambda ask: ask(), asks))
    proxy.restore()
    return statuses


@pytest.mark.parametrize("who, for_rights", [((), 0), (("editor", "of the editor"), 1)])
def test_a_read_takes_one_exchange_and_a_save_at_most_six(cluster, proxy, who, for_rights):
    person = cluster.person(*who)
    assert exchanges(proxy, lambda: save(person, f"new-{next(NUMBERS)}")) == 5 + for_rights
    assert exchanges(proxy, lambda: save(person, "kept", overwrite=True)) == 4 + for_rights
    assert exchanges(proxy, lambda: person.request("GET", "/api/dashboards/uid/kept").status) == 1


def test_a_right_that_is_taken_away_counts_at_the_next_read(cluster):
    admin, editor = cluster.person(), cluster.person("editor", "of the editor")
    save(admin, "secret", "")
    assert [editor.request("GET", "/api/dashboards/uid/secret").status for _ in range(2)] == [200, 200]
    admin.request("POST", "/api/dashboards/uid/secret/permissions", json={"items": []})
    assert editor.request("GET", "/api/dashboards/uid/secret").status == 403


def test_of_saves_at_once_one_gets_the_version_the_uid_or_the_title(cluster, proxy):
    person = cluster.person()
    for ask in (lambda: save(person, "raced"), lambda: save(person, "raced", version=1),
                lambda: save(person, f"new-{next(NUMBERS)}", title="Wanted")):
        assert sorted(at_once(proxy, ask, ask, ask)) == [200, 412, 412]


def test_nothing_is_saved_into_a_folder_that_goes_meanwhile(cluster, proxy):
    person = cluster.person()
    for _ in range(3):
        person.request("POST", "/api/folders", json={"uid": "going", "title": "Going"})
        at_once(proxy, lambda: person.request("DELETE", "/api/folders/going"), lambda: save(person, "orphan", "going"))
        assert person.request("GET", "/api/dashboards/uid/orphan").status == 404
