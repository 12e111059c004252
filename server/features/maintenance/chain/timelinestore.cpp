#include "features/maintenance/chain/timelinestore.h"

#include "base/try.h"
#include "features/alerting/delivery/deliveryconditions.h"
#include "features/maintenance/chain/chainfacts.h"
#include "platform/cluster/nodemembership.h"
#include "platform/cluster/nodesstore.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/cluster/outagehistory.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using SpanKind = TimelineSpan::Kind;
constexpr qint64 timelineMs = 86'400'000, lateBucketMs = 60'000;

/// Oldest first. Earlier events than those of the last day are needed for the state at its beginning.
Result<std::vector<ClusterEventRow>> readTimelineEvents(Database &database)
{
    auto events = TRY(database.select(
        u"SELECT happened_at, kind, node, subject, detail FROM cluster_history WHERE kind IN ('node-joined', 'node-restarted',"
        " 'node-returned', 'node-left', 'node-lost', 'drain-ordered', 'resume-ordered', 'cluster-down', 'database-outage',"
        " 'database-failover', 'outage-mode') ORDER BY happened_at DESC, id DESC LIMIT 20000"_s,
        {}, [](const Row &row) { return ClusterEventRow{0, row.integer(0), row.text(1), row.text(2), row.text(3), row.text(4)}; }));
    std::ranges::reverse(events);
    return events;
}

/// The states of a node, each until the next. A drain lasts across restarts.
TimelineSpans stateSpansOf(const ClusterNode &node, const std::vector<ClusterEventRow> &events, qint64 now)
{
    TimelineSpans spans;
    const auto change = [&](SpanKind kind, qint64 time) {
        if (!spans.empty())
            spans.back().to = time = std::max(time, spans.back().from);
        spans.push_back({kind, time, now});
    };
    SpanKind running = SpanKind::Up;
    for (const ClusterEventRow &event : events) {
        if (event.node != node.name || !(event.kind.startsWith("node-"_L1) || event.kind.endsWith("-ordered"_L1)))
            continue;
        if (spans.empty() && event.kind != "node-joined"_L1) // the event of its start has been deleted
            change(event.kind == "resume-ordered"_L1 ? SpanKind::Draining : SpanKind::Up, 0);
        if (event.kind.endsWith("-ordered"_L1))
            running = event.kind == "drain-ordered"_L1 ? SpanKind::Draining : SpanKind::Up;
        if (event.kind == "node-restarted"_L1) // too soon to be missed
            change(SpanKind::Down, event.at);
        if (event.kind == "node-lost"_L1)
            change(SpanKind::Down, event.at - NodeMembership::goneAfter.count());
        else
            change(event.kind == "node-left"_L1 ? SpanKind::Stopped : running, event.at);
    }
    if (spans.empty())
        change(SpanKind::Up, node.startedAt);
    if (!node.isLive() && spans.back().kind == running)
        change(SpanKind::Down, node.heartbeatAt);
    return spans;
}

/// A node that starts as the database returns takes the gap in the heartbeats for a time without nodes. Those that saw the outage ran.
bool isGapOfOutage(const ClusterEventRow &gap, const std::vector<ClusterEventRow> &events)
{
    return gap.kind == "cluster-down"_L1 && std::ranges::any_of(events, [&](const ClusterEventRow &outage) {
               const qint64 middle = gap.at + recordedOutageLength(gap.detail).count() / 2;
               return outage.kind == "database-outage"_L1 && outage.at >= middle &&
                      outage.at - recordedOutageLength(outage.detail).count() <= middle;
           });
}

/// An outage is recorded at its end, and a time without nodes at its beginning.
void addOutageSpans(ClusterTimeline &timeline, const ClusterEventRow &event)
{
    const qint64 length = recordedOutageLength(event.detail).count();
    if (event.kind == "database-failover"_L1)
        timeline.database.push_back({SpanKind::Failover, event.at, event.at, event.subject});
    else if (event.kind == "database-outage"_L1)
        timeline.database.push_back({SpanKind::Down, event.at - length, event.at});
    else if (event.kind == "cluster-down"_L1)
        timeline.database.push_back({SpanKind::Unknown, event.at, event.at + length});
    for (NodeTimeline &node : timeline.nodes) {
        if (event.kind == "outage-mode"_L1 && event.node == node.name)
            node.spans.push_back({SpanKind::OutageMode, event.at, event.at});
        else if (event.kind == "cluster-down"_L1 && node.spans.front().from <= event.at)
            node.spans.push_back({SpanKind::Down, event.at, event.at + length});
        else if (TimelineSpan &last = node.spans.back();
                 event.kind == "database-outage"_L1 && last.kind == SpanKind::OutageMode && last.from >= event.at - length)
            last.to = event.at;
    }
}

/// Late: delivered over a minute after it was due, failed, or overdue now. Those that began in the same minute are one span.
Result<void> addLateSpans(Database &database, ClusterTimeline &timeline)
{
    using namespace outboxsql;
    const QString sql = u"SELECT MIN(began), MAX(ended), COUNT(*) FROM (SELECT %1 AS began, o.finished_at AS ended FROM alert_outbox o"
                        " WHERE o.finished_at > ? AND %2 AND (%5 OR %6)"
                        " UNION ALL SELECT %1, SCANNOW FROM alert_outbox o WHERE %3 AND %4) AS late GROUP BY began - began % "_s.arg(
                            waitingSince, isAboutAlerts, isUnsent, isOverdue, isUndelivered, isLate) +
                        QString::number(lateBucketMs) + u" ORDER BY 1"_s;
    return database.forEach(sql, {timeline.from}, [&](const Row &row) {
        timeline.notifications.push_back({SpanKind::Late, row.integer(0), row.integer(1), QString::number(row.integer(2))});
    });
}

void clipSpans(TimelineSpans &spans, qint64 from)
{
    std::erase_if(spans, [from](const TimelineSpan &span) { return span.to < from; });
    for (TimelineSpan &span : spans)
        span.from = std::max(span.from, from);
}

} // namespace

Result<ClusterTimeline> readClusterTimeline(Database &database, const QString &selfId)
{
    NodesStore store(database);
    ClusterState cluster = TRY(store.state());
    TRY(requireCurrentHeartbeat(cluster, selfId));
    cluster = TRY(withoutRetiredNodes(std::move(cluster), store));
    const std::vector<ClusterEventRow> events = TRY(readTimelineEvents(database));
    ClusterTimeline timeline{cluster.now - timelineMs, cluster.now};
    qint64 firstStart = events.empty() ? cluster.now : events.front().at;
    for (const ClusterNode &node : cluster.nodes) {
        timeline.nodes.push_back({node.name, stateSpansOf(node, events, cluster.now)});
        firstStart = std::min(firstStart, timeline.nodes.back().spans.front().from);
    }
    timeline.database = timeline.notifications = {{SpanKind::Up, firstStart, cluster.now}};
    for (const ClusterEventRow &event : events) {
        if (!isGapOfOutage(event, events))
            addOutageSpans(timeline, event);
    }
    TRY(addLateSpans(database, timeline));
    for (NodeTimeline &node : timeline.nodes)
        clipSpans(node.spans, timeline.from);
    clipSpans(timeline.database, timeline.from);
    clipSpans(timeline.notifications, timeline.from);
    return timeline;
}

} // namespace mdash
