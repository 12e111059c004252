#include "features/alerting/integrations/mailalert.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "frames/alertvalues.h"

#include <QDateTime>
#include <QLocale>

#include <cmath>
#include <set>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Four significant digits, but all digits before the decimal point: `11.25`, `0.001234`, `1,234,568`.
QString mailNumber(double value)
{
    constexpr double maxPlainValue = 1e15;
    if (!std::isfinite(value))
        return fromUtf8(valueText(value));
    const bool isInteger = std::abs(value) >= 1'000 && std::abs(value) < maxPlainValue;
    return QLocale(QLocale::English).toString(value, isInteger ? 'f' : 'g', isInteger ? 0 : 4);
}

/// `11.25 (A, B), 1 (C)`. A notification does not identify the condition step, so no step is dropped.
QString mailValues(const JsonValue &alert)
{
    const auto values = readAlertValues(alert["valueString"].string());
    if (values.contains("prometheus_math") && values.contains("query")) // steps that the import of a Prometheus rule adds
        return mailNumber(values.at("query"));
    std::vector<std::pair<QString, QStringList>> steps;
    for (const auto &[refId, value] : values) {
        const QString number = mailNumber(value);
        const auto known = std::ranges::find(steps, number, &std::pair<QString, QStringList>::first);
        (known == steps.end() ? steps.emplace_back(number, QStringList()) : *known).second.append(fromUtf8(refId));
    }
    QStringList parts;
    for (const auto &[number, refIds] : steps)
        parts.append(steps.size() == 1 ? number : u"%1 (%2)"_s.arg(number, refIds.join(", "_L1)));
    return parts.isEmpty() ? alert["valueString"].text() : parts.join(u" · "_s);
}

QString mailTime(const QDateTime &time)
{
    return QLocale::c().toString(time.toUTC(), u"ddd d MMM yyyy, HH:mm 'UTC'"_s);
}

QString mailDuration(Millis duration)
{
    constexpr qint64 hour = 60, day = 24 * hour;
    const qint64 minutes = duration / std::chrono::minutes(1);
    if (minutes >= day)
        return u"%1 d %2 h"_s.arg(minutes / day).arg(minutes % day / hour);
    if (minutes >= hour)
        return userText("duration.hoursMinutes", u"%1 h %2 min"_s, minutes / hour, minutes % hour);
    return minutes > 0 ? userText("duration.minutes", u"%1 min"_s, minutes) : userText("duration.underOneMinute", u"less than a minute"_s);
}

QString mailState(const JsonValue &alert)
{
    static const std::map<std::string_view, QString> ends{{"Paused", u"Rule paused"_s},
                                                          {"RuleDeleted", u"Rule deleted"_s},
                                                          {"Updated", u"Rule changed"_s},
                                                          {"Moved", u"Sent to another contact point"_s}};
    const auto end = ends.find(alert["annotations"]["grafana_state_reason"].string());
    return alert["status"].string() == "firing" ? u"Firing"_s : end == ends.end() ? u"Resolved"_s : end->second;
}

MailAlert::Pairs mailFacts(const JsonValue &alert, bool isFiring, TimePoint decidedAt)
{
    MailAlert::Pairs facts;
    if (const QString value = mailValues(alert); !value.isEmpty())
        facts.emplace_back(u"Value"_s, value);
    const QDateTime start = QDateTime::fromString(alert["startsAt"].text(), Qt::ISODateWithMs);
    const QDateTime end = QDateTime::fromString(alert["endsAt"].text(), Qt::ISODateWithMs);
    facts.emplace_back(u"Started"_s, mailTime(start));
    if (!isFiring)
        facts.emplace_back(mailState(alert), mailTime(end));
    facts.emplace_back(u"Duration"_s, mailDuration((isFiring ? decidedAt : fromEpochMillis(end.toMSecsSinceEpoch())) -
                                                   fromEpochMillis(start.toMSecsSinceEpoch())));
    return facts;
}

void addMailedLink(MailAlert::Pairs &links, const QString &caption, const QString &url)
{
    if (isHttpUrl(url.toStdString()))
        links.emplace_back(caption, url);
}

QString alertPageUrl(const OutgoingNotification &message, const JsonValue &alert)
{
    const std::string path = "alerting/alert/" + percentEncode(alert["fingerprint"].string()) +
                             "?orgId=" + std::to_string(message.claim.orgId.value) + "&rule=" + percentEncode(alert["ruleUID"].string());
    return message.payload()["externalURL"].text() + fromUtf8(path);
}

void addMailedLinks(MailAlert &mail, const JsonValue &alert, const QString &activeAlerts)
{
    const JsonValue panel = alert["panelURL"];
    addMailedLink(mail.actions, userText("integrations.viewDashboard", u"View dashboard"_s), alert["dashboardURL"].text());
    if (mail.isFiring) {
        const std::string query =
            "&acknowledge=" + percentEncode(alert["fingerprint"].string()) + "&rule=" + percentEncode(alert["ruleUID"].string());
        addMailedLink(mail.actions, u"Acknowledge"_s, activeAlerts + fromUtf8(query));
        addMailedLink(mail.actions, u"Silence"_s, alert["silenceURL"].text());
    }
    addMailedLink(mail.links, u"Runbook"_s, alert["annotations"]["runbook_url"].text());
    addMailedLink(mail.links, userText("integrations.viewPanel", u"View panel"_s), panel.text());
    if (alert["annotations"]["grafana_state_reason"].string() == "RuleDeleted")
        return;
    addMailedLink(mail.links,
                  alert["ruleUID"].exists() ? userText("integrations.viewRule", u"View rule"_s)
                                            : userText("integrations.viewSource", u"View source"_s),
                  alert["generatorURL"].text());
}

} // namespace

QString endOfAlerts(const OutgoingNotification &message)
{
    std::set<QString> ends;
    for (const JsonValue &alert : message.payload()["alerts"].elements())
        ends.insert(mailState(alert));
    return ends.size() == 1 ? *ends.begin() : u"Ended"_s;
}

QString activeAlertsUrl(const OutgoingNotification &message)
{
    return message.payload()["externalURL"].text() + u"alerting/groups?orgId="_s + QString::number(message.claim.orgId.value);
}

std::vector<MailAlert> toMailAlerts(const OutgoingNotification &message)
{
    const QString activeAlerts = activeAlertsUrl(message);
    std::vector<MailAlert> all;
    for (const JsonValue &alert : message.payload()["alerts"].elements()) {
        MailAlert &mail = all.emplace_back();
        mail.isFiring = alert["status"].string() == "firing";
        mail.state = mailState(alert);
        mail.name = alert["labels"]["alertname"].text();
        mail.summary = alert["annotations"]["summary"].text();
        mail.description = alert["annotations"]["description"].text();
        mail.facts = mailFacts(alert, mail.isFiring, message.claim.decidedAt);
        for (const auto &[name, value] : alert["labels"].members()) {
            if (name != "alertname")
                mail.labels.emplace_back(fromUtf8(name), value.text());
        }
        for (const auto &[name, value] : alert["annotations"].members()) {
            if (name != "summary" && name != "description" && (name != "runbook_url" || !isHttpUrl(value.string())))
                mail.annotations.emplace_back(fromUtf8(name), value.text());
        }
        if (mail.state != "Resolved"_L1) // the page leads to the successor
            addMailedLink(mail.links, u"View alert"_s, alertPageUrl(message, alert));
        addMailedLinks(mail, alert, activeAlerts);
    }
    return all;
}

} // namespace mdash
