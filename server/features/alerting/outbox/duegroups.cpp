#include "features/alerting/outbox/duegroups.h"

#include "base/try.h"
#include "features/alerting/outbox/queuesql.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

QString hasFinishedWaitingSql()
{
    return u"(waits_until > SCANNOW AND (SELECT COUNT(*) FROM alert_told w JOIN alert_outbox n ON n.nkey = w.open_nkey"
           " WHERE w.group_id = alert_group.group_id AND %1) = 0)"_s.arg(queuesql::withoutIndex(u"n.state IN ('claimed', 'sending')"_s));
}

Result<DueGroups> findDueGroups(Database &database)
{
    static const QString dueBy = u"SCANNOW - %1"_s.arg(recordingTime.count());
    static const QString summary =
        u"SELECT SCANNOW, (SELECT MIN(next_flush_at) FROM alert_group), (SELECT MAX(waits_until) FROM alert_group),"
        " (SELECT MIN(next_flush_at) FROM alert_group WHERE next_flush_at > %1 AND next_flush_at < SCANNOW + 1000"
        " AND next_flush_at < grid_from)"_s.arg(dueBy);
    static const QString queue = queuesql::inTurns(
        u"group_id"_s,
        u"%1 next_flush_at <= %2 UNION ALL %1 next_flush_at + 0 > %2 AND %3"_s.arg(
            u"SELECT group_id, org_id, COALESCE(receiver, route_uid) AS target, next_flush_at AS due_at FROM alert_group WHERE"_s, dueBy,
            hasFinishedWaitingSql()),
        DueGroups::limit);
    DueGroups due;
    bool isAnyWaiting = false;
    TRY(database.forEach(summary, {}, [&](const Row &row) {
        const qint64 now = row.integer(0);
        due.now = fromEpochMillis(now);
        if (!row.isNull(1) && row.integer(1) <= now - recordingTime.count())
            due.longestDelay = Millis(now - row.integer(1));
        isAnyWaiting = row.integer(2) > now;
        if (!row.isNull(3))
            due.nextPostedIn = Millis(row.integer(3) - now) + recordingTime;
    }));
    if (due.longestDelay > Millis(0) || isAnyWaiting)
        due.ids = TRY(database.select(queue, {}, [](const Row &row) { return row.utf8(0); }));
    return due;
}

} // namespace mdash
