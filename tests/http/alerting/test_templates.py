"""Notification templates use Go's language with Grafana's data and functions, and have resource limits."""
import json
import pathlib

import pytest

pytestmark = pytest.mark.only_on("sqlite")

TEMPLATES = "/api/v1/provisioning/templates"
COMMON = {"alertname": "Load", "instance": "x", "a": "1"}
ALERTS = [{"labels": {**COMMON, "host": "a"}, "startsAt": "2024-05-05T16:07:08.25Z"},
          {"labels": {**COMMON, "host": "b"}, "startsAt": "2024-05-05T16:07:08.25Z", "endsAt": "2024-05-05T17:09:41Z"}]
# One template per line, with the output of Go 1.26's text/template for these alerts.
GO_VECTORS = [json.loads(line) for line in pathlib.Path(__file__).with_name("gotemplates.jsonl").read_text("utf-8").splitlines()]


@pytest.fixture(scope="module")
def api(node):
    return node.api()


def expand(api, text, alerts=ALERTS):
    """The result, or the error."""
    body = {"name": "file", "template": '{{ define "t" }}' + text + "{{ end }}", "alerts": alerts}
    response = api("POST", "/api/alertmanager/grafana/config/api/v1/templates/test", json=body).json()
    [one] = response["results"] + response.get("errors", [])
    return one


@pytest.mark.parametrize("reasons, title, heading", [
    ([""], "[RESOLVED]", "**Resolved**"), (["MissingSeries"], "[RESOLVED]", "**Resolved**"),
    (["Paused", "Paused"], "[RULE PAUSED]", "**Rule paused**"), (["RuleDeleted"], "[RULE DELETED]", "**Rule deleted**"),
    ([None, "Updated"], "[FIRING:1, RULE CHANGED:1]", "**Rule changed**"), (["", "Paused", ""], "[ENDED]", "**Ended**")])
def test_the_default_texts_say_resolved_only_of_alerts_that_have_recovered(api, reasons, title, heading):
    alerts = [ALERTS[reason is not None] | {"labels": {**COMMON, "host": str(number)}, "generatorURL": "http://rule",
                                            "annotations": {"grafana_state_reason": reason} if reason else {}}
              for number, reason in enumerate(reasons)]
    text = expand(api, '{{ template "default.title" . }}{{ template "default.message" . }}', alerts)["text"]
    assert text.startswith(f"{title} Load") and heading in text
    assert ("Source: " in text) == (reasons != ["RuleDeleted"])


def test_a_provisioned_template_is_not_changed_with_the_whole_configuration(api):
    whole = "/api/alertmanager/grafana/config/api/v1/alerts"
    assert api("PUT", TEMPLATES + "/theirs", json={"template": '{{ define "theirs" }}a{{ end }}'}).ok
    config = api("GET", whole).json()
    assert api("POST", whole, json=config).ok
    for files in ({}, {"theirs": '{{ define "theirs" }}b{{ end }}'}):
        refused = api("POST", whole, json={**config, "template_files": files})
        assert refused.status_code == 409 and 'template "theirs"' in refused.json()["message"]
    assert api("DELETE", TEMPLATES + "/theirs").ok


@pytest.mark.parametrize("text, expected", GO_VECTORS)
def test_the_language_matches_go(api, text, expected):
    result = expand(api, text)
    assert result.get("text", result.get("kind")) == expected, result


@pytest.mark.parametrize("text, expected", [
    ("{{ .CommonLabels }}|{{ .CommonLabels.SortedPairs }}|{{ .Vars }}",
     "alertname=Load, a=1, instance=x|alertname=Load, a=1, instance=x|map[]"),
    ("{{ .GroupLabels.SortedPairs | data.ToJSON }}", '[{"Name":"alertname","Value":"Load"}]'),
    ('{{ .CommonLabels.Names.Join "+" }}', "alertname+a+instance"),
    ('{{ with index .Alerts 0 }}{{ printf "%.1f" .Values.Z }} {{ index .Values "Z" }}{{ end }}', "0.0 0"),
    ('{{ with index .Alerts 0 }}{{ eq .StartsAt.Weekday 0 }} {{ eq .StartsAt.Weekday "Sunday" }}{{ end }}', "true true"),
    ('{{ toDate "2006-01-02" "2025-03-09" | date "02 Jan" }} {{ (toDate "2006" "never").IsZero }}', "09 Mar true"),
    ('{{ queryFromGeneratorURL "http://127.0.0.1/graph?g0.tab=1&g0.expr=up+%3E+0#x" }}', "up > 0"),
    ('{{ grafanaExploreURL "/g" "p" "now-1h" "now" "up" | urlUnescape }}',
     '/g/explore?left={"range":{"from":"now-1h","to":"now"},"queries":[{"datasource":{"type":"prometheus","uid":"p"},"expr":"up",'
     '"instant":false,"range":true,"refId":"A"}]}'),
    ('{{ tenantID }} [{{ routeLabels "team" }}] {{ match "^[0-9]+[.]" .AppVersion }}', "1 [] true"),
    ('{{ data.JSON "[1234567, 1.5]" }} {{ coll.Dict "a" | toJson }}', '[1234567 1.5] {"a":""}'),
])
def test_data_and_functions_match_grafana_and_alertmanager(api, text, expected):
    assert expand(api, text).get("text") == expected


@pytest.mark.parametrize("text, expected", [
    ("{{ len .Alerts.Firing }} {{ range .Alerts.Resolved }}{{ .Labels.host }} {{ .Values.B }}{{ end }}", "1 b 22"),
    ("{{ range .CommonLabels.SortedPairs }}{{ .Name }}={{ .Value }} {{ end }}", "alertname=Load a=1 instance=x "),
    ('{{ (.CommonLabels.Remove .GroupLabels.Names).SortedPairs.Values | join "+" }}', "1+x"),
    ('{{ template "slack.default.title" . }}', "[FIRING:1, RESOLVED:1] Load (1 x)"),
    ('{{ humanize 1234567 }} {{ humanize "0.012" }} {{ humanize1024 2048 }} {{ humanizePercentage 0.1234 }}', "1.235M 12m 2ki 12.34%"),
    ('{{ humanizePercentage "+Inf" }} {{ humanizePercentage "NaN" }} {{ humanizeDuration "-Inf" }}', "+Inf% NaN% -Inf"),
    ('{{ humanizeDuration 90061 }}, {{ humanizeDuration 0 }}, {{ parseDuration "90m" | toDuration }}', "1d 1h 1m 1s, 0s, 1h30m0s"),
    ("{{ humanizeTimestamp 1435065584.128 }}", "2015-06-23 13:19:44.128 +0000 UTC"),
    ('{{ stripPort "[::1]:9" }} {{ stripPort "a.b:9" }} {{ stripDomain "a.b:9" }} {{ stripDomain "10.0.0.1" }}', "::1 a.b a:9 10.0.0.1"),
    ('{{ coll.Dict "b" (coll.Slice 1 | coll.Append "\\"") "a" (data.JSON "[null]") | data.ToJSON }}', '{"a":[null],"b":[1,"\\""]}'),
    ('{{ (tmpl.Exec "webhook.default.payload" . | data.JSON).state }} {{ tmpl.Inline "{{ .arg0 }}" (args 7) }}', "alerting 7"),
    ("{{ if 0 }}" + "{{ else if 0 }}" * 500 + "{{ else }}long chain{{ end }}", "long chain"),
], ids=lambda text: text[:40])
def test_data_and_functions_match_grafana(api, text, expected):
    assert expand(api, text) == {"name": "t", "text": expected}


@pytest.mark.parametrize("text, reason", [
    ('{{ template "t" . }}', "deep"),
    ('{{ tmpl "t" . }}', "deep"),
    ("{{ range 1000000000 }}x{{ end }}", "execution takes"),
    ('{{ $x := "ab" }}{{ range 99 }}{{ $x = print $x $x }}{{ end }}', "execution takes"),
    ("{{ $x := 1 }}{{ range 99 }}{{ $x = list $x $x }}{{ end }}", "4 MiB"),
    ("{{ $x := 1 }}{{ range 9999 }}{{ $x = list $x }}{{ end }}", "32 levels"),
    ('{{ range 999 }}{{ match "(?!b)(a+)+$" "' + "a" * 50 + '!" }}{{ end }}', "matching limit"),
    ("{{ " + "(" * 10000 + " }}", "nested"),
    ('{{ printf "' + "%.0[1]s" * 10000 + '" . }}', "execution takes"),
    ("{{ 1" + " | not" * 10000 + " }}", "nested"),
], ids=lambda text: text[:40])
def test_a_runaway_template_is_stopped(api, text, reason):
    assert reason in expand(api, text)["message"]


def test_a_syntax_error_is_rejected_with_its_line(api):
    point = {"name": "p", "type": "email", "settings": {"addresses": "ops@example.org", "subject": "\n\n{{ nope }}"}}
    for response in (api("PUT", f"{TEMPLATES}/bad", json={"template": "\n\n{{ nope }}"}),
                     api("POST", "/api/v1/provisioning/contact-points", json=point)):
        assert response.status_code == 400 and 'line 3: function "nope" is not defined' in response.json()["message"]


def test_a_saved_template_is_called_and_an_outdated_version_is_rejected(api):
    first = api("PUT", f"{TEMPLATES}/saved", json={"template": "undefined"}).json()
    assert expand(api, '{{ template "saved" }}')["text"].strip() == "undefined"
    assert api("PUT", f"{TEMPLATES}/saved", json={**first, "template": "two"}).status_code == 202
    assert api("PUT", f"{TEMPLATES}/saved", json={**first, "template": "three"}).status_code == 409
    assert api("DELETE", f"{TEMPLATES}/saved", params={"version": first["version"]}).status_code == 409


def test_the_preview_of_a_real_alert_makes_nothing_up(api):
    alert = {"ruleUid": "disk", "fingerprint": "f1", "labels": {"host": "a"}, "valueString": "[ var='A' labels={} value=99 ]"}
    text = ("{{ .Receiver }} {{ .GroupLabels }}{{ range .Alerts }} {{ .Labels }} {{ len .Annotations }} {{ .Values }} {{ .Fingerprint }}"
            ' {{ match "/alerting/grafana/disk/view" .GeneratorURL }}{{ end }}')
    body = {"name": "t", "template": text, "alerts": [alert], "receiver": "ops", "groupLabels": {"grafana_folder": "Prod"}}
    [result] = api("POST", "/api/alertmanager/grafana/config/api/v1/templates/test", json=body).json()["results"]
    assert result["text"] == "ops grafana_folder=Prod host=a 0 map[A:99] f1 true"
