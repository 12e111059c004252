#include "features/alerting/routing/waits.h"

#include "base/duration.h"
#include "base/prometheusduration.h"
#include "features/alerting/routing/notificationdocument.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

constexpr Millis monthOfWaits = std::chrono::days(30);

UserText problemWithMonths(const QString &text)
{
    if (!text.contains(u'M') || !parseDuration(text.toStdString()))
        return {};
    return userText("routing.waitInMonths", u"\"%1\" would be months: write %2 for minutes, or use d for days"_s, text, text.toLower());
}

std::string withoutWaitsInMonths(std::string json)
{
    static const QRegularExpression wait(uR"re("(?i:group_wait|group_interval|repeat_interval)":"\K[^"M]*M[^"]*)re"_s);
    if (json.find('M') == json.npos)
        return json;
    QString text = QString::fromStdString(json);
    for (auto match = wait.match(text); match.hasMatch(); match = wait.match(text, match.capturedStart())) {
        if (const auto length = parseDuration(match.captured().toStdString()))
            text.replace(match.capturedStart(), match.capturedLength(), QString::fromStdString(formatPrometheusDuration(*length)));
    }
    return text.toStdString();
}

bool looksLikeMonths(Millis wait)
{
    return wait > Millis(0) && wait % monthOfWaits == Millis(0);
}

bool hasWaitInMonths(const NotificationPolicy &policy)
{
    const Millis repeat = policy.repeatInterval.value_or(Millis(0)); // people do ask for a reminder every 30 days
    return looksLikeMonths(policy.groupWait.value_or(Millis(0))) || looksLikeMonths(policy.groupInterval.value_or(Millis(0))) ||
           (repeat > monthOfWaits && looksLikeMonths(repeat)) || std::ranges::any_of(policy.routes, hasWaitInMonths);
}

Finding waitInMonthsWarning(const QString &key, const UserText &text)
{
    return {.kind = u"alert-wait-in-months"_s,
            .key = key,
            .text = text,
            .advice = userText("cluster.waitInMonthsAdvice",
                               u"Earlier releases read 5M as five months. Write 5m for minutes. If the length is intended, add a day."_s)};
}

} // namespace mdash
