#include "features/operations/dbmigration/dbmigrationtarget.h"

#include "base/try.h"
#include "features/operations/dbmigration/dbmigrationrequest.h"
#include "platform/storage/dialect.h"
#include "platform/storage/migrator.h"
#include "platform/storage/schemastore.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

Result<bool> hasAnyRow(Database &database, const QString &table)
{
    const auto found = [&](const QString &sql, const SqlValues &values) {
        return database.selectOne(sql, values, [](const Row &) { return true; }).map([](std::optional<bool> row) {
            return row.has_value();
        });
    };
    const bool exists = TRY(found(database.dialect().tableExists(), {table}));
    return exists ? found(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(table), {}) : Result<bool>(false);
}

Result<void> migrateSchemaTo(Database &source, Database &target, const std::function<Result<void>()> &proceed)
{
    const PendingMigrations pending = TRY(pendingMigrations(source, {}));
    MigrationOptions options;
    options.until = pending.later.empty() ? MigrationPhase::Contract : MigrationPhase::Expand;
    options.nodeName = u"move"_s;
    options.afterStatement = proceed;
    return migrate(target, options);
}

Result<void> claimTargetFor(Database &source, Database &target, const StoredDbMigration &importing)
{
    SchemaStore schema(source);
    const auto state = TRY(schema.state());
    const auto keyCheck = TRY(schema.keyCheck());
    return claimTarget(target, state.clusterId, keyCheck, importing);
}

} // namespace

Result<void> requireEmptyTarget(Database &target, const QString &clusterId)
{
    const auto migration = TRY(DbMigrationStore(target).find());
    Result<bool> isUsed = migration.state != StoredDbMigration::State::None;
    if (migration.state == StoredDbMigration::State::Importing)
        isUsed = SchemaStore(target).state().map([&](const SchemaState &state) { return state.clusterId != clusterId; });
    else if (!*isUsed)
        isUsed = hasAnyRow(target, u"org"_s);
    if (isUsed.value_or(false))
        return fail(ErrorCode::PreconditionFailed,
                    userText("dbMigration.targetNotEmpty", u"the new database already contains data; expected an empty database"_s));
    return isUsed.map([](bool) {});
}

Result<void> claimTarget(Database &target, const QString &clusterId, const QString &keyCheck, const StoredDbMigration &importing)
{
    return target.transact([&](Transaction &) -> Result<void> {
        DbMigrationStore store(target);
        const StoredDbMigration before = TRY(store.find());
        TRY(requireEmptyTarget(target, clusterId));
        const bool isMine = TRY(store.replace(before, importing));
        if (!isMine)
            return fail(ErrorCode::PreconditionFailed,
                        userText("dbMigration.targetClaimed", u"another migration has just started to write to the new database"_s));
        TRY(target.execute(u"UPDATE schema_state SET cluster_id = ?, key_check = ? WHERE one = 1"_s, {clusterId, keyCheck}));
        return {};
    });
}

Result<std::vector<TableSchema>> prepareTarget(Database &source, Database &target, const StoredDbMigration &importing,
                                               const std::function<Result<void>()> &proceed)
{
    auto tables =
        migrateSchemaTo(source, target, proceed).and_then([&] { return claimTargetFor(source, target, importing); }).and_then([&] {
            return readMigratedTables(target);
        });
    if (!tables)
        return tl::unexpected(explainDbMigrationFailure(tables.error(), userText("dbMigration.target", u"the new database"_s), target));
    for (const TableSchema &table : *tables) {
        TRY(proceed());
        TRY(target.execute(u"DELETE FROM "_s + table.name));
    }
    return tables;
}

Result<void> releaseNodes(Database &target)
{
    TRY(target.execute(u"UPDATE cluster_node SET state = 'gone', ended = 'left' WHERE state <> 'gone'"_s));
    return {};
}

} // namespace mdash
