#include "features/datasources/queries/queryzone.h"

#include "base/commontexts.h"
#include "base/timezone.h"

#include <QDateTime>

namespace mdash {

Result<QTimeZone> zoneOfQuery(const JsonValue &model, bool followsViewer)
{
    const std::string_view own = model["timeZone"].string();
    return parseDashboardZone(own.empty() && followsViewer ? model[viewerZoneMember].string() : own).map_error([](Error error) {
        error.detail = withLabel(QStringLiteral("timeZone"), error.detail);
        return error;
    });
}

qint64 fromWallClock(qint64 wallClock, const QTimeZone &zone)
{
    if (zone == QTimeZone::utc())
        return wallClock;
    const QDateTime shown = QDateTime::fromMSecsSinceEpoch(wallClock, Qt::UTC), time(shown.date(), shown.time(), zone);
    // The clocks skip an hour in spring, in some zones at midnight.
    return time.isValid() ? time.toMSecsSinceEpoch() : wallClock - 1'000LL * zone.offsetFromUtc(shown.addDays(-1));
}

} // namespace mdash
