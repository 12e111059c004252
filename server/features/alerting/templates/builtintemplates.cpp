#include "features/alerting/templates/builtintemplates.h"

#include "features/alerting/templates/templateparser.h"

namespace mdash::tmpl {

namespace {

constexpr std::string_view builtInTexts = R"go(
{{ define "__alertmanager" }}Metrics Dashboard{{ end }}
{{ define "__alertmanagerURL" }}{{ externalURL }}alerting/list{{ if ne tenantID "1" }}?orgId={{ tenantID }}{{ end }}{{ end }}
{{ define "__description" }}{{ end }}
{{ define "alert.url" }}{{ externalURL }}alerting/alert/{{ .Fingerprint }}?orgId={{ .OrgID }}&rule={{ urlquery .RuleUID }}{{ end }}

{{ define "__subject" -}}
  {{ $end := tmpl "__text_end_of_all" .Alerts.Resolved | toUpper -}}
  [{{ with len .Alerts.Firing }}FIRING:{{ . }}{{ with len $.Alerts.Resolved }}, {{ $end }}:{{ . }}{{ end }}{{ else }}{{ $end }}{{ end }}]
  {{- range .GroupLabels.Values }} {{ . }}{{ end }}
  {{- $before := " (" }}
  {{- with .CommonLabels.Remove .GroupLabels.Names }}{{ range .Values }}{{ $before }}{{ . }}{{ $before = " " }}{{ end }}){{ end }}
{{- end }}

{{ define "__text_values_list" }}
  {{- $before := "" }}{{ range $name, $number := .Values }}{{ $before }}{{ $name }}={{ $number }}{{ $before = ", " }}{{ end }}
{{- end }}

{{/* The line breaks within a list are markup, so that they are not doubled for Teams. */}}
{{ define "__text_pairs" }}{{ $before := "" }}{{ range $name, $text := . }}{{ safeHtml $before }} - {{ $name }} = {{ $text }}
  {{- $before = "\n" }}{{ end }}{{ $before }}{{ end }}

{{/* Empty if the alert has recovered. */}}
{{ define "__text_end_reason" }}{{ $reason := .Annotations.grafana_state_reason }}
  {{- if ne .Status "resolved" }}
  {{- else if eq $reason "Paused" }}Rule paused
  {{- else if eq $reason "RuleDeleted" }}Rule deleted
  {{- else if eq $reason "Updated" }}Rule changed
  {{- else if eq $reason "Moved" }}Sent to another contact point{{ end }}
{{- end }}

{{ define "__text_end_of_all" }}{{ $all := "" }}{{ range . }}{{ $own := or (tmpl "__text_end_reason" .) "Resolved" }}
  {{- if and $all (ne $all $own) }}{{ $all = "Ended" }}{{ else }}{{ $all = $own }}{{ end }}{{ end }}{{ or $all "Resolved" }}
{{- end }}

{{/* One line for each alert, with the label values that distinguish it from the others. */}}
{{ define "__text_summaries" }}{{ $common := .CommonLabels.Names }}{{ range .Alerts }}
  {{- if eq .Status "resolved" }}{{ or (tmpl "__text_end_reason" .) "Resolved" }}: {{ end }}{{ or .Annotations.summary .Labels.alertname "Alert" }}
  {{- with .Labels.Remove $common }} ({{ join " " .Values }}){{ end }}
{{ end }}{{ end }}

{{ define "__text_alert_list" }}{{ range . }}{{ if index .Values "prometheus_math" }}Value: {{ .Values.query }}
{{ else if eq (len .Values) 1 }}Value: {{ range .Values }}{{ . }}{{ end }}
{{ else if .Values }}Value: {{ template "__text_values_list" . }}
{{ end }}Labels:
{{ template "__text_pairs" .Labels }}{{ with .Annotations }}Annotations:
{{ template "__text_pairs" . }}{{ end }}{{ if and .GeneratorURL (ne .Annotations.grafana_state_reason "RuleDeleted") }}Source: {{ .GeneratorURL }}
{{ end }}{{ if and (eq .Status "firing") .RuleUID }}Acknowledge or silence: {{ template "alert.url" . }}
{{ else if eq .Status "firing" }}Silence: {{ .SilenceURL }}
{{ else if and .RuleUID (tmpl "__text_end_reason" .) }}{{ template "__text_end_reason" . }}, not recovered: {{ template "alert.url" . }}
{{ end }}{{ with .DashboardURL }}Dashboard: {{ . }}
{{ end }}{{ with .PanelURL }}Panel: {{ . }}
{{ end }}
{{ end }}{{ end }}

{{ define "default.message" }}{{ if or .CommonAnnotations.summary .TruncatedAlerts (gt (len .Alerts) 1) }}
  {{- template "__text_summaries" . }}
{{ end }}{{ with .Alerts.Firing }}**Firing**

{{ template "__text_alert_list" . }}{{ end }}{{ with .Alerts.Resolved }}**{{ template "__text_end_of_all" . }}**

{{ template "__text_alert_list" . }}{{ end }}{{ end }}

{{ define "mattermost.default.color" }}{{ if .Alerts.Firing }}danger{{ else }}good{{ end }}{{ end }}

{{ define "__priority_of_alerts" }}{{ $rank := 0 }}
  {{- range . }}{{ $severity := .Labels.severity }}
    {{- range $i, $name := stringSlice "" "info" "warning" "critical" }}
      {{- if and (eq $name $severity) (gt $i $rank) }}{{ $rank = $i }}{{ end }}
    {{- end }}
  {{- end }}{{ index (stringSlice "" "Low" "Medium" "High") $rank }}
{{- end }}
{{ define "jira.default.priority" -}}
  {{ or (tmpl "__priority_of_alerts" .Alerts.Firing) (tmpl "__priority_of_alerts" .Alerts.Resolved) }}
{{- end }}

{{ define "email.default.html" }}{{ safeHtml "<pre>" }}{{ template "default.message" . }}{{ safeHtml "</pre>" }}{{ end }}
{{ define "webhook.default.payload.state" }}{{ if .Alerts.Firing }}alerting{{ else }}ok{{ end }}{{ end }}
{{ define "webhook.default.payload" }}{{ dict "receiver" .Receiver "status" .Status "alerts" .Alerts "groupLabels" .GroupLabels
  "commonLabels" .CommonLabels "commonAnnotations" .CommonAnnotations "externalURL" .ExternalURL "version" "1" "orgId" .OrgID
  "truncatedAlerts" .TruncatedAlerts "groupKey" .GroupKey "state" (tmpl "webhook.default.payload.state" .)
  "title" (tmpl "default.title" .) "message" (tmpl "default.message" .) | toJson }}{{ end }}
)go";

/// A template, and the names of the aliases that call it.
constexpr std::pair<const char *, const char *> builtInAliases[] = {
    {"__subject", "default.title slack.default.title slack.default.fallback pagerduty.default.description opsgenie.default.message"
                  " victorops.default.entity_display_name pushover.default.title discord.default.title email.default.subject"
                  " msteams.default.title msteams.default.summary msteamsv2.default.title sns.default.subject"
                  " jira.default.summary mattermost.default.title mattermost.default.fallback rocketchat.default.title"},
    {"default.message", "slack.default.text opsgenie.default.description victorops.default.state_message pushover.default.message"
                        " telegram.default.message discord.default.message teams.default.message msteams.default.text"
                        " msteamsv2.default.text webex.default.message wechat.default.message sns.default.message"
                        " jira.default.description mattermost.default.text rocketchat.default.text"},
    {"__text_alert_list", "pagerduty.default.instances __text_alert_list_markdown __teams_text_alert_list"},
    {"__alertmanager", "slack.default.username pagerduty.default.client victorops.default.monitoring_tool"
                       " mattermost.default.username rocketchat.default.alias"},
    {"__alertmanagerURL", "slack.default.titlelink pagerduty.default.clientURL opsgenie.default.source pushover.default.url"
                          " mattermost.default.titlelink rocketchat.default.titlelink"},
    {"__description", "slack.default.pretext slack.default.iconemoji slack.default.iconurl slack.default.footer slack.default.color"
                      " slack.default.callbackid discord.default.content rocketchat.default.emoji rocketchat.default.iconurl"
                      " wechat.default.to_user wechat.default.to_party wechat.default.to_tag wechat.default.agent_id"},
};

} // namespace

const Definitions &builtInDefinitions()
{
    static const Definitions all = [] {
        std::string text(builtInTexts);
        for (const auto &[called, names] : builtInAliases) {
            for (const QByteArray &name : QByteArray(names).split(' '))
                text += "{{ define `" + name.toStdString() + "` }}{{ template `" + called + "` . }}{{ end }}";
        }
        return parse(text, {.file = "built-in templates", .isBuiltIn = true}).value().definitions;
    }();
    return all;
}

} // namespace mdash::tmpl
