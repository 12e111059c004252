"""The shipped alert rules, Helm values, Compose file and image scripts. tests/image runs the image itself."""
import re
import shlex
import runpy
import subprocess

import pytest
import yaml

from sampledata.grafanadatabase import DEFAULT_KEY, GrafanaDatabase
from node import BINARY, ROOT

pytestmark = pytest.mark.only_on("sqlite")

RESOURCES = ROOT / "resources"
RULE_TESTS = ROOT / "tests/prometheus/alerts.test.yaml"
IMAGE = runpy.run_path(str(RESOURCES / "image/configure.py"))["configuration"]((ROOT / "Dockerfile").read_text())


def shipped(name: str) -> dict:
    return yaml.safe_load((RESOURCES / name).read_text())


def run(*command, **options) -> subprocess.CompletedProcess:
    return subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=60, **options)


def test_the_alert_rules_pass_their_tests():
    result = run("promtool", "test", "rules", RULE_TESTS)
    assert result.returncode == 0, result.stdout


def test_each_alert_rule_has_a_test_a_troubleshooting_section_and_existing_metrics():
    metrics = set(re.findall(r"md_\w+", (ROOT / "docs/reference/metrics.md").read_text()))
    for rule in shipped("prometheus/alerts.yaml")["groups"][0]["rules"]:
        page, anchor = rule["annotations"]["runbook"].split("#")
        assert f'"{rule["alert"]}"' in RULE_TESTS.read_text()
        assert anchor == rule["alert"].lower() and f"### {rule['alert']}\n" in (ROOT / page).read_text()
        assert set(re.findall(r"md_\w+", rule["expr"])) <= metrics


def test_the_files_name_the_image_of_this_version():
    version = re.search(r"project\(.* VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text())[1]
    for name in ("kubernetes/values.yaml", "kubernetes/import-job.yaml", "compose/compose.yaml", "../docs/operate/kubernetes.md"):
        assert set(re.findall(r"(?:metrics-dashboard:|tag: )([\d.]+)", (RESOURCES / name).read_text())) == {version}, name


def test_the_build_script_reads_the_configuration_from_the_dockerfile():
    assert (IMAGE["User"], IMAGE["Entrypoint"]) == ("472", ["/run.sh"])
    assert set(IMAGE["Healthcheck"]) == {"Test", "Interval", "Timeout", "StartPeriod", "Retries"}


def test_the_build_script_refuses_programs_that_trust_the_test_licence_key(tmp_path):
    for name in ("server", "renderer"):
        (tmp_path / f"metrics-dashboard-{name}").symlink_to(BINARY)
    result = run("sh", RESOURCES / "build-image.sh", "--binaries", tmp_path, "--output", "/dev/null/image")
    assert result.returncode == 1 and "trusts licences that anyone can create" in result.stdout


def test_the_entry_point_passes_on_the_settings_of_the_image_the_values_and_the_compose_file(tmp_path):
    (tmp_path / "metrics-dashboard-server").symlink_to(BINARY)
    (tmp_path / "create-secrets.sh").symlink_to(RESOURCES / "compose/create-secrets.sh")
    run("sh", tmp_path / "create-secrets.sh", check=True)
    (tmp_path / "my settings.ini").write_text("[server]\ndomain = from-the-file")
    compose = shipped("compose/compose.yaml")["services"]["node-1"]["environment"]
    environment = dict(each.split("=") for each in IMAGE["Env"]) | {"PATH": f"{tmp_path}:/usr/bin", "GF_PATHS_HOME": str(tmp_path)}
    environment |= {name: value.replace("/run/", f"{tmp_path}/") for name, value in compose.items()}
    values = [f"cfg:server.{key}={value}" for key, value in shipped("kubernetes/values.yaml")["grafana.ini"]["server"].items()]

    result = run("sh", RESOURCES / "image/run.sh", "config", "show", "-config", tmp_path / "my settings.ini", "--packaging=docker", *values,
                 env=environment | {"POD_IP": "127.0.0.1"})  # as the chart sets it
    assert result.returncode == 0 and "unknown" not in result.stdout
    for setting in ("server.domain = from-the-file", "server.io_threads = 2", "database.type = postgres", "require_secret_key = true"):
        assert setting in result.stdout


@pytest.mark.parametrize("key", [None, "the key of Grafana"])
def test_the_import_values_import_and_then_serve_without_grafanas_secrets(make_node, tmp_path, key):
    node, source = make_node(), GrafanaDatabase(tmp_path / "grafana.db", True, key or DEFAULT_KEY)
    source.add("org", name="ACME")
    source.add("data_source", org_id=1, uid="p", name="P", type="prometheus", access="proxy",
               secure_json_data={"a": source.encrypt("a password that is long enough")})
    program, *options = node.command()
    (tmp_path / "run.sh").write_text(f'[ $# -gt 0 ] || exec env; exec {program} "$@" {shlex.join(options)}')
    *shell, script = shipped("kubernetes/import-values.yaml")["command"]
    variables = {"PATH": "/usr/bin", "IMPORT_URL": source.commit().place} | ({"IMPORT_SECRET_KEY": key} if key else {})
    result = run(*shell, script.replace("/run.sh", f"sh {tmp_path}/run.sh"), env=variables)
    assert result.returncode == 0 and "The import is complete.\n" in result.stdout and "PATH=" in result.stdout, result.stdout
    assert "IMPORT_" not in result.stdout and "re-enter" not in result.stdout
