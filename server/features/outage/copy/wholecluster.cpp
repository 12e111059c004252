#include "features/outage/copy/wholecluster.h"

#include "base/try.h"
#include "features/operations/backup/restore.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// mariadb-dump writes one table after the other.
Result<void> requireTables(Database &database)
{
    const SchemaState state = TRY(SchemaStore(database).state());
    if (state.clusterId.isEmpty())
        return tl::unexpected(toError(SqlFailure::Emptied));
    const QStringList present = TRY(readTableNames(database));
    QSet<QString> missing = TRY(tableNamesOfRelease(state.expanded));
    missing.subtract({present.begin(), present.end()});
    if (missing.isEmpty())
        return {};
    return fail(ErrorCode::Unavailable,
                userText("outage.tableMissing", u"The table %1 is missing. Wait until a restore has ended, or restore a backup again"_s,
                         *std::ranges::min_element(missing)),
                databaseEmptied);
}

/// pg_restore creates the keys after it has written the rows.
Result<void> requirePrimaryKeys(Database &database)
{
    const auto tables = TRY(describeMigratedTables(database));
    const auto found = std::ranges::find_if(tables, [](const TableSchema &table) { return table.key.empty(); });
    if (found == tables.end())
        return {};
    return fail(ErrorCode::Unavailable,
                userText("outage.primaryKeyMissing",
                         u"The table %1 has no primary key. Wait until a restore has ended, or create the key again"_s, found->name),
                databaseEmptied);
}

} // namespace

Result<void> requireWholeCluster(Database &database)
{
    const bool hasSchema = TRY(SchemaStore(database).exists());
    if (hasSchema)
        TRY(requireTables(database));
    const bool isRestoring = TRY(hasSchema ? hasUnfinishedRestore(database) : true);
    return isRestoring ? tl::unexpected(toError(SqlFailure::Emptied)) : requirePrimaryKeys(database);
}

} // namespace mdash
