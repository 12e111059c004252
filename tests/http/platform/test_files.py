"""Files, environment variables and proxies in the forms that users provide. The behaviour is the same on every database."""
import json
import re

import pytest
import requests

from ports import wait_until

pytestmark = pytest.mark.only_on("sqlite")

ENCODINGS = ["utf-8", "utf-8-sig", "utf-16", "utf-32"]
NAME = "Größe – Zürich"


def write(node, path, text, encoding="utf-8"):
    file = node.folder / path
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(text.encode(encoding))
    return file


def provide_dashboards(node, more=""):
    write(node, "provisioning/dashboards/all.yaml", f"providers: [{{name: all, {more} options: {{path: ../../boards}}}}]")


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_settings_provisioning_and_bodies_are_read_in_any_marked_encoding_case_and_line_ending(make_node, encoding):
    node = make_node()
    write(node, "metrics-dashboard.ini", f"; für später\r[SMTP]\rFrom_Name = {NAME}\r", encoding)
    write(node, "provisioning/datasources/a.YML", f"DataSources:\r  - <<: {{Type: Prometheus}}\r    NAME: {NAME}\r", encoding)
    responded = json.dumps({"meta": {}, "dashboard": {"uid": "file", "title": NAME}}, ensure_ascii=False)
    write(node, "boards/a.json", responded, encoding)
    provide_dashboards(node)
    api = node.start().api()
    assert f"smtp.from_name = {NAME} " in node.run("config", "show").stdout
    assert [(one["name"], one["type"]) for one in api("GET", "/api/datasources").json()] == [(NAME, "prometheus")]
    for route in ("db", "import"):
        body = json.dumps({"dashboard": {"uid": route, "title": NAME}, "overwrite": True}, ensure_ascii=False).encode(encoding)
        api("POST", "/api/dashboards/" + route, data=body, headers={"Content-Type": "application/json"}).raise_for_status()
    assert {api("GET", "/api/dashboards/uid/" + uid).json()["dashboard"]["title"] for uid in ("file", "db", "import")} == {NAME}


@pytest.mark.parametrize("name, encoding", [("Größe", "cp1252"), ("Метрики", "cp1251"), ("Łódź", "cp1250"), ("监控", "gbk")])
def test_a_code_page_does_no_harm_in_comments_and_is_named_elsewhere(make_node, name, encoding):
    node = make_node()
    write(node, "metrics-dashboard.ini", f"; {name}\n[smtp]\nfrom_name = Ops # {name}\n", encoding)
    write(node, "provisioning/datasources/a.yaml", f"datasources: # {name}\r\n  - {{type: loki, name: A}}\r\n", encoding)
    assert [one["name"] for one in node.start().api()("GET", "/api/datasources").json()] == ["A"]

    write(node, "provisioning/datasources/b.yaml", f"datasources:\n  - type: loki\n    name: |\n      # {name}\n", encoding)
    write(node, "boards/a.json", f'{{\n"title": "{name}"}}', encoding)
    provide_dashboards(node)
    checked = node.run("check-config")
    assert re.search(r"b\.yaml.*line 3.*not valid UTF-8", checked.stdout + checked.stderr)
    assert re.search(r"a\.json.*line 2.*not valid UTF-8", checked.stdout + checked.stderr)

    write(node, "metrics-dashboard.ini", f"[smtp]\nfrom_name = {name}\n", encoding)
    checked = node.run("check-config")
    assert checked.returncode != 0 and "line 2: the text is not valid UTF-8" in checked.stdout + checked.stderr


@pytest.mark.parametrize("encoding, charset, status, words", [
    ("cp1251", "; charset=windows-1251", 200, "до 5"), ("utf-16-le", '; charset="UTF-16LE"', 200, "до 5"),
    ("utf-8", ";charset=utf8", 200, "до 5"), ("utf-8-sig", "; charset=iso-8859-1", 200, "до 5"),
    ("cp1251", "", 400, "not valid UTF-8"), ("cp1251", "; charset=utf8", 400, "not valid utf8"),
    ("utf-16-le", "", 400, "UTF-16 without a byte order mark"), ("utf-8", "; charset=runes", 400, "the encoding runes is unknown")])
def test_a_body_is_in_the_encoding_that_it_declares_or_else_in_utf8(node, encoding, charset, status, words):
    body, headers = '{"uid": "encoded", "title": "до 5"}'.encode(encoding), {"Content-Type": "application/json" + charset}
    response = node.api()("POST", "/api/folders", data=body, headers=headers)
    node.api()("DELETE", "/api/folders/encoded")
    assert response.status_code == status and words in str(response.json())


def test_the_cause_of_a_broken_pasted_file_is_reported(make_node):
    node = make_node()
    provide_dashboards(node)
    write(node, "boards/a.json", '{\n"title": "A",\n// a comment\n}')
    assert "line 3, column 1: unexpected character (JSON does not allow comments" in node.start().text()
    node.stop()
    write(node, "provisioning/datasources/a.yaml", "datasources:\n\t- name: A\n")
    assert "indented with tabs" in node.start().text()


def test_a_variable_may_name_a_file_with_its_value(make_node):
    node = make_node()
    del node.settings["security.admin_password"]
    node.environment = {"GF_SECURITY_ADMIN_PASSWORD__FILE": str(write(node, "word", "from ${a} file\r\n", "utf-16"))}
    assert node.start().api(password="from ${a} file")("GET", "/api/user").status_code == 200
    assert "unknown setting" not in node.process.text()


def test_dashboard_files_are_polled_at_the_interval_of_their_provider(make_node):
    node = make_node()
    provide_dashboards(node, "updateIntervalSeconds: 1,")
    write(node, "boards/a.json", '{"title": "A"}')
    api = node.start().api()
    write(node, "boards/b.json", '{"uid": "b", "title": "B"}')
    wait_until(lambda: api("GET", "/api/dashboards/uid/b").ok, 7, "the new file is applied before the usual ten seconds", 0.2)


def test_the_log_goes_to_a_file_that_is_rotated(make_node):
    node = make_node(**{"log.mode": "file", "log.file.max_lines": "5", "log.file.format": "json", "app_mode": "development"})
    old = write(node, "data/log/metrics-dashboard.log.2001-01-01.001", "old\n")
    node.start()
    for number in range(12):
        node.status_of(f"/api/number-{number}")
    node.stop()
    files = [file.read_text().splitlines() for file in old.parent.iterdir()]
    assert not old.exists() and max(map(len, files)) == 5
    assert sum("/api/number-" in json.loads(line)["msg"] for lines in files for line in lines) == 12
    assert "/api/number-" not in node.process.text()


def test_a_log_that_cannot_be_written_goes_to_the_console(make_node):
    node = make_node(**{"log.mode": "file syslog", "paths.logs": "/dev/null/logs"}).start()
    assert all(words in node.process.text() for words in ("[paths] logs", "starting Metrics Dashboard", "syslog has no effect"))


@pytest.mark.parametrize("settings, proxy, named", [
    ({"server.serve_from_sub_path": "true"}, lambda path: path.removeprefix("/md"), "serve_from_sub_path = false"),
    ({}, lambda path: path, "serve_from_sub_path = true"),
    ({"auth.anonymous.enabled": "true"}, lambda path: path, "serve_from_sub_path = true"),
    ({"server.enforce_domain": "true"}, lambda path: path.removeprefix("http://localhost/md"), "enforce_domain"),
])
def test_a_mismatched_proxy_leads_to_a_page_that_names_the_setting(make_node, settings, proxy, named):
    node = make_node(**{"server.root_url": "http://localhost/md/"} | settings).start()
    response = requests.get(node.url + proxy("/md/d/x?a=b"), allow_redirects=False, timeout=10)
    if response.is_redirect:
        response = requests.get(node.url + proxy(response.headers["Location"]), allow_redirects=False, timeout=10)
    assert response.status_code == 404 and named in response.text


def test_a_folder_change_that_a_load_balancer_retries_is_applied_once(node):
    api = node.api()
    api("POST", "/api/folders", json={"uid": "f", "title": "Before"})
    responses = [api("PUT", "/api/folders/f", json={"title": title, "version": 1}) for title in ("After", "After", "Other")]
    assert [(one.status_code, one.json().get("version")) for one in responses] == [(200, 2), (200, 2), (412, None)]
