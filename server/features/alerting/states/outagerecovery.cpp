#include "features/alerting/states/outagerecovery.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<bool> OutageRecovery::isInProgress(bool wasDisconnected)
{
    TimePoint now, leaseUntil, resumedAt, unfinishedSince;
    // A shard has also recovered once it is evaluated beyond the time of resuming.
    TRY(m_database.forEach(u"SELECT DBNOW, MAX(lease_until), MAX(resumed_at),"
                           " MAX(CASE WHEN evaluated_to < resumed_at THEN resumed_at ELSE 0 END) FROM alert_shard"_s,
                           {}, [&](const Row &row) {
                               now = fromEpochMillis(row.integer(0));
                               leaseUntil = fromEpochMillis(row.integer(1));
                               resumedAt = fromEpochMillis(row.integer(2));
                               unfinishedSince = fromEpochMillis(row.integer(3));
                           }));
    const TimePoint renewedAt = leaseUntil - timers::shardLease;
    const bool isOverdue = leaseUntil > TimePoint() &&
                           now - renewedAt > (wasDisconnected ? timers::latestShardRenewal : timers::shardLease + timers::shardTakeover);
    if (!isOverdue || (resumedAt > renewedAt && !wasDisconnected))
        return std::chrono::abs(now - unfinishedSince) < maxDuration;
    TRY(m_database.execute(u"UPDATE alert_shard SET resumed_at = DBNOW"_s));
    return true;
}

Result<void> OutageRecovery::finish(const QString &owner)
{
    TRY(m_database.execute(u"UPDATE alert_shard SET resumed_at = 0 WHERE owner = ? AND lease_until >= DBNOW"_s, {owner}));
    return {};
}

} // namespace mdash
