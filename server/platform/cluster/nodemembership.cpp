#include "platform/cluster/nodemembership.h"

#include "base/try.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/jobs.h"
#include "platform/cluster/outagehistory.h"
#include "platform/storage/dialect.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

namespace {

constexpr std::chrono::milliseconds copyWait{16'000}, lookEach{1'000};
constexpr qsizetype longestName = 190, longestVersion = 40; // columns of cluster_node

const QStringList columns{u"node_id"_s,  u"incarnation"_s, u"host_id"_s,    u"name"_s,         u"address"_s,
                          u"release_no"_s, u"version"_s,   u"state"_s,      u"started_at"_s,   u"heartbeat_at"_s,
                          u"clock_offset"_s, u"last_event"_s, u"fingerprints"_s, u"detail"_s};

Result<void> recordFirstStart(Database &database, const QString &nodeId)
{
    return database.execute(u"UPDATE cluster_node SET joined_at = started_at WHERE node_id = ?"_s, {nodeId}).map([](qint64) {});
}

} // namespace

NodeMembership::NodeMembership(NodeIdentity identity, NodeFacts facts) : m_identity(std::move(identity)), m_facts(std::move(facts))
{
    m_facts.name = m_facts.name.left(longestName);
}

QString NodeMembership::owner() const
{
    return u"%1/%2"_s.arg(m_identity.nodeId).arg(m_incarnation);
}

Result<bool> NodeMembership::enter(Database &database)
{
    const auto isNew = database.insertIfAbsent(u"cluster_node"_s, columns,
                                               {m_identity.nodeId, 0, m_identity.hostId, m_facts.name, m_facts.address.left(longestName),
                                                m_facts.release, m_facts.version.left(longestVersion), u"starting"_s, 0, 0, 0, 0,
                                                u"{}"_s, u"{}"_s});
    if (!isNew)
        return isNew;
    return database.transact([&, own = m_incarnation](Transaction &transaction) -> Result<bool> {
        if (own == 0)
            TRY(recordTimeWithoutNodes(database));
        auto entered = enterOnce(database, own);
        if (entered && *entered)
            transaction.publish(u"node"_s, m_identity.nodeId);
        return entered;
    });
}

/// Reads what was there, for the older incarnations are dead only if they ran on this host. @p own is 0 but for a run that the
/// database has forgotten.
Result<bool> NodeMembership::enterOnce(Database &database, qint64 own)
{
    struct Before
    {
        qint64 incarnation = 0;
        QString hostId, state;
    };
    const auto before = database.selectOne(u"SELECT incarnation, host_id, state FROM cluster_node WHERE node_id = ? {forupdate}"_s,
                                           {m_identity.nodeId},
                                           [](const Row &row) { return Before{row.integer(0), row.text(1), row.text(2)}; });
    if (!before)
        return tl::unexpected(before.error());
    const auto [incarnation, hostId, state] = before->value_or(Before{});
    const qint64 next = std::max(incarnation + 1, own);
    const auto entered = database.execute(
        u"UPDATE cluster_node SET incarnation = ?, host_id = ?, name = ?, address = ?, release_no = ?, version = ?, state = 'starting',"
        " started_at = DBNOW, heartbeat_at = DBNOW, ended = '', fingerprints = '{}', detail = '{}',"
        " wanted = CASE wanted WHEN 'drain' THEN wanted ELSE '' END"
        " WHERE node_id = ? AND incarnation = ? AND (host_id = ? OR ended = 'left' OR heartbeat_at < DBNOW - ?)"_s,
        {next, m_identity.hostId, m_facts.name, m_facts.address.left(longestName), m_facts.release, m_facts.version.left(longestVersion),
         m_identity.nodeId, incarnation, m_identity.hostId, static_cast<qint64>(goneAfter.count())});
    if (!entered)
        return tl::unexpected(entered.error());
    if (*entered == 0)
        return false;
    m_incarnation = next;
    const bool saidNothing = incarnation > 0 && state != "gone"_L1;
    const QString arrival = own > 0 ? u"node-returned"_s : saidNothing ? u"node-restarted"_s : u"node-joined"_s;
    const auto freed = hostId == m_identity.hostId ? freeOldLeases(database) : Result<void>();
    return freed.and_then([&] { return incarnation == 0 && own == 0 ? recordFirstStart(database, m_identity.nodeId) : Result<void>(); })
        .and_then([&] {
            return database.execute(database.dialect().upsert(u"cluster_node_config"_s, {u"node_id"_s}, {u"settings"_s, u"updated_at"_s}),
                                    {m_identity.nodeId, m_facts.settings, 0});
        })
        .and_then([&](qint64) {
            return database.execute(u"UPDATE cluster_node_config SET updated_at = DBNOW WHERE node_id = ?"_s, {m_identity.nodeId});
        })
        .and_then([&](qint64) { return recordHistory(database, arrival, m_facts.name, {}, m_facts.version); })
        .map([] { return true; });
}

Result<void> NodeMembership::freeOldLeases(Database &database)
{
    return database
        .execute(u"UPDATE cluster_lease SET owner = '', lease_until = 0 WHERE owner LIKE ? AND owner <> ?"_s,
                 {m_identity.nodeId + "/%"_L1, owner()})
        .map([](qint64) {});
}

Result<bool> NodeMembership::beat(Database &database, const NodeReport &report)
{
    constexpr qint64 mostOffset = std::numeric_limits<int>::max(); // the column is an INTEGER
    const auto updateIf = [&](QLatin1StringView condition) {
        return database
            .execute(u"UPDATE cluster_node SET heartbeat_at = DBNOW, state = ?, ended = '', clock_offset = ?, last_event = ?,"
                     " wanted = CASE wanted WHEN 'retired' THEN '' ELSE wanted END,"
                     " fingerprints = ?, detail = ? WHERE node_id = ? AND incarnation = ? AND %1"_s.arg(condition),
                     {QString(nodeStateName(report.state)), std::clamp(report.clockOffset, -mostOffset, mostOffset), report.lastEvent,
                      report.fingerprints, report.detail, m_identity.nodeId, m_incarnation})
            .map([](qint64 rows) { return rows > 0; });
    };
    // look() cannot tell whether the node returns: it may have been frozen, and marked as gone, since then.
    if (auto isMember = updateIf("state <> 'gone'"_L1); !isMember || *isMember)
        return isMember;
    if (auto hasReturned = updateIf("state = 'gone'"_L1); !hasReturned || !*hasReturned)
        return hasReturned;
    return recordHistory(database, u"node-returned"_s, m_facts.name).map([] { return true; });
}

Result<NodeLook> NodeMembership::look(Database &database)
{
    const QString sql =
        u"SELECT DBNOW, %1, n.incarnation, n.state, n.wanted, (%2), s.last_id, (SELECT COALESCE(MAX(id), 0) FROM live_message),"
        " (SELECT contracted FROM schema_state WHERE one = 1),"
        " (SELECT cluster_id FROM schema_state WHERE one = 1) FROM cluster_event_seq s"
        " LEFT JOIN cluster_node n ON n.node_id = ? WHERE s.one = 1"_s.arg(database.dialect().isReadOnly(),
                                                                           Jobs::dueCount(m_facts.jobs.size()));
    SqlValues values(m_facts.jobs.begin(), m_facts.jobs.end());
    values.emplace_back(m_identity.nodeId);
    const auto found = database.selectOne(sql, values, [&](const Row &row) {
        const qint64 incarnation = row.integer(2); // 0 without a row
        return NodeLook{row.integer(0),
                        row.truth(1),
                        incarnation > m_incarnation,
                        incarnation < m_incarnation,
                        row.text(3) == "gone"_L1,
                        row.text(4) == "drain"_L1,
                        row.integer(5) > 0,
                        row.integer(6),
                        row.integer(7),
                        static_cast<int>(row.integer(8)),
                        row.text(9)};
    });
    if (!found)
        return tl::unexpected(found.error());
    if (!*found)
        return fail(ErrorCode::Internal, u"the row of table cluster_event_seq is missing"_s);
    return **found;
}

Result<void> NodeMembership::leave(Database &database)
{
    return database.transact([&](Transaction &transaction) {
        transaction.publish(u"node"_s, m_identity.nodeId);
        // A node that never became ready must not count as the replacement of a lost one.
        return database
            .execute(u"UPDATE cluster_node SET joined_at = CASE state WHEN 'starting' THEN 0 ELSE joined_at END,"
                     " heartbeat_at = DBNOW, state = 'gone', ended = 'left' WHERE node_id = ? AND incarnation = ?"_s,
                     {m_identity.nodeId, m_incarnation})
            .and_then([&](qint64 rows) { return rows == 0 ? Result<void>() : recordHistory(database, u"node-left"_s, m_facts.name); });
    });
}

Result<QStringList> olderNodes(Database &database, int release, const QString &exceptId)
{
    const auto names = database.select(u"SELECT name, release_no FROM cluster_node WHERE release_no < ? AND state <> 'gone'"
                                       " AND heartbeat_at >= DBNOW - ? AND node_id <> ? ORDER BY name"_s,
                                       {release, static_cast<qint64>(NodeMembership::goneAfter.count()), exceptId},
                                       [](const Row &row) { return u"%1 (release %2)"_s.arg(row.text(0)).arg(row.integer(1)); });
    return names.map([](const std::vector<QString> &all) { return QStringList(all.begin(), all.end()); });
}

Result<NodeMembership> joinCluster(Database &database, const QString &dataFolder, const NodeIdentity &identity, const NodeFacts &facts,
                               const std::function<bool(std::chrono::milliseconds)> &wait, const std::function<void()> &onCopied)
{
    NodeMembership membership(identity, facts);
    auto entered = membership.enter(database);
    for (auto left = copyWait; entered && !*entered && left.count() > 0; left -= lookEach) {
        if (!wait(lookEach))
            return fail(ErrorCode::Conflict, userText("cluster.startupAborted", u"startup was aborted"_s));
        entered = membership.enter(database);
    }
    if (entered && !*entered) {
        const auto fresh = renewNodeIdentity(dataFolder);
        if (!fresh)
            return tl::unexpected(fresh.error());
        membership = NodeMembership(*fresh, facts);
        onCopied();
        entered = membership.enter(database);
    }
    if (!entered)
        return tl::unexpected(entered.error());
    return membership;
}

} // namespace mdash
