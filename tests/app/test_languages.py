"""The console in German and Chinese."""
import pytest

from conftest import begin_step, finish


@pytest.mark.parametrize("desktop, arguments, word", [
    ("de_AT", [], "Aufruf:"),
    ("zh_CN", [], "选项"),
    ("zh_TW", [], "Usage:"),
    ("zh_CN", ["--language", "de"], "Aufruf:"),
    ("de", ["--language", "en"], "Usage:"),
])
def test_the_language_defaults_to_the_desktop_language(console, desktop, arguments, word):
    assert word in console(*arguments, "--help", language=desktop).stdout


def test_qt_texts_are_translated_too(console):
    assert "Unbekannte Option" in console("--language", "de", "--nothing").stderr


def test_an_unknown_language_is_reported(console):
    done = console("--language", "tlh")
    assert done.returncode == 1 and '--language is "tlh", expected one of en, de' in done.stderr


def test_the_window_is_translated(console, node, tmp_path):
    (tmp_path / "wrong").write_text("not this one")
    done = console("--language", "de", "--connect", node.url, "--user", "admin", "--password-file", tmp_path / "wrong", "--screenshot",
                   tmp_path / "page.png")
    assert done.stderr == "metrics-dashboard-console: Benutzername oder Passwort ist falsch.\n"


@pytest.mark.parametrize("language, rejection",
                         [("de", "url: unbekannter Parameter „text“; erwartet wird sslmode"),
                          ("zh-CN", "url：未知的参数“text”，应为 sslmode")])
def test_a_server_error_is_translated(node, tmp_path, language, rejection):
    finish(begin_step("database", "aServerErrorIsShownInTheUsersLanguage", node, tmp_path, MDASH_LANGUAGE=language,
                      MDASH_REFUSAL=rejection))
