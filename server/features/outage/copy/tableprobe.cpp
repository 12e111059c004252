#include "features/outage/copy/tableprobe.h"

#include "base/try.h"
#include "features/operations/dbmigration/tablerows.h"
#include "platform/crypto/random.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/tabledeclaration.h"

#include <QRandomGenerator>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Its key is neither that of a real row nor that of another node's probe.
TableRow probeRowOf(const TableSchema &table, bool isLarge)
{
    constexpr std::size_t largeSize = 128 << 10;
    TableRow row;
    for (const TableColumn &column : table.columns) {
        const bool isLargeColumn = isLarge && (column.name == "labels"_L1 || column.name == "payload"_L1);
        if (column.type == TableColumn::Type::Integer || column.type == TableColumn::Type::Real)
            row.emplace_back(table.keyNames().contains(column.name) ? -QRandomGenerator::global()->bounded(1, 30'000) : 0);
        else if (column.type == TableColumn::Type::Bytes)
            row.emplace_back(QByteArray(""));
        else
            row.push_back(SqlValue::text(randomAlphanumeric(isLargeColumn ? largeSize : 3)));
    }
    return row;
}

Result<void> tryWrites(Database &database, const TableSchema &table, bool isLarge)
{
    const TableRow row = probeRowOf(table, isLarge);
    const auto rolledBack = TRY(Transaction::begin(database));
    TRY(TableRows(database, table).insert({&row, 1}));
    RowKey key;
    for (const std::size_t column : table.key)
        key.push_back(row[column]);
    const QString condition = table.keyNames().join(" = ? AND "_L1) + " = ?"_L1;
    TRY(database.execute(u"UPDATE %1 SET %2 = %2 WHERE %3"_s.arg(table.name, table.keyNames().back(), condition), key));
    return {};
}

/// A single locked row is one rule's problem.
Result<void> requireUnlockedRow(Database &database, const QString &table)
{
    const auto isFound = [&](const QString &rest) {
        return database.selectOne(u"SELECT 1 FROM %1 LIMIT 1 %2"_s.arg(table, rest), {}, [](const Row &) { return true; });
    };
    const auto rolledBack = TRY(Transaction::begin(database));
    const auto second = TRY(isFound(u"OFFSET 1"_s));
    const auto unlocked = TRY(isFound(u"{forupdate} {skiplocked}"_s));
    return unlocked || !second ? Result<void>() : tl::unexpected(toError(SqlFailure::LockTimeout));
}

Result<void> tryTable(Database &database, const TableDeclaration &table, const std::vector<TableSchema> &schemas, bool isLarge)
{
    TRY(database.forEach(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(table.name), {}, [](const Row &) {}));
    const auto schema = std::ranges::find(schemas, table.name, &TableSchema::name);
    if (table.isAlertState() && schema != schemas.end())
        TRY(tryWrites(database, *schema, isLarge));
    return table.alerting == AlertingUse::Updates ? requireUnlockedRow(database, table.name) : Result<void>();
}

} // namespace

Result<TableProblem> probeAlertingTables(Database &database, bool triesLargeRows)
{
    const auto schemas = TRY(readMigratedTables(database));
    for (const TableDeclaration &table : declaredTables()) {
        const auto tried = table.alerting == AlertingUse::None ? Result<void>() : tryTable(database, table, schemas, triesLargeRows);
        if (tried || tried.error().code == ErrorCode::Conflict)
            continue;
        const Error &error = tried.error();
        if (error.detail == toError(SqlFailure::ConnectionLost).detail || error.messageId == databaseStalled)
            return tl::unexpected(error);
        return TableProblem{userText("outage.tableUnusable", u"the table %1 cannot be used: %2"_s, table.name, error.detail),
                            error.messageId == databaseFull};
    }
    return TableProblem();
}

} // namespace mdash
