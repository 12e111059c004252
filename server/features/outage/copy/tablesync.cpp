#include "features/outage/copy/tablesync.h"

#include "base/try.h"
#include "platform/storage/batchwrite.h"
#include "platform/storage/dialect.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr int hashBits = 60, rangeShift = 48;
constexpr std::size_t rangeCount = 1 << (hashBits - rangeShift);
constexpr qint64 smallTableRows = 500; // up to here, all hashes are read

} // namespace

TableSync::TableSync(const TableDeclaration &table, const TableSchema &source, const TableSchema &copy, const Dialect &sourceDialect)
    : m_table(table), m_selected{.name = table.name + u" t"_s}
{
    QStringList hashed;
    for (const TableColumn &column : source.columns) {
        if (!copy.columnNames().contains(column.name) || table.omittedColumns.contains(column.name))
            continue;
        if (source.keyNames().contains(column.name))
            m_selected.key.push_back(m_selected.columns.size());
        m_selected.columns.push_back(column);
        if (!table.unhashed.contains(column.name))
            hashed.append(u"t."_s + column.name);
    }
    m_replace = Dialect(DatabaseKind::Sqlite).insert(table.name, m_selected.columnNames() << u"copy_hash"_s);
    m_replace.replace("INSERT"_L1, "INSERT OR REPLACE"_L1);
    const QString hash = sourceDialect.hashOf(hashed);
    m_selected.columns.push_back({hash, TableColumn::Type::Integer});
    m_hashes = u"(SELECT %1 AS copy_hash, t.%2 FROM %3 t %4) h"_s.arg(hash, m_selected.keyNames().join(", t."_L1), table.name, table.rows);
}

Result<void> TableSync::prepare(Database &copy, const TableDeclaration &table)
{
    TRY(copy.run(u"DELETE FROM "_s + table.name));
    TRY(copy.run(u"ALTER TABLE %1 ADD COLUMN copy_hash BIGINT"_s.arg(table.name)));
    return copy.run(u"CREATE INDEX %1_copy_hash ON %1 (copy_hash)"_s.arg(table.name));
}

QString TableSync::totalSql(std::size_t tag) const
{
    // Not from m_hashes: MariaDB rejects the second execution of a prepared total over a merged subquery.
    const QString sum = Dialect::sumOfHashes(m_selected.columns.back().name);
    return u"SELECT %1, COUNT(*), %2 FROM %3 t %4"_s.arg(QString::number(tag), sum, m_table.name, m_table.rows);
}

Result<std::vector<qint64>> TableSync::changedRanges(Database &source)
{
    std::vector<qint64> sums(rangeCount), changed;
    TRY(source.forEach(
        u"SELECT copy_hash >> %1, %2 FROM %3 GROUP BY 1"_s.arg(QString::number(rangeShift), Dialect::sumOfHashes(u"copy_hash"_s), m_hashes),
        {}, [&](const Row &row) { sums.at(static_cast<std::size_t>(row.integer(0))) = row.integer(1); }));
    for (std::size_t range = 0; range < rangeCount; ++range) {
        if (m_rangeSums.empty() || m_rangeSums[range] != sums[range])
            changed.push_back(static_cast<qint64>(range));
    }
    m_rangeSums = std::move(sums);
    return changed;
}

Result<void> TableSync::copyRows(const Step &step, std::span<const RowKey> keys)
{
    const std::size_t batch = m_table.unhashed.contains("data"_L1) ? 8 : TableRows::maxKeys; // dashboards can have megabytes
    for (std::size_t first = 0; first < keys.size(); first += batch) {
        if (step.isCancelled())
            return fail(ErrorCode::Unavailable, userText("http.serverStopping", u"the server is stopping"_s));
        const auto rows = TRY(TableRows(step.source, m_selected).find(keys.subspan(first, std::min(batch, keys.size() - first))));
        for (const TableRow &row : rows)
            TRY(step.copy.execute(m_replace, row));
    }
    return {};
}

/// Makes the rows whose hashes are in @p ranges equal, or all rows if that is empty.
Result<void> TableSync::compare(const Step &step, std::span<const qint64> ranges)
{
    std::set<qint64> obsolete;
    const auto readCopied = [&](qint64 from, qint64 to) {
        return step.copy.forEach(u"SELECT copy_hash FROM %1 WHERE copy_hash >= ? AND copy_hash < ?"_s.arg(m_table.name),
                                 {from << rangeShift, to << rangeShift}, [&](const Row &row) { obsolete.insert(row.integer(0)); });
    };
    std::vector<RowKey> missing;
    const auto match = [&](const Row &row) {
        if (obsolete.erase(row.integer(0)) > 0)
            return;
        RowKey &key = missing.emplace_back();
        for (const std::size_t column : m_selected.key)
            key.push_back(tableValueIn(row, static_cast<int>(key.size()) + 1, m_selected.columns[column].type));
    };
    if (ranges.empty()) {
        TRY(readCopied(0, rangeCount));
        TRY(step.source.forEach(u"SELECT * FROM "_s + m_hashes, {}, match));
    }
    for (const qint64 range : ranges)
        TRY(readCopied(range, range + 1));
    TRY(selectByKeys(step.source, u"SELECT * FROM %1 WHERE copy_hash >> %2 IN %3"_s.arg(m_hashes, QString::number(rangeShift)), {},
                     SqlValues(ranges.begin(), ranges.end()), match));
    for (const qint64 hash : obsolete)
        TRY(step.copy.execute(u"DELETE FROM %1 WHERE copy_hash = ?"_s.arg(m_table.name), {hash}));
    return copyRows(step, missing);
}

Result<void> TableSync::update(const Step &step, Total total)
{
    if (std::exchange(m_total, total) == total)
        return {};
    if (total.rows <= smallTableRows) {
        m_rangeSums.clear();
        return compare(step, {});
    }
    const std::vector<qint64> ranges = TRY(changedRanges(step.source));
    if (ranges.size() > maxBatchRows) // each further batch would make the database hash the whole table again
        return compare(step, {});
    return ranges.empty() ? Result<void>() : compare(step, ranges);
}

} // namespace mdash
