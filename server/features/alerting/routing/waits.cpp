#include "features/alerting/routing/waits.h"

#include "base/duration.h"
#include "base/prometheusduration.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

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

} // namespace mdash
