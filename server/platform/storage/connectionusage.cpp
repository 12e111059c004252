#include "platform/storage/connectionusage.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

void keepTighterLimit(ConnectionLimit &tightest, ConnectionUsage usage, const QString &name)
{
    if (usage.limit >= 0 && usage.open * tightest.usage.limit > tightest.usage.open * usage.limit) {
        tightest.usage = usage;
        tightest.name = name;
    }
}

/// None of them applies to a superuser. A pooler announces a process id of its own.
Result<void> addPostgresLimits(Database &database, ConnectionLimit &tightest)
{
    return database.forEach(
        u"SELECT CAST(r.rolsuper AS INTEGER), r.rolconnlimit, (SELECT COUNT(*) FROM pg_stat_activity a WHERE a.usesysid = r.oid),"
        " d.datconnlimit, pg_stat_get_db_numbackends(d.oid), CAST(current_setting('superuser_reserved_connections') AS INTEGER)"
        " + CAST(COALESCE(current_setting('reserved_connections', true), '0') AS INTEGER), pg_backend_pid()"
        " FROM pg_roles r, pg_database d WHERE r.rolname = session_user AND d.datname = current_database()"_s,
        {}, [&](const Row &row) {
            enum { IsSuperuser, RoleLimit, OfRole, DatabaseLimit, OfDatabase, Reserved, Process };
            tightest.isBehindPooler = row.integer(Process) != database.announcedServerProcess();
            if (row.truth(IsSuperuser))
                return;
            tightest.usage.limit -= row.integer(Reserved);
            keepTighterLimit(tightest, {row.integer(OfRole), row.integer(RoleLimit)}, u"ALTER ROLE … CONNECTION LIMIT"_s);
            keepTighterLimit(tightest, {row.integer(OfDatabase), row.integer(DatabaseLimit)}, u"ALTER DATABASE … CONNECTION LIMIT"_s);
        });
}

/// The session's variable has the account's limit only as of its sign-in. MariaDB lists the present one among the grants.
Result<void> addMysqlLimits(Database &database, ConnectionLimit &tightest)
{
    static const QRegularExpression granted(u" MAX_USER_CONNECTIONS (-?\\d+)"_s);
    ConnectionUsage usage;
    TRY(database.forEach(u"SELECT COUNT(*), CAST(@@max_user_connections AS SIGNED) FROM information_schema.processlist"
                         " WHERE user = SUBSTRING_INDEX(CURRENT_USER(), '@', 1)"_s,
                         {}, [&](const Row &row) { usage = {row.integer(0), row.integer(1)}; }));
    TRY(database.forEach(u"SHOW GRANTS"_s, {}, [&](const Row &row) {
        if (const auto match = granted.match(row.text(0)); match.hasMatch())
            usage.limit = match.captured(1).toLongLong();
    }));
    if (usage.limit != 0) // 0 is no limit, and -1 allows none
        keepTighterLimit(tightest, {usage.open, std::max<qint64>(0, usage.limit)}, u"MAX_USER_CONNECTIONS"_s);
    return {};
}

} // namespace

Result<ConnectionLimit> readTightestConnectionLimit(Database &database)
{
    const ConnectionUsage ofServer = TRY(readConnectionUsage(database));
    ConnectionLimit tightest{ofServer, u"max_connections"_s};
    TRY(database.dialect().kind() == DatabaseKind::Postgres ? addPostgresLimits(database, tightest) : addMysqlLimits(database, tightest));
    return tightest;
}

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
