#include "platform/storage/serverfacts.h"

#include "base/json.h"
#include "base/try.h"
#include "platform/storage/dialect.h"
#include "platform/storage/drivers/driver.h"

#include <QSqlError>
#include <QSqlQuery>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Selects ServerFacts::identity, instance, storedEntry and hasEarlierSchema.
QString identitySql(DatabaseKind kind)
{
    if (kind == DatabaseKind::Mysql) // MariaDB has no UUID, and skips that comment
        return u"CONCAT(@@server_id /*!80000 , '/', @@server_uuid */, '/', DATABASE()), CONCAT(@@hostname, ':', @@port, '/', @@server_id),"
               " succession, 0"_s;
    // pg_upgrade changes the system identifier, loading a dump the table's OID, and a promotion the timeline.
    return u"CASE WHEN pg_is_in_recovery() THEN 'standby' ELSE (SELECT system_identifier FROM pg_control_system()) || ':' || tableoid"
           " || ':' || LEFT(pg_walfile_name(pg_current_wal_lsn()), 8) END, CAST(EXTRACT(EPOCH FROM pg_postmaster_start_time()) AS TEXT),"
           " to_jsonb(s) ->> 'succession', CAST(to_jsonb(s) -> 'succession' IS NULL AS INTEGER)"_s;
}

} // namespace

tl::expected<ServerFacts, ConnectFailure> readServerFacts(HostConnection opened, const DatabaseOptions &options, const QString &host)
{
    const QString sql = u"SELECT %1, cluster_id, DBNOW FROM schema_state s"_s.arg(identitySql(options.kind));
    const auto rows = ask(opened.connection, options.kind, Dialect(options.kind).expand(sql));
    constexpr std::array revealsNothing{SqlFailure::Mistake, SqlFailure::Refused, SqlFailure::StalePlan}; // the last: not supported
    if (!rows && std::ranges::count(revealsNothing, rows.error().failure) == 0)
        return tl::unexpected(failureAtHost(options, host, rows.error()));
    const QStringList row = rows && !rows->empty() ? rows->front() : QStringList();
    enum { Identity, Instance, Entry, IsEarlier, Cluster, Time };
    return ServerFacts{host,
                       opened.isWritable,
                       row.value(Identity),
                       row.value(Instance),
                       row.value(Cluster),
                       row.value(Entry),
                       row.value(Time).toLongLong(),
                       row.value(IsEarlier) == "1"_L1};
}

/// A node that has left may now work on a copy of the database. One that was lost may have followed a failover.
StoredMembers readStoredMembers(QSqlDatabase connection, const DatabaseOptions &options)
{
    constexpr qint64 longestAbsence = 3'600'000;
    enum { Cluster, Node, Heartbeat, Ended, Detail };
    const auto rows = ask(connection, options.kind,
                          u"SELECT s.cluster_id, n.node_id, n.heartbeat_at, n.ended, n.detail FROM schema_state s"
                          " LEFT JOIN cluster_node n ON 1 = 1 ORDER BY n.heartbeat_at DESC LIMIT 32"_s);
    StoredMembers members;
    for (const QStringList &row : rows.value_or(std::vector<QStringList>())) {
        members.clusterId = row[Cluster];
        members.newestHeartbeat = std::max(members.newestHeartbeat, row[Heartbeat].toLongLong());
        const auto detail = JsonDocument::parse(row[Detail].toStdString());
        const QString url = detail ? detail->root()["url"].text() : QString();
        const bool isSelf = row[Node] == options.origin.section(u'/', 0, 0);
        if (!url.isEmpty() && !isSelf && row[Ended] != "left"_L1 && row[Heartbeat].toLongLong() > members.newestHeartbeat - longestAbsence)
            members.peers.insert(row[Node], url);
    }
    return members;
}

QString readStandbyPosition(QSqlDatabase connection, const DatabaseOptions &options)
{
    const auto rows = ask(connection, options.kind,
                          options.kind == DatabaseKind::Mysql // each product skips the other's comment
                              ? u"SELECT /*!80000 @@GLOBAL.gtid_executed */ /*M! @@GLOBAL.gtid_slave_pos */"_s
                              : u"SELECT CAST(GREATEST(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) AS TEXT)"
                                " WHERE pg_is_in_recovery()"_s);
    return rows && !rows->empty() ? rows->front().value(0).simplified() : QString();
}

/// On PostgreSQL it waits for no standby, so that reads work meanwhile. A standby that has a later commit has this one too.
tl::expected<void, ConnectFailure> storeEntry(QSqlDatabase connection, const DatabaseOptions &options, const ServerFacts &server,
                                              const SuccessionEntry &entry)
{
    const auto store = [&]() -> SetUpResult {
        TRY(ask(connection, options.kind,
                options.kind == DatabaseKind::Mysql ? u"BEGIN"_s : u"BEGIN; SET LOCAL synchronous_commit = local"_s));
        QSqlQuery update(connection);
        const bool isPrepared = update.prepare(u"UPDATE schema_state SET succession = ? WHERE COALESCE(succession, '') = ?"_s);
        update.addBindValue(QString::fromStdString(entry.json()));
        update.addBindValue(server.storedEntry.isEmpty() ? u""_s : server.storedEntry); // a null string would be NULL
        if (!isPrepared || !update.exec())
            return tl::unexpected(ConnectFailure{classify(options.kind, update.lastError()), driverText(update.lastError())});
        return {};
    };
    const SetUpResult stored = store();
    const auto ended = ask(connection, options.kind, stored ? u"COMMIT"_s : u"ROLLBACK"_s);
    if (stored && ended)
        return {};
    return tl::unexpected(failureAtHost(options, server.host, stored ? ended.error() : stored.error()));
}

} // namespace mdash
