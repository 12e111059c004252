#include "platform/cluster/outagehistory.h"

#include "base/duration.h"
#include "base/epochtime.h"
#include "base/try.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/clusterstate.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString outageLengthText(Millis duration)
{
    const qint64 seconds = std::chrono::round<std::chrono::seconds>(duration).count();
    if (seconds < 60)
        return u"%1 s"_s.arg(seconds);
    if (seconds < 3'600)
        return userText("duration.minutesSeconds", u"%1 min %2 s"_s, seconds / 60, seconds % 60);
    return userText("duration.hoursMinutes", u"%1 h %2 min"_s, seconds / 3'600, seconds % 3'600 / 60);
}

Result<bool> hasMatchingRow(Database &database, const QString &sql, const SqlValues &values)
{
    return database.selectOne(sql, values, [](const Row &) { return true; }).map([](std::optional<bool> row) { return row.has_value(); });
}

/// Serialises nodes that connect at the same time.
Result<bool> lockHistory(Database &database)
{
    return hasMatchingRow(database, u"SELECT 1 FROM schema_state WHERE one = 1 {forupdate}"_s, {});
}

} // namespace

Result<bool> isFirstAfterOutage(Database &database, const QString &nodeId, Millis duration)
{
    constexpr Millis skew{1'000}; // nodes do not lose the database at the same instant
    const auto first = TRY(
        database.selectOne(u"SELECT node_id FROM cluster_node WHERE heartbeat_at > SCANNOW - ? ORDER BY heartbeat_at, node_id LIMIT 1"_s,
                           {static_cast<qint64>((duration - skew).count())}, [](const Row &row) { return row.text(0); }));
    return !first || *first == nodeId;
}

Result<void> recordOutage(Database &database, const QString &nodeName, Millis duration)
{
    return database.transact([&](Transaction &) -> Result<void> {
        TRY(lockHistory(database));
        const bool isRecorded = TRY(hasMatchingRow(
            database, u"SELECT 1 FROM cluster_history WHERE happened_at > SCANNOW - ? AND kind = 'database-outage' LIMIT 1"_s,
            {static_cast<qint64>(duration.count())}));
        return isRecorded ? Result<void>() : recordHistory(database, u"database-outage"_s, nodeName, {}, outageLengthText(duration));
    });
}

Millis recordedOutageLength(QString detail)
{
    return parseDuration(detail.replace("min"_L1, "m"_L1).remove(u' ').toStdString()).value_or(Millis(0));
}

Result<void> recordFailover(Database &database, const QString &nodeName, const QString &formerHost, const QString &host)
{
    const QString subject = host.left(190);
    return database.transact([&](Transaction &) -> Result<void> {
        TRY(lockHistory(database));
        const bool isRecorded = TRY(hasMatchingRow(
            database,
            u"SELECT 1 FROM cluster_history WHERE happened_at > SCANNOW - 60000 AND kind = 'database-failover' AND subject = ? LIMIT 1"_s,
            {subject}));
        return isRecorded ? Result<void>() : recordHistory(database, u"database-failover"_s, nodeName, subject, formerHost);
    });
}

Result<void> recordTimeWithoutNodes(Database &database)
{
    const auto findGap = [&] {
        return database.selectOne(u"SELECT MAX(heartbeat_at), DBNOW FROM cluster_node WHERE incarnation > 0"
                                  " HAVING COUNT(*) > 1 AND MAX(heartbeat_at) < DBNOW - ?"_s,
                                  {static_cast<qint64>(overdueHeartbeat.count())},
                                  [](const Row &row) { return std::pair(row.integer(0), Millis(row.integer(1) - row.integer(0))); });
    };
    auto gap = TRY(findGap());
    if (!gap)
        return {};
    TRY(lockHistory(database));
    gap = TRY(findGap());
    if (gap)
        TRY(database.execute(
            u"INSERT INTO cluster_history (happened_at, kind, node, subject, detail) VALUES (?, 'cluster-down', '', '', ?)"_s,
            {gap->first, outageLengthText(gap->second)}));
    return {};
}

} // namespace mdash
