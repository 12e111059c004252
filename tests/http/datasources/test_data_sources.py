"""Dashboards that refer to missing data sources, and what is reported about existing ones."""
import base64
import json

import pytest

from mockservices.fakeprometheus import fake_prometheus
from ports import wait_until

PANEL = {"id": 1, "type": "stat", "datasource": "Metrics", "targets": [{"refId": "A", "expr": "up", "instant": True}]}
CHOICES = "/api/dashboards/uid/d/datasources"


@pytest.fixture
def api(node):
    call = node.api()
    call("POST", "/api/dashboards/db", json={"dashboard": {"uid": "d", "title": "D", "panels": [PANEL]}}).raise_for_status()
    yield call
    call("DELETE", "/api/dashboards/uid/d").raise_for_status()
    for source in call("GET", "/api/datasources").json():
        call("DELETE", f"/api/datasources/{source['id']}")


def add(api, uid, url="http://127.0.0.1:9", **more):
    source = {"uid": uid, "name": uid, "type": "prometheus", "access": "proxy", "url": url, **more}
    api("POST", "/api/datasources", json=source).raise_for_status()
    return source


def view(api):
    lines = {line["kind"]: line for line in map(json.loads, api("POST", "/api/dashboards/uid/d/view", json={}).text.splitlines())}
    return lines["dashboard"].get("missingSources"), lines["panel"]["view"]


def test_the_substitute_is_the_only_source_of_the_type_or_the_chosen_one(api):
    with fake_prometheus(value=111) as first, fake_prometheus(value=222) as second:
        add(api, "a", first)
        (missing,), panel = view(api)
        assert (missing["name"], missing["uid"], missing["isChosen"]) == ("Metrics", "a", False) and '"111"' in json.dumps(panel)

        add(api, "b", second)
        (missing,), panel = view(api)
        assert (missing["uid"], len(missing["candidates"]), panel["state"]) == ("", 2, "error")

        for uid in "ab":
            api("PUT", CHOICES, json={"choices": [{"name": "Metrics", "type": "prometheus", "uid": uid}]}).raise_for_status()
        (missing,), panel = view(api)
        assert missing["isChosen"] and '"222"' in json.dumps(panel)
        for schema in "v1", "v2":
            draft = api("GET", f"/api/dashboards/uid/d?apiVersion={schema}").json()["dashboard"]
            assert '"222"' in api("POST", "/api/panels/preview", json={"dashboard": draft}).text, schema
    assert api("GET", "/api/dashboards/uid/d").json()["dashboard"]["panels"] == [PANEL]


def test_a_choice_needs_the_edit_permission_and_a_matching_source(node, api):
    add(api, "logs", type="loki")
    wrong = api("PUT", CHOICES, json={"choices": [{"name": "Metrics", "type": "prometheus", "uid": "logs"}]})
    assert wrong.status_code == 400 and "logs" in wrong.text
    api("POST", "/api/admin/users", json={"login": "viewer", "password": "viewer"})
    assert node.api("viewer", "viewer")("PUT", CHOICES, json={"choices": []}).status_code == 403


@pytest.mark.parametrize("query, kind", [
    ({"expr": 'rate(http_total{path="|= x"}[5m])'}, "prometheus"),
    ({"expr": '{__name__=~"a.*"}'}, "prometheus"),
    ({"expr": 'up{job="${job}"} != 0'}, "prometheus"),
    ({"expr": '{app="$app"}'}, "loki"),
    ({"expr": 'sum(rate({app="a"} |~ "b" [1m]))'}, "loki"),
    ({"query": "SELECT mean(x) FROM m WHERE $timeFilter"}, "influxdb"),
    ({"query": 'from(bucket: "b") |> range(start: -1h)'}, "influxdb"),
    ({"target": "servers.*.load"}, "graphite"),
    ({"rawSql": "SELECT 1"}, ""),
])
def test_the_type_is_inferred_from_the_query_language_before_an_import(node, query, kind):
    response = node.api()("POST", "/api/dashboards/missing-datasources", json={"dashboard": {"panels": [PANEL | {"targets": [query]}]}})
    assert [(one["name"], one["type"], one["panels"]) for one in response.json()["missing"]] == [("Metrics", kind, 1)]


def test_the_default_source_is_the_substitute_among_several(api):
    add(api, "a")
    add(api, "b", isDefault=True)
    assert view(api)[0][0]["uid"] == "b"


@pytest.mark.parametrize("is_partial", [True, False])
def test_a_partial_response_of_victoriametrics_is_reported_on_the_panel(api, is_partial):
    with fake_prometheus(isPartial=is_partial) as url:
        add(api, f"partial-{is_partial}", url, name="Metrics")
        missing, panel = view(api)
    assert missing is None and panel["state"] == "done"
    assert ("Partial response" in json.dumps(panel.get("notices"))) == is_partial


def test_the_log_names_who_sent_stored_secrets_to_another_host(node, api):
    source = add(api, "moved", secureJsonData={"basicAuthPassword": "not-for-logs"})
    changed = api("PUT", "/api/datasources/uid/moved", json=source | {"url": "http://u:not-for-logs@127.0.0.2:9", "secureJsonData": {}})
    assert changed.json()["datasource"]["secureJsonFields"] == {"basicAuthPassword": True}
    line = next(line for line in node.text().splitlines() if "data source URL changed" in line)
    assert all(word in line for word in ('"admin"', '"moved"', "127.0.0.1:9", "127.0.0.2:9", "basicAuthPassword"))
    assert "not-for-logs" not in node.process.text()


def rename(api, uid, name):
    api("PUT", f"/api/datasources/uid/{uid}", json=api("GET", f"/api/datasources/uid/{uid}").json() | {"name": name}).raise_for_status()


def save(api, reference, uid="d", **variable):
    variables = [{"type": "datasource", "name": "source", "query": "prometheus", **variable}] if variable else []
    dashboard = {"uid": uid, "title": uid, "panels": [PANEL | {"datasource": reference}], "templating": {"list": variables}}
    api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).raise_for_status()


@pytest.mark.parametrize("reference, variable", [
    ("Demo", {}), ("$source", {"regex": "/^Demo/"}), ("$source", {"current": {"value": "Demo"}}),
    ("$source", {"regex": "/^De/", "current": {"value": "demo"}})])
def test_references_follow_a_renamed_source(api, reference, variable):
    with fake_prometheus(value=111) as default, fake_prometheus(value=222) as demo:
        add(api, "default-one", default, name="Default", isDefault=True)
        add(api, "demo", demo, name="Demo")
        save(api, reference, **variable)
        for name in "Second", "Third":
            assert api("GET", "/api/datasources/uid/demo/usage", params={"newName": name}).json()["dashboards"] == []
            rename(api, "demo", name)
            missing, panel = view(api)
            assert missing is None and '"222"' in json.dumps(panel)
    assert api("GET", "/api/datasources/uid/demo/usage").json()["dashboards"] == [{"uid": "d", "title": "d"}]


def test_a_name_belongs_to_the_source_that_had_it_last(api):
    with fake_prometheus(value=111) as old, fake_prometheus(value=222) as new:
        add(api, "old", old, name="Shared")
        add(api, "new", new)
        save(api, "Shared")
        rename(api, "old", "Retired")
        assert api("GET", "/api/content/export").json()["dashboards"][0]["dashboard"]["panels"][0]["datasource"] == "Retired"
        assert len(api("GET", "/api/datasources/uid/new/usage", params={"newName": "Shared"}).json()["dashboards"]) == 1
        rename(api, "new", "Shared")
        assert '"222"' in json.dumps(view(api)[1])
        api("DELETE", "/api/datasources/uid/new")
        assert view(api)[1]["state"] == "error"


def test_usage_counts_patterns_and_the_trash(api):
    add(api, "a-default", isDefault=True)
    for uid in "shop-eu", "shop-us":
        add(api, uid)
    for uid in "d", "binned":
        save(api, "$source", uid, regex="/^shop/")
    api("DELETE", "/api/dashboards/uid/binned").raise_for_status()

    for params in {}, {"newName": "retired"}:
        usage = api("GET", "/api/datasources/uid/shop-us/usage", params=params).json()
        assert usage["dashboards"] == [{"uid": "d", "title": "d"}]
        assert "binned" in next(each["titles"] for each in usage["uses"] if each["kind"] == "trash")


@pytest.mark.parametrize("misplaced", [{"basicAuthPassword": "new-word"}, {"password": "new-word"},
                                       {"secureJsonFields": {"httpHeaderValue1": "new-word"}}])
def test_a_secret_outside_secure_json_data_is_refused(api, misplaced):
    add(api, "s", secureJsonData={"basicAuthPassword": "word"})
    stored = api("GET", "/api/datasources/uid/s").json()

    refused = api("PUT", "/api/datasources/uid/s", json=stored | misplaced)

    assert refused.status_code == 400 and "secureJsonData" in refused.text and "new-word" not in refused.text
    assert api("PUT", "/api/datasources/uid/s", json=stored | {"password": "", "basicAuthPassword": ""}).ok


def test_unsaved_settings_are_tested_without_stored_secrets_at_a_new_address(api):
    at_own, at_other = [], []
    with fake_prometheus(received=at_own) as own, fake_prometheus(received=at_other) as other:
        source = add(api, "s", own, basicAuth=True, basicAuthUser="u", secureJsonData={"basicAuthPassword": "stored"})
        stored = api("GET", "/api/datasources/uid/s").json()

        def test(**changes):
            return api("POST", "/api/datasources/uid/s/test", json=source | {"secureJsonData": {}} | changes).json()["status"]

        def passwords(received):
            return {base64.b64decode(each["Authorization"].split()[1]).decode()[2:] for each in received}

        assert (test(), test(secureJsonData={"basicAuthPassword": "typed"}), test(url="http://127.0.0.1:9")) == ("OK", "OK", "ERROR")
        assert passwords(at_own) == {"stored", "typed"}
        test(url=other), test(url=other, secureJsonData={"basicAuthPassword": "[REDACTED]"}), test(jsonData={"replicas": [other]})
        assert passwords(at_other) == {""}
    assert api("GET", "/api/datasources/uid/s").json() == stored


def test_references_follow_a_source_that_a_file_renames(make_node):
    node = make_node().start()
    api, file = node.api(), node.folder / "provisioning/datasources/a.yaml"
    file.parent.mkdir(parents=True, exist_ok=True)
    save(api, "Before")
    with fake_prometheus(value=222) as url:
        for name in "Before", "After":
            file.write_text(json.dumps({"apiVersion": 1, "datasources": [{"uid": "p", "name": name, "type": "prometheus", "url": url}]}))
            wait_until(lambda: api("POST", "/api/admin/provisioning/datasources/reload").ok, 30, "the file is applied")
        assert [each["name"] for each in api("GET", "/api/datasources").json()] == ["After"]
        assert '"222"' in json.dumps(view(api)[1])
