#include "pages/alerting/common/alertingtexts.h"

#include <QCoreApplication>
#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

qint64 alertingTimeOf(const QString &stamp)
{
    const QDateTime time = QDateTime::fromString(stamp, Qt::ISODateWithMs);
    return time.isValid() ? std::max<qint64>(0, time.toMSecsSinceEpoch()) : 0;
}

QString alertingOriginText(const QString &provenance)
{
    return provenance == "file"_L1                                  ? QCoreApplication::translate("AlertRules", "File")
           : provenance == "dashboard"_L1                           ? QCoreApplication::translate("AlertRules", "Dashboard")
           : provenance == "api"_L1 || provenance == "converted"_L1 ? u"API"_s
                                                                    : provenance;
}

QString firstOfAll(const QStringList &all, const QString &between)
{
    constexpr qsizetype limit = 6;
    return all.mid(0, limit).join(between) + (all.size() > limit ? between + u'…' : QString());
}

QString nameToConfirm(const QStringList &names)
{
    return names.size() == 1 ? names.first() : QString::number(names.size());
}

} // namespace mdash::console
