"""Runs an InfluxDB and a Graphite with the data of the first queries. Prints their URLs, and stops them when its input ends."""
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).parents[2] / "support"))
from sourceservers.referencesources import Graphite, InfluxDb

MINUTE = int(time.time()) // 60 * 60
LOADS = {host: [(MINUTE - 60 * age, load) for age, load in zip((9, 6, 3), loads)] for host, loads in (("a", (1, 2, 3)), ("b", (3, 4, 5)))}

with InfluxDb() as influx, Graphite({f"servers.{host}.load": points for host, points in LOADS.items()}) as graphite:
    influx.load("shop", [f"cpu,host={host} value={load} {at}000" for host, points in LOADS.items() for at, load in points])
    print(json.dumps({"influx": influx.url, "account": influx.account, "graphite": graphite.url}), flush=True)
    sys.stdin.read()
