#include "features/outage/copy/admission.h"

#include "base/try.h"
#include "features/operations/dbmigration/restore.h"
#include "platform/cluster/outagehistory.h"
#include "platform/storage/schemastore.h"
#include "platform/storage/sqlfailure.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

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

Result<bool> holdsWholeCluster(Database &database)
{
    const bool hasSchema = TRY(SchemaStore(database).exists());
    const bool isRestoring = TRY(hasSchema ? hasUnfinishedRestore(database) : true);
    if (isRestoring)
        return false;
    const auto tables = readMigratedTables(database); // pg_restore creates the keys after it has written the rows
    if (!tables && tables.error().code != ErrorCode::PreconditionFailed)
        return tl::unexpected(tables.error());
    return tables.has_value();
}

Result<void> requireJoinable(Database &database, const CopyHeader &header)
{
    const auto isJoinable = [&]() -> Result<bool> {
        const bool hasSchema = TRY(SchemaStore(database).exists());
        const SchemaState state = TRY(hasSchema ? SchemaStore(database).state() : SchemaState());
        if (state.clusterId.isEmpty())
            return false;
        const bool isWanted = TRY(state.clusterId == header.cluster.clusterId ? true : hasNewStartSince(database, header.copiedAt()));
        if (isWanted)
            TRY(requirePrimaryKeys(database));
        return isWanted ? holdsWholeCluster(database) : false;
    }();
    if (isJoinable ? !*isJoinable : database.hasMissedTable())
        return tl::unexpected(toError(SqlFailure::Emptied));
    if (isJoinable)
        return {};
    Error error = isJoinable.error();
    error.code = ErrorCode::Unavailable; // whatever it is, a node with a copy waits
    return tl::unexpected(error);
}

} // namespace mdash
