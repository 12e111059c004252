#include "features/maintenance/checks/replicationstore.h"

#include "base/try.h"
#include "platform/cluster/clusterstate.h"
#include "platform/storage/certificateexpiry.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/foreigndatabase.h"

#include <QDateTime>
#include <QMap>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

/// How many standbys each commit waits for, by PostgreSQL's synchronous_standby_names.
qint64 awaitedStandbysOf(const QString &setting)
{
    static const QRegularExpression counted(uR"(^\s*(?:(?:ANY|FIRST)\s+)?(\d+)\s*\()"_s, QRegularExpression::CaseInsensitiveOption);
    return setting.trimmed().isEmpty() ? 0 : std::max(1, counted.match(setting).captured(1).toInt());
}

/// Without the privilege, pg_stat_replication has its rows but no values, so an archiver looks like a standby. With it, an archiver has
/// no replay position. A standby that hangs reports no lag, so its silence counts.
Result<Replication> readPostgresReplication(Database &database)
{
    static constexpr Columns columns(
        {{"senders", "COUNT(*)"},
         {"visible", "COUNT(state)"},
         {"standbys", "COUNT(replay_lsn)"},
         {"synchronous", "COUNT(CASE WHEN sync_state IN ('sync', 'quorum') THEN replay_lsn END)"},
         {"candidates", "COUNT(CASE WHEN state IS NULL OR (sync_state <> 'async' AND replay_lsn IS NOT NULL) THEN 1 END)"},
         {"archivers", "COUNT(CASE WHEN sync_state IN ('sync', 'quorum') AND replay_lsn IS NULL THEN 1 END)"},
         {"awaited", "CASE WHEN current_setting('synchronous_commit') IN ('off', 'local') THEN ''"
                     " ELSE current_setting('synchronous_standby_names') END"},
         {"seconds", "CAST(MAX(CASE WHEN replay_lsn < pg_current_wal_lsn()"
                     " THEN EXTRACT(EPOCH FROM GREATEST(replay_lag, now() - reply_time)) END) AS BIGINT)"},
         {"bytes", "CAST(MAX(pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn)) AS BIGINT)"},
         {"login", "quote_ident(current_user)"}});
    Replication found{.canReportLag = true};
    const auto read = [&](const Row &row) {
        const qint64 awaited = awaitedStandbysOf(row.text(columns["awaited"]));
        found.needsEveryStandby = awaited > 0 && row.integer(columns["candidates"]) <= awaited;
        found.awaited = awaited;
        if (awaited == 0)
            found.isSynchronous = false;
        if (row.integer(columns["visible"]) < row.integer(columns["senders"])) {
            found.missingGrant = u"GRANT pg_monitor TO %1;"_s.arg(row.text(columns["login"]));
            return;
        }
        found.standbys = row.integer(columns["standbys"]);
        const bool canArchiversConfirm = row.integer(columns["archivers"]) >= awaited;
        found.needsEveryStandby &= !canArchiversConfirm;
        found.isSynchronous = !canArchiversConfirm && row.truth(columns["synchronous"]);
        found.lag = Replication::Lag{std::max<qint64>(0, row.integer(columns["seconds"])), row.integer(columns["bytes"])};
    };
    TRY(database.forEach(columns.select(u"FROM pg_stat_replication r WHERE application_name <> 'pg_basebackup' AND NOT EXISTS"
                                        " (SELECT 1 FROM pg_replication_slots s WHERE s.active_pid = r.pid AND s.slot_type = 'logical')"_s),
                         {}, read));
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

/// Only a replica knows its lag. Without enough replicas, commits wait once for the timeout, and are asynchronous from then on.
Result<Replication> readMysqlReplication(Database &database)
{
    QMap<QString, QString> status;
    const auto keep = [&](const Row &row) {
        status.insert(row.text(0).replace("_source_"_L1, "_master_"_L1).replace("_replica_"_L1, "_slave_"_L1), row.text(1));
    };
    TRY(database.forEach(u"SHOW GLOBAL STATUS WHERE Variable_name = 'Slaves_connected' OR Variable_name LIKE 'Rpl_semi_sync%'"_s, {},
                         keep));
    Replication found;
    const int clients = status.value(u"Rpl_semi_sync_master_clients"_s).toInt();
    found.isSynchronous = status.value(u"Rpl_semi_sync_master_status"_s) == "ON"_L1 && clients > 0;
    if (*found.isSynchronous) {
        constexpr qint64 defaultTimeoutMs = 10'000;
        TRY(database.forEach(u"SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync%'"_s, {}, keep));
        if (status.value(u"rpl_semi_sync_master_timeout"_s).toDouble() > defaultTimeoutMs)
            found.awaited = status.value(u"rpl_semi_sync_master_wait_for_slave_count"_s, u"1"_s).toInt();
        found.needsEveryStandby = clients <= found.awaited;
    }
    if (const auto replicas = status.constFind(u"Slaves_connected"_s); replicas != status.cend())
        found.standbys = replicas->toLongLong();
    else
        TRY(countMysqlReplicas(database, found));
    return found;
}

/// 0 unless the server responds, and holds that cluster.
qint64 newestHeartbeatOn(const DatabaseOptions &host, const QString &clusterId)
{
    const auto server = ForeignDatabase::open(host);
    const auto rowsOf = [&](const ForeignRows &wanted) { return (*server)->all(wanted).value_or(std::vector<ForeignRow>()); };
    if (!server || rowsOf({.table = "schema_state", .equal = {{"cluster_id", clusterId}}, .key = "one"}).empty())
        return 0;
    qint64 newest = 0;
    for (const ForeignRow &node : rowsOf({.table = "cluster_node", .equal = {{"ended", u""_s}}, .key = "node_id"}))
        newest = std::max(newest, node.integer("heartbeat_at"));
    return newest;
}

DatabaseOptions optionsOfHost(DatabaseOptions options, const QString &host)
{
    options.hosts = {host};
    options.gate = nullptr;
    options.statementTimeout = options.connectTimeout;
    return options;
}

/// The writable server with the newest heartbeat is the primary. The others are read again after it, so that none merely seems to lag.
void findRoles(std::vector<DatabaseHost> &hosts, const DatabaseOptions &options, const QString &clusterId)
{
    std::vector<qint64> heartbeats;
    DatabaseHost *primary = nullptr;
    qint64 newest = 0;
    for (DatabaseHost &host : hosts) {
        const DatabaseOptions one = optionsOfHost(options, host.address);
        const qint64 heartbeat = heartbeats.emplace_back(newestHeartbeatOn(one, clusterId));
        host.isSecondPrimary = heartbeat > 0 && Database::open(one);
        host.role = heartbeat > 0 && !host.isSecondPrimary ? DatabaseHost::Role::Standby : DatabaseHost::Role::Unusable;
        if (host.isSecondPrimary && heartbeat > newest + (primary ? overdueHeartbeat.count() : 0)) {
            primary = &host;
            newest = heartbeat;
        }
    }
    if (primary)
        *primary = {primary->address, DatabaseHost::Role::Primary};
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        if (hosts[i].role != DatabaseHost::Role::Standby || heartbeats[i] >= newest)
            continue;
        const qint64 heartbeat = std::max(heartbeats[i], newestHeartbeatOn(optionsOfHost(options, hosts[i].address), clusterId));
        hosts[i].lagSeconds = std::max<qint64>(0, newest - heartbeat) / 1'000;
    }
}

} // namespace

Result<Replication> readReplication(Database &database)
{
    return database.dialect().kind() == DatabaseKind::Postgres ? readPostgresReplication(database) : readMysqlReplication(database);
}

std::vector<DatabaseHost> probeDatabaseHosts(const DatabaseOptions &options, const QString &clusterId,
                                             const std::vector<DatabaseHost> &before)
{
    QStringList addresses = options.hosts;
    addresses.removeDuplicates();
    std::vector<DatabaseHost> hosts;
    for (const QString &address : std::as_const(addresses))
        hosts.push_back({address, DatabaseHost::Role::Primary});
    if (hosts.size() > 1)
        findRoles(hosts, options, clusterId);
    for (DatabaseHost &host : hosts) {
        if (host.role != DatabaseHost::Role::Unusable && verifiesServerCertificate(options))
            host.certificateExpiresAt = readCertificateExpiry(optionsOfHost(options, host.address)).value_or(0);
        const auto earlier = std::ranges::find(before, host.address, &DatabaseHost::address);
        if (host.certificateExpiresAt > 0 || earlier == before.end() || earlier->certificateExpiresAt == 0)
            continue;
        host.certificateExpiresAt = earlier->certificateExpiresAt;
        if (earlier->role == DatabaseHost::Role::Primary && host.certificateExpiresAt < QDateTime::currentMSecsSinceEpoch() &&
            std::ranges::count(hosts, DatabaseHost::Role::Primary, &DatabaseHost::role) == 0)
            host.role = earlier->role;
    }
    return hosts;
}

} // namespace mdash
