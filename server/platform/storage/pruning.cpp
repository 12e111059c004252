#include "platform/storage/pruning.h"

#include "base/try.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<qint64> deleteByKeys(Database &database, const RowsToPrune &rows, const QString &select, const SqlValues &selectValues)
{
    constexpr qsizetype rowsAtOnce = 50; // with more, the databases may prefer a scan
    SqlValues keys; // as text, which each database converts to the column's type
    TRY(database.forEach(select, selectValues, [&](const Row &row) {
        for (int column = 0; column < rows.keys.size(); ++column)
            keys.emplace_back(row.text(column));
    }));
    const qsizetype width = rows.keys.size();
    const QString anyOfKeys = QStringList(rowsAtOnce, u"(%1 = ?)"_s.arg(rows.keys.join(" = ? AND "_L1))).join(" OR "_L1);
    const QString sql = u"DELETE FROM %1 WHERE (%2) AND (%3)"_s.arg(rows.table, rows.condition, anyOfKeys);
    qint64 deleted = 0;
    for (qsizetype first = 0; first < std::ssize(keys); first += rowsAtOnce * width) {
        SqlValues values = rows.values;
        for (qsizetype i = first; i < first + rowsAtOnce * width; ++i) // the last batch is filled up with earlier keys
            values.push_back(keys[static_cast<std::size_t>(i) % keys.size()]);
        const qint64 count = TRY(database.execute(sql, values));
        deleted += count;
    }
    return deleted;
}

} // namespace

Result<qint64> deleteSelected(Database &database, const QString &table, const QStringList &keys, const QString &select,
                              const SqlValues &values)
{
    return deleteByKeys(database, {table, u"1 = 1"_s, {}, keys}, select, values);
}

Result<qint64> pruneRows(Database &database, const RowsToPrune &rows, qint64 limit)
{
    SqlValues values = rows.values;
    values.emplace_back(limit);
    return deleteByKeys(database, rows, u"SELECT %1 FROM %2 WHERE %3 LIMIT ?"_s.arg(rows.keys.join(u','), rows.table, rows.condition),
                        values);
}

} // namespace mdash
