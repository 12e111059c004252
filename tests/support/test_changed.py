"""What `sh tests/run.sh --changed` selects."""
import pathlib
import sys

import pytest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
import changed


def selected(*paths):
    return changed.variables(changed.select(list(paths)))


def test_no_change_selects_nothing():
    assert selected()["PARTS"] == ""


@pytest.mark.parametrize("path", ["something/new.txt", "shared/base/json.cpp", "server/platform/storage/database.cpp", "tests/run.sh",
                                  "server/features/dashboards/stars/CMakeLists.txt", "resources/packages.test"])
def test_an_unknown_or_shared_path_selects_everything(path):
    selection = changed.select(["README.md", path])
    assert selection.parts == set(changed.PARTS) and selection.needs_each_database


@pytest.mark.parametrize("page, reader", [
    ("docs/operate/high-availability.md", "tests/http/test_guide.py"), ("docs/sign-in/okta.md", "tests/http/test_sign_in_examples.py"),
    ("docs/use/templates.md", "tests/http/test_manual_examples.py"), ("docs/testing.md", "tests/unit/base/tst_failpoint.cpp")])
def test_a_page_selects_the_manuals_tests_and_those_that_read_it(page, reader):
    selection = changed.select([page])
    assert selection.parts == set() and {"tests/http/test_manual.py", reader} <= selection.files


def test_a_unit_test_selects_itself_and_only_its_program():
    variables = selected("tests/unit/storage/tst_failover.cpp")
    assert (variables["PARTS"], variables["UNIT_TESTS"], variables["UNIT_PROGRAMS"]) == ("unit lint", "^(tst_failover)$", "unit-storage")


def test_a_helper_selects_its_users_also_through_other_helpers():
    assert "tests/http/test_database_tls.py" in selected("tests/support/mysqlproxy.py")["HTTP_FILES"].split()
    assert {"http", "console"} <= changed.select(["tests/support/processes.py"]).parts


def test_a_feature_selects_the_servers_tests_and_the_user_interface_tests_of_its_name():
    selection = changed.select(["server/features/alerting/templates/templateprint.cpp"])
    assert {"unit", "http"} <= selection.parts and not selection.runs("install") and not selection.needs_each_database
    assert selection.files_of("console") == ["tests/app/test_alerting.py"]


def test_a_store_is_tested_on_each_database():
    assert selected("server/features/dashboards/stars/starsstore.cpp")["MD_TEST_MATRIX"] == "default"


def test_a_deleted_test_is_not_run():
    assert selected("tests/http/test_that_was_deleted.py")["PARTS"] == "lint"
