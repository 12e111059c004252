#include "platform/cluster/nodesstore.h"

#include "base/epochtime.h"
#include "base/try.h"
#include "base/usertextjson.h"
#include "platform/cluster/clusterhistory.h"
#include "platform/cluster/nodemembership.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/storage/dialect.h"
#include "platform/storage/pruning.h"
#include "platform/storage/tabledeclaration.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

const DeclaredTables nodeTables{
    {.name = u"cluster_node"_s, .copied = Copied::Empty, .audited = {{"node"_L1, "node_id"_L1, "name"_L1}}},
    {u"cluster_node_config"_s, Copied::Empty},
    {u"cluster_finding"_s, Copied::Empty},
    {u"cluster_history"_s, Copied::Empty},
};

namespace {

constexpr qint64 oneDayMs = 86'400'000;
constexpr qint64 goneKeptFor = 7 * oneDayMs, historyKeptFor = 30 * oneDayMs;

const QString nodeColumns = u"SELECT n.node_id, n.name, n.address, n.version, n.incarnation, n.release_no, n.state, n.ended, n.started_at,"
                            " n.heartbeat_at, n.clock_offset, n.last_event, n.fingerprints, n.detail, DBNOW"_s;

NodeState stateOf(const QString &name)
{
    for (const NodeState state : {NodeState::Starting, NodeState::Ready, NodeState::Draining}) {
        if (name == nodeStateName(state))
            return state;
    }
    return NodeState::Gone;
}

ClusterNode readNode(const Row &row)
{
    ClusterNode node{row.text(0), row.text(1), row.text(2), row.text(3), row.integer(4), static_cast<int>(row.integer(5)),
                     stateOf(row.text(6)), false, false, row.integer(8), row.integer(9), row.integer(10), row.integer(11),
                     row.text(12), row.text(13)};
    node.isMarkedGone = node.state == NodeState::Gone;
    // Nobody misses a node that never served: it was told to stop while it started, or says in its log why it cannot.
    const bool hasServed = node.state != NodeState::Starting && row.text(7) != "starting"_L1;
    if (node.heartbeatAt < row.integer(14) - NodeMembership::goneAfter.count())
        node.state = NodeState::Gone;
    node.isLost = node.state == NodeState::Gone && hasServed && row.text(7) != "left"_L1 && !isShuttingDown(node);
    return node;
}

UserText eventDetailOf(const QString &english, const QString &translation)
{
    const auto document = JsonDocument::parse(translation.toStdString());
    return document ? withTranslation(english, document->root()["detail"]) : UserText(english);
}

Result<void> recordFindingEvent(Database &database, const QString &kind, const QString &node, const QString &id, const UserText &text)
{
    std::string translation;
    JsonWriter json(translation);
    writeTranslation(json.beginObject(), "detail", text);
    json.endObject();
    return database
        .execute(u"INSERT INTO cluster_history (happened_at, kind, node, subject, detail, detail_translation)"
                 " VALUES (DBNOW, ?, ?, ?, ?, ?)"_s,
                 {kind, node, id, text.english(), QString::fromStdString(translation)})
        .map([](qint64) {});
}

} // namespace

Result<ClusterState> NodesStore::state()
{
    ClusterState state;
    static const QString sql = nodeColumns + u", s.cluster_id, s.key_check, (SELECT COUNT(*) FROM schema_step WHERE state = 'done'),"
                                             " (SELECT MIN(updated_at) FROM schema_step WHERE state <> 'done'),"
                                             " (SELECT nodes FROM cluster_expectation)"
                                             " FROM cluster_node n, schema_state s WHERE n.incarnation > 0 AND n.wanted <> 'retired'"
                                             " ORDER BY n.name, n.node_id"_s;
    const auto nodes = m_database.forEach(sql, {}, [&](const Row &row) {
        state.nodes.push_back(readNode(row));
        state.now = row.integer(14);
        state.clusterId = row.text(15);
        state.keyCheck = row.text(16);
        state.schemaSteps = static_cast<int>(row.integer(17));
        state.schemaMovedAt = row.integer(18);
        state.expectedNodes = static_cast<int>(row.integer(19));
    });
    if (!nodes)
        return tl::unexpected(nodes.error());
    const auto open = m_database.forEach(u"SELECT id, since FROM cluster_finding"_s, {},
                                         [&](const Row &row) { state.openFindings.insert(row.text(0), row.integer(1)); });
    return open.map([&] { return std::move(state); });
}

Result<std::optional<ClusterNode>> NodesStore::node(const QString &id)
{
    static const QString sql = nodeColumns + u" FROM cluster_node n WHERE n.node_id = ?"_s;
    return m_database.selectOne(sql, {id}, readNode);
}

Result<std::vector<NodesStore::Arrival>> NodesStore::arrivals()
{
    return m_database.select(
        u"SELECT name, joined_at FROM cluster_node WHERE joined_at > 0 AND state <> 'starting' AND ended <> 'starting' ORDER BY joined_at"_s,
        {}, [](const Row &row) { return Arrival{row.text(0), fromEpochMillis(row.integer(1))}; });
}

Result<std::vector<ClusterLease>> NodesStore::leases()
{
    return m_database.select(
        u"SELECT name, owner, epoch, taken_at, lease_until FROM cluster_lease WHERE lease_until >= SCANNOW ORDER BY name"_s, {},
        [](const Row &row) {
            return ClusterLease{row.text(0), row.text(1).section(u'/', 0, 0), row.integer(2), row.integer(3), row.integer(4)};
        });
}

Result<QMap<QString, qint64>> NodesStore::shardCounts()
{
    QMap<QString, qint64> counts;
    return m_database
        .forEach(u"SELECT owner, COUNT(*) FROM alert_shard WHERE lease_until >= SCANNOW GROUP BY owner"_s, {},
                 [&](const Row &row) { counts.insert(row.text(0), row.integer(1)); })
        .map([&] { return std::move(counts); });
}

Result<std::vector<ClusterJob>> NodesStore::jobs()
{
    return m_database.select(u"SELECT j.name, l.detail, CASE WHEN l.lease_until >= SCANNOW THEN 1 ELSE 0 END, j.due_at, j.started_at,"
                             " j.finished_at, j.result, j.message FROM cluster_job j"
                             " LEFT JOIN cluster_lease l ON l.name = 'job:' || j.name ORDER BY j.name"_s,
                             {}, [](const Row &row) {
                                 return ClusterJob{row.text(0), row.text(1), row.truth(2), row.integer(3), row.integer(4),
                                                   row.integer(5), row.text(6), row.text(7)};
                             });
}

Result<DatabaseFacts> NodesStore::database()
{
    DatabaseFacts facts{m_database.dialect().name(), {}, 0, 0};
    const auto begun = std::chrono::steady_clock::now();
    const auto done = m_database.forEach(m_database.dialect().serverFacts(), {}, [&](const Row &row) {
        facts.version = row.text(0);
        facts.since = row.integer(1);
    });
    const std::chrono::duration<double, std::milli> took = std::chrono::steady_clock::now() - begun;
    facts.latencyMs = took.count();
    return done.map([&] { return std::move(facts); });
}

Result<std::vector<NodesStore::Config>> NodesStore::configs()
{
    return m_database.select(u"SELECT node_id, settings, updated_at FROM cluster_node_config"_s, {},
                             [](const Row &row) { return Config{row.text(0), row.text(1), row.integer(2)}; });
}

Result<std::vector<NodesStore::Config>> NodesStore::configsOfLiveNodes()
{
    return m_database.select(u"SELECT c.node_id, c.settings FROM cluster_node_config c JOIN cluster_node n ON n.node_id = c.node_id"
                             " WHERE n.state <> 'gone'"_s,
                             {}, [](const Row &row) { return Config{row.text(0), row.text(1)}; });
}

Result<std::vector<ClusterEventRow>> NodesStore::events(std::optional<qint64> after, qint64 limit)
{
    const auto read = [](const Row &row) {
        return ClusterEventRow{row.integer(0), row.integer(1), row.text(2),
                               row.text(3),    row.text(4),    eventDetailOf(row.text(5), row.text(6))};
    };
    static const QString columns = u"SELECT id, happened_at, kind, node, subject, detail, detail_translation FROM cluster_history"_s;
    if (after) {
        static const QString following = columns + u" WHERE id > ? ORDER BY id LIMIT ?"_s;
        return m_database.select(following, {*after, limit}, read);
    }
    static const QString last = columns + u" ORDER BY id DESC LIMIT ?"_s;
    auto rows = m_database.select(last, {limit}, read);
    if (rows)
        std::reverse(rows->begin(), rows->end());
    return rows;
}

Result<void> NodesStore::order(const ClusterNode &node, bool drain, const QString &login)
{
    return m_database.transact([&](Transaction &transaction) {
        transaction.publish(u"node"_s, node.id);
        return m_database.execute(u"UPDATE cluster_node SET wanted = ? WHERE node_id = ?"_s, {drain ? u"drain"_s : QString(), node.id})
            .and_then([&](qint64) {
                return recordHistory(m_database, drain ? u"drain-ordered"_s : u"resume-ordered"_s, node.name, login);
            });
    });
}

Result<bool> NodesStore::retire(const ClusterNode &node, const QString &login)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        const qint64 rows = TRY(m_database.execute(u"UPDATE cluster_node SET wanted = 'retired', state = 'gone', ended = 'left'"
                                                   " WHERE node_id = ? AND heartbeat_at = ?"_s,
                                                   {node.id, node.heartbeatAt}));
        if (rows == 0)
            return false;
        transaction.publish(u"node"_s, node.id);
        return recordHistory(m_database, u"node-retired"_s, node.name, login).map([] { return true; });
    });
}

bool NodesStore::isShared() const
{
    return m_database.dialect().kind() != DatabaseKind::Sqlite;
}

Result<bool> NodesStore::markLost(const ClusterNode &node)
{
    return m_database.transact([&](Transaction &transaction) -> Result<bool> {
        // MySQL sees the new value of what stands first.
        const auto marked = m_database.execute(u"UPDATE cluster_node SET ended = CASE state WHEN 'starting' THEN 'starting' ELSE 'lost' END,"
                                               " state = 'gone' WHERE node_id = ?"
                                               " AND incarnation = ? AND state <> 'gone' AND heartbeat_at < DBNOW - ?"_s,
                                               {node.id, node.incarnation, static_cast<qint64>(NodeMembership::goneAfter.count())});
        if (!marked || *marked == 0)
            return marked.map([](qint64) { return false; });
        transaction.publish(u"node"_s, node.id);
        return recordHistory(m_database, u"node-lost"_s, node.name).map([] { return true; });
    });
}

Result<void> NodesStore::markUnreturned(const QString &nodeId)
{
    return m_database.executePublishing(
        {u"node"_s, nodeId}, u"UPDATE cluster_node SET ended = 'lost', detail = '{}' WHERE node_id = ? AND state = 'gone'"_s, {nodeId});
}

Result<bool> NodesStore::openFinding(const QString &id, const QString &node, const UserText &text)
{
    return m_database.transact([&](Transaction &) -> Result<bool> {
        const auto opened = m_database.insertIfAbsent(u"cluster_finding"_s, {u"id"_s, u"since"_s}, {id, 0});
        if (!opened || !*opened)
            return opened;
        return m_database.execute(u"UPDATE cluster_finding SET since = DBNOW WHERE id = ?"_s, {id})
            .and_then([&](qint64) { return recordFindingEvent(m_database, u"finding-came"_s, node, id, text); })
            .map([] { return true; });
    });
}

Result<bool> NodesStore::closeFinding(const QString &id, const QString &node)
{
    return m_database.transact([&](Transaction &) -> Result<bool> {
        const auto closed = m_database.execute(u"DELETE FROM cluster_finding WHERE id = ?"_s, {id});
        if (!closed || *closed == 0)
            return closed.map([](qint64) { return false; });
        const auto came = m_database.selectOne(
            u"SELECT detail, detail_translation FROM cluster_history WHERE kind = 'finding-came' AND subject = ? ORDER BY id DESC LIMIT 1"_s,
            {id}, [](const Row &row) { return eventDetailOf(row.text(0), row.text(1)); });
        return came.and_then([&](const std::optional<UserText> &text) {
            return recordFindingEvent(m_database, u"finding-went"_s, node, id, text.value_or(id)).map([] { return true; });
        });
    });
}

Result<qint64> NodesStore::removeGone(qint64 most)
{
    const QString isGone =
        u"heartbeat_at < SCANNOW - ? AND NOT EXISTS (SELECT 1 FROM cluster_finding WHERE id IN ('no-redundancy', 'node-lost'))"_s;
    const auto removed = pruneRows(m_database, {u"cluster_node"_s, isGone, {goneKeptFor}, {u"node_id"_s}}, most);
    if (!removed)
        return removed;
    return m_database.execute(u"DELETE FROM cluster_node_config WHERE node_id NOT IN (SELECT node_id FROM cluster_node)"_s, {})
        .map([&](qint64) { return *removed; });
}

Result<qint64> NodesStore::removeOldHistory(qint64 most)
{
    return pruneRows(m_database, {u"cluster_history"_s, u"happened_at < SCANNOW - ?"_s, {historyKeptFor}}, most);
}

} // namespace mdash
