"""A request that asks for a dry run changes nothing. test_audit_routes.py tries that on every route."""
import pytest

from mockservices.fakeprometheus import fake_prometheus

SOURCE = {"uid": "s", "name": "s", "type": "prometheus", "access": "proxy"}
PATH = "/api/datasources/uid/s"


@pytest.fixture
def api(node):
    call = node.api()
    with fake_prometheus() as url:
        call("POST", "/api/datasources", json=SOURCE | {"url": url, "jsonData": {"allowWrites": True}}).raise_for_status()
        yield call
    call("DELETE", PATH)


@pytest.mark.parametrize("query, body", [
    ("dryRun=All", None), ("dryRun", None), ("dry_run=1", None), ("Dry-Run=server", None), ("dry%52un[]=All", None),
    ("dryRun=false&dryRun=true", None), ("", {"dryRun": True}), ("", {"dry_run": "yes"}), ("dryRun=false", {"dryRun": ["All"]})])
def test_a_route_without_a_dry_run_refuses_it(api, query, body):
    refused = api("DELETE", f"{PATH}?{query}", json=body)

    assert refused.status_code == 400 and "Nothing was changed" in refused.text
    assert api("GET", PATH).ok


@pytest.mark.parametrize("query, body", [("dryRun=false", None), ("dryRun=0", None), ("", {"dryRun": False}), ("", {"dryRun": []}),
                                         ("", {"nested": {"dryRun": True}})])
def test_a_request_that_asks_for_no_dry_run_is_applied(api, query, body):
    assert api("DELETE", f"{PATH}?{query}", json=body).ok
    assert api("GET", PATH).status_code == 404


def test_a_dry_run_in_the_other_place_is_refused(api):
    playlist = {"metadata": {"name": "p"}, "spec": {"title": "P", "interval": "5m", "items": []}, "dryRun": True}
    for path, body in (("/api/alerting/import?dryRun=true", {"files": []}),
                       ("/apis/playlist.grafana.app/v1/namespaces/default/playlists", playlist)):
        refused = api("POST", path, json=body)
        assert refused.status_code == 400 and "Nothing was changed" in refused.text, path


def test_the_proxy_passes_it_on(api):
    assert api("POST", "/api/datasources/proxy/uid/s/api/v1/admin/tsdb/snapshot?dryRun=true").json()["status"] == "success"
