#include "features/move/movetarget.h"

#include "features/move/moveorder.h"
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
    return found(database.dialect().tableExists(), {table}).and_then([&](bool exists) {
        return exists ? found(u"SELECT 1 FROM %1 LIMIT 1"_s.arg(table), {}) : Result<bool>(false);
    });
}

Result<void> migrateAsFarAs(Database &source, Database &target, const std::function<Result<void>()> &goOn)
{
    return pendingMigrations(source, {}).and_then([&](const PendingMigrations &pending) {
        MigrationOptions options;
        options.until = pending.later.empty() ? MigrationPhase::Contract : MigrationPhase::Expand;
        options.nodeName = u"move"_s;
        options.afterStatement = goOn;
        return migrate(target, options);
    });
}

Result<void> claimTarget(Database &source, Database &target, const StoredMove &arriving)
{
    SchemaStore schema(source);
    const auto state = schema.state();
    const auto keyCheck = state.and_then([&](const SchemaState &) { return schema.keyCheck(); });
    if (!keyCheck)
        return tl::unexpected(keyCheck.error());
    return target.transact([&](Transaction &) {
        MoveStore store(target);
        const auto before = store.find();
        return before.and_then([&](const StoredMove &) { return expectEmptyTarget(target, state->clusterId); })
            .and_then([&] { return store.replace(*before, arriving); })
            .and_then([&](bool isMine) -> Result<qint64> {
                if (!isMine)
                    return fail(ErrorCode::PreconditionFailed, u"another move has just begun to fill the new database"_s);
                return target.execute(u"UPDATE schema_state SET cluster_id = ?, key_check = ? WHERE one = 1"_s,
                                      {state->clusterId, *keyCheck});
            })
            .map([](qint64) {});
    });
}

} // namespace

Result<void> expectEmptyTarget(Database &target, const QString &clusterId)
{
    const auto move = MoveStore(target).find();
    if (!move)
        return tl::unexpected(move.error());
    Result<bool> isUsed = move->state != StoredMove::State::None;
    if (move->state == StoredMove::State::Arriving)
        isUsed = SchemaStore(target).state().map([&](const SchemaState &state) { return state.clusterId != clusterId; });
    else if (!*isUsed)
        isUsed = hasAnyRow(target, u"org"_s);
    if (isUsed.value_or(false))
        return fail(ErrorCode::PreconditionFailed, u"the new database holds data already; expected an empty one"_s);
    return isUsed.map([](bool) {});
}

Result<std::vector<TableShape>> prepareTarget(Database &source, Database &target, const StoredMove &arriving,
                                              const std::function<Result<void>()> &goOn)
{
    auto tables = migrateAsFarAs(source, target, goOn).and_then([&] { return claimTarget(source, target, arriving); }).and_then([&] {
        return readMovedTables(target);
    });
    if (!tables)
        return tl::unexpected(explainMoveFailure(tables.error(), u"the new database"_s, target));
    for (const TableShape &table : *tables) {
        const auto done = goOn().and_then([&] { return target.execute(u"DELETE FROM "_s + table.name); });
        if (!done)
            return tl::unexpected(done.error());
    }
    return tables;
}

Result<void> releaseNodes(Database &target)
{
    return target.execute(u"UPDATE cluster_node SET state = 'gone', ended = 'left' WHERE state <> 'gone'"_s).map([](qint64) {});
}

} // namespace mdash
