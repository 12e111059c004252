"""The steps of tst_shell.cpp, and addresses as arguments of the program."""
import pytest

from cluster import Cluster, own_database_server
from conftest import begin_step, finish, write_profiles
from node import PASSWORD, Node
from ports import wait_until

MARKED = "<b>x</b> & =y|z"


@pytest.fixture(scope="module")
def own():
    one = Node(settings={"instance_name": "node-a", "smtp.from_name": MARKED}).start()
    api = one.api()
    assert api("POST", "/api/admin/users", json={"login": "kim", "name": MARKED, "password": PASSWORD}).status_code == 200
    assert api("POST", "/api/dashboards/db", json={"dashboard": {"uid": "marked", "title": "Marked " + MARKED}}).status_code == 200
    yield one
    one.remove()


@pytest.mark.parametrize("step", [
    "addressesAreReadAsTheyAreWritten", "copiedRowsAreNoFormulaAndNoMarkup", "aFilterOverManyRowsTellsWhenItTakesTheSelection",
    "placesTabsAndSearch", "whatWasChosenSurvivesARestart", "keysAreChanged_andTheKeychainIsChecked",
    "aReadOnlyWindowKeepsWhatWritesGrey_andAsksForBadges", "anAddressOpensNeitherProductionNorAHost"])
def test_step(own, tmp_path, step):
    finish(begin_step("shell", step, own, tmp_path, TZ="Asia/Tokyo"))


def test_settings_are_compared_and_stay_when_their_node_dies(tmp_path):
    with own_database_server("postgres") as server, Cluster(server, count=2, balancer=None, start=False) as cluster:
        first, second = cluster.nodes
        second.settings["smtp.from_name"] = "Second"
        cluster.start()
        steps = begin_step("shell", "settingsAreComparedBetweenNodes", first, tmp_path, MDASH_KILL=str(tmp_path / "kill"))
        wait_until(lambda: (tmp_path / "kill").exists() or steps.poll() is not None, 60, "the difference seen")
        first.kill()
        finish(steps)


def test_an_address_is_an_argument(console, own, tmp_path):
    write_profiles(tmp_path, {"name": "lab", "nodes": [own.url]}, {"name": "prod", "environment": "production", "nodes": [own.url]})
    picture = ["--user", "admin", "--password-file", tmp_path / "password", "--picture", tmp_path / "page.png"]
    for arguments, sentence in [(["mdash://prod/audit", *picture], "prod is production"), (["mdash://lab/nowhere"], '"nowhere", expected one of'),
                                (["mdash://lab", "--connect", own.url], "An address: expected no")]:
        done = console(*arguments)
        assert done.returncode == 1 and sentence in done.stderr
    assert not (tmp_path / "page.png").exists()
    assert console("mdash://lab/settings?object=smtp.from_name", *picture).returncode == 0
    assert (tmp_path / "page.png").exists()
