"""Images and reports from the renderer, and images in alert notifications."""
import base64
import concurrent.futures
import io
import os
import signal
import subprocess

import pytest
import requests
from mockservices.mailbox import Mailbox, html_of
from PIL import Image
from ports import wait_until
from processes import descendants
from mockservices.services import Services

pytestmark = pytest.mark.only_on("sqlite")  # rendering has no SQL statements of its own
KINDS = ["timeseries", "stat", "gauge", "bargauge", "piechart", "barchart", "histogram", "state-timeline", "candlestick", "xychart"]
INK, PNG, SOLO = (255, 0, 255), b"\x89PNG", "/render/d-solo/all/slug?panelId=1"
MARKUP = "<b>a & b</b>"


def panel(number, kind, **more):
    target = {"refId": "A", "scenarioId": "csv_metric_values", "stringInput": "1,5,5,3"}
    if kind == "xychart":
        target |= {"scenarioId": "csv_content", "csvContent": "x,y\n1,2\n3,5"}
    defaults = {"color": {"mode": "fixed", "fixedColor": "#ff00ff"}, "custom": {"lineWidth": 3, "fillOpacity": 100}, "min": 0}
    return {"id": number, "type": kind, "title": f"{kind} of $host", "gridPos": {"x": 0, "y": number * 8, "w": 24, "h": 8},
            "datasource": {"uid": "test"}, "targets": [target], "fieldConfig": {"defaults": defaults},
            "options": {"colors": {"up": "#ff00ff"}}, **more}


@pytest.fixture(scope="module")
def mailbox():
    with Mailbox() as one:
        yield one


@pytest.fixture(scope="module")
def node(module_node, mailbox):
    return module_node(**mailbox.settings(), **{"unified_alerting.screenshots.capture": "true",
                                                "rendering.concurrent_render_request_limit": "8"})


@pytest.fixture(scope="module")
def api(node):
    api = node.api()
    api("POST", "/api/datasources", json={"uid": "test", "name": "test", "type": "testdata", "access": "proxy"})
    panels = [panel(number, kind) for number, kind in enumerate(KINDS, 1)] + [
        panel(20, "table"), panel(21, "text", options={"content": "# Notes"}),
        panel(22, "row", collapsed=True, panels=[panel(23, "stat", repeat="host")])]
    variables = {"list": [{"name": "host", "type": "custom", "query": "one,two"}]}
    for uid in ("all", "closed"):
        api("POST", "/api/folders", json={"uid": f"of-{uid}", "title": uid})
        dashboard = {"uid": uid, "title": MARKUP, "schemaVersion": 39, "panels": panels, "templating": variables}
        assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "folderUid": f"of-{uid}"}).ok
    api("POST", "/api/folders/of-closed/permissions", json={"items": []})
    return api


def image(response):
    assert response.headers["Content-Type"] == "image/png", response.text
    return Image.open(io.BytesIO(response.content)).convert("RGB")


def text_of(pdf):
    return subprocess.run(["pdftotext", "-", "-"], input=pdf, capture_output=True, check=True).stdout.decode()


def signal_renderers(node, number):
    renderers = descendants(node.process.pid)
    assert renderers
    for pid in renderers:
        os.kill(pid, number)


@pytest.mark.parametrize("number", [*range(1, len(KINDS) + 1), "panel-23"], ids=[*KINDS, "repeated in a closed row"])
def test_a_panel_is_drawn_in_its_colour(api, number):
    drawn = image(api("GET", f"/render/d-solo/all?panelId={number}&width=300&height=200&scale=2"))
    assert drawn.size == (600, 400) and INK in [colour for _, colour in drawn.crop((0, 0, 600, 340)).getcolors(1 << 20)]


def test_a_dashboard_is_drawn_in_full_or_cropped_in_either_theme(api):
    whole, cut = (image(api("GET", f"/render/d/all/slug?width=500&{more}")) for more in ("height=-1", "height=300&theme=light&kiosk"))
    assert whole.height > 12 * 8 * 38 and cut.size == (500, 300)
    assert sum(whole.getpixel((1, 1))) < 100 and sum(cut.getpixel((1, 1))) > 700


def test_a_report_has_pages_and_keeps_its_text_as_text(api):
    report = api("GET", "/render/d/all?encoding=pdf&var-host=two&from=1700000000000&to=1700003600000&tz=Asia/Tokyo").content
    text = text_of(report)
    for words in (MARKUP, "2023-11-15 07:13", "host: two", "table of two", "Notes", "Page 2 of"):
        assert words in text


def test_a_report_is_in_the_language_of_the_caller_by_default(api):
    def report_text(query=""):
        report = api("GET", f"/render/d/spoken?encoding=pdf{query}").content
        return text_of(report)

    panels = [panel(1, "stat", timeFrom="2h"), panel(2, "stat", timeShift="?")]
    assert api("POST", "/api/dashboards/db",
               json={"dashboard": {"uid": "spoken", "title": "spoken", "schemaVersion": 39, "panels": panels}}).ok
    api("PUT", "/api/user/preferences", json={"language": "de-AT"})
    try:
        german, english = report_text(), report_text("&lang=en")
    finally:
        api("PUT", "/api/user/preferences", json={})
    assert all(part in german for part in ("Seite 1 von 1", "letzte 2 Stunden", "Die Zeitverschiebung")), german
    assert all(part in english for part in ("Page 1 of 1", "last 2 hours", "time shift")), english


@pytest.mark.parametrize("query, status, words", [
    ("", 400, "panelId"), ("panelId=99", 404, "panelId is 99"), ("panelId=1&width=nan", 400, 'width is "nan"'),
    ("panelId=1&theme=pink", 400, "dark or light"), ("panelId=1&tz=Moon/Base", 400, "Moon"), ("panelId=1&from=then", 400, "then"),
    ("panelId=1&width=16000&height=16000", 400, "64 million")])
def test_invalid_requests_are_reported(api, query, status, words):
    response = api("GET", f"/render/d-solo/all?{query}")
    assert response.status_code == status and words in response.json()["message"]


def test_rendering_requires_access_to_the_dashboard(node, api):
    api("POST", "/api/admin/users", json={"login": "viewer", "password": "of the viewer"})
    viewer = node.api("viewer", "of the viewer")
    assert [viewer("GET", f"/render/d-solo/{uid}?panelId=1").status_code for uid in ("all", "closed", "none")] == [200, 403, 404]
    assert requests.get(node.url + SOLO, allow_redirects=False, timeout=10).status_code == 302


def test_a_renderer_that_dies_or_hangs_is_replaced(node, api):
    image(api("GET", SOLO))
    signal_renderers(node, signal.SIGKILL)
    image(api("GET", SOLO))
    signal_renderers(node, signal.SIGSTOP)
    assert api("GET", SOLO + "&timeout=1").status_code == 504
    image(api("GET", SOLO))


def test_images_beyond_the_limit_are_rejected(api):
    slow = panel(1, "stat", targets=[{"refId": "A", "scenarioId": "slow_query", "stringInput": "5s"}])
    api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "slow", "title": "slow", "panels": [slow]}})
    with concurrent.futures.ThreadPoolExecutor(9) as pool:
        statuses = pool.map(lambda _: api("GET", "/render/d/slow?timeout=3").status_code, range(9))
    assert sorted(statuses) == [429] + [504] * 8


@pytest.fixture(scope="module")
def notified(api):
    """The calls by integration, for a rule with a panel and for a rule that refers to a dashboard in a restricted folder."""
    with Services() as services:
        points = {"all": [services.integration(kind, kind) for kind in ("webhook", "slack", "discord", "telegram", "pushover")]
                  + [services.integration("discord", "picky"), {"type": "email", "settings": {"addresses": "ops@example.org"}}],
                  "closed": [services.integration(kind, f"closed-{kind}") for kind in ("webhook", "discord")]}
        services.responses["picky", 0] = 413, ""
        step = {"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "1"}}
        for name, integrations in points.items():
            for each in integrations:
                assert api("POST", "/api/v1/provisioning/contact-points", json={"name": name, **each}).ok
        rules = [{"title": name, "condition": "A", "for": "0s", "noDataState": "OK", "execErrState": "Error", "data": [step],
                  "annotations": {"__dashboardUid__": name, "__panelId__": "1"},
                  "notification_settings": {"receiver": name, "group_wait": "1s"}} for name in points]
        assert api("PUT", "/api/v1/provisioning/folder/of-all/rule-groups/g", json={"interval": 10, "rules": rules}).ok
        services.wait_for("picky", 2)
        return {each["uid"]: services.wait_for(each["uid"], 1) for each in sum(points.values(), []) if "uid" in each}


def test_notifications_include_the_image_or_its_url(notified, mailbox):
    assert not any(call.problem for calls in notified.values() for call in calls)
    for url in (notified["webhook"][0].body["alerts"][0]["imageURL"], notified["slack"][0].body["attachments"][0]["image_url"]):
        assert image(requests.get(url, timeout=20)).size == (1000, 500)
        assert requests.get(url.replace("/alerts/M", "/alerts/N"), timeout=20).status_code == 404
    [mail] = mailbox.wait_for(1)
    [embedded] = [part.get_content() for part in mail.walk() if part["Content-ID"] == "<panel.png>"]
    assert "cid:panel.png" in html_of(mail)
    for file in (embedded, notified["discord"][0].body["files[0]"], notified["telegram"][0].body["photo"],
                 base64.b64decode(notified["pushover"][0].body["attachment_base64"])):
        assert file.startswith(PNG)


def test_a_notification_whose_node_has_crashed_is_sent_without_its_image(make_node):
    node = make_node(**{"unified_alerting.screenshots.capture": "true"})
    node.environment["MD_FAILPOINT"] = "notify.claimed:exit@1"
    api = node.start().api()
    rule = {"title": "Load", "condition": "A", "for": "0s", "noDataState": "OK", "execErrState": "Error",
            "data": [{"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "1"}}],
            "annotations": {"__dashboardUid__": "load", "__panelId__": "1"},
            "notification_settings": {"receiver": "chat", "group_wait": "1s"}}
    with Services() as services:
        assert api("POST", "/api/datasources", json={"uid": "test", "name": "test", "type": "testdata", "access": "proxy"}).ok
        assert api("POST", "/api/folders", json={"uid": "ops", "title": "Ops"}).ok
        dashboard = {"uid": "load", "title": "Load", "panels": [panel(1, "stat")]}
        assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "folderUid": "ops"}).ok
        assert api("POST", "/api/v1/provisioning/contact-points", json={"name": "chat", **services.integration("discord", "chat")}).ok
        assert api("PUT", "/api/v1/provisioning/folder/ops/rule-groups/g", json={"interval": 10, "rules": [rule]}).ok
        wait_until(lambda: not node.is_running, 45, "the crash")
        node.environment = {}
        node.start()
        [call] = services.wait_for("chat", 1)
    assert "files[0]" not in call.body


def test_a_notification_that_is_rejected_with_its_image_is_sent_without_it(notified):
    assert ["files[0]" in call.body for call in notified["picky"]] == [True, False]


def test_a_rule_shows_nothing_of_a_folder_that_its_authors_cannot_access(notified):
    assert "files[0]" not in notified["closed-discord"][0].body
    assert "imageURL" not in notified["closed-webhook"][0].body["alerts"][0]


@pytest.mark.parametrize(("kind", "legend"), [("timeseries", {}), ("timeseries", {"displayMode": "table", "calcs": ["max"]}),
                                              ("timeseries", {"placement": "right"}), ("barchart", {}), ("piechart", {})])
def test_a_legend_that_is_cut_names_the_largest_series(api, kind, legend):
    names = [f"node-{number}.example.org" for number in range(80)] + ["largest"]
    rows = [["time", *names]] + [[f"2026-01-01T0{hour}:00:00Z", *["1"] * 80, "900"] for hour in (1, 2)]
    target = {"refId": "A", "scenarioId": "csv_content", "csvContent": "\n".join(map(",".join, rows))}
    chart = panel(1, kind, targets=[target], options={"legend": {"showLegend": True, **legend}, "sort": "none"})
    dashboard = {"uid": "legend", "title": "Legend", "schemaVersion": 39, "panels": [chart]}
    assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).ok
    pdf = api("GET", "/render/d/legend?encoding=pdf&from=2026-01-01T00:00:00Z&to=2026-01-01T03:00:00Z").content
    text = text_of(pdf)
    assert " more" in text and "largest" in text


def test_a_narrow_table_keeps_its_order_and_totals_and_counts_omitted_columns(api):
    def table(number, rows):
        return panel(number, "table", gridPos={"x": 0, "y": number * 8, "w": 6, "h": 8}, options={"sortBy": [{"displayName": "name"}]},
                     targets=[{"refId": "A", "scenarioId": "csv_content", "csvContent": rows}],
                     fieldConfig={"defaults": {"custom": {"footer": {"reducers": ["sum"]}}}})

    panels = [table(1, "name,a,b,c\nZulu,500000,1,1\nweb10,41000,1,1\nweb2,770,1,1"), table(2, "\n".join([",".join("abcdefghijkl")] * 2))]
    assert api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "narrow", "title": "Narrow", "panels": panels}}).ok
    text = text_of(api("GET", "/render/d/narrow?encoding=pdf").content)
    assert text.index("web2") < text.index("web10") < text.index("Zulu")
    assert "541770" in text and "of 12 columns" in text


def test_a_narrow_table_leaves_out_texts_before_its_values(api):
    rows = "a,b,c,d,e,f,g,h,i,Value\n" + "label," * 9 + "471"
    table = panel(1, "table", gridPos={"x": 0, "y": 0, "w": 6, "h": 8}, targets=[{"scenarioId": "csv_content", "csvContent": rows}])
    assert api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "labels", "title": "Labels", "panels": [table]}}).ok
    text = text_of(api("GET", "/render/d/labels?encoding=pdf").content)
    assert "471" in text and "of 10 columns" in text


def test_an_image_can_repeat_the_moment_of_a_page(api):
    text = text_of(api("GET", "/render/d/all?encoding=pdf&from=now-1h&to=now&now=1700000100000&tz=utc").content)
    assert "2023-11-14 21:15 to 2023-11-14 22:15" in text


HOST_COLOURS = {"db:1": (255, 0, 255), "web 2": (0, 255, 255), "web-3": (255, 255, 0)}


@pytest.fixture(scope="module")
def hosts_in(api):
    """Saves a dashboard that draws each host in its own colour, and returns a function that finds the hosts in an image."""
    overrides = [{"matcher": {"id": "byName", "options": host},
                  "properties": [{"id": "color", "value": {"mode": "fixed", "fixedColor": "#" + bytes(colour).hex()}}]}
                 for host, colour in HOST_COLOURS.items()]
    target = {"refId": "A", "scenarioId": "csv_content", "csvContent": "${host:text}\n1"}
    panels = [panel(1, "stat", repeat="host", targets=[target], fieldConfig={"defaults": {}, "overrides": overrides})]
    host = {"name": "host", "type": "custom", "query": ",".join(HOST_COLOURS), "multi": True, "current": {"value": ["db:1", "web 2"]}}
    dashboard = {"uid": "hosts", "title": "Hosts", "schemaVersion": 39, "panels": panels, "templating": {"list": [host]}}
    assert api("POST", "/api/dashboards/db", json={"dashboard": dashboard}).ok

    def find(response):
        drawn = {colour for _, colour in image(response).getcolors(1 << 20)}
        return [host for host, colour in HOST_COLOURS.items() if colour in drawn]

    return find


def test_a_clone_is_drawn_by_its_values_or_its_position(api, hosts_in):
    for reference, host in {"1": "db:1", "panel-1-clone-1": "web 2", "web 2$panel-1": "web 2", "db:1$panel-1": "db:1"}.items():
        assert hosts_in(api("GET", "/render/d-solo/hosts", params={"panelId": reference})) == [host]
    assert api("GET", "/render/d-solo/hosts?panelId=web-3$panel-1").status_code == 404


def test_the_image_of_an_alert_has_the_variables_and_the_clone_of_its_rule(api, hosts_in):
    queries = {"web 2": "viewPanel=web+2%24panel-1&var-host=db%3A1&var-host=web+2&var-long=" + "x" * 1000, "web-3": "var-host=web-3"}
    step = {"refId": "A", "datasourceUid": "__expr__", "model": {"type": "math", "expression": "1"}}
    rules = [{"title": host, "condition": "A", "for": "0s", "noDataState": "OK", "execErrState": "Error", "data": [step],
              "annotations": {"__dashboardUid__": "hosts", "__panelId__": "1", "__dashboardVariables__": query},
              "notification_settings": {"receiver": "hosts", "group_wait": "1s"}} for host, query in queries.items()]
    with Services() as services:
        assert api("POST", "/api/v1/provisioning/contact-points", json={"name": "hosts", **services.integration("webhook", "hosts")}).ok
        assert api("PUT", "/api/v1/provisioning/folder/of-all/rule-groups/hosts", json={"interval": 10, "rules": rules}).ok
        for call in services.wait_for("hosts", 2):
            [alert] = call.body["alerts"]
            assert hosts_in(requests.get(alert["imageURL"], timeout=60)) == [alert["labels"]["alertname"]]
