"""The archives in MDASH_ARCHIVES, used by an ordinary user of the minimal system in MDASH_ROOT."""
import io
import os
import pathlib
import shutil
import subprocess
import sys
import time

import pytest
from PIL import Image

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from cluster import own_database_server  # noqa: E402
from node import PASSWORD, ROOT, Node  # noqa: E402

SYSTEM = pathlib.Path(os.environ["MDASH_ROOT"])
HOME = SYSTEM / "home/tester"


def as_tester(command):
    return ["sh", "-c", '. "$0" && in_root "$@"', str(ROOT / "tests/platforms/roots.sh"), str(SYSTEM), "tester", command]


def run(command):
    done = subprocess.run(as_tester(command), capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.fixture(scope="module")
def node():
    shutil.copytree(os.environ["MDASH_ARCHIVES"], HOME / "download")
    began = time.monotonic()
    run("cd download && sha256sum -c SHA256SUMS")
    for part in "server", "console":
        run(f"tar -xf download/*-{part}-* && mv *-{part}-* 'my {part}' && ln -s 'my {part}/bin/metrics-dashboard-{part}' {part}")
    node = Node()
    settings = f"cfg:server.http_addr=127.0.0.1 cfg:server.http_port={node.port} cfg:security.admin_password={PASSWORD}"
    node.command = lambda *_: as_tester(f"./server {settings}")
    try:
        assert node.start().api()("GET", "/api/dashboards/uid/this-cluster").ok
        print(f"From the archives to a dashboard: {time.monotonic() - began:.1f} s")
        yield node
    finally:
        node.remove()


def test_the_data_stays_in_the_directory_of_the_server(node):
    assert (HOME / "my server/data/metrics-dashboard.db").exists()


def test_images_have_text_without_fonts_on_the_system(node):
    def picture(title):
        dashboard = {"uid": "text", "title": "Text", "panels": [{"id": 1, "type": "text", "title": title}]}
        assert node.api()("POST", "/api/dashboards/db", json={"dashboard": dashboard, "overwrite": True}).ok
        return Image.open(io.BytesIO(node.api()("GET", "/render/d-solo/text/text?panelId=1&from=0&to=1000").content)).tobytes()

    assert picture("Up") == picture("Up") != picture("On")


@pytest.mark.parametrize("kind", ["postgres", "mysql"])
def test_the_database_drivers_are_included(node, kind):
    with own_database_server(kind) as server:
        url = server.url(server.make_database())
        run(f"./server migrate 'cfg:database.url={url}' cfg:security.secret_key={node.settings['security.secret_key']}")


def test_the_console_shows_its_overview(node):
    run(f"echo {PASSWORD} >password && QT_QPA_PLATFORM=offscreen ./console --connect {node.url} --user admin --password-file password "
        "--size 1280x720 --screenshot overview.png")
    assert Image.open(HOME / "overview.png").size == (1280, 720)


@pytest.mark.parametrize("part", ["server", "console"])
def test_each_bundled_package_has_its_licence(node, part):
    licences = HOME / f"my {part}/licences"
    packages = [line.split()[0] for line in (licences / "PACKAGES").read_text().splitlines()[1:]]
    assert {"libqt6core6", "libssl3", "fonts-dejavu-core"} <= set(packages)
    assert [name for name in packages if not (licences / f"{name}.txt").read_text()] == []
