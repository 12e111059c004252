#include "features/maintenance/checks/replicationstore.h"

#include "base/try.h"
#include "platform/storage/certificateexpiry.h"
#include "platform/storage/columns.h"
#include "platform/storage/dialect.h"
#include "platform/storage/serverchoice.h"

#include <QDateTime>
#include <QMap>
#include <QRegularExpression>
#include <QThread>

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
/// no replay position. A standby that hangs reports no lag, so its silence counts, if its last reply is still among @p earlierReplies.
/// Returns the replies of those that seem silent there. A reply's time is by the standby's clock, which may just be behind.
Result<Replication> readPostgresReplication(Database &database, QString &earlierReplies)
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
                     " THEN EXTRACT(EPOCH FROM GREATEST(replay_lag,"
                     " CASE WHEN STRPOS(?, CAST(reply_time AS TEXT)) > 0 THEN now() - reply_time END)) END) AS BIGINT)"},
         {"silent", "STRING_AGG(CASE WHEN replay_lsn < pg_current_wal_lsn() AND now() - reply_time > INTERVAL '1 s'"
                    " THEN CAST(reply_time AS TEXT) END, ',')"},
         {"bytes", "CAST(MAX(pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn)) AS BIGINT)"},
         {"login", "quote_ident(current_user)"}});
    Replication found{.canReportLag = true};
    const auto read = [&](const Row &row) {
        const qint64 awaited = awaitedStandbysOf(row.text(columns["awaited"]));
        found.needsEveryStandby = awaited > 0 && row.integer(columns["candidates"]) <= awaited;
        found.awaited = awaited;
        earlierReplies = row.text(columns["silent"]);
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
                         {earlierReplies}, read));
    return found;
}

Result<Replication> readPostgresReplication(Database &database)
{
    QString replies = u""_s;
    auto first = readPostgresReplication(database, replies);
    if (!first || replies.isEmpty())
        return first;
    QThread::msleep(200); // a healthy standby replies as soon as it has written what it got
    return readPostgresReplication(database, replies);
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

DatabaseOptions optionsOfHost(DatabaseOptions options, const QString &host)
{
    options.hosts = {host};
    options.gate = nullptr;
    options.statementTimeout = options.connectTimeout;
    return options;
}

DatabaseHost roleOf(const SurveyedHost &found, const SurveyedHost *primary, const DatabaseOptions &options)
{
    DatabaseHost host{.address = found.server.host, .isSuperseded = found.standing == Standing::Superseded};
    if (&found == primary) {
        host.role = DatabaseHost::Role::Primary;
        host.isUnidentified = !found.failure && (found.standing == Standing::Unknown || options.allowsGalera);
    } else if (found.server.isWritable && primary) {
        const bool isGalera = options.allowsGalera && !host.isSuperseded;
        const bool mayBeSame = found.server.instance.isEmpty() && !hasNewerHeartbeats(*primary, found);
        host.isAlias = isGalera || mayBeSame || found.server.isSameServer(primary->server);
        host.isSecondPrimary = !host.isAlias;
    } else if (!found.server.isWritable && !host.isSuperseded) {
        host.role = DatabaseHost::Role::Standby;
        host.lagSeconds = primary ? std::max<qint64>(0, primary->members.newestHeartbeat - found.members.newestHeartbeat) / 1'000 : 0;
    }
    return host;
}

std::vector<DatabaseHost> findRoles(const DatabaseOptions &options, const QString &clusterId)
{
    const std::vector<SurveyedHost> surveyed = reviewHosts(options);
    const auto isOwn = [&](const SurveyedHost &found) { return found.members.clusterId == clusterId; };
    auto primary = std::ranges::find_if(surveyed, [&](const SurveyedHost &found) { return found.isChosen && isOwn(found); });
    if (primary == surveyed.end() && options.gate->isOpen()) { // open connections work although the server turns new ones away
        const QString inUse = options.succession->serverInUse().value_or(ServerFacts()).host;
        primary = std::ranges::find_if(surveyed, [&](const SurveyedHost &found) { return found.server.host == inUse && !isOwn(found); });
    }
    const SurveyedHost *const used = primary == surveyed.end() ? nullptr : &*primary;
    std::vector<DatabaseHost> hosts;
    for (const SurveyedHost &found : surveyed)
        hosts.push_back(isOwn(found) || &found == used ? roleOf(found, used, options) : DatabaseHost{found.server.host});
    return hosts;
}

/// The hosts are read at once, so a standby may merely seem to lag.
std::vector<DatabaseHost> findRolesAndLag(const DatabaseOptions &options, const QString &clusterId)
{
    const std::vector<DatabaseHost> hosts = findRoles(options, clusterId);
    const bool seemsToLag =
        std::ranges::any_of(hosts, [](const DatabaseHost &host) { return host.lagSeconds > 0 && host.isCurrentStandby(); });
    return seemsToLag ? findRoles(options, clusterId) : hosts;
}

} // namespace

Result<Replication> readReplication(Database &database)
{
    return database.dialect().kind() == DatabaseKind::Postgres ? readPostgresReplication(database) : readMysqlReplication(database);
}

std::vector<DatabaseHost> probeDatabaseHosts(const DatabaseOptions &options, const QString &clusterId,
                                             const std::vector<DatabaseHost> &before)
{
    std::vector<DatabaseHost> hosts = findRolesAndLag(options, clusterId);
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
