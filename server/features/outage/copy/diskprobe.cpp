#include "features/outage/copy/diskprobe.h"

#include "base/try.h"
#include "features/operations/dbmigration/tablerows.h"
#include "platform/crypto/random.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

TableRow probeRowOf(const TableSchema &table)
{
    constexpr std::size_t largeSize = 128 << 10;
    TableRow row;
    for (const TableColumn &column : table.columns) {
        if (column.type == TableColumn::Type::Integer)
            row.emplace_back(0);
        else if (column.type == TableColumn::Type::Bytes)
            row.emplace_back(QByteArray(""));
        else
            row.push_back(SqlValue::text(randomAlphanumeric(column.name == "labels"_L1 || column.name == "payload"_L1 ? largeSize : 3)));
    }
    return row;
}

Result<void> insertProbeRows(Database &database)
{
    const auto tables = TRY(readMigratedTables(database));
    const auto rolledBack = TRY(Transaction::begin(database));
    for (const TableSchema &table : tables) {
        if (table.name == "alert_instance"_L1 || table.name == "alert_outbox"_L1 || table.name == "alert_transition"_L1)
            TRY(TableRows(database, table).insert(std::vector<TableRow>{probeRowOf(table)}));
    }
    return {};
}

} // namespace

bool isDatabaseFull(Database &database)
{
    const auto written = insertProbeRows(database);
    return !written && isUnwritable(written.error());
}

} // namespace mdash
