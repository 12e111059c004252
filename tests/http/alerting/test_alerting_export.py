"""One export holds all alerting, and an import names what it replaces or lacks."""
import json

import pytest
import test_alert_migration as migration
from ports import wait_until
from test_alert_migration import ALERTS, CONFIG, PROVISIONING, Organisation

org, receiver = migration.org, migration.receiver

EXPORT = "/api/alerting/export"
TEMPLATE = '{{ define "short" }}{{ range $alert := .Alerts }}{{ $alert.Labels.alertname }} costs $5{{ end }}{{ end }}'
INHIBITION = {"source_matchers": ['alertname=~"Down$"'], "target_matchers": ['alertname="Slow"'], "equal": []}


def texts(report):
    return [note["text"] for file in report["files"] for note in file["notes"]]


def rule_file(name, threshold=1):
    return json.dumps({"groups": [{"name": name, "rules": [{"alert": name, "expr": f"up > {threshold}"}]}]})


def alertmanager_file(name, url="http://127.0.0.1:9/", routes=(), **more):
    return json.dumps({"route": {"receiver": name, "routes": routes}, "receivers": [{"name": name, "webhook_configs": [{"url": url}]}],
                       **more})


def configure(org, url="http://127.0.0.1:9/"):
    hook = {"type": "webhook", "settings": {"url": url, "message": '{{ template "short" . }}', "username": "a", "password": "$ecret"}}
    org("POST", CONFIG, {"template_files": {"texts": TEMPLATE}, "alertmanager_config": {
        "route": {"receiver": "own", "group_by": ["alertname"], "group_wait": "0s"}, "inhibit_rules": [INHIBITION],
        "mute_time_intervals": [{"name": "past", "time_intervals": [{"years": ["2020"]}]}],
        "receivers": [{"name": "own", "grafana_managed_receiver_configs": [hook]}]}})


def exported(org, query="decrypt=true"):
    response = org.request("GET", f"{EXPORT}?{query}")
    assert response.ok, response.text
    return response.text


@pytest.mark.parametrize("format", ["yaml", "json"])
def test_the_import_of_an_export_sends_the_same_texts_and_inhibits_the_same_alerts(node, org, receiver, format):
    configure(org, f"{receiver.url}/{format}")
    other = Organisation(node)
    report = other.import_files({"alerting": exported(org, f"decrypt=true&format={format}")})
    assert texts(report) == [] and (report["templates"], report["inhibitRules"], report["timings"]) == (1, 1, 1)
    other.request("POST", ALERTS, [migration.alert("Down"), migration.alert("Slow")]).raise_for_status()
    wait_until(lambda: migration.notified(receiver, format), 40, "the receiver is notified")
    assert [one["body"]["message"] for one in receiver.requests() if one["path"].endswith(format)] == ["Down costs $5"]
    assert [one["labels"]["alertname"] for one in other("GET", ALERTS) if one["status"]["inhibitedBy"]] == ["Slow"]


@pytest.mark.parametrize("routes", ["separate", "merge", "replace"])
def test_own_and_imported_rules_keep_their_separate_routes(node, org, routes):
    def routing(of):
        config = of("GET", CONFIG)["alertmanager_config"]
        targets = sorted(one["target_matchers"] for one in config["inhibit_rules"])
        return config["route"], targets, {name: one.get("labels") for name, one in of.rules().items()}

    configure(org)
    org.import_files({"rules.yml": rule_file("Theirs"), "am.yml": alertmanager_file("theirs", inhibit_rules=[INHIBITION])})
    own = {**org.rules()["Theirs"], "uid": "own", "title": "Own", "labels": {"team": "db"}}
    org("POST", f"{PROVISIONING}/alert-rules", own)
    other = Organisation(node)
    for _ in range(2):
        assert texts(other.import_files({"alerting.yaml": exported(org)}, routes=routes)) == []
        assert routing(other) == routing(org)


def test_an_import_names_missing_secrets_and_templates(node, org):
    configure(org)
    assert "ecret\"" not in exported(org, "format=yaml")
    file = json.loads(exported(org, "format=json"))
    del file["templates"]
    found = "\n".join(texts(Organisation(node).import_files({"alerting.json": json.dumps(file)}, dryRun=True)))
    assert "the secret password is redacted" in found and 'the template "short" is not defined' in found


@pytest.mark.parametrize("format", ["yaml", "json"])
def test_an_import_keeps_the_resolve_timeout_and_names_forwarding_and_shadow_mode(node, org, format):
    org.import_files({"am.yml": alertmanager_file("own", **{"global": {"resolve_timeout": "17m"}})})
    org.import_files({"am.yml": alertmanager_file("tried")}, migration.SHADOW_MODE)
    org("POST", "/api/datasources", {"uid": "outside", "name": "Outside", "type": "alertmanager", "access": "proxy",
                                     "url": "http://127.0.0.1:9", "jsonData": {"handleGrafanaManagedAlerts": True}})
    other = Organisation(node)
    found = texts(other.import_files({"alerting": exported(org, f"decrypt=true&format={format}")}))
    assert found == ['not imported: the forwarding of alerts to the external Alertmanager "outside"',
                     'not imported: the shadow mode that keeps "tried" from sending notifications']
    assert other("GET", CONFIG)["alertmanager_config"]["global"] == {"resolve_timeout": "17m"}
    assert "outside" not in exported(other)
    assert '# Not exported: resolveTimeout "17m"' in exported(org, "format=hcl")


@pytest.mark.parametrize("item, word", [({"rules": [{"source_matcher": ["a=b"]}]}, "source_matchers"), ({"rule": []}, "a list"),
                                        ({"rules": [{"source_matchers": ["a=~("]}]}, "source_matchers"), ({"rules": ["a"]}, "a mapping")])
def test_a_mistaken_inhibition_rule_is_not_imported(org, item, word):
    report = org.import_files({"a.json": json.dumps({"apiVersion": 1, "inhibitionRules": [item]})})
    assert report["inhibitRules"] == 0 and word in texts(report)[0]


def test_each_export_has_its_own_file_name_and_terraform_names_what_it_lacks(org):
    configure(org)
    paths = {name: f"{PROVISIONING}/{name}/export" for name in ("alert-rules", "contact-points", "policies", "mute-timings")}
    for name, path in {**paths, "alerting": EXPORT}.items():
        assert f'"{name}.yaml"' in org.request("GET", f"{path}?download=true").headers["Content-Disposition"]
    assert all(f"# Not exported: the {what}" in exported(org, "format=hcl") for what in ("templates", "inhibition rules"))


def test_the_preview_of_a_second_import_names_what_it_removes_and_reroutes(org):
    configure(org)
    first = alertmanager_file("first", routes=[{"match": {"team": "db"}}],
                              inhibit_rules=[{"source_match": {"a": "b"}, "target_match": {"alertname": "MemWarn"}}])
    org.import_files({"rules.yml": rule_file("MemWarn"), "am.yml": first}, routes="merge")
    for routes, words in [("separate", []), ("merge", ["removes this policy"])]:
        found = "\n".join(texts(org.import_files({"am.yml": alertmanager_file("second")}, routes=routes, dryRun=True)))
        assert all(one in found for one in [*words, "removes this inhibition rule", "imported earlier (1), such as: MemWarn"]), found


def test_an_import_names_the_objects_that_it_replaces(org):
    def files(number):
        timings = [{"name": "past", "time_intervals": [{"years": [2020 + number]}]}]
        return {"rules.yml": rule_file("Disk", number), "a.tmpl": '{{ define "a" }}' + str(number) + "{{ end }}",
                "am.yml": alertmanager_file("ops", f"http://127.0.0.1:9/{number}", time_intervals=timings)}

    org.import_files(files(1))
    assert texts(org.import_files(files(1), dryRun=True)) == []
    assert sorted(texts(org.import_files(files(2), dryRun=True))) == [
        f'replaces "{name}" of an earlier import' for name in ("Disk", "a.tmpl", "ops", "past")]


@pytest.mark.parametrize("addresses", ["bob.example.org", "ok@example.org, bob.example.org"])
def test_an_invalid_address_is_refused_in_the_form_and_named_elsewhere(org, addresses):
    def save(**flags):
        point = {"name": "mail", "grafana_managed_receiver_configs": [{"type": "email", "settings": {"addresses": addresses}, **flags}]}
        return org.request("POST", CONFIG, {"alertmanager_config": {"route": {"receiver": "mail"}, "receivers": [point]}})

    refused = save(edited=True)
    assert refused.status_code == 400 and '"bob.example.org": expected an e-mail address' in refused.json()["message"]
    assert "bob.example.org" in save().json()["warnings"][0]
