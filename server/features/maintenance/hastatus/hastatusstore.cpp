#include "features/maintenance/hastatus/hastatusstore.h"

#include "base/commontexts.h"
#include "base/try.h"
#include "features/alerting/delivery/deliveryconditions.h"
#include "features/alerting/delivery/deliverytotals.h"
#include "features/alerting/evaluation/shardowners.h"
#include "features/operations/nodes/nodesjson.h"
#include "platform/cluster/lostcommits.h"
#include "platform/cluster/nodemembership.h"
#include "platform/cluster/nodeturnover.h"
#include "platform/cluster/outagehistory.h"

#include <QDateTime>
#include <QTimeZone>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash {
namespace {

Millis haStepOf(Millis period)
{
    constexpr qint64 mostSteps = 100;
    for (const Millis step : std::initializer_list<Millis>{1min, 5min, 15min, 1h, 2h, 12h}) {
        if (period / step <= mostSteps)
            return step;
    }
    return std::chrono::ceil<std::chrono::days>(period / mostSteps);
}

/// Returns the number that each node has sent, by its id.
Result<QMap<QString, qint64>> countHaFigures(Database &database, OrgId orgId, HaStatus &status)
{
    using namespace outboxsql;
    const qint64 first = status.from - status.from % status.step;
    for (qint64 time = first; time <= status.to; time += status.step)
        status.steps.push_back({time});
    status.total.time = status.from;
    QMap<QString, qint64> sent;
    const auto count = [&](const Row &row) {
        const qint64 rows = row.integer(7);
        const bool repeated = row.truth(2), doubtful = row.truth(3), late = row.truth(4), failed = row.truth(5), pending = row.truth(6);
        for (HaFigures *figures : {&status.total, &status.steps.at(static_cast<std::size_t>((row.integer(0) - first) / status.step))}) {
            figures->due += rows;
            figures->once += repeated || doubtful || late || failed || pending ? 0 : rows;
            figures->repeated += repeated ? rows : 0;
            figures->possiblyRepeated += doubtful && !repeated ? rows : 0;
            figures->late += late ? rows : 0;
            figures->undelivered += failed ? rows : 0;
            figures->pending += pending ? rows : 0;
        }
        sent[row.text(1).section(u'/', 0, 0)] += rows;
    };
    const auto flag = [](const QString &condition) { return u"CASE WHEN "_s + condition + u" THEN 1 ELSE 0 END"_s; };
    const QString flags = u"%1 AS repeated, %2 AS doubtful, %3 AS late, %4 AS failed, %5 AS pending"_s.arg(
        flag(isRepeated), flag(mayBeRepeated), flag(isLate), flag(isUndelivered), flag(isPending));
    const QString groups = u"began, sender, repeated, doubtful, late, failed, pending"_s;
    TRY(database.forEach(u"SELECT "_s + groups +
                             u", COUNT(*) FROM (SELECT o.decided_at - o.decided_at % ? AS began,"
                             " CASE WHEN o.state = 'sent' THEN o.owner ELSE '' END AS sender, "_s +
                             flags + u" FROM alert_outbox o WHERE o.org_id = ? AND o.decided_at >= ? AND o.decided_at <= ? AND "_s + isDue +
                             u") AS due GROUP BY "_s + groups,
                         {status.step, orgId, status.from, status.to}, count));
    sent.remove({});
    return sent;
}

/// Also those after the period, which can have left it incomplete. A node that needed a moment longer than another to find the database
/// again was not lost.
Result<std::vector<ClusterEventRow>> readHaEvents(Database &database, qint64 from)
{
    return database.select(
        u"SELECT id, happened_at, kind, node, subject, detail FROM cluster_history e WHERE happened_at >= ? AND kind IN ('node-lost',"
        " 'node-restarted', 'database-failover', 'database-outage', 'cluster-down', 'restore-run') AND (kind <> 'node-lost'"
        " OR NOT EXISTS (SELECT 1 FROM cluster_history r WHERE r.kind = 'node-returned' AND r.node = e.node"
        " AND r.happened_at BETWEEN e.happened_at AND e.happened_at + 30000)"
        " OR NOT EXISTS (SELECT 1 FROM cluster_history d WHERE d.kind IN ('database-failover', 'database-outage')"
        " AND d.happened_at BETWEEN e.happened_at - 60000 AND e.happened_at + 60000)) ORDER BY happened_at, id"_s,
        {from},
        [](const Row &row) { return ClusterEventRow{row.integer(0), row.integer(1), row.text(2), row.text(3), row.text(4), row.text(5)}; });
}

QString haTimeText(qint64 time)
{
    return QDateTime::fromMSecsSinceEpoch(time, QTimeZone::utc()).toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
}

/// Only its own journal has what a node sent just before it failed in outage mode.
bool isLostInOutage(const ClusterNode &node, const ClusterEventRow &outage, const HaStatus &status)
{
    const qint64 began = outage.at - recordedOutageLength(outage.detail).count();
    return outage.kind == "database-outage"_L1 && began <= status.to && !node.isLive() && node.heartbeatAt < outage.at &&
           node.heartbeatAt > began - NodeMembership::goneAfter.count();
}

Result<void> addHaGaps(Database &database, OrgId orgId, HaStatus &status, const std::vector<ClusterEventRow> &events,
                       const ClusterState &cluster)
{
    for (const ClusterEventRow &event : events) {
        if (event.kind == "restore-run"_L1)
            status.gaps.append(userText(
                "haStatus.restored",
                u"The database was restored at %1. Notifications between the backup and then are missing, and may have been repeated."_s,
                haTimeText(event.at)));
        if (std::ranges::any_of(cluster.nodes, [&](const ClusterNode &node) { return isLostInOutage(node, event, status); }))
            status.gaps.append(userText("haStatus.lostInOutage",
                                        u"A node stopped in the outage that ended at %1. Its last attempts are missing until it returns."_s,
                                        haTimeText(event.at)));
    }
    TRY(database.forEach(u"SELECT commits_lost_at FROM database_timeline WHERE commits_lost_at BETWEEN ? AND ?"_s,
                         {std::max<qint64>(1, status.from), status.to + static_cast<qint64>(lostCommitsPeriod.count())},
                         [&](const Row &row) {
                             status.gaps.append(userText(
                                 "haStatus.lostCommits",
                                 u"The database lost commits before %1. A notification from then may be missing, and have been repeated."_s,
                                 haTimeText(row.integer(0))));
                         }));
    const DeliveryStatus present = TRY(DeliveryTotals(database).of(orgId, false));
    if (present.overdueFlushes > 0)
        status.gaps.append(userText("haStatus.overdueGroups", u"Some alert groups are overdue, and have no notification yet."_s));
    if (present.shadowMode)
        status.gaps.append(userText("haStatus.shadowMode", u"The organisation is in shadow mode, so it sends nothing."_s));
    return {};
}

Result<void> addHaNodes(Database &database, HaStatus &status, const ClusterState &cluster, QMap<QString, qint64> sent)
{
    const AlertShardsResponse shards = TRY(ShardOwners(database).all());
    NodesStore store(database);
    const ClusterState listed = TRY(withoutRetiredNodes(cluster, store));
    for (const ClusterNode &node : cluster.nodes) {
        const auto owner = std::ranges::find(shards.nodes, node.id, &AlertEvaluator::id);
        if (sent.contains(node.id) || std::ranges::count(listed.nodes, node.id, &ClusterNode::id) > 0)
            status.nodes.push_back(
                {node.name, nodeStateName(node.state), owner == shards.nodes.end() ? 0 : owner->rules, sent.take(node.id)});
    }
    for (const auto &[id, count] : sent.asKeyValueRange())
        status.nodes.push_back({id, nodeStateName(NodeState::Gone), 0, count});
    return {};
}

/// Leaves out the figures that are zero.
UserText describeMixedHaFigures(const HaFigures &total)
{
    UserTextList parts;
    const auto add = [&](qint64 count, const UserText &part) {
        if (count > 0)
            parts.append(part);
    };
    add(total.once, userText("haStatus.partOnce", u"%1 sent once and on time"_s, total.once));
    add(total.repeated, userText("haStatus.partRepeated", u"%1 repeated"_s, total.repeated));
    add(total.possiblyRepeated, userText("haStatus.partPossiblyRepeated", u"%1 possibly repeated"_s, total.possiblyRepeated));
    add(total.late, userText("haStatus.partLate", u"%1 late"_s, total.late));
    add(total.undelivered, userText("haStatus.partFailed", u"%1 failed"_s, total.undelivered));
    add(total.pending, userText("haStatus.partPending", u"%1 still waiting"_s, total.pending));
    UserText listed = joinTexts(parts, u", "_s);
    if (total.once + total.repeated + total.possiblyRepeated + total.late + total.undelivered + total.pending > total.due)
        listed = userText("haStatus.overlapping", u"%1 (one can count in several ways)"_s, listed);
    return total.due == 1 ? userText("haStatus.oneDue", u"One notification was due: %1."_s, listed)
                          : userText("haStatus.severalDue", u"%1 notifications were due: %2."_s, total.due, listed);
}

void summariseHaStatus(HaStatus &status)
{
    const HaFigures &total = status.total;
    if (total.due == 0)
        status.summary = userText("haStatus.noneDue", u"No notification was due in this period."_s);
    else if (total.once < total.due)
        status.summary = describeMixedHaFigures(total);
    else if (total.due == 1)
        status.summary = userText("haStatus.oneOnce", u"One notification was due, and it was sent once and on time."_s);
    else
        status.summary = userText("haStatus.allOnce", u"%1 notifications were due, and each was sent once and on time."_s, total.due);
    status.level = total.undelivered > 0                                           ? ProblemLevel::Critical
                   : total.repeated + total.possiblyRepeated + total.late > 0      ? ProblemLevel::Warning
                   : total.due == 0 || total.pending > 0 || !status.gaps.isEmpty() ? ProblemLevel::Unknown
                                                                                   : ProblemLevel::Good;
}

} // namespace

Result<HaStatus> readHaStatus(Database &database, const Principal &caller, const HaPeriod &period)
{
    HaStatus status{epochMillisOf(period.from), epochMillisOf(period.to), haStepOf(period.to - period.from).count()};
    QMap<QString, qint64> sent = TRY(countHaFigures(database, caller.orgId, status));
    std::vector<ClusterEventRow> events = TRY(readHaEvents(database, status.from));
    const ClusterState cluster = TRY(NodesStore(database).state());
    if (period.from < period.recordedFrom)
        status.gaps.append(userText("haStatus.beforeRetention", u"Notifications from before %1 have been deleted."_s,
                                    haTimeText(epochMillisOf(period.recordedFrom))));
    TRY(addHaGaps(database, caller.orgId, status, events, cluster));
    summariseHaStatus(status);
    if (!caller.isServerAdmin)
        return status;
    std::erase_if(events, [&](const ClusterEventRow &event) { return event.at > status.to; });
    status.events = eventListOf(events).events;
    TRY(addHaNodes(database, status, cluster, std::move(sent)));
    return status;
}

} // namespace mdash
