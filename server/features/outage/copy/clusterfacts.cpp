#include "features/outage/copy/clusterfacts.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "platform/cluster/clusterstate.h"
#include "platform/storage/columns.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<ClusterFacts> readClusterFacts(Database &database, Millis clockOffset)
{
    constexpr std::size_t maxLostNodes = 8; // they may only have lost the database, but most are pods that no longer exist
    static constexpr Columns columns(
        {"s.cluster_id", "s.key_check", {"now", "SCANNOW"}, "e.last_id", "n.node_id", "n.name", "n.state", "n.heartbeat_at", "n.detail"});
    static const QString sql =
        columns.select(u"FROM schema_state s, cluster_event_seq e, cluster_node n WHERE n.ended <> 'left' ORDER BY n.heartbeat_at DESC"_s);
    ClusterFacts facts{.clockOffset = clockOffset.count()};
    std::size_t lost = 0;
    TRY(database.forEach(sql, {}, [&](const Row &row) {
        facts.clusterId = row.text(columns["cluster_id"]);
        facts.keyCheck = row.text(columns["key_check"]);
        facts.time = row.integer(columns["now"]);
        facts.lastEvent = row.integer(columns["last_id"]);
        ListedNode node{.id = row.text(columns["node_id"]),
                        .name = row.text(columns["name"]),
                        .isRunning = row.text(columns["state"]) != "gone"_L1,
                        .hasDatabase = facts.time - row.integer(columns["heartbeat_at"]) < overdueHeartbeat.count(),
                        .heartbeatAt = row.integer(columns["heartbeat_at"])};
        if (const auto detail = JsonDocument::parse(row.utf8(columns["detail"]))) {
            node.url = detail->root()["url"].text();
            if (const JsonValue outage = detail->root()["outage"]; outage.isObject())
                node.outage = readBody<OutageHeartbeat>(outage).value_or(OutageHeartbeat());
            const bool isHindered = node.outage && (node.outage->isBlocked || node.outage->isDiskFull);
            node.isAlerting =
                node.hasDatabase && row.text(columns["state"]) == "ready"_L1 && detail->root()["evaluates"].boolean() && !isHindered;
        }
        if (node.isRunning || ++lost <= maxLostNodes)
            facts.nodes.push_back(std::move(node));
    }));
    return facts;
}

} // namespace mdash
