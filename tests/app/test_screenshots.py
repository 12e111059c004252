"""Screenshots of pages, with data from a real node."""
import os

import pytest

from ports import free_port, time_limit

PAGES = ["overview", "users", "dashboards", "alerting/instances"]


def size_of(png):
    """Width and height from the PNG header."""
    assert png[:8] == b"\x89PNG\r\n\x1a\n"
    return int.from_bytes(png[16:20], "big"), int.from_bytes(png[20:24], "big")


@pytest.mark.parametrize("page", PAGES)
def test_a_page_is_saved_as_soon_as_its_data_has_loaded(console, node, tmp_path, page):
    image = tmp_path / "page.png"
    done = console("--connect", node.url, "--user", "admin", "--password-file", tmp_path / "password", "--page", page,
                   "--screenshot", image, "--size", "1000x700")
    assert (done.returncode, done.stderr) == (0, "")
    assert size_of(image.read_bytes()) == (1000, 700)


def test_the_first_page_takes_little_processor_time(console, node, tmp_path):
    def spent():
        return os.times().children_user + os.times().children_system

    def took():
        started = spent()
        done = console("--connect", node.url, "--user", "admin", "--password-file", tmp_path / "password", "--screenshot",
                       tmp_path / "page.png")
        assert done.returncode == 0, done.stderr
        return spent() - started

    assert min(took() for _ in range(3)) < time_limit(2)  # includes program startup and writing the file


def test_a_token_signs_in(console, node, tmp_path):
    api = node.api()
    account = api("POST", "/api/serviceaccounts", json={"name": "pictures", "role": "Viewer"}).json()
    token = api("POST", f"/api/serviceaccounts/{account['id']}/tokens", json={"name": "one"}).json()["key"]
    (tmp_path / "token").write_text(token)
    done = console("--connect", node.url, "--token-file", tmp_path / "token", "--page", "dashboards", "--screenshot", tmp_path / "page.png")
    assert (done.returncode, done.stderr) == (0, "")


def test_a_wrong_password_is_reported(console, node, tmp_path):
    (tmp_path / "wrong").write_text("not this one")
    done = console("--connect", node.url, "--user", "admin", "--password-file", tmp_path / "wrong", "--screenshot", tmp_path / "page.png")
    assert done.returncode == 1
    assert done.stderr == "metrics-dashboard-console: Incorrect user name or password.\n"
    assert not (tmp_path / "page.png").exists()


def test_a_refused_connection_is_reported(console, tmp_path):
    done = console("--connect", f"127.0.0.1:{free_port()}", "--user", "admin", "--password-file", tmp_path / "password", "--screenshot",
                   tmp_path / "page.png")
    assert done.returncode == 1
    assert "Connection refused by 127.0.0.1" in done.stderr


@pytest.mark.parametrize("arguments, message", [
    (["--page", "nowhere"], '--page is "nowhere", expected one of overview'),
    (["--connect", "ftp://x"], "--connect: \"ftp://x\" is not a valid node URL"),
    (["--screenshot", "x.png"], "--screenshot requires a file name, and --connect"),
    (["--password-file", "/missing", "--user", "a"], "--password-file: /missing cannot be read"),
    (["--code", "123"], "--code accepts only -"),
    (["--size", "9"], '--size is "9", expected a size such as 1600x1000'),
    (["--profile", "eu"], 'The profile "eu" does not exist. There are no profiles yet'),
    (["--profile", "eu", "--connect", "127.0.0.1:1"], "--profile requires a name and cannot be used with --connect"),
    (["more"], 'unknown argument "more"'),
])
def test_invalid_arguments_are_reported(console, arguments, message):
    done = console(*arguments)
    assert done.returncode == 1
    assert message in done.stderr


def test_help_and_version_need_no_display(console):
    assert "--screenshot FILE" in console("--help").stdout
    assert console("--version").stdout.startswith("Metrics Dashboard Console ")
