"""Twenty Viewers repeat the five costliest reads, while alerts are posted."""
import collections
import concurrent.futures
import itertools
import threading
import time

from apiclients.alertscenario import ALERTMANAGER
from node import PASSWORD
from ports import wait_until

VIEWERS, READS, ALERTS = 20, 5, 10


def post_beside_viewers(meter, mock):
    """Returns a sentence with the longest waits."""
    paths = sorted(meter.read_by_viewer, key=meter.read_by_viewer.get)[-READS:]
    has_ended, statuses, accepted, delivered = threading.Event(), collections.Counter(), [], []

    def sign_in(login):
        user = meter.send("POST", "/api/admin/users", {"login": login, "password": PASSWORD}).json()["id"]
        meter.send("POST", "/api/teams/1/members", {"userId": user}).raise_for_status()
        return meter.sign_in(login)

    sessions = [sign_in(f"viewer{number}") for number in range(VIEWERS)]

    def view(number):
        for path in itertools.islice(itertools.cycle(paths), number, None):
            statuses[meter.send("GET", path, by=sessions[number]).status_code] += 1
            if has_ended.is_set():
                return

    with concurrent.futures.ThreadPoolExecutor(VIEWERS) as threads:
        viewers = [threads.submit(view, number) for number in range(VIEWERS)]
        try:
            for name in (f"Urgent{number}" for number in range(ALERTS)):
                time.sleep(2)
                began = time.monotonic()
                meter.send("POST", f"{ALERTMANAGER}/api/v2/alerts", [{"labels": {"alertname": name}}]).raise_for_status()
                accepted.append(time.monotonic() - began)
                wait_until(lambda name=name: any(name in each.body for each in mock.requests[-5:]), 60, "its notification", 0.02)
                delivered.append(time.monotonic() - began)
        finally:
            has_ended.set()
    for viewer in viewers:
        viewer.result()
    return (f"Beside {VIEWERS} Viewers of {', '.join(paths)} (statuses {dict(statuses)}), {ALERTS} posted alerts were accepted within "
            f"{max(accepted):.2f} s, and delivered within {max(delivered):.2f} s.")
