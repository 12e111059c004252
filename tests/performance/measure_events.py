#!/usr/bin/env python3
"""Measures when a node knows what another one saved.

    measure_events.py [--database postgres|mysql] [--saves 200]

One node saves a dashboard, at a random moment between the looks of the other one, which is asked for it at once and then until it
says that the event arrived, which drops what it kept for an outage of the database. Prints how often the read was old, and how long
after the save's answer the event arrived, as near as answers of /metrics follow each other. The node is MDASH_SERVER, by default that
of the release preset.
"""
import argparse
import pathlib
import random
import re
import sys
import time

import requests

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from cluster import Cluster, own_database_server  # noqa: E402

LONGEST_PAUSE = 1.0  # s: above the time between two looks
LOST = 10  # s


class Reader:
    """The node that did not save, over one connection."""

    def __init__(self, node):
        self.url, self.api, self.session = node.url, node.api(), requests.Session()

    def title(self):
        return self.api("GET", "/api/dashboards/uid/measured").json()["dashboard"]["title"]

    def applied(self):
        found = re.search(r'^md_events_applied_total\{topic="dashboard"\} (\d+)', self.session.get(self.url + "/metrics", timeout=10).text, re.MULTILINE)
        return int(found[1]) if found else 0

    def seconds_until(self, count):
        begin = time.monotonic()
        while self.applied() < count:
            if time.monotonic() - begin > LOST:
                sys.exit(f"the event did not arrive within {LOST} s")
        return time.monotonic() - begin


def measure(writer, reader, saves):
    """Seconds of each event, and the number of reads that gave the dashboard before."""
    seconds, old = [], 0
    for number in range(saves):
        before = reader.applied()
        time.sleep(random.uniform(0, LONGEST_PAUSE))
        title = f"Save {number}"
        saved = writer("POST", "/api/dashboards/db", json={"dashboard": {"uid": "measured", "title": title, "panels": []}, "overwrite": True})
        saved.raise_for_status()
        begin = time.monotonic()
        old += reader.title() != title
        reader.seconds_until(before + 1)
        seconds.append(time.monotonic() - begin)
    return sorted(seconds), old


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--database", choices=["postgres", "mysql"], default="postgres")
    parser.add_argument("--saves", type=int, default=200)
    options = parser.parse_args()
    with own_database_server(options.database) as server, Cluster(server, 2, balancer=None) as cluster:
        seconds, old = measure(cluster.nodes[0].api(), Reader(cluster.nodes[1]), options.saves)
    def quantile(share):
        return f"{seconds[min(len(seconds) - 1, int(share * len(seconds)))] * 1000:.0f}"
    print(f"{options.database}: {old} of {options.saves} reads old; event after p50 {quantile(0.5)} ms, p99 {quantile(0.99)} ms, max {quantile(1)} ms")


if __name__ == "__main__":
    main()
