"""Licences for tests, issued by the vendor tool with the key that only test builds trust."""
import pathlib
import subprocess

from node import BINARY, ROOT

PROGRAM = str(pathlib.Path(BINARY).parent / "issuer/metrics-dashboard-licence")
KEY = ROOT / "tests/vectors/licence/test-key.pem"


def issue(url, days=30, customer="Example", begin="", key=KEY):
    command = [PROGRAM, "issue", "--key", str(key), "--for", url, "--days", str(days), "--customer", customer]
    done = subprocess.run(command + (["--from", begin] if begin else []), capture_output=True, text=True, timeout=60, check=True)
    return done.stdout.strip()


def make_key(path):
    """Creates an issuer key in that file, and returns its public key."""
    return subprocess.run([PROGRAM, "create-key", str(path)], capture_output=True, text=True, timeout=60, check=True).stdout.strip()


def install_licence(node, **terms):
    api = node.api()
    token = issue(api("GET", "/api/licensing/token").json()["instance"], **terms)
    return api("POST", "/api/licensing/token", json={"token": token})
