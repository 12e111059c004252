"""A provisioning directory that is missing or unreadable is not an empty one."""
import json
import os
import shutil

import pytest
import test_provisioning as basic
from apiclients.alertscenario import PROVISIONING, threshold_rule
from ports import wait_until
from test_provisioning import board, boards, provider

pytestmark = pytest.mark.once_on("sqlite")

provisioned = basic.provisioned
FILES = {
    "datasources/a.yaml": "prune: true\ndatasources: [{name: Prom, uid: prom, type: prometheus, editable: true}]",
    "dashboards/b.yaml": provider(), "boards/one.json": board("one"), "boards/team/two.json": board("two"),
    "alerting/c.yaml": json.dumps({"groups": [{"name": "all", "folder": "Ops", "rules": [threshold_rule("load", isPaused=True)]}],
                                   "templates": [{"name": "title", "template": "Hello"}]})}
AT_ONCE = {"dashboards.missing_file_grace_period": "0s"}


def reload(node):
    """The faults of the files."""
    response = node.api()("POST", "/api/admin/provisioning/dashboards/reload")
    return response.json().get("warnings", []) if response.ok else [response.json()["message"]]


def provisioned_objects(node):
    def get(path):
        return node.api()("GET", path).json()

    return {*(each["uid"] for each in get("/api/datasources")),
            *(uid for uid in boards(node.api()) if get(f"/api/dashboards/uid/{uid}")["meta"]["provisioned"]),
            *(each.get("uid", each.get("name")) for kind in ("alert-rules", "templates") for each in get(f"{PROVISIONING}/{kind}")
              if each.get("provenance") == "file")}


def warning_of(node):
    return "".join(each["text"] for each in node.api()("GET", "/api/cluster").json()["findings"] if each["kind"] == "provisioning-faults")


def test_a_mistyped_path_changes_nothing_until_the_directories_exist(provisioned):
    node = provisioned(FILES, **AT_ONCE)
    node.stop()
    typo = node.folder / "provisionning"
    node.settings["paths.provisioning"] = str(typo)
    node.start()
    assert provisioned_objects(node) == {"prom", "one", "two", "load", "title"}
    wait_until(lambda: all(f"{typo}/{kind} is missing" in warning_of(node) for kind in ("datasources", "dashboards", "alerting")), 20,
               "the warning", 0.2)

    (typo / "datasources").mkdir(parents=True)
    wait_until(lambda: "prom" not in provisioned_objects(node), 20, "an empty directory prunes without a reload", 0.5)
    assert provisioned_objects(node) == {"one", "two", "load", "title"}
    for kind in ("dashboards", "alerting"):
        (typo / kind).mkdir()
    assert (reload(node), provisioned_objects(node)) == ([], set())


def test_a_directory_that_has_provisioned_nothing_need_not_exist(provisioned):
    node = provisioned({})
    assert node.api()("POST", "/api/datasources", json={"name": "By hand", "type": "prometheus", "access": "proxy"}).ok
    assert node.api()("POST", f"{PROVISIONING}/mute-timings", json={"name": "never", "time_intervals": []}).ok
    assert reload(node) == []


def replace_by_link(path):
    shutil.rmtree(path) if path.is_dir() else path.unlink()
    path.symlink_to("unmounted")


@pytest.mark.once_on("sqlite")
@pytest.mark.parametrize("path, spoil", [
    ("datasources", replace_by_link), ("datasources/a.yaml", replace_by_link), ("alerting", shutil.rmtree),
    ("datasources", lambda path: path.chmod(0)), ("datasources", lambda path: path.chmod(0o444)), ("alerting", lambda path: path.chmod(0)),
    ("dashboards", lambda path: path.chmod(0)), ("boards", lambda path: path.chmod(0)), ("boards/team", lambda path: path.chmod(0))])
def test_what_becomes_unreadable_is_named_and_its_objects_stay(provisioned, path, spoil):
    node = provisioned(FILES, **AT_ONCE)
    if os.geteuid() == 0:  # root could read anything
        node.stop()
        command = node.command
        node.command = lambda *words: ["setpriv", "--bounding-set=-dac_override,-dac_read_search", "--", *command(*words)]
        node.start()
    place = node.folder / "provisioning" / path
    spoil(place)
    try:
        [fault] = reload(node)
        assert str(place) in fault
        assert provisioned_objects(node) == {"prom", "one", "two", "load", "title"}
    finally:
        if place.is_dir():
            place.chmod(0o755)
