#include "features/outage/copy/tableprobe.h"

#include "base/try.h"
#include "features/alerting/delivery/trialdelivery.h"
#include "features/alerting/states/alertinstance.h"
#include "features/operations/dbmigration/tablerows.h"
#include "platform/cluster/workmonitor.h"
#include "platform/crypto/random.h"
#include "platform/storage/sqlfailure.h"
#include "platform/storage/tabledeclaration.h"

#include <QRandomGenerator>
#include <QThread>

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

Result<void> tryWrites(Database &database, const TableSchema &table, bool isLarge, const BootClock &clock)
{
    if (table.key.empty())
        return fail(ErrorCode::PreconditionFailed, userText("outage.noPrimaryKey", u"it has no primary key"_s));
    const TableRow row = probeRowOf(table, isLarge);
    const auto rolledBack = TRY(Transaction::begin(database));
    const auto inTime = [&](const auto &write) -> Result<void> {
        const Millis slowAt = clock.now() + DatabaseGate::slowWrite;
        TRY(write());
        if (clock.now() < slowAt)
            return {};
        return fail(ErrorCode::Unavailable,
                    userText("outage.writeSlow", u"a write takes %1 ms or more"_s, DatabaseGate::slowWrite.count()));
    };
    TRY(inTime([&] { return TableRows(database, table).insert({&row, 1}); }));
    RowKey key;
    for (const std::size_t column : table.key)
        key.push_back(row[column]);
    const QString condition = table.keyNames().join(" = ? AND "_L1) + " = ?"_L1;
    TRY(inTime(
        [&] { return database.execute(u"UPDATE %1 SET %2 = %2 WHERE %3"_s.arg(table.name, table.keyNames().back(), condition), key); }));
    return inTime([&] { return database.execute(u"DELETE FROM %1 WHERE %2"_s.arg(table.name, condition), key); });
}

/// A few locked rows are the problem of their rules, and so are any that belong to one rule. Otherwise, half of a small table must be free,
/// and enough of a large one.
Result<void> requireUnlockedRows(Database &database, const QString &table, const QString &where = {})
{
    constexpr qint64 enough = 256;
    const auto rulesOf = [&, column = table == "alert_instance"_L1 ? u"rule_uid"_s : u"''"_s](qint64 limit, const QString &lock) {
        return database.select(u"SELECT %1 FROM %2%3 LIMIT ? %4"_s.arg(column, table, where, lock), {limit},
                               [](const Row &row) { return row.text(0); });
    };
    const auto rolledBack = TRY(Transaction::begin(database));
    std::vector<QString> rows, unlocked, locked;
    for (int tries = 0; tries < 5; ++tries) { // a node's own batch holds many rows for a moment
        QThread::msleep(tries > 0 ? 100 : 0);
        rows = TRY(rulesOf(2 * enough, {}));
        const qint64 needed = rows.size() < 2 ? 0 : (std::ssize(rows) + 1) / 2;
        unlocked = TRY(needed == 0 ? std::vector<QString>() : rulesOf(needed, u"{forupdate} {skiplocked}"_s));
        if (std::ssize(unlocked) == needed)
            return {};
    }
    std::ranges::sort(rows);
    std::ranges::sort(unlocked);
    std::ranges::set_difference(rows, unlocked, std::back_inserter(locked));
    const bool isOfOneRule = locked.front() == locked.back() && !locked.front().isEmpty() && locked.front() != receivedRuleUid;
    return isOfOneRule ? Result<void>() : tl::unexpected(toError(SqlFailure::LockTimeout));
}

Result<void> tryTable(Database &database, const TableDeclaration &table, const std::vector<TableSchema> &schemas, bool isLarge,
                      const BootClock &clock)
{
    TRY(database.forEach(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(table.name), {}, [](const Row &) {}));
    const auto schema = std::ranges::find(schemas, table.name, &TableSchema::name);
    if (table.isAlertState() && schema != schemas.end())
        TRY(tryWrites(database, *schema, isLarge, clock));
    if (table.name == "alert_outbox"_L1) // most of its rows are history
        return requireUnlockedRows(database, table.name, u" WHERE state = 'queued'"_s);
    return table.alerting == AlertingUse::Updates ? requireUnlockedRows(database, table.name) : Result<void>();
}

} // namespace

bool lacksConnection(const Error &error)
{
    return error.detail == toError(SqlFailure::ConnectionLost).detail || error.detail == toError(SqlFailure::Crowded).detail;
}

Result<TableProblem> probeAlertingTables(Database &database, bool triesLargeRows, const BootClock &clock)
{
    const auto problemOf = [](const Error &error, UserText text) -> Result<TableProblem> {
        if (lacksConnection(error) || error.messageId == databaseStalled)
            return tl::unexpected(error);
        return TableProblem{std::move(text), error.messageId == databaseFull};
    };
    const auto schemas = describeMigratedTables(database);
    if (!schemas)
        return problemOf(schemas.error(), schemas.error().detail);
    for (const TableDeclaration &table : declaredTables()) {
        const auto tried =
            table.alerting == AlertingUse::None ? Result<void>() : tryTable(database, table, *schemas, triesLargeRows, clock);
        if (!tried && tried.error().code != ErrorCode::Conflict)
            return problemOf(tried.error(),
                             userText("outage.tableUnusable", u"the table %1 cannot be used: %2"_s, table.name, tried.error().detail));
    }
    const auto tried = tryDelivery(database);
    return tried ? TableProblem() : problemOf(tried.error(), causeOfFailedWork(tried.error()));
}

} // namespace mdash
