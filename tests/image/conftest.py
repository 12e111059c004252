"""Tests of the container image. Run them with `sh tests/extended.sh image`."""
import os
import pathlib
import shutil
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "support"))
from container import Container, Image
from node import PASSWORD


@pytest.fixture(scope="session")
def image(tmp_path_factory):
    assert os.geteuid() == 0, "the image tests need root for runc"
    os.umask(0o022)
    folder = tmp_path_factory.mktemp("image")
    yield Image(pathlib.Path(os.environ["MDASH_EXTENDED"], "image/metrics-dashboard.tar"), folder)
    shutil.rmtree(folder)


@pytest.fixture
def make_container(image, tmp_path):
    """Each container has a new name and an empty data directory."""
    created = []

    def create(environment: dict | None = None, files: dict | None = None, **options) -> Container:
        variables = {"GF_SECURITY_ADMIN_PASSWORD": PASSWORD, **(environment or {})}
        created.append(Container(image, tmp_path / f"pod-{len(created) + 1}", variables, files or {}, **options))
        return created[-1]

    yield create
    for container in created:
        if container.process:
            container.kill()
        shutil.rmtree(container.root)
