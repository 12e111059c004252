"""Viewers share computed panels, but only if they would see the same. Expiry is specified in tst_viewcache."""
import json
import time

import pytest
import requests
from mockservices.httpmock import HttpMock
from ports import wait_until
from sourceclient import BEGIN, SourceClient, custom_variable, lines_of

pytestmark = pytest.mark.only_on("sqlite")
EVERYONE = [{"role": "Viewer", "permission": 1}]


def prometheus(request):
    """Its value is 2 below the path /second, otherwise 1."""
    value = "2" if request.target.startswith("/second") else "1"
    series = {"metric": {"job": "api"}, "values": [[BEGIN // 1000 + 15 * step, value] for step in range(20)]}
    return 200, {"status": "success", "data": {"resultType": "matrix", "result": [series]}}


@pytest.fixture(scope="module")
def upstream():
    with HttpMock(prometheus) as mock:
        yield mock


def new_viewer(node, login):
    user = node.api()("POST", "/api/admin/users", json={"login": login, "password": "a-password"}).json()
    call = node.api(login, "a-password")
    call.id = user["id"]
    return call


@pytest.fixture(scope="module")
def ann(node):
    return new_viewer(node, "ann")


@pytest.fixture(scope="module")
def bob(node):
    return new_viewer(node, "bob")


class Board(SourceClient):
    def save(self, panel=None, **members):
        dashboard = self.dashboard([{"expr": "up"}], [custom_variable("v", "a", "b")], kind="stat") | members
        dashboard["panels"][0] |= panel or {}
        self.api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).raise_for_status()
        return self

    def allow(self, *items):
        self.api("POST", f"/api/dashboards/uid/{self.uid}/permissions", json={"items": items}).raise_for_status()

    def view(self, caller, headers=None, **request):
        return caller("POST", f"/api/dashboards/uid/{self.uid}/view", json=self.range | request, headers=headers)

    def panel(self, caller, **request):
        return lines_of(self.view(caller, **request))["panel"]["view"]


@pytest.fixture
def board(node, upstream):
    return Board(node, "prometheus", upstream.url).save()


def is_shared(response):
    return response.headers.get("Content-Encoding") == "gzip"


def content(response):
    return lines_of(response) | {"end": None}


def test_the_second_viewer_gets_the_same_lines_compressed(board, ann, bob):
    first, second = board.view(ann), board.view(bob)
    assert (is_shared(first), is_shared(second)) == (False, True)
    assert content(second) == content(first)
    assert int(second.headers["Content-Length"]) < len(second.content)


def test_a_client_that_does_not_accept_gzip_gets_plain_text(board, ann):
    first, second = board.view(ann), board.view(ann, {"Accept-Encoding": "gzip;q=0"})
    assert "Content-Encoding" not in second.headers
    assert content(second) == content(first)


def test_only_a_request_that_names_the_current_etag_omits_the_panel(board, ann, bob):
    line = lines_of(board.view(ann, panels=[{"id": 1}]))["panel"]
    refreshed = lines_of(board.view(ann, panels=[{"id": 1, "etag": line["etag"]}]))["panel"]
    assert refreshed == {"kind": "panel", "id": 1, "etag": line["etag"], "same": True}
    assert board.panel(bob, panels=[{"id": 1, "etag": "old"}]) == board.panel(bob, panels=[{"id": 1}]) == line["view"]


def test_a_removed_permission_applies_at_once(board, ann, bob):
    board.view(bob)
    board.allow({"userId": ann.id, "permission": 1})
    assert is_shared(board.view(ann))
    assert board.view(bob).status_code == 403


def test_the_star_and_the_permission_to_edit_are_personal(board, ann, bob):
    def flags(caller):
        line = lines_of(board.view(caller))["dashboard"]
        return line.get("starred", False), line.get("canEdit", False)

    assert flags(ann) == (False, False)
    ann("POST", f"/api/user/stars/dashboard/uid/{board.uid}").raise_for_status()
    board.allow(*EVERYONE, {"userId": bob.id, "permission": 2})
    assert (flags(ann), flags(bob)) == ((True, False), (False, True))


def test_links_list_only_the_dashboards_of_each_viewer(node, upstream, board, ann, bob):
    private = Board(node, "prometheus", upstream.url).save(tags=["linked"])
    private.allow({"userId": ann.id, "permission": 1})
    board.save(links=[{"type": "dashboards", "tags": ["linked"]}])
    assert private.uid in board.view(ann).text
    assert private.uid not in board.view(bob).text


def test_a_library_panel_stays_hidden_from_a_viewer_without_its_folder(board, ann, bob):
    board.api("POST", "/api/folders", json={"uid": "closed", "title": "Closed"}).raise_for_status()
    board.api("POST", "/api/folders/closed/permissions", json={"items": [{"userId": ann.id, "permission": 1}]}).raise_for_status()
    model = {"type": "text", "options": {"mode": "markdown", "content": "confidential"}}
    board.api("POST", "/api/library-elements", json={"uid": "note", "name": "Note", "kind": 1, "folderUid": "closed", "model": model})
    board.save({"libraryPanel": {"uid": "note", "name": "Note"}})
    assert "confidential" in board.view(ann).text
    assert "confidential" not in board.view(bob).text


def test_text_that_names_the_user_is_not_shared(board, ann, bob):
    board.save({"description": "For ${__user.login}"})
    assert [board.panel(caller)["description"] for caller in (ann, bob)] == ["For ann", "For bob"]


def test_variables_keep_views_apart(board, ann):
    board.save({"title": "$v"})
    assert [board.panel(ann, variables={"v": [value]})["title"] for value in "aba"] == list("aba")


@pytest.mark.parametrize("member", ["timezone", "browserZone"])
def test_time_zones_keep_views_apart(board, ann, member):
    board.save({"title": "${__from:date:HH}"})
    assert [board.panel(ann, **{member: zone})["title"] for zone in ("Europe/Berlin", "Asia/Tokyo")] == ["23", "07"]


def test_only_editors_are_told_of_unsupported_options(board, ann, bob):
    override = {"matcher": {"id": "byName", "options": "up"}, "properties": [{"id": "custom.lineStyle", "value": {"fill": "square"}}]}
    board.save({"type": "timeseries", "options": {"orientation": "vertical", "timezone": [""]},
                "fieldConfig": {"defaults": {"custom": {"showValues": False}}, "overrides": [override]}})
    board.allow(*EVERYONE, {"userId": ann.id, "permission": 2})
    text = 'These options are not supported and are ignored: custom.lineStyle.fill = "square", orientation = "vertical".'
    assert [[notice["text"] for notice in board.panel(user).get("notices", [])] for user in (ann, bob) * 2] == [[text], []] * 2


def test_a_shared_view_has_message_ids_for_each_client_to_translate(board, ann, bob):
    board.save({"timeShift": "nonsense"})
    ann("PUT", "/api/user/preferences", json={"language": "de-DE"}).raise_for_status()
    board.view(ann, {"Accept-Language": "de"})
    notices = json.dumps(board.panel(bob)["notices"])
    assert "panels.invalidTimeShift" in notices and "is ignored" in notices


def test_a_saved_dashboard_is_shown_at_once(board, ann):
    board.view(ann)
    assert board.save({"title": "New"}).panel(ann)["title"] == "New"


@pytest.mark.parametrize("is_recreated", [False, True])
def test_a_changed_data_source_is_queried_at_once(board, upstream, ann, is_recreated):
    assert board.panel(ann)["stats"]["items"][0]["number"] == 1
    changed = {**board.ref, "name": board.uid, "access": "proxy", "url": upstream.url + "/second"}
    if is_recreated:
        board.api("DELETE", board.path)
    board.api(*(("POST", "/api/datasources") if is_recreated else ("PUT", board.path)), json=changed).raise_for_status()
    assert board.panel(ann)["stats"]["items"][0]["number"] == 2


def test_new_annotations_appear_in_a_shared_view(board, ann):
    board.view(ann)
    titles = [str(number) * 9000 for number in range(8)]  # more than one uncompressed block of gzip
    for title in titles:
        board.api("POST", "/api/annotations", json={"dashboardUID": board.uid, "time": BEGIN + 1000, "text": title}).raise_for_status()
    response = board.view(ann)
    assert is_shared(response)
    assert sorted(item["title"] for item in lines_of(response)["annotations"]["items"]) == titles


def test_a_data_source_that_receives_the_identity_is_never_shared(node, upstream, ann):
    board = Board(node, "prometheus", upstream.url, jsonData={"oauthPassThru": True}).save()
    assert board.panel(ann)["state"] == "error"  # she has no token
    assert not is_shared(board.view(ann))


def test_visitors_of_a_public_dashboard_share_only_with_each_other(node, board, ann):
    settings = {"isEnabled": True, "timeSelectionEnabled": True, "annotationsEnabled": True}
    token = board.api("POST", f"/api/dashboards/uid/{board.uid}/public-dashboards", json=settings).json()["accessToken"]
    board.view(ann)
    first, second = (requests.post(f"{node.url}/api/public/dashboards/{token}/view", json=board.range, timeout=30) for _ in range(2))
    assert (is_shared(first), is_shared(second)) == (False, True)
    assert content(second) == content(first) and "variable" not in content(second)


def test_a_page_that_keeps_its_options_queries_no_variable(node):
    with HttpMock(lambda _: (200, {"status": "success", "data": ["a"]})) as prometheus:
        source = SourceClient(node, "prometheus", prometheus.url)
        dashboard = source.dashboard(variables=[{"name": "job", "type": "query", "query": "label_values(job)", "refresh": 2}])
        source.api("POST", "/api/dashboards/db", json={"dashboard": dashboard}).raise_for_status()
        began = time.monotonic()

        def queries(start, **request):
            body = {"from": start, "to": "now", "panels": [], **request}
            assert '"a"' in source.api("POST", f"/api/dashboards/uid/{source.uid}/view", json=body).text
            return len(prometheus.requests)

        def has_queried_again():
            assert queries("now-1h", variablesAge=int(1000 * (time.monotonic() - began)) + 1) == len(prometheus.requests) == seen
            return queries("now-1h") > seen

        seen = queries("now-1h")
        wait_until(has_queried_again, 30, "a refresh queries the variable", 0.5)
        assert queries("now-2h", variablesAge=60_000) == seen + 2
