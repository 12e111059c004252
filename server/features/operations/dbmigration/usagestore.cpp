#include "features/operations/dbmigration/usagestore.h"

#include "base/try.h"
#include "platform/cluster/nodesstore.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Selects the size in bytes, the open connections and their limit.
QString usageQuery(DatabaseKind kind)
{
    switch (kind) {
    case DatabaseKind::Postgres:
        return u"SELECT pg_database_size(current_database()), (SELECT COUNT(*) FROM pg_stat_activity WHERE datname = current_database()),"
               " CAST(current_setting('max_connections') AS BIGINT)"_s;
    case DatabaseKind::Mysql:
        return u"SELECT (SELECT CAST(SUM(data_length + index_length) AS SIGNED) FROM information_schema.tables"
               " WHERE table_schema = DATABASE()), (SELECT COUNT(*) FROM information_schema.processlist WHERE db = DATABASE()),"
               " CAST(@@max_connections AS SIGNED)"_s;
    case DatabaseKind::Sqlite: break;
    }
    return u"SELECT page_count * page_size, 0, 0 FROM pragma_page_count(), pragma_page_size()"_s;
}

} // namespace

Result<DatabaseUsage> readDatabaseUsage(Database &database)
{
    const DatabaseFacts facts = TRY(NodesStore(database).database());
    DatabaseUsage usage{facts.kind, facts.version, facts.latencyMs};
    const auto read = [&usage](const Row &row) {
        usage.sizeBytes = row.integer(0);
        usage.connections = row.integer(1);
        usage.maxConnections = row.integer(2);
    };
    return database.forEach(usageQuery(database.dialect().kind()), {}, read).map([&] { return usage; });
}

} // namespace mdash
