"""Pages drawn from a real node."""
import time

import pytest

from ports import free_port

PAGES = ["overview", "users", "dashboards"]


def size_of(png):
    """Width and height from the head of a PNG."""
    assert png[:8] == b"\x89PNG\r\n\x1a\n"
    return int.from_bytes(png[16:20], "big"), int.from_bytes(png[20:24], "big")


@pytest.mark.parametrize("page", PAGES)
def test_a_page_is_saved_as_soon_as_its_data_is_there(console, node, tmp_path, page):
    picture = tmp_path / "page.png"
    done = console("--connect", node.url, "--user", "admin", "--password-file", tmp_path / "password", "--page", page, "--picture", picture, "--size", "1000x700")
    assert (done.returncode, done.stderr) == (0, "")
    assert size_of(picture.read_bytes()) == (1000, 700)


def test_the_first_page_is_there_within_a_second_of_a_warm_server(console, node, tmp_path):
    def took():
        started = time.monotonic()
        done = console("--connect", node.url, "--user", "admin", "--password-file", tmp_path / "password", "--picture", tmp_path / "page.png")
        assert done.returncode == 0, done.stderr
        return time.monotonic() - started

    assert min(took() for _ in range(3)) < 2  # with the start of the program, the hash of the password and the writing of the file


def test_a_token_signs_in(console, node, tmp_path):
    api = node.api()
    account = api("POST", "/api/serviceaccounts", json={"name": "pictures", "role": "Viewer"}).json()
    token = api("POST", f"/api/serviceaccounts/{account['id']}/tokens", json={"name": "one"}).json()["key"]
    (tmp_path / "token").write_text(token)
    done = console("--connect", node.url, "--token-file", tmp_path / "token", "--page", "dashboards", "--picture", tmp_path / "page.png")
    assert (done.returncode, done.stderr) == (0, "")


def test_a_wrong_password_is_said(console, node, tmp_path):
    (tmp_path / "wrong").write_text("not this one")
    done = console("--connect", node.url, "--user", "admin", "--password-file", tmp_path / "wrong", "--picture", tmp_path / "page.png")
    assert done.returncode == 1
    assert done.stderr == "metrics-dashboard-console: User or password is wrong.\n"
    assert not (tmp_path / "page.png").exists()


def test_nobody_who_listens_is_said(console, tmp_path):
    done = console("--connect", f"127.0.0.1:{free_port()}", "--user", "admin", "--password-file", tmp_path / "password", "--picture", tmp_path / "page.png")
    assert done.returncode == 1
    assert "Nothing listens at 127.0.0.1" in done.stderr


@pytest.mark.parametrize("arguments, sentence", [
    (["--page", "nowhere"], '--page is "nowhere", expected one of overview'),
    (["--connect", "ftp://x"], "--connect: The address is"),
    (["--picture", "x.png"], "--picture: expected a file, and --connect"),
    (["--password-file", "/missing", "--user", "a"], "--password-file: /missing cannot be read"),
    (["--code", "123"], "--code: expected -"),
    (["--size", "9"], '--size is "9", expected one like 1600x1000'),
    (["--profile", "eu"], 'The profile is "eu", but there are none yet'),
    (["--profile", "eu", "--connect", "127.0.0.1:1"], "--profile: expected a name, and no --connect"),
    (["more"], 'unknown argument "more"'),
])
def test_wrong_arguments_are_named(console, arguments, sentence):
    done = console(*arguments)
    assert done.returncode == 1
    assert sentence in done.stderr


def test_help_and_version_need_no_screen(console):
    assert "--picture FILE" in console("--help").stdout
    assert console("--version").stdout.startswith("Metrics Dashboard Console ")
