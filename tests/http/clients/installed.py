"""The clients that tests/clients.sh has installed."""
import os
import pathlib
import subprocess
import sys

HERE = pathlib.Path(__file__).parent
CLIENTS = pathlib.Path(os.environ["MDASH_CLIENTS"])
# Excludes the caller's variables, such as credentials, and disables the clients' telemetry.
ENVIRONMENT = {"PATH": os.environ["PATH"], "PYTHONPATH": str(CLIENTS / "py"), "CHECKPOINT_DISABLE": "1", "GRAFANA_USAGE_STATS": "disabled"}
sys.path.append(str(CLIENTS / "py"))


def run(folder, *command, stdin="", status=0, **environment):
    done = subprocess.run(command, cwd=folder, input=stdin, env=ENVIRONMENT | {"HOME": str(folder)} | environment, capture_output=True,
                          text=True, timeout=280)
    assert done.returncode == status, done.stdout[-5000:] + done.stderr[-9000:]
    return done.stderr if status else done.stdout
