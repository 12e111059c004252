"""A case for each command of the server, or the reason why it has none."""
import functools
import re
import resource

from node import PASSWORD, Node

REASONS = {
    "serve": "every other case runs it",
    "cluster init": "it reads no data", "cluster join": "it reads no data",
    "migrate-database": "see database_migration.py",
    "import-database": "its input is Grafana's database, whose size the scale does not set",
    "admin authorise-outage-reads": "it writes one file", "admin end-outage-reads": "it writes one file",
    "admin accept-database-server": "it needs a failover", "admin confirm-backup": "it changes one row, after a backup into a pipe",
    "admin change-secret-key": "it ends the nodes that the other cases need",
}


def run_each_command(meter, empty_database):
    """Returns the commands that have neither a case nor a reason."""
    node, backup, rules = meter.node, str(meter.node.folder / "all.backup"), "groups: [{name: a, rules: [{alert: A, expr: up}]}]"
    (node.folder / "provisioning").mkdir(exist_ok=True)
    restored = Node(empty_database(), folder=node.folder / "restored")
    cases = {"check-config": [], "check-cluster": [], "config show": [], "config defaults": [], "config docs": [], "version": [],
             "migrate": ["--dry-run"], "import-alerts": ["-", "--dry-run", "--datasource", "metrics"],
             "plan-provisioning": [str(node.folder / "provisioning")], "backup": [backup], "restore": [backup],
             "admin reset-password": ["--user", "viewer"], "admin sign-in-code": []}
    for name, words in cases.items():
        on, text = restored if name == "restore" else node, rules if name == "import-alerts" else PASSWORD
        before = sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        done, cost = meter.measure(functools.partial(on.run, *name.split(), *words, stdin=text))
        assert done.returncode == 0 or name == "check-cluster", (name, done.stderr)
        cost.milliseconds += 1000 * (sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)
        cost.is_whole = name in ("backup", "restore")
        meter.costs[f"command {name}"] = cost
    listed = node.run("--help").stdout.partition("Commands:\n")[2].partition("\n\n")[0]
    return [name for line in listed.splitlines() if (name := re.sub(r"\s+", " ", line[2:30]).strip()) not in cases | REASONS]
