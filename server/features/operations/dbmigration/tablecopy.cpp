#include "features/move/tablecopy.h"

#include "features/move/moveorder.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using KeysVisitor = std::function<Result<void>(const TableShape &, std::span<const RowKey>)>;

Result<void> inPortions(const std::vector<TableShape> &tables, const ChangedRows &changed, const KeysVisitor &visit)
{
    for (const TableShape &table : tables) {
        const auto found = changed.keys.find(table.name);
        auto keys = found == changed.keys.end() ? std::span<const RowKey>() : std::span(found->second);
        while (!keys.empty()) {
            const std::size_t count = std::min(keys.size(), TableRows::mostKeys);
            if (const auto done = visit(table, keys.first(count)); !done)
                return done;
            keys = keys.subspan(count);
        }
    }
    return {};
}

Result<void> expectEqual(const TableShape &table, const RowChecksum &old, const RowChecksum &copy)
{
    if (old == copy)
        return {};
    return fail(ErrorCode::PreconditionFailed,
                u"table %1 differs in the new database: %2 rows with the checksum %3, expected %4 with %5"_s.arg(
                    table.name, QString::number(copy.rows()), copy.text(), QString::number(old.rows()), old.text()));
}

} // namespace

Error TableCopy::failedAt(const TableShape &table, const Error &failure) const
{
    return explainMoveFailure(failure, u"table %1 of the new database"_s.arg(table.name), m_target);
}

Result<void> TableCopy::write(const std::function<Result<void>()> &work)
{
    return m_target.transact([&](Transaction &) {
        return MoveStore(m_target).replace(m_arriving, m_arriving).and_then([&](bool isMine) -> Result<void> {
            return isMine ? work() : fail(ErrorCode::PreconditionFailed, u"another move has taken the new database"_s);
        });
    });
}

Result<void> TableCopy::copyTable(Database &source, const TableShape &table, const Progress &progress)
{
    TableRows from(source, table), to(m_target, table);
    for (;;) {
        const auto page = from.nextPage();
        if (!page || page->empty())
            return page.map([](const auto &) {});
        if (const auto done = write([&] { return to.insert(*page); }); !done)
            return tl::unexpected(failedAt(table, done.error()));
        if (const auto goesOn = progress(std::ssize(*page)); !goesOn)
            return goesOn;
    }
}

Result<void> TableCopy::copyAll(Database &source, const Progress &progress)
{
    for (const TableShape &table : m_tables) {
        if (const auto done = copyTable(source, table, progress); !done)
            return done;
        if (m_target.dialect().kind() == DatabaseKind::Postgres) // else the first plans read whole tables; autovacuum mends a failure
            static_cast<void>(m_target.run(u"ANALYZE "_s + table.name));
    }
    return {};
}

Result<void> TableCopy::copyRows(Database &source, const TableShape &table, std::span<const RowKey> keys)
{
    const auto rows = TableRows(source, table).find(keys);
    if (!rows)
        return tl::unexpected(rows.error());
    TableRows to(m_target, table);
    const auto copies = to.insert(*rows).and_then([&] { return to.find(keys); });
    if (!copies)
        return tl::unexpected(failedAt(table, copies.error()));
    RowChecksum old, copy;
    old.add(*rows);
    copy.add(*copies);
    return expectEqual(table, old, copy);
}

Result<void> TableCopy::copyCounters(Database &source)
{
    auto counters = readSerialCounters(source);
    if (!counters)
        return tl::unexpected(counters.error());
    for (const TableShape &table : m_tables) {
        const qint64 lastId = (*counters)[table.name];
        if (!table.hasSerial || lastId <= m_counters[table.name])
            continue;
        if (const auto done = raiseSerialCounter(m_target, table.name, lastId); !done)
            return tl::unexpected(failedAt(table, done.error()));
        m_counters[table.name] = lastId;
    }
    return {};
}

/// All old rows go before a new one comes: two of them may have swapped a unique name.
Result<qint64> TableCopy::copyChanged(Database &source, const ChangedRows &changed, const Progress &progress,
                                      const std::function<Result<void>()> &last)
{
    const auto remove = [&](const TableShape &table, std::span<const RowKey> keys) {
        return TableRows(m_target, table).remove(keys).map_error([&](const Error &error) { return failedAt(table, error); }).and_then([&] {
            return progress(0);
        });
    };
    const auto copy = [&](const TableShape &table, std::span<const RowKey> keys) {
        return copyRows(source, table, keys).and_then([&] { return progress(0); });
    };
    const auto replace = [&] {
        return inPortions(m_tables, changed, remove).and_then([&] { return inPortions(m_tables, changed, copy); }).and_then(last);
    };
    qint64 rows = 0;
    for (const auto &[table, keys] : changed.keys)
        rows += std::ssize(keys);
    return write(replace).and_then([&] { return copyCounters(source); }).map([rows] { return rows; });
}

/// The two sides in turns: a server ends a transaction that says nothing for long.
Result<MovedTable> TableCopy::compareTable(Database &source, const TableShape &table, const Progress &progress)
{
    TableRows from(source, table), to(m_target, table);
    RowChecksum old, copy;
    for (;;) {
        const auto rows = from.nextPage();
        const auto copies = rows.and_then([&](const auto &) { return to.nextPage(); });
        if (const auto goesOn = copies.and_then([&](const auto &) { return progress(std::ssize(*rows)); }); !goesOn)
            return tl::unexpected(goesOn.error());
        if (rows->empty() && copies->empty())
            return expectEqual(table, old, copy).map([&] { return MovedTable{table.name, old.rows(), old.text()}; });
        old.add(*rows);
        copy.add(*copies);
    }
}

Result<std::vector<MovedTable>> TableCopy::compare(Database &source, const Progress &progress)
{
    std::vector<MovedTable> compared;
    for (const TableShape &table : m_tables) {
        auto one = compareTable(source, table, progress);
        if (!one)
            return tl::unexpected(one.error());
        compared.push_back(*std::move(one));
    }
    return compared;
}

} // namespace mdash
