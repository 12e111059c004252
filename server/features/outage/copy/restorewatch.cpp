#include "features/outage/copy/restorewatch.h"

#include "base/try.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "platform/cluster/outagetimers.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<QString> RestoreWatch::findAwaitedTable(Database &database) const
{
    for (const TableDeclaration &table : declaredTables()) {
        const auto hasRows = [&](Database &in) {
            return in.select(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(table.name), {}, [](const Row &) { return 1; }).map([](const auto &rows) {
                return !rows.empty();
            });
        };
        const bool isPresent = TRY(table.isAwaitedInRestore && QFile::exists(m_files.copy) ? hasRows(database) : true);
        if (!isPresent &&
            Database::open(localFileOptions(m_files.copy)).and_then([&](const auto &copy) { return hasRows(*copy); }).value_or(true))
            return table.name;
    }
    return QString();
}

Result<void> RestoreWatch::read(Database &database)
{
    const bool isContinued = m_readAt && m_clock.now() - *m_readAt < timers::restoreQuiet;
    const auto tables = TRY(describeMigratedTables(database));
    QStringList values{u"(SELECT MAX(heartbeat_at) FROM cluster_node)"_s};
    for (const TableSchema &table : tables)
        values.append(u"(SELECT COUNT(*) FROM %1)"_s.arg(table.name));
    std::vector<qint64> counts;
    qint64 heartbeat = 0;
    TRY(database.forEach(u"SELECT "_s + values.join(", "_L1), {}, [&](const Row &row) {
        heartbeat = row.integer(0);
        for (int column = 1; column < values.size(); ++column)
            counts.push_back(row.integer(column));
    }));
    m_awaitedTable = TRY(findAwaitedTable(database));
    m_readAt = m_clock.now();
    m_isInUse = isContinued && m_lastHeartbeat > 0 && heartbeat > m_lastHeartbeat;
    m_lastHeartbeat = heartbeat;
    if (std::exchange(m_counts, counts) != counts || !isContinued)
        m_changedAt = m_clock.now();
    return {};
}

Result<void> RestoreWatch::requireEnd(Database &database)
{
    if (!m_readAt || m_clock.now() >= *m_readAt + timers::shardPoll)
        TRY(read(database));
    if (m_isInUse || m_readAt >= m_changedAt + (m_awaitedTable.isEmpty() ? timers::restoreQuiet : timers::restoreQuietWithoutRules)) {
        m_readAt.reset();
        return {};
    }
    const UserText reason =
        m_awaitedTable.isEmpty()
            ? userText("outage.restoreMayGoOn",
                       u"A restore may still be loading rows. The nodes join when none have arrived for a minute"_s)
            : userText("outage.restoreLacksRows",
                       u"The table %1 is still empty after a restore. The nodes wait up to 10 minutes for its rows"_s, m_awaitedTable);
    return fail(ErrorCode::Unavailable, reason, databaseEmptied);
}

} // namespace mdash
