#include "features/operations/dbmigration/tablecopy.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "platform/storage/dialect.h"
#include "platform/storage/idletimeout.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using KeysVisitor = std::function<Result<void>(const TableSchema &, std::span<const RowKey>)>;

Result<void> inBatches(const std::vector<TableSchema> &tables, const ChangedRows &changed, const KeysVisitor &visit)
{
    for (const TableSchema &table : tables) {
        const auto found = changed.keys.find(table.name);
        auto keys = found == changed.keys.end() ? std::span<const RowKey>() : std::span(found->second);
        while (!keys.empty()) {
            const std::size_t count = std::min(keys.size(), TableRows::maxKeys);
            TRY(visit(table, keys.first(count)));
            keys = keys.subspan(count);
        }
    }
    return {};
}

Result<void> requireEqual(const TableSchema &table, const RowChecksum &old, const RowChecksum &copy)
{
    if (old == copy)
        return {};
    return fail(ErrorCode::PreconditionFailed,
                userText("dbMigration.checksumMismatch",
                         u"table %1 differs in the new database: %2 rows with the checksum %3, expected %4 with %5"_s, table.name,
                         copy.rows(), copy.text(), old.rows(), old.text()));
}

} // namespace

Result<void> inSnapshot(Database &database, const std::function<Result<void>()> &work, std::chrono::seconds idleTimeout)
{
    Result<void> done;
    switch (database.dialect().kind()) {
    case DatabaseKind::Sqlite: done = database.run(u"BEGIN"_s); break;
    case DatabaseKind::Postgres: done = database.run(u"BEGIN ISOLATION LEVEL REPEATABLE READ"_s); break;
    case DatabaseKind::Mysql:
        done = database.run(u"SET TRANSACTION ISOLATION LEVEL REPEATABLE READ"_s).and_then([&] { return database.run(u"BEGIN"_s); });
    }
    if (!done)
        return done;
    const int openings = database.openings();
    done = extendIdleTimeout(database, idleTimeout).and_then(work);
    const auto ended = database.run(u"ROLLBACK"_s).and_then([&] { return resetIdleTimeout(database); });
    if (database.openings() != openings)
        return fail(ErrorCode::Unavailable, userText("dbMigration.sourceConnectionLost", u"the connection to the old database was lost"_s));
    return done ? ended : done;
}

Error TableCopy::failedAt(const TableSchema &table, const Error &failure) const
{
    return explainDbMigrationFailure(failure, userText("dbMigration.targetTable", u"table %1 of the new database"_s, table.name), m_target);
}

Result<void> TableCopy::write(const std::function<Result<void>()> &work)
{
    return m_target.transact([&](Transaction &) {
        return DbMigrationStore(m_target).replace(m_importing, m_importing).and_then([&](bool isMine) -> Result<void> {
            return isMine ? work()
                          : fail(ErrorCode::PreconditionFailed,
                                 userText("dbMigration.targetTakenOver", u"another migration is now using the new database"_s));
        });
    });
}

Result<void> TableCopy::fillTable(const TableSchema &table, const NextPage &nextPage, const Progress &progress)
{
    TableRows to(m_target, table);
    for (;;) {
        const auto page = TRY(nextPage());
        if (page.empty())
            break;
        if (const auto done = write([&] { return to.insert(page); }); !done)
            return tl::unexpected(failedAt(table, done.error()));
        TRY(progress(std::ssize(page)));
    }
    if (m_target.dialect().kind() == DatabaseKind::Postgres) // avoids full scans in the first plans; autovacuum makes up for a failure
        static_cast<void>(m_target.run(u"ANALYZE "_s + table.name));
    return {};
}

Result<void> TableCopy::verifyTable(const TableSchema &table, const RowChecksum &expected)
{
    TableRows rows(m_target, table);
    for (RowChecksum copy;;) {
        const auto page = TRY(rows.nextPage());
        if (page.empty())
            return requireEqual(table, expected, copy);
        copy.add(page);
    }
}

Result<void> TableCopy::copyAll(Database &source, const Progress &progress)
{
    for (const TableSchema &table : m_tables) {
        TableRows from(source, table);
        TRY(fillTable(table, std::bind_front(&TableRows::nextPage, &from), progress));
    }
    return {};
}

Result<void> TableCopy::copyRows(Database &source, const TableSchema &table, std::span<const RowKey> keys)
{
    const auto rows = TRY(TableRows(source, table).find(keys));
    TableRows to(m_target, table);
    const auto copies = to.insert(rows).and_then([&] { return to.find(keys); });
    if (!copies)
        return tl::unexpected(failedAt(table, copies.error()));
    RowChecksum old, copy;
    old.add(rows);
    copy.add(*copies);
    return requireEqual(table, old, copy);
}

Result<void> TableCopy::copyCounters(Database &source)
{
    auto counters = TRY(readSerialCounters(source));
    for (const TableSchema &table : m_tables) {
        const qint64 lastId = counters[table.name];
        if (!table.hasSerial || lastId <= m_counters[table.name])
            continue;
        if (const auto done = advanceSerialCounter(m_target, table.name, lastId); !done)
            return tl::unexpected(failedAt(table, done.error()));
        m_counters[table.name] = lastId;
    }
    return {};
}

/// Deletes all old rows before inserting any new one, because two rows may have swapped a unique name.
Result<qint64> TableCopy::copyChanged(Database &source, const ChangedRows &changed, const Progress &progress,
                                      const std::function<Result<void>()> &last)
{
    const auto remove = [&](const TableSchema &table, std::span<const RowKey> keys) {
        return TableRows(m_target, table).remove(keys).map_error([&](const Error &error) { return failedAt(table, error); }).and_then([&] {
            return progress(0);
        });
    };
    const auto copy = [&](const TableSchema &table, std::span<const RowKey> keys) {
        return copyRows(source, table, keys).and_then([&] { return progress(0); });
    };
    const auto replace = [&] {
        return inBatches(m_tables, changed, remove).and_then([&] { return inBatches(m_tables, changed, copy); }).and_then(last);
    };
    qint64 rows = 0;
    for (const auto &[table, keys] : changed.keys)
        rows += std::ssize(keys);
    TRY(write(replace));
    return copyCounters(source).map([rows] { return rows; });
}

/// Alternates between the two databases, because a server aborts a transaction that is idle for too long.
Result<MigratedTable> TableCopy::compareTable(Database &source, const TableSchema &table, const Progress &progress)
{
    TableRows from(source, table), to(m_target, table);
    RowChecksum old, copy;
    for (;;) {
        const auto rows = TRY(from.nextPage());
        const auto copies = TRY(to.nextPage());
        TRY(progress(std::ssize(rows)));
        if (rows.empty() && copies.empty())
            return requireEqual(table, old, copy).map([&] { return MigratedTable{table.name, old.rows(), old.text()}; });
        old.add(rows);
        copy.add(copies);
    }
}

Result<std::vector<MigratedTable>> TableCopy::compare(Database &source, const Progress &progress)
{
    std::vector<MigratedTable> compared;
    for (const TableSchema &table : m_tables) {
        auto one = TRY(compareTable(source, table, progress));
        compared.push_back(std::move(one));
    }
    return compared;
}

} // namespace mdash
