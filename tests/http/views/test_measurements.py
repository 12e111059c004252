"""Panels show what is pushed to Live, by the query type `measurements`."""
import json
import time

import pytest
from node import PASSWORD
from sourceclient import lines_of

pytestmark = pytest.mark.only_on("sqlite")
BUILT_IN = {"type": "datasource", "uid": "grafana"}


def target(stream, **more):
    return {"refId": "A", "datasource": BUILT_IN, "queryType": "measurements", "channel": f"stream/{stream}", **more}


def push(api, stream, *lines, **params):
    """Each line ends with its age in seconds. Returns the present time in ms."""
    now = int(time.time())
    body = "\n".join(f"{text} {now - int(age)}000000000" for text, age in (line.rsplit(" ", 1) for line in lines))
    api("POST", f"/api/live/push/{stream}", data=body.encode(), params=params).raise_for_status()
    return now * 1000


def query(api, stream, **more):
    return api("POST", "/api/ds/query", json={"from": "now-5m", "to": "now", "queries": [target(stream, **more)]}).json()["results"]["A"]


def series(api, stream, **more):
    [frame] = query(api, stream, **more)["frames"]
    names = [" ".join([field["name"], *field.get("labels", {}).values()]) for field in frame["schema"].get("fields", [])]
    return dict(zip(names, frame["data"]["values"], strict=True))


def save(api, uid, *targets, variables=()):
    panels = [{"id": 1, "type": "stat", "datasource": BUILT_IN, "targets": targets}]
    dashboard = {"uid": uid, "title": uid, "panels": panels, "templating": {"list": variables}}
    api("POST", "/api/dashboards/db", json={"dashboard": dashboard}).raise_for_status()
    return f"/api/dashboards/uid/{uid}"


@pytest.mark.parametrize("form", ["labels_column", "wide"])
def test_each_field_and_set_of_tags_is_a_series_in_the_order_of_time(node, form):
    api = node.api()
    now = push(api, form, "boiler,line=1 heat=70 10", "boiler,line=2 heat=50 10", "boiler,line=1 heat=72,bar=2 5",
               "boiler,line=1 heat=69 20", "boiler,line=1 heat=1 600", gf_live_frame_format=form)
    assert series(api, f"{form}/boiler") == {"time": [now - 20_000, now - 10_000, now - 5_000], "bar 1": [None, None, 2],
                                            "heat 1": [69, 70, 72], "heat 2": [None, 50, None]}
    assert series(api, f"{form}/boiler", buffer=1_000, filter={"fields": ["heat"]}) == {"time": [now - 5_000], "heat 1": [72]}


@pytest.mark.parametrize("form", ["labels_column", "wide"])
def test_a_measurement_and_a_field_can_have_any_name(node, form):
    api = node.api()
    now = push(api, form, r"café\ 1,host=a time=5.2 10", "job:up value=1 10", gf_live_frame_format=form)
    assert series(api, f"{form}/caf=C3=A9=201") == {"time": [now - 10_000], "time a": [5.2]}
    assert series(api, f"{form}/job=3Aup")["value"] == [1]


def test_a_view_is_never_older_than_the_last_push_and_names_its_stream(node):
    api = node.api()
    path = save(api, "fresh", target("$plant/steam"), variables=[{"name": "plant", "type": "constant", "query": "mill"}])
    assert "The stream is silent" in api("POST", f"{path}/view", json={}).text
    for value in 11, 22:
        api("POST", "/api/live/push/mill", data=f"steam bar={value}")
        view = lines_of(api("POST", f"{path}/view", json={}))["panel"]["view"]
        assert (view["streams"], view.get("notices"), f'"{value}"' in json.dumps(view["stats"])) == (["stream/mill/steam"], None, True)


def test_the_buffer_is_bounded_and_says_so(node):
    api = node.api()
    for number in range(8):
        api("POST", "/api/live/push/loud", data=f'log number={number},text="{"x" * 900_000}"').raise_for_status()
    assert series(api, "loud/log", filter={"fields": ["number"]})["number"] == [4, 5, 6, 7]
    assert "The buffer is full" in json.dumps(query(api, "loud/log", filter={"fields": ["number"]}))


def test_only_members_of_the_organisation_see_a_stream(node):
    api = node.api()
    api("POST", "/api/live/push/secret", data="vault gold=987654")
    path = save(api, "vault", target("secret/vault"))
    api("POST", "/api/admin/users", json={"login": "member", "password": PASSWORD})
    assert "987654" in node.api("member")("POST", f"{path}/view", json={}).text
    token = api("POST", f"{path}/public-dashboards", json={"isEnabled": True}).json()["accessToken"]
    for route in "view", "panels/1/query":
        text = api("POST", f"/api/public/dashboards/{token}/{route}", json={}).text
        assert "error" in text and "987654" not in text and "secret/vault" not in text
    other = api("POST", "/api/orgs", json={"name": "other"}).json()["orgId"]
    body = {"from": "now-5m", "to": "now", "queries": [target("secret/vault")]}
    assert "silent" in api("POST", "/api/ds/query", json=body, headers={"X-Grafana-Org-Id": str(other)}).text


def test_a_channel_that_is_no_stream_is_refused(node):
    assert "stream/plant/boiler" in query(node.api(), "", channel="grafana/broadcast/news")["error"]


def notices(api, stream):
    return " ".join(notice["text"] for notice in query(api, stream)["frames"][0]["schema"].get("meta", {}).get("notices", []))


@pytest.mark.parametrize("ages, words", [((1, -5), ""), ((1, -3600), "in the future"), ((3600,), "before this time range"),
                                         ((1, 7200), "before this time range")])
def test_a_clock_that_is_far_off_is_named(node, ages, words):
    api, stream = node.api(), f"clock{ages[-1]}"
    for age in ages:
        push(api, stream, f"hall heat=1 {age}")
    said = notices(api, f"{stream}/hall")
    assert words in said and bool(said) == bool(words)


def test_a_batch_that_begins_before_the_range_has_no_warning(node):
    api = node.api()
    push(api, "batch", *(f"hall heat=1 {age}" for age in (600, 400, 200, 0)))
    assert notices(api, "batch/hall") == ""


@pytest.mark.parametrize("since, until, values", [(560, 425, [2, 3]), (200, 100, [])])
def test_a_past_range_has_only_its_own_measurements(node, since, until, values):
    api, stream = node.api(), f"past{since}"
    now = push(api, stream, *(f"hall heat={number} {age}" for number, age in enumerate((600, 540, 480, 420, 370), 1)))
    body = {"from": str(now - since * 1000), "to": str(now - until * 1000), "queries": [target(f"{stream}/hall")]}
    [frame] = api("POST", "/api/ds/query", json=body).json()["results"]["A"]["frames"]
    assert [value for column in frame["data"]["values"][1:] for value in column] == values


def test_a_message_that_is_no_frame_is_left_out_and_named(node):
    api = node.api()
    push(api, "mixed", r"hall,site=Paris\,\ Nord heat=1 2")
    api("POST", "/api/live/publish", json={"channel": "stream/mixed/hall", "data": {"hello": 1}}).raise_for_status()
    push(api, "mixed", r"hall,site=Paris\,\ Nord heat=2 1")
    assert series(api, "mixed/hall")["heat Paris, Nord"] == [1, 2] and "not data frames" in notices(api, "mixed/hall")


def test_senders_that_take_turns_are_drawn_as_lines(node):
    api = node.api()
    push(api, "turns", *(f"hall,host={age % 2} heat={age} {age}" for age in range(1, 7)))
    dashboard = {"title": "t", "panels": [{"id": 1, "type": "timeseries", "datasource": BUILT_IN, "targets": [target("turns/hall")]}]}
    view = lines_of(api("POST", "/api/panels/preview", json={"from": "now-5m", "to": "now", "dashboard": dashboard}))["panel"]["view"]
    assert [one["spanNulls"] for one in view["timeseries"]["series"]] == [2000, 2000]


def test_the_preview_of_a_rule_is_refused_as_its_evaluation_is(node):
    data = [{"refId": "A", "datasourceUid": "grafana", "relativeTimeRange": {"from": 600, "to": 0}, "model": target("turns/hall")}]
    assert "Rules cannot read measurements" in node.api()("POST", "/api/v1/eval", json={"condition": "A", "data": data}).text
