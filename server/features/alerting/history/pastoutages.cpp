#include "features/alerting/history/pastoutages.h"

#include "base/try.h"
#include "platform/cluster/outagehistory.h"

using namespace Qt::StringLiterals;

namespace mdash {

/// Counts the running nodes backwards from the present, because the events of their starts may have been deleted.
Result<std::vector<PastOutage>> readPastOutages(Database &database, TimePoint since)
{
    qint64 running = 0;
    TRY(database.forEach(u"SELECT COUNT(*) FROM cluster_node WHERE state <> 'gone'"_s, {},
                         [&](const Row &row) { running = row.integer(0); }));
    std::vector<PastOutage> outages;
    TimePoint nextStart;
    const auto replay = [&](const Row &row) {
        const TimePoint time = fromEpochMillis(row.integer(0));
        const QString kind = row.text(1);
        if (kind == "database-outage"_L1) {
            outages.push_back({PastOutage::Kind::Database, time - recordedOutageLength(row.text(2)), time});
        } else if (kind == "node-restarted"_L1) {
            outages.push_back({PastOutage::Kind::Crash, {}, time});
            nextStart = time;
        } else if (kind == "node-joined"_L1) {
            --running;
            nextStart = time;
        } else if (kind == "cluster-down"_L1 || running++ == 0) {
            outages.push_back({PastOutage::Kind::AllNodes, time, nextStart});
        }
    };
    TRY(database.forEach(u"SELECT happened_at, kind, detail FROM cluster_history WHERE happened_at > ? AND kind IN"
                         " ('cluster-down', 'database-outage', 'node-restarted', 'node-joined', 'node-left', 'node-lost')"
                         " ORDER BY happened_at DESC, id DESC"_s,
                         {epochMillisOf(since)}, replay));
    return outages;
}

} // namespace mdash
