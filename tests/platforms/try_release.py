"""The files of a release in MDASH_FILES, each on a system that has nothing else. resources/release.sh runs this."""
import io
import os
import pathlib
import shutil
import subprocess
import sys

import pytest
from PIL import Image

sys.path[:0] = [str(pathlib.Path(__file__).resolve().parents[1] / folder) for folder in ("support", "image")]
import container  # noqa: E402
from node import PASSWORD, ROOT, Node  # noqa: E402

FILES = pathlib.Path(os.environ["MDASH_FILES"])
SUM = {"uid": "sum", "title": "Sum", "panels": [{
    "id": 1, "type": "stat", "title": "Sum", "options": {"reduceOptions": {"calcs": ["sum"]}}, "datasource": {"uid": "numbers"},
    "targets": [{"refId": "A", "scenarioId": "csv_metric_values", "stringInput": "100,200,47"}]}]}


class BareRoot:
    """A minimal Debian 12, with the files that match `pattern` in the home directory of an ordinary user."""

    def __init__(self, path, pattern):
        self.path = path
        subprocess.run(self.shell("create_root", "bookworm", str(path)), check=True)
        for file in [FILES / "SHA256SUMS", *FILES.glob(pattern)]:
            shutil.copy(file, path / "home/tester")
        self.run("sha256sum --check --ignore-missing SHA256SUMS")

    @staticmethod
    def shell(*words):
        return ["sh", "-c", '. "$0/resources/install.sh" && . "$0/tests/platforms/roots.sh" && "$@"', str(ROOT), *words]

    def command(self, line, user="tester"):
        return self.shell("in_root", str(self.path), user, line)

    def run(self, line, user="tester"):
        done = subprocess.run(self.command(line, user), capture_output=True, text=True, timeout=1800)
        assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]


def check_dashboard(node):
    api = node.api()
    source = {"uid": "numbers", "name": "Numbers", "type": "grafana-testdata-datasource", "access": "proxy"}
    assert api("POST", "/api/datasources", json=source).ok
    assert api("POST", "/api/dashboards/db", json={"dashboard": SUM}).ok
    assert '"347"' in api("POST", "/api/dashboards/uid/sum/view", json={"from": "now-1h", "to": "now"}).text
    assert "<script" in api("GET", "/login").text
    assert Image.open(io.BytesIO(api("GET", "/render/d-solo/sum/sum?panelId=1&width=400&height=300").content)).size == (400, 300)


def check_programs(system, server, console, user="tester"):
    node = Node()
    settings = f"cfg:server.http_addr=127.0.0.1 cfg:server.http_port={node.port} cfg:security.admin_password={PASSWORD}"
    node.command = lambda *_: system.command(f"{server} {settings}", user)
    try:
        check_dashboard(node.start())
        system.run(f"echo {PASSWORD} >password && QT_QPA_PLATFORM=offscreen {console} --connect {node.url} --user admin "
                   "--password-file password --size 1280x720 --screenshot overview.png")
        assert Image.open(system.path / "home/tester/overview.png").size == (1280, 720)
    finally:
        node.remove()


def test_the_debian_packages_compute_a_dashboard(tmp_path):
    system = BareRoot(tmp_path / "root", "*.deb")
    system.run("apt-get update -q && DEBIAN_FRONTEND=noninteractive apt-get install -qy --no-install-recommends /home/tester/*.deb", "root")
    check_programs(system, "runuser -u metrics-dashboard -- metrics-dashboard-server serve --homepath /var/lib/metrics-dashboard "
                   "--config /etc/metrics-dashboard/metrics-dashboard.ini", "metrics-dashboard-console", "root")


def test_the_archives_compute_a_dashboard(tmp_path):
    system = BareRoot(tmp_path / "root", "*.tar.gz")
    system.run('for archive in *.tar.gz; do tar -xf "$archive"; done')
    check_programs(system, "./*-server-*/bin/metrics-dashboard-server", "./*-console-*/bin/metrics-dashboard-console")


def test_the_image_computes_a_dashboard(tmp_path):
    [archive] = FILES.glob("*-image-*.tar")
    pod = container.Container(container.Image(archive, tmp_path), tmp_path / "pod", {"GF_SECURITY_ADMIN_PASSWORD": PASSWORD}, {})
    try:
        check_dashboard(pod.start())
    finally:
        pod.kill()


@pytest.mark.parametrize("pattern, component", [("*.deb", "libexpected-dev"), ("*.tar.gz", "libssl3"), ("*.tar", "npm:preact")])
def test_the_contents_list_each_file(pattern, component):
    rows = [line.split("\t") for line in (FILES / "CONTENTS.tsv").read_text().splitlines()]
    assert all(len(row) == 4 and all(row) for row in rows)
    assert {row[0] for row in rows if row[1] == component} >= {file.name for file in FILES.glob(pattern)} != set()
