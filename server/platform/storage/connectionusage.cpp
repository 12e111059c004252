#include "platform/storage/connectionusage.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

/// Needs no privileges, unlike the servers' lists of sessions.
Result<ConnectionUsage> readConnectionUsage(Database &database)
{
    ConnectionUsage usage;
    switch (database.dialect().kind()) {
    case DatabaseKind::Postgres:
        TRY(database.forEach(
            u"SELECT CAST(SUM(numbackends) AS BIGINT), CAST(current_setting('max_connections') AS BIGINT) FROM pg_stat_database"_s, {},
            [&](const Row &row) { usage = {row.integer(0), row.integer(1)}; }));
        break;
    case DatabaseKind::Mysql:
        TRY(database.forEach(u"SHOW GLOBAL STATUS LIKE 'Threads_connected'"_s, {},
                             [&](const Row &row) { usage.open = row.text(1).toLongLong(); }));
        TRY(database.forEach(u"SELECT CAST(@@max_connections AS SIGNED)"_s, {}, [&](const Row &row) { usage.limit = row.integer(0); }));
        break;
    case DatabaseKind::Sqlite: break;
    }
    return usage;
}

} // namespace mdash
