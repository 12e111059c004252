"""For tests of work that throws or crashes."""
import contextlib
import json
import threading

import requests
from ports import HANG_SECONDS, wait_until


def save_panels(api, uid, count=2, source="test", **more):
    api("POST", "/api/datasources", json={"uid": "test", "name": "test", "type": "testdata", "access": "proxy"})
    target = {"refId": "A", "scenarioId": "csv_metric_values", "stringInput": "4711", "instant": True}
    panels = [{"id": at + 1, "type": "stat", "title": f"Panel {at + 1}", "gridPos": {"x": 0, "y": 8 * at, "w": 8, "h": 8},
               "datasource": {"uid": source}, "targets": [target | {"expr": f"value{at + 1}"}]} for at in range(count)]
    saved = api("POST", "/api/dashboards/db", json={"dashboard": {"uid": uid, "title": uid, "panels": panels}, "overwrite": True, **more})
    assert saved.ok, saved.text


def publish(api, uid):
    """The path of its view for visitors."""
    token = api("POST", f"/api/dashboards/uid/{uid}/public-dashboards", json={"isEnabled": True}).json()["accessToken"]
    return f"/api/public/dashboards/{token}/view"


def states_of(response):
    """The state or the id of the error of each panel, in the order of their ids."""
    assert response.ok, response.text
    panels = {line["id"]: line["view"] for line in map(json.loads, response.text.splitlines()) if line["kind"] == "panel"}
    return [view["error"]["messageId"] if "error" in view else view["state"] for _, view in sorted(panels.items())]


def visit(node, path):
    return requests.post(node.url + path, json={}, timeout=HANG_SECONDS)


def crash(node, request):
    """`request` ends the node, which is then started again."""
    with contextlib.suppress(requests.RequestException):
        request()
    wait_until(lambda: not node.is_running, 10, "the crash")
    node.start()


def crashes_of(node):
    return node.api()("GET", "/api/cluster/crashes").json()


@contextlib.contextmanager
def supervised(nodes, delay=0.0):
    """Starts nodes that have ended again. Yields the list of them."""
    ended, is_over = [], threading.Event()

    def watch(node):
        while not is_over.wait(0.05):
            if not node.is_running:
                ended.append(node)
                is_over.wait(delay)
                node.launch()

    threads = [threading.Thread(target=watch, args=[node]) for node in nodes]
    for thread in threads:
        thread.start()
    try:
        yield ended
    finally:
        is_over.set()
        for thread in threads:
            thread.join()
