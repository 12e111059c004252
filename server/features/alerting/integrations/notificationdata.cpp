#include "features/alerting/integrations/notificationdata.h"

#include "base/percentencoding.h"
#include "features/alerting/integrations/alertmanagerformat.h"
#include "features/alerting/routing/matchertext.h"
#include "features/alerting/states/fingerprint.h"
#include "features/alerting/templates/markedtext.h"
#include "frames/alertvalues.h"
#include "platform/feature/buildinfo.h"

#include <numeric>

namespace mdash {

namespace {

std::string annotationOf(const AlertInstance &instance, const std::string &name)
{
    const auto found = instance.annotations.find(name);
    return found == instance.annotations.end() ? std::string() : found->second;
}

/// Encodes what the query string @p text leaves unencoded.
std::string encodedOnceInLink(const QByteArray &text)
{
    return text.toPercentEncoding("=+").replace("%25", "%").toStdString();
}

/// The copy of the repeated panel @p id that @p query names, or else the panel.
std::string panelInLink(const std::string &query, const std::string &id)
{
    for (const QByteArray &parameter : QByteArray::fromStdString(query).split('&')) {
        if (parameter.startsWith("viewPanel=") && parameter.endsWith("panel-" + id))
            return '&' + encodedOnceInLink(parameter);
    }
    return "&viewPanel=" + percentEncode(id);
}

/// The `var-…` parameters of @p query, each preceded by `&`.
std::string variablesInLink(const std::string &query)
{
    std::string kept;
    for (const QByteArray &parameter : QByteArray::fromStdString(query).split('&')) {
        if (parameter.startsWith("var-"))
            kept += '&' + encodedOnceInLink(parameter);
    }
    return kept;
}

/// Indexes of the instances, and whether each fires. Unless @p isAsInAlertmanager, firing ones come first.
std::vector<std::pair<std::size_t, bool>> alertsInOrder(const std::vector<AlertInstance> &instances, const NotificationContent &content,
                                                        bool isAsInAlertmanager)
{
    std::vector<std::pair<std::size_t, bool>> order;
    for (const bool isFiring : {true, false}) {
        for (const std::size_t i : isFiring ? content.firing : content.resolved)
            order.emplace_back(i, isFiring);
    }
    std::stable_sort(order.begin(), order.end(), [&](const auto &a, const auto &b) {
        return a.second != b.second && !isAsInAlertmanager ? a.second
                                                           : isBeforeInAlertmanager(instances[a.first].labels, instances[b.first].labels);
    });
    return order;
}

std::vector<std::size_t> positionsByPriority(const std::vector<std::pair<std::size_t, bool>> &order, std::vector<std::size_t> newlyFiring)
{
    std::ranges::sort(newlyFiring);
    std::vector<std::size_t> positions(order.size());
    std::iota(positions.begin(), positions.end(), 0);
    const auto others = std::stable_partition(positions.begin(), positions.end(),
                                              [&](std::size_t i) { return std::ranges::binary_search(newlyFiring, order[i].first); });
    std::stable_partition(others, positions.end(), [&](std::size_t i) { return !order[i].second; });
    return positions;
}

Labels commonPairs(const std::vector<NotificationAlert> &alerts, const std::vector<std::size_t> &compared,
                   Labels NotificationAlert::*member)
{
    Labels common = compared.empty() ? Labels() : alerts[compared.front()].*member;
    for (const std::size_t i : compared)
        std::erase_if(common, [&](const auto &entry) {
            const auto found = (alerts[i].*member).find(entry.first);
            return found == (alerts[i].*member).end() || found->second != entry.second;
        });
    return common;
}

tmpl::Value recordOfAlert(const NotificationAlert &alert, OrgId orgId)
{
    std::map<std::string, tmpl::Value> values;
    for (const auto &[refId, number] : readAlertValues(alert.instance.value))
        values[refId] = {number};
    return tmpl::recordOf({
        {"Status", {std::string(alert.isFiring ? "firing" : "resolved")}},
        {"Labels", tmpl::mapOf(alert.labels)},
        {"Annotations", tmpl::annotationsOf(alert.annotations, alert.labels, alert.instance.value)},
        {"StartsAt", {tmpl::Time{epochMillisOf(alert.instance.startsAt)}}},
        {"EndsAt", {tmpl::Time{alert.isFiring ? tmpl::Time::unset : epochMillisOf(alert.endsAt())}}},
        {"GeneratorURL", {alert.generatorUrl}},
        {"Fingerprint", {fingerprintOf(alert.instance)}},
        {"SilenceURL", {alert.silenceUrl}},
        {"DashboardURL", {alert.dashboardUrl}},
        {"PanelURL", {alert.panelUrl}},
        {"Values", tmpl::mapOf(values, tmpl::Collection::Kind::Numbers)},
        {"ValueString", {alert.instance.value}},
        {"ImageURL", {alert.imageUrl}},
        {"EmbeddedImage", {std::string()}},
        {"RuleUID", {alert.instance.ruleUid.toStdString()}},
        {"OrgID", {qint64{orgId.value}}},
    });
}

} // namespace

NotificationAlert::NotificationAlert(const AlertInstance &of, bool fires, OrgId orgId, const std::string &rootUrl)
    : instance(of), isFiring(fires), labels(withoutInternal(of.labels)), annotations(withoutInternal(of.annotations))
{
    if (isMoved())
        annotations["grafana_state_reason"] = "Moved";
    const std::string org = "?orgId=" + std::to_string(orgId.value);
    generatorUrl = of.ruleUid.startsWith(u'(') ? annotationOf(of, "__generatorURL__")
                                               : rootUrl + "alerting/grafana/" + percentEncode(of.ruleUid.toStdString()) + "/view" + org;
    silenceUrl = rootUrl + "alerting/silence/new" + org + "&alertmanager=grafana";
    for (const auto &[name, value] : labels)
        silenceUrl += "&matcher=" + percentEncode(linkMatcherText(name, value));
    if (const std::string uid = ruleUidValue(of.ruleUid); !uid.empty()) // so that the rule's permissions apply to the silence
        silenceUrl += "&matcher=" + percentEncode(ruleUidLabel + '=' + uid);
    const std::string dashboard = annotationOf(of, "__dashboardUid__"), panel = annotationOf(of, "__panelId__");
    if (!dashboard.empty())
        dashboardUrl = rootUrl + "d/" + percentEncode(dashboard) + org + variablesInLink(annotationOf(of, "__dashboardVariables__"));
    if (!dashboard.empty() && !panel.empty())
        panelUrl = dashboardUrl + panelInLink(annotationOf(of, "__dashboardVariables__"), panel);
}

NotificationData::NotificationData(const NotificationSubject &about, const std::vector<AlertInstance> &instances,
                                   const NotificationContent &content)
    : subject(about), status(content.isResolved() ? "resolved" : "firing"), groupLabels(withoutInternal(about.groupLabels))
{
    alerts.reserve(content.firing.size() + content.resolved.size());
    const bool isAsInAlertmanager = about.integration && hasAlertmanagerFormat(IntegrationSettings(*about.integration));
    const auto order = alertsInOrder(instances, content, isAsInAlertmanager);
    byPriority = positionsByPriority(order, content.newlyFiring);
    changedCount = content.newlyFiring.size() + content.resolved.size();
    for (const auto &[i, isFiring] : order)
        alerts.emplace_back(instances[i], isFiring, about.orgId, about.rootUrl);
    if (about.imageUrlOf) {
        for (NotificationAlert &alert : alerts)
            alert.imageUrl = about.imageUrlOf(alert.instance);
    }
    const auto compared = selection(isAsInAlertmanager && about.maxAlerts > 0 ? about.maxAlerts : alerts.size());
    commonLabels = commonPairs(alerts, compared, &NotificationAlert::labels);
    commonAnnotations = commonPairs(alerts, compared, &NotificationAlert::annotations);
}

std::vector<std::size_t> NotificationData::selection(std::size_t count) const
{
    std::vector<std::size_t> selected = byPriority;
    selected.resize(std::min(count, selected.size()));
    std::ranges::sort(selected);
    return selected;
}

tmpl::Value NotificationData::dot(std::size_t count, const Labels &variables) const
{
    tmpl::Collection all{tmpl::Collection::Kind::Alerts};
    std::vector<tmpl::Value> firing, resolved, notes;
    for (const std::size_t i : selection(count))
        (alerts[i].isFiring ? firing : resolved).push_back(all.items.emplace_back(recordOfAlert(alerts[i], subject.orgId)));
    all.firing = tmpl::listOf(std::move(firing), all.kind);
    all.resolved = tmpl::listOf(std::move(resolved), all.kind);
    for (const QString &note : subject.notes)
        notes.push_back({note.toStdString()});
    return tmpl::recordOf({
        {"Receiver", {subject.receiver.toStdString()}},
        {"Status", {status}},
        {"Alerts", tmpl::valueOf(std::move(all))},
        {"GroupLabels", tmpl::mapOf(groupLabels)},
        {"CommonLabels", tmpl::mapOf(commonLabels)},
        {"CommonAnnotations", alerts.empty() ? tmpl::mapOf(commonAnnotations)
                                             : tmpl::annotationsOf(commonAnnotations, alerts[0].labels, alerts[0].instance.value)},
        {"ExternalURL", {subject.rootUrl}},
        {"GroupKey", {subject.groupKey}},
        {"OrgID", {qint64{subject.orgId.value}}},
        {"TruncatedAlerts", {static_cast<qint64>(alerts.size() - count)}},
        {"Notes", tmpl::listOf(std::move(notes))},
        {"Vars", tmpl::mapOf(variables, tmpl::Collection::Kind::Texts)},
        {"AppVersion", {reportedVersion()}},
    });
}

} // namespace mdash
