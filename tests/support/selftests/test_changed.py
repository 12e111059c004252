"""What `sh tests/run.sh --changed` selects."""
import pathlib
import sys

import pytest

sys.path.insert(1, str(pathlib.Path(__file__).resolve().parents[2] / "runner"))
import changed
from parts import unit_programs
from plan import Plan


def selected(*paths):
    return changed.select(list(paths))


def parts_of(selection):
    return list(filter(selection.runs, changed.PARTS))


def test_no_change_selects_nothing():
    assert parts_of(selected()) == []


@pytest.mark.parametrize("path", ["something/new.txt", "shared/base/json.cpp", "server/platform/storage/database.cpp", "tests/run.sh",
                                  "server/features/dashboards/stars/CMakeLists.txt", "resources/packages/test"])
def test_an_unknown_or_shared_path_selects_everything(path):
    selection = changed.select(["README.md", path])
    assert selection.parts == set(changed.PARTS) and selection.needs_each_database


@pytest.mark.parametrize("page, reader", [
    ("docs/operate/high-availability.md", "tests/http/project/test_guide.py"),
    ("docs/sign-in/okta.md", "tests/http/signin/test_sign_in_examples.py"),
    ("docs/use/templates.md", "tests/http/project/test_manual_examples.py"), ("docs/testing.md", "tests/unit/base/tst_failpoint.cpp")])
def test_a_page_selects_the_manuals_tests_and_those_that_read_it(page, reader):
    selection = changed.select([page])
    assert selection.parts == set() and {"tests/http/project/test_manual.py", reader} <= selection.files


def test_a_unit_test_selects_itself_and_only_its_program():
    selection = selected("tests/unit/storage/tst_failover.cpp")
    assert (parts_of(selection), selection.files) == (["unit", "lint"], {"tests/unit/storage/tst_failover.cpp"})
    assert unit_programs(Plan(selection, "default")) == ["unit-storage"]


def test_a_helper_selects_its_users_also_through_other_helpers():
    assert "tests/http/platform/test_database_tls.py" in selected("tests/support/proxies/mysqlproxy.py").files_of("http")
    assert {"http", "console"} <= changed.select(["tests/support/processes.py"]).parts


def test_a_feature_selects_the_tests_of_its_domain_and_of_the_domains_that_can_use_it():
    def folders(part):
        return {pathlib.PurePath(file).parent.name for file in selection.files_of(part)}

    selection = changed.select(["server/features/alerting/templates/templateprint.cpp"])
    assert "unit" in selection.parts and not selection.runs("install") and not selection.needs_each_database
    assert folders("http") == {"alerting", "reports", "grafanaimport", "api", "outage", "maintenance", "platform", "project"}
    assert (folders("browser"), selection.files_of("console")) == ({"alerting"}, ["tests/app/test_alerting.py"])


@pytest.mark.parametrize("part", ["http", "web"])
def test_each_test_is_in_the_folder_of_a_domain_and_has_a_name_of_its_own(part):
    tests = [pathlib.PurePath(path) for path in changed.test_sources()
             if changed.matches(path, (f"tests/{part}/*test_*.py", f"tests/{part}/*.test.mjs"))]
    assert {test.parent.name for test in tests} <= {*changed.domains(), "platform", "project", "extended"}
    assert len({test.name for test in tests}) == len(tests)


def test_a_store_is_tested_on_each_database():
    assert selected("server/features/dashboards/stars/starsstore.cpp").needs_each_database


def test_a_deleted_test_is_not_run():
    assert parts_of(selected("tests/http/views/test_that_was_deleted.py")) == ["lint"]
