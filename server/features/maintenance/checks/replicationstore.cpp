#include "features/maintenance/checks/replicationstore.h"

#include "base/try.h"
#include "platform/storage/dialect.h"

#include <QMap>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// Without the privilege, pg_stat_replication has its rows but no values. A standby that hangs reports no lag, so its silence counts.
Result<Replication> readPostgresReplication(Database &database)
{
    Replication found;
    TRY(database.forEach(
        u"SELECT COUNT(*), COUNT(state), COUNT(CASE WHEN sync_state IN ('sync', 'quorum') THEN 1 END),"
        " CASE WHEN current_setting('synchronous_standby_names') <> '' AND current_setting('synchronous_commit') NOT IN ('off', 'local')"
        " THEN 1 ELSE 0 END,"
        " CAST(MAX(CASE WHEN replay_lsn < pg_current_wal_lsn() THEN EXTRACT(EPOCH FROM GREATEST(replay_lag, now() - reply_time)) END)"
        " AS BIGINT), CAST(MAX(pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn)) AS BIGINT), quote_ident(current_user)"
        " FROM pg_stat_replication r WHERE application_name NOT IN ('pg_basebackup', 'pg_receivewal')"
        " AND (state IS NULL OR replay_lsn IS NOT NULL)"
        " AND NOT EXISTS (SELECT 1 FROM pg_replication_slots s WHERE s.active_pid = r.pid AND s.slot_type = 'logical')"_s,
        {}, [&](const Row &row) {
            enum { All, Visible, Synchronous, WaitsForStandby, Seconds, Bytes, User };
            const bool isVisible = row.integer(Visible) == row.integer(All);
            found.standbys = row.integer(All);
            if (isVisible || !row.truth(WaitsForStandby))
                found.isSynchronous = row.truth(WaitsForStandby) && row.truth(Synchronous);
            if (isVisible)
                found.lag = Replication::Lag{std::max<qint64>(0, row.integer(Seconds)), row.integer(Bytes)};
            else
                found.missingGrant = u"GRANT pg_monitor TO %1;"_s.arg(row.text(User));
        }));
    return found;
}

/// MySQL has no counter of replicas, and hides the sessions of other users from a connection that was opened without the PROCESS
/// privilege. By default, the event scheduler has such a session.
Result<void> countMysqlReplicas(Database &database, Replication &found)
{
    const auto read = [&](const Row &row) {
        enum { Replicas, OfOtherUsers, IsGranted, Account };
        const QString account = row.text(Account);
        if (row.truth(Replicas) || row.truth(OfOtherUsers))
            found.standbys = row.integer(Replicas);
        else if (row.truth(IsGranted))
            found.mayPredateGrant = true;
        else
            found.missingGrant = u"GRANT PROCESS ON *.* TO '%1'@'%2';"_s.arg(account.section(u'@', 0, -2), account.section(u'@', -1));
    };
    return database.forEach(u"SELECT COUNT(CASE WHEN command LIKE 'Binlog Dump%' THEN 1 END), COUNT(DISTINCT user) - 1,"
                            " (SELECT COUNT(*) FROM information_schema.user_privileges WHERE privilege_type = 'PROCESS'"
                            " AND REPLACE(grantee, '''', '') = CURRENT_USER()), CURRENT_USER() FROM information_schema.processlist"_s,
                            {}, read);
}

/// Only a replica knows its lag.
Result<Replication> readMysqlReplication(Database &database)
{
    QMap<QString, QString> status;
    TRY(database.forEach(u"SHOW GLOBAL STATUS WHERE Variable_name = 'Slaves_connected' OR Variable_name LIKE 'Rpl_semi_sync%'"_s, {},
                         [&](const Row &row) { status.insert(row.text(0).replace("_source_"_L1, "_master_"_L1), row.text(1)); }));
    Replication found;
    found.isSynchronous =
        status.value(u"Rpl_semi_sync_master_status"_s) == "ON"_L1 && status.value(u"Rpl_semi_sync_master_clients"_s).toInt() > 0;
    if (const auto replicas = status.constFind(u"Slaves_connected"_s); replicas != status.cend())
        found.standbys = replicas->toLongLong();
    else
        TRY(countMysqlReplicas(database, found));
    return found;
}

} // namespace

Result<Replication> readReplication(Database &database)
{
    return database.dialect().kind() == DatabaseKind::Postgres ? readPostgresReplication(database) : readMysqlReplication(database);
}

} // namespace mdash
