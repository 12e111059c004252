#include "features/outage/copy/restorewatch.h"

#include "base/try.h"
#include "features/alerting/evaluation/missingrulescheck.h"
#include "features/operations/dbmigration/tablecatalogue.h"
#include "platform/cluster/outagetimers.h"
#include "platform/storage/sqlfailure.h"

#include "platform/storage/tabledeclaration.h"
#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

Result<QStringList> emptyDefinitionTables(Database &database)
{
    QStringList selects;
    for (const TableDeclaration &table : declaredTables()) {
        if (table.alerting == AlertingUse::Definitions || (table.alerting == AlertingUse::Reads && table.copied != Copied::Writable))
            selects.append(u"SELECT '%1', (SELECT 1 FROM %1 LIMIT 1)"_s.arg(table.name));
    }
    QStringList empty;
    TRY(database.forEach(selects.join(" UNION ALL "_L1), {}, [&](const Row &row) {
        if (row.isNull(1))
            empty.append(row.text(0));
    }));
    return empty;
}

} // namespace

Result<QStringList> RestoreWatch::findTablesMissedByStates(Database &database)
{
    const bool lacksRules = TRY(MissingRulesCheck::areRulesMissing(database));
    const auto lacksPolicies = TRY(database.selectOne(u"SELECT 1 FROM alert_rule_state s JOIN org o ON o.id = s.org_id"
                                                      " WHERE s.config_version > 0 AND NOT EXISTS (SELECT 1 FROM alert_config) LIMIT 1"_s,
                                                      {}, [](const Row &) { return true; }));
    return lacksRules ? QStringList{u"alert_rule"_s} : lacksPolicies ? QStringList{u"alert_config"_s} : QStringList();
}

Result<QStringList> RestoreWatch::findEmptiedTables(Database &database) const
{
    if (!QFile::exists(m_files.copy))
        return QStringList();
    QStringList empty = TRY(emptyDefinitionTables(database));
    const auto inCopy =
        Database::open(localFileOptions(m_files.copy)).and_then([](const auto &copy) { return emptyDefinitionTables(*copy); });
    empty.removeIf([&](const QString &table) { return inCopy ? inCopy->contains(table) : !declarationOf(table).isAwaitedInRestore; });
    return empty;
}

Result<void> RestoreWatch::read(Database &database)
{
    const bool isContinued = m_readAt && m_clock.now() - *m_readAt < timers::restoreQuiet;
    const auto tables = TRY(describeMigratedTables(database));
    QStringList values{u"(SELECT MAX(heartbeat_at) FROM cluster_node WHERE state <> 'gone')"_s};
    for (const TableSchema &table : tables)
        values.append(u"(SELECT COUNT(*) FROM %1)"_s.arg(table.name));
    std::vector<qint64> counts;
    qint64 heartbeat = 0;
    TRY(database.forEach(u"SELECT "_s + values.join(", "_L1), {}, [&](const Row &row) {
        heartbeat = row.integer(0);
        for (int column = 1; column < values.size(); ++column)
            counts.push_back(row.integer(column));
    }));
    QStringList emptied = TRY(QFile::exists(m_files.copy) ? findEmptiedTables(database) : findTablesMissedByStates(database));
    emptied.removeIf([](const QString &table) { return !declarationOf(table).isAwaitedInRestore; });
    m_awaitedTable = emptied.value(0);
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
    if (m_isInUse || m_readAt >= m_changedAt + (m_awaitedTable.isEmpty() ? timers::restoreQuiet : timers::restoreQuietWithoutRules))
        return {};
    const UserText reason =
        m_awaitedTable.isEmpty()
            ? userText("outage.restoreMayGoOn",
                       u"A restore may still be loading rows. The nodes join when none have arrived for a minute"_s)
            : userText("outage.restoreLacksRows",
                       u"The table %1 is still empty after a restore. The nodes wait up to 10 minutes for its rows"_s, m_awaitedTable);
    return fail(ErrorCode::Unavailable, reason, databaseEmptied);
}

} // namespace mdash
