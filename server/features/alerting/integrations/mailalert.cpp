#include "features/alerting/integrations/mailedalert.h"

#include "base/percentencoding.h"
#include "base/utf8.h"
#include "features/alerting/states/alertvalues.h"

#include <QDateTime>
#include <QLocale>

#include <cmath>

using namespace Qt::StringLiterals;

namespace mdash {
namespace {

/// Four significant digits, and every digit before the point: `11.25`, `0.001234`, `1,234,568`.
QString mailedNumber(double value)
{
    constexpr double largestPlain = 1e15;
    if (!std::isfinite(value))
        return fromUtf8(valueText(value));
    const bool isWhole = std::abs(value) >= 1'000 && std::abs(value) < largestPlain;
    return QLocale(QLocale::English).toString(value, isWhole ? 'f' : 'g', isWhole ? 0 : 4);
}

/// `11.25 (A, B), 1 (C)`. A notification does not say which step is the condition, so none is dropped.
QString mailedValues(const JsonValue &alert)
{
    const auto values = readAlertValues(alert["valueString"].string());
    if (values.contains("prometheus_math") && values.contains("query")) // steps that the import of a Prometheus rule adds
        return mailedNumber(values.at("query"));
    std::vector<std::pair<QString, QStringList>> steps;
    for (const auto &[refId, value] : values) {
        const QString number = mailedNumber(value);
        const auto known = std::ranges::find(steps, number, &std::pair<QString, QStringList>::first);
        (known == steps.end() ? steps.emplace_back(number, QStringList()) : *known).second.append(fromUtf8(refId));
    }
    QStringList parts;
    for (const auto &[number, refIds] : steps)
        parts.append(steps.size() == 1 ? number : u"%1 (%2)"_s.arg(number, refIds.join(", "_L1)));
    return parts.isEmpty() ? alert["valueString"].text() : parts.join(u" · "_s);
}

QString mailedTime(const QDateTime &time)
{
    return QLocale::c().toString(time.toUTC(), u"ddd d MMM yyyy, HH:mm 'UTC'"_s);
}

QString mailedDuration(qint64 milliseconds)
{
    constexpr qint64 hour = 60, day = 24 * hour;
    const qint64 minutes = milliseconds / 60'000;
    if (minutes >= day)
        return u"%1 d %2 h"_s.arg(minutes / day).arg(minutes % day / hour);
    if (minutes >= hour)
        return u"%1 h %2 min"_s.arg(minutes / hour).arg(minutes % hour);
    return minutes > 0 ? u"%1 min"_s.arg(minutes) : u"less than a minute"_s;
}

MailedAlert::Pairs mailedFacts(const JsonValue &alert, bool isFiring, qint64 decidedAt)
{
    MailedAlert::Pairs facts;
    if (const QString value = mailedValues(alert); !value.isEmpty())
        facts.emplace_back(u"Value"_s, value);
    const QDateTime start = QDateTime::fromString(alert["startsAt"].text(), Qt::ISODateWithMs);
    const QDateTime end = QDateTime::fromString(alert["endsAt"].text(), Qt::ISODateWithMs);
    facts.emplace_back(u"Started"_s, mailedTime(start));
    if (!isFiring)
        facts.emplace_back(u"Resolved"_s, mailedTime(end));
    facts.emplace_back(u"Duration"_s, mailedDuration((isFiring ? decidedAt : end.toMSecsSinceEpoch()) - start.toMSecsSinceEpoch()));
    return facts;
}

void addMailedLink(MailedAlert::Pairs &links, const QString &caption, const QString &url)
{
    if (isWebAddress(url.toStdString()))
        links.emplace_back(caption, url);
}

void addMailedLinks(MailedAlert &mailed, const JsonValue &alert, const QString &activeAlerts)
{
    const JsonValue panel = alert["panelURL"];
    addMailedLink(mailed.actions, u"View dashboard"_s, alert["dashboardURL"].text());
    if (mailed.isFiring) {
        const std::string query =
            "&acknowledge=" + percentEncode(alert["fingerprint"].string()) + "&rule=" + percentEncode(alert["ruleUID"].string());
        addMailedLink(mailed.actions, u"Acknowledge"_s, activeAlerts + fromUtf8(query));
        addMailedLink(mailed.actions, u"Silence"_s, alert["silenceURL"].text());
    }
    addMailedLink(mailed.links, u"Runbook"_s, alert["annotations"]["runbook_url"].text());
    addMailedLink(mailed.links, u"View panel"_s, panel.text());
    addMailedLink(mailed.links, alert["ruleUID"].exists() ? u"View rule"_s : u"View source"_s, alert["generatorURL"].text());
}

} // namespace

QString activeAlertsUrl(const OutgoingMessage &message)
{
    return message.payload()["externalURL"].text() + u"alerting/groups?orgId="_s + QString::number(message.claim.orgId.value);
}

std::vector<MailedAlert> mailedAlerts(const OutgoingMessage &message)
{
    const QString activeAlerts = activeAlertsUrl(message);
    std::vector<MailedAlert> all;
    for (const JsonValue &alert : message.payload()["alerts"].elements()) {
        MailedAlert &mailed = all.emplace_back();
        mailed.isFiring = alert["status"].string() == "firing";
        mailed.name = alert["labels"]["alertname"].text();
        mailed.summary = alert["annotations"]["summary"].text();
        mailed.description = alert["annotations"]["description"].text();
        mailed.facts = mailedFacts(alert, mailed.isFiring, message.claim.decidedAt);
        for (const auto &[name, value] : alert["labels"].members()) {
            if (name != "alertname")
                mailed.labels.emplace_back(fromUtf8(name), value.text());
        }
        for (const auto &[name, value] : alert["annotations"].members()) {
            if (name != "summary" && name != "description" && (name != "runbook_url" || !isWebAddress(value.string())))
                mailed.annotations.emplace_back(fromUtf8(name), value.text());
        }
        addMailedLinks(mailed, alert, activeAlerts);
    }
    return all;
}

} // namespace mdash
