"""Provisioning, check-config and the import name each file and key that they do not use."""
import re

import pytest
import yaml
from ports import wait_until
from test_alert_files import ALERTS

pytestmark = pytest.mark.only_on("sqlite")

EXAMPLES = {
    "alerting": ALERTS.replace("$SOURCE", "p").replace("$PASSWORD", "p") + "templates: [{name: short, template: text}]",
    "datasources": """{apiVersion: 1, prune: true, deleteDatasources: [{name: old, orgId: 1}], datasources: [
        {name: P, uid: p, type: prometheus, access: proxy, url: 'http://127.0.0.1:9', isDefault: true, editable: true, version: 1,
         basicAuth: true, basicAuthUser: u, jsonData: {}, secureJsonData: {}}]}""",
    "dashboards": """{apiVersion: 1, providers: [{name: files, orgId: 1, folder: F, folderUid: f, type: file, disableDeletion: true,
        allowUiUpdates: true, updateIntervalSeconds: 30, options: {path: none, foldersFromFilesStructure: false}}]}""",
}
FREE_FORM = {"labels", "annotations", "model"}


def keys_of(node):
    if isinstance(node, yaml.SequenceNode):
        return [key for each in node.value for key in keys_of(each)]
    pairs = node.value if isinstance(node, yaml.MappingNode) else []
    return [each for key, value in pairs for each in [key, *([] if key.value in FREE_FORM else keys_of(value))]]


def misspellings(text):
    """Yields the text with one wrong key, and a pattern for the message about it."""
    for key in keys_of(yaml.compose(text)):
        yield (f"{text[:key.end_mark.index]}x{text[key.end_mark.index:]}",
               rf"{key.value}x.*\(line {key.start_mark.line + 1}\); did you mean {key.value}\?")


def write(node, name, text):
    path = node.folder / "provisioning" / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text)


def checked(node):
    done = node.run("check-config")
    assert done.returncode == 0, done.stderr
    return done.stdout + done.stderr


@pytest.mark.parametrize("folder", EXAMPLES)
def test_check_config_names_each_misspelt_key(make_node, folder):
    node, cases = make_node(), list(misspellings(EXAMPLES[folder]))
    write(node, f"{folder}/right.yaml", EXAMPLES[folder])
    assert "right.yaml" not in checked(node)
    for number, (text, _) in enumerate(cases):
        write(node, f"{folder}/{number}.yaml", text)
    output = checked(node)
    assert [message for number, (_, message) in enumerate(cases) if not re.search(rf"/{number}\.yaml.*{message}", output)] == []


def test_the_import_names_each_misspelt_key(node):
    def report(text):
        return node.api()("POST", "/api/alerting/import", json={"dryRun": True, "files": [{"name": "a.yaml", "content": text}]}).text
    assert "(line" not in report(EXAMPLES["alerting"])
    assert not [message for text, message in misspellings(EXAMPLES["alerting"]) if not re.search(message, report(text))]


def test_files_and_directories_that_are_not_read_are_named(make_node):
    node = make_node()
    for name in "alerting/rules/a.yaml", "datasources/a.yaml.j2", "alerts/a.yaml", "alerting/..data/a.yaml":
        write(node, name, "apiVersion: 1")
    for output in checked(node), node.start().text():
        assert set(re.findall(r"provisioning/(\S+) is not read", output)) == {"alerting/rules", "datasources/a.yaml.j2", "alerts"}


@pytest.mark.parametrize("right, wrong, receiver, warning", [
    ("object_matchers", "objectMatchers", "grafana-default-email", "matches every alert"),
    ("group_by: [alertname]", "name: payments", "hook", "only the default tree")])
def test_a_policy_that_routes_otherwise_than_it_reads_raises_a_cluster_warning(make_node, right, wrong, receiver, warning):
    node = make_node()
    write(node, "alerting/a.yaml", EXAMPLES["alerting"].replace(right, wrong))
    api = node.start().api()
    assert api("GET", "/api/v1/provisioning/policies").json()["receiver"] == receiver
    wait_until(lambda: warning in api("GET", "/api/cluster").text, 30, "the warning appears", 0.2)


@pytest.mark.parametrize("right, wrong", [("object_matchers", "objectMatchers"), ("password: p", "password: $UNSET")])
def test_the_strict_check_fails_on_lost_matchers_and_secrets(make_node, right, wrong):
    node = make_node()
    write(node, "alerting/a.yaml", EXAMPLES["alerting"].replace(right, wrong))
    assert node.run("check-config", "--strict").returncode == 1


def test_a_readme_is_no_lost_function(make_node):
    node = make_node()
    write(node, "alerting/README.md", "Our rules")
    assert "Lost functions" not in checked(node)
