#!/usr/bin/env python3
"""Counts what idle nodes ask their database, as the server's own log of statements has it.

    measure_idle.py [--database postgres|mysql] [--seconds 60] [--each] [NODES …]

Prints for each number of nodes the statements a second of one node; --each also tells the statements apart. The node is
MDASH_SERVER, by default that of the release preset.
"""
import argparse
import collections
import pathlib
import re
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))

from cluster import Cluster, own_database_server  # noqa: E402

SETTLE = 10  # s after the last node is ready
CONNECTIONS = {"postgres": ("-c", "max_connections=1000"), "mysql": ("--max-connections=1000",)}


class PostgresLog:
    """Of one database; before its nodes connect."""

    def __init__(self, cluster):
        self.log = cluster.server.process.log
        cluster.sql(f"ALTER DATABASE {cluster.database} SET log_statement = 'all'")

    def statements(self, seconds):
        begin = self.log.stat().st_size
        time.sleep(seconds)
        text = self.log.read_bytes()[begin:].decode(errors="replace")
        return re.findall(r"LOG:  (?:statement|execute [^:]*): (.*)", text)


class MysqlLog:
    """Of the user that has the name of the cluster's database. Resets and closings of statements are none of their own."""

    def __init__(self, cluster):
        self.cluster = cluster

    def statements(self, seconds):
        for statement in ("SET GLOBAL log_output = 'TABLE'", "TRUNCATE mysql.general_log", "SET GLOBAL general_log = 1"):
            self.cluster.sql(statement)
        time.sleep(seconds)
        self.cluster.sql("SET GLOBAL general_log = 0")
        rows = self.cluster.sql("SELECT CONVERT(argument USING utf8mb4) FROM mysql.general_log"
                                f" WHERE user_host LIKE '%{self.cluster.database}%' AND command_type IN ('Query', 'Execute')")
        return ["\t".join(row) for row in rows]


LOGS = {"postgres": PostgresLog, "mysql": MysqlLog}


def measure(server, nodes, seconds):
    with Cluster(server, nodes, balancer=None, start=False) as cluster:
        log = LOGS[server.kind](cluster)
        cluster.start()
        time.sleep(SETTLE)
        return log.statements(seconds)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--database", choices=["postgres", "mysql"], default="postgres")
    parser.add_argument("--seconds", type=int, default=60)
    parser.add_argument("--each", action="store_true")
    parser.add_argument("nodes", nargs="*", type=int, metavar="NODES")
    options = parser.parse_args()
    with own_database_server(options.database, CONNECTIONS[options.database]) as server:
        for nodes in options.nodes or [1, 3, 8]:
            statements = measure(server, nodes, options.seconds)
            share = 1 / (options.seconds * nodes)
            print(f"{options.database} {nodes:3} nodes  {len(statements) * share:.2f} statements/s each", flush=True)
            shapes = collections.Counter(re.sub(r"\$?\d+", "?", statement)[:100] for statement in statements)
            for shape, count in shapes.most_common() if options.each else []:
                print(f"    {count * share:6.3f}  {shape}")


if __name__ == "__main__":
    main()
