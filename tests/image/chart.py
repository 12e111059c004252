"""The environment and files of a pod of Grafana's Helm chart, with the shipped values and the dashboard sidecar.

If MDASH_CHART names the chart, helm renders them. Otherwise they are built from the values."""
import os
import subprocess

import yaml

from node import ROOT

KUBERNETES = ROOT / "resources/kubernetes"


def shipped(name: str) -> dict:
    """The first object of that file."""
    return next(yaml.safe_load_all((KUBERNETES / name).read_text()))


def ini_of(sections: dict) -> str:
    return "".join(f"[{name}]\n" + "".join(f"{key} = {value}\n" for key, value in keys.items()) for name, keys in sections.items())


def rendered(chart: str) -> tuple[dict, dict]:
    command = ["helm", "template", "test", chart, "-f", KUBERNETES / "values.yaml", "--set", "sidecar.dashboards.enabled=true"]
    objects = {(each["kind"], each["metadata"]["name"]): each for each in yaml.safe_load_all(subprocess.check_output(command)) if each}
    pod = objects["Deployment", "test-grafana"]["spec"]["template"]["spec"]
    [container] = [each for each in pod["containers"] if each["name"] == "grafana"]
    volumes = {each["name"]: objects["ConfigMap", each["configMap"]["name"]]["data"] for each in pod["volumes"] if "configMap" in each}
    return ({each["name"]: each["value"] for each in container["env"] if "value" in each},
            {each["mountPath"]: volumes[each["name"]][each["subPath"]] for each in container["volumeMounts"] if each["name"] in volumes})


def built_from_values() -> tuple[dict, dict]:
    sections = shipped("values.yaml")["grafana.ini"] | {"analytics": {"check_for_updates": "true"}, "log": {"mode": "console"}}
    provider = {"apiVersion": 1, "providers": [{"name": "sidecar", "type": "file", "options": {"path": "/tmp/dashboards"}}]}
    return ({"GF_PATHS_DATA": "/var/lib/grafana/", "GF_UNIFIED_STORAGE_INDEX_PATH": "/var/lib/grafana-search/bleve"},
            {"/etc/grafana/grafana.ini": ini_of(sections), "/etc/grafana/provisioning/dashboards/sidecar.yaml": yaml.safe_dump(provider)})


def environment_and_files() -> tuple[dict, dict]:
    return rendered(os.environ["MDASH_CHART"]) if os.environ.get("MDASH_CHART") else built_from_values()
