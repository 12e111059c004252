#include "features/alerting/routing/waits.h"

#include "base/duration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

UserText problemWithMonths(const QString &text)
{
    if (!text.contains(u'M') || !parseDuration(text.toStdString()))
        return {};
    return userText("routing.waitInMonths", u"\"%1\" would be months: write %2 for minutes, or use d for days"_s, text, text.toLower());
}

} // namespace mdash
