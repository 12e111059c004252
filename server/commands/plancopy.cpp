#include "commands/plancopy.h"

#include "base/try.h"
#include "features/operations/dbmigration/tablecopy.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/tabledeclaration.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<void> copyTableForPlan(Database &source, Database &copy, const TableSchema &table)
{
    static const QRegularExpression history(u"^(alert_(attempt|group|message|outbox|told|transition)|annotation|dashboard_snapshot|"
                                            "query_history|report_|self_sample|short_url|user_session)"_s);
    const TableDeclaration &declared = declarationOf(table.name);
    if (declared.copied == Copied::Empty || table.name.contains(history))
        return {};
    const QString rows = table.name == "dashboard_version"_L1 // also those of dashboards in the trash
                             ? u"WHERE t.version = (SELECT MAX(o.version) FROM dashboard_version o WHERE o.dashboard_id = t.dashboard_id)"_s
                             : declared.rows;
    const QString insert = copy.dialect().insert(table.name, table.columnNames());
    Result<qint64> written = copy.execute(u"DELETE FROM "_s + table.name); // rows that the migrations have inserted
    TRY(source.forEach(u"SELECT t.%1 FROM %2 t %3"_s.arg(table.columnNames().join(", t."_L1), table.name, rows), {}, [&](const Row &row) {
        TableRow values;
        for (const TableColumn &column : table.columns)
            values.push_back(tableValueIn(row, static_cast<int>(values.size()), column.type));
        written = written.and_then([&](qint64) { return copy.execute(insert, values); });
    }));
    return written.map([](qint64) {});
}

} // namespace

Result<void> copyForPlan(Database &source, const DatabaseOptions &target)
{
    const auto pending = TRY(pendingMigrations(source, {}));
    if (!pending.now.empty())
        return fail(ErrorCode::InvalidInput, u"the database schema is from an older release: run migrate first"_s);
    const SchemaState state = TRY(SchemaStore(source).state());
    const QString keyCheck = TRY(SchemaStore(source).keyCheck());
    const auto tables = TRY(describeMigratedTables(source));
    const auto copy = TRY(Database::open(target));
    TRY(copy->run(u"PRAGMA synchronous = OFF"_s));
    TRY(migrate(*copy,
                {.until = state.contracted < state.expanded ? MigrationPhase::Backfill : MigrationPhase::Contract, .isQuiet = true}));
    auto transaction = TRY(Transaction::begin(*copy));
    TRY(copy->execute(u"UPDATE schema_state SET cluster_id = ?, key_check = ?"_s, {state.clusterId, keyCheck}));
    TRY(inSnapshot(source, [&]() -> Result<void> {
        for (const TableSchema &table : tables)
            TRY(copyTableForPlan(source, *copy, table));
        return {};
    }));
    return transaction.commit();
}

} // namespace mdash
