#include "features/outage/copy/copywriter.h"

#include "base/try.h"
#include "features/identity/people/namesstore.h"
#include "features/operations/dbmigration/tablecopy.h"
#include "platform/cluster/previousrelease.h"
#include "platform/storage/migrationlock.h"
#include "platform/storage/sqlfailure.h"

#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// Opening it each time frees its cache, and shows if the file was replaced or damaged.
Result<std::unique_ptr<Database>> CopyWriter::openCopy()
{
    const bool isNew = !QFile::exists(m_path);
    auto copy = TRY(Database::open(localFileOptions(m_path)));
    if (isNew) {
        m_tables.clear();
        m_storedTime = 0;
        TRY(copy->run(u"PRAGMA synchronous = OFF"_s));
        TRY(migrateCopy(*copy));
        TRY(markSwitchesAsCopied(*copy));
        for (const TableDeclaration &table : declaredTables()) {
            if (table.hasCopiedRows())
                TRY(TableSync::prepare(*copy, table));
        }
    }
    TRY(copy->run(u"PRAGMA synchronous = NORMAL"_s));
    return copy;
}

Result<bool> CopyWriter::isMigrating()
{
    const MigrationLock::Holder holder = TRY(MigrationLock(*m_source).holder());
    if (!holder.name.isEmpty())
        return true;
    const StoredDbMigration migration = TRY(DbMigrationStore(*m_source).find());
    return migration.state == StoredDbMigration::State::Copying || migration.state == StoredDbMigration::State::MigratedAway;
}

Result<bool> CopyWriter::isSourceOlderThan(const CopyHeader &header)
{
    const QString sql = u"SELECT 1 FROM database_timeline t, cluster_event_seq e WHERE t.started_at > ? OR e.last_id < ?"_s;
    const auto found =
        TRY(m_source->selectOne(sql, {epochMillisOf(header.copiedAt()), header.cluster.lastEvent}, [](const Row &) { return true; }));
    return found.has_value();
}

Result<void> CopyWriter::readSchemas(Database &copy)
{
    const auto inSource = TRY(describeMigratedTables(*m_source));
    const auto inCopy = TRY(readMigratedTables(copy));
    for (const TableDeclaration &table : declaredTables()) {
        if (!table.hasCopiedRows())
            continue;
        const auto from = std::ranges::find(inSource, table.name, &TableSchema::name);
        const auto to = std::ranges::find(inCopy, table.name, &TableSchema::name);
        if (from == inSource.end() || to == inCopy.end())
            return fail(ErrorCode::Internal, u"the table %1 is missing"_s.arg(table.name));
        m_tables.emplace_back(table, *from, *to, m_source->dialect());
    }
    m_comparedEvent = -1;
    return {};
}

Result<void> CopyWriter::readSource(const std::function<Result<void>()> &read)
{
    const auto withSettings = [&]() -> Result<void> {
        if (m_source->dialect().kind() == DatabaseKind::Postgres) { // compiling and parallel workers cost more than the scans
            TRY(m_source->run(u"SET LOCAL jit = off; SET LOCAL max_parallel_workers_per_gather = 0; SET LOCAL lock_timeout = %1"_s.arg(
                lockTimeout.count())));
        }
        return read();
    };
    return inSnapshot(*m_source, withSettings, idleTransactionTimeout);
}

/// A table that is locked against reads cannot change either, so its rows in the copy stay nearly current. The alert states belong
/// together.
Result<QSet<QString>> CopyWriter::tablesToOmit()
{
    QSet<QString> omitted;
    for (const TableSync &each : m_tables) {
        const QString &name = each.table().name;
        const auto read = [&] { return m_source->forEach(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(name), {}, [](const Row &) {}); };
        const auto readable = each.table().isAlertState() ? Result<void>() : readSource(read);
        if (!readable && !isLocked(readable.error()))
            return tl::unexpected(readable.error());
        if (!readable || each.table().isAlertState())
            omitted.insert(name);
    }
    return omitted;
}

/// Whether the tables that are copied after events need a comparison.
Result<bool> CopyWriter::mayHaveChanged(const ClusterFacts &cluster)
{
    constexpr qint64 minute = 60'000;
    constexpr qint64 longestTransaction = 15'000; // one that commits late does not raise the stamp's newest time
    const NamesStore::Stamp accounts = TRY(NamesStore(*m_source, nullptr).stamp());
    if (cluster.lastEvent == m_comparedEvent && accounts.text == m_comparedAccounts && std::abs(cluster.time - m_comparedAt) < minute &&
        m_comparedAt > accounts.newestTime + longestTransaction)
        return false;
    std::tie(m_comparedEvent, m_comparedAccounts, m_comparedAt) = std::tie(cluster.lastEvent, accounts.text, cluster.time);
    return true;
}

Result<void> CopyWriter::copyTables(Database &copy, const ClusterFacts &cluster, const QSet<QString> &omitted)
{
    const bool comparesAll = TRY(omitted.isEmpty() ? mayHaveChanged(cluster) : true); // the stamp could wait for a locked table
    QStringList selects;
    for (std::size_t i = 0; i < m_tables.size(); ++i) {
        const TableDeclaration &table = m_tables[i].table();
        if ((comparesAll || table.copied != Copied::AfterEvents) && !omitted.contains(table.name))
            selects.append(m_tables[i].totalSql(i));
    }
    const auto totals = TRY(m_source->select(selects.join(" UNION ALL "_L1), {}, [](const Row &row) {
        return std::pair(static_cast<std::size_t>(row.integer(0)), TableSync::Total{row.integer(1), row.integer(2)});
    }));
    for (const auto &[index, total] : totals)
        TRY(m_tables.at(index).update({*m_source, copy, m_isCancelled}, total));
    return {};
}

Result<std::optional<CopyHeader>> CopyWriter::update(CopyHeader header, bool isPartial)
{
    const auto copy = TRY(openCopy());
    auto stored = TRY(readCopyHeader(*copy));
    if ((isPartial && !stored) || (m_storedTime != 0 && (!stored || stored->cluster.time != m_storedTime)))
        return tl::unexpected(toError(SqlFailure::Moved));
    const bool mustWait = TRY(isMigrating());
    if (mustWait) { // a snapshot would block the migration
        m_tables.clear();
        if (stored && !std::exchange(stored->isMigrating, true))
            TRY(writeCopyHeader(*copy, *stored));
        return stored;
    }
    if (m_tables.empty())
        TRY(readSchemas(*copy));
    const auto omitted = TRY(isPartial ? tablesToOmit() : QSet<QString>());
    auto transaction = TRY(Transaction::begin(*copy));
    const auto copySnapshot = [&]() -> Result<void> {
        ClusterFacts cluster = TRY(readClusterFacts(*m_source, Millis(header.cluster.clockOffset)));
        if (cluster.clusterId != header.cluster.clusterId)
            return tl::unexpected(toError(SqlFailure::Emptied));
        header.cluster = std::move(cluster);
        return copyTables(*copy, header.cluster, omitted);
    };
    TRY(readSource(copySnapshot));
    if (isPartial)
        header.partlyUpdatedAt = std::exchange(header.cluster.time, stored->cluster.time);
    TRY(writeCopyHeader(*copy, header));
    TRY(transaction.commit());
    m_storedTime = header.cluster.time;
    return header;
}

} // namespace mdash
