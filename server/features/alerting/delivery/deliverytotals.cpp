#include "features/alerting/delivery/deliverytotals.h"

#include "base/try.h"
#include "features/alerting/delivery/deliveryconditions.h"
#include "features/alerting/delivery/overduework.h"
#include "features/alerting/integrations/refusedalerts.h"
#include "features/alerting/outbox/queuesql.h"
#include "features/alerting/routing/alertoriginstore.h"
#include "platform/storage/columns.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<DeliveryStatus> DeliveryTotals::of(OrgId orgId, bool countsHistory)
{
    DeliveryStatus status;
    ByIntegration integrations;
    TRY(m_database.forEach(u"SELECT DBNOW"_s, {}, [&](const Row &row) { status.now = row.integer(0); }));
    TRY(countUndelivered(orgId, status, integrations));
    TRY(countOverdueFlushes(orgId, status, integrations));
    const auto refused = TRY(findRefusedAlerts(m_database));
    for (const RefusedAlerts &each : refused) {
        if (each.orgId != orgId)
            continue;
        status.pending += each.alerts;
        status.overdue += each.alerts;
        status.oldestPendingSeconds = std::max(status.oldestPendingSeconds, (status.now - epochMillisOf(each.since)) / 1'000);
    }
    const AlertOrigins origins = TRY(AlertOriginStore(m_database).find(orgId));
    status.shadowMode = origins.withholdsAll();
    if (countsHistory)
        TRY(countHistory(orgId, status, integrations));
    return sumContactPoints(orgId, status, integrations).map([&] { return std::move(status); });
}

Result<DeliveryStatus> DeliveryTotals::ofAllOrganisations()
{
    DeliveryStatus status;
    ByIntegration integrations;
    return countUndelivered(std::nullopt, status, integrations).map([&] { return std::move(status); });
}

Result<std::vector<UndeliveredNotifications>> DeliveryTotals::problemsByOrganisation()
{
    using namespace outboxsql;
    const QString select = u"SELECT org.id, org.name, COUNT(*) FROM (SELECT o.org_id FROM alert_outbox o WHERE %1 AND (%2 OR %3)"
                           " UNION ALL SELECT g.org_id FROM alert_group g WHERE %4) AS problem JOIN org ON org.id = problem.org_id"
                           " GROUP BY org.id, org.name ORDER BY org.name"_s.arg(isUnsent, isOverdue, isFailed, isFlushOverdueSql());
    return m_database.select(select, {},
                             [](const Row &row) { return UndeliveredNotifications{row.integer(0), row.text(1), row.integer(2)}; });
}

Result<QSet<QString>> DeliveryTotals::confirmedIntegrations(OrgId orgId, qint64 configVersion)
{
    QSet<QString> uids;
    const QString select =
        u"SELECT DISTINCT o.integration_uid FROM alert_outbox o WHERE o.org_id = ? AND o.decided_at > SCANNOW - ? AND %1"_s.arg(
            queuesql::withoutIndex(u"o.state = 'sent' AND o.config_version = ? AND "_s + outboxsql::isAboutAlerts));
    TRY(m_database.forEach(select, {orgId, static_cast<qint64>(Millis(std::chrono::days(1)).count()), configVersion},
                           [&](const Row &row) { uids.insert(row.text(0)); }));
    return uids;
}

Result<void> DeliveryTotals::countUndelivered(std::optional<OrgId> orgId, DeliveryStatus &status, ByIntegration &integrations)
{
    static constexpr Columns columns({"o.integration_uid",
                                      "o.receiver",
                                      {"pending", "COUNT(CASE WHEN %1 THEN 1 END)"},
                                      {"overdue", "COUNT(CASE WHEN %2 THEN 1 END)"},
                                      {"failed", "COUNT(CASE WHEN %1 THEN NULL ELSE 1 END)"},
                                      {"longest_wait", "MAX(CASE WHEN %1 THEN SCANNOW - %3 ELSE 0 END)"}});
    using namespace outboxsql;
    const QString select =
        columns.select(u"FROM alert_outbox o WHERE %4 %5 AND (%1 OR %6) GROUP BY o.integration_uid, o.receiver"_s)
            .arg(isPending, isOverdue, waitingSince, orgId ? isOfOrganisation + u" AND"_s : QString(), isUnsent, isFailed);
    return m_database.forEach(select, orgId ? SqlValues{*orgId} : SqlValues(), [&](const Row &row) {
        ReceiverDeliveryStatus &counts = integrations[{row.text(columns["integration_uid"]), row.text(columns["receiver"])}];
        counts.pending = row.integer(columns["pending"]);
        counts.overdue = row.integer(columns["overdue"]);
        counts.failed = row.integer(columns["failed"]);
        status.pending += counts.pending;
        status.overdue += counts.overdue;
        status.failed += counts.failed;
        status.oldestPendingSeconds = std::max(status.oldestPendingSeconds, row.integer(columns["longest_wait"]) / 1'000);
    });
}

Result<void> DeliveryTotals::countOverdueFlushes(OrgId orgId, DeliveryStatus &status, ByIntegration &integrations)
{
    const QString select = u"SELECT g.receiver, COUNT(*), SCANNOW - MIN(g.next_flush_at) FROM alert_group g WHERE g.org_id = ? AND %1"
                           " GROUP BY g.receiver"_s.arg(isFlushOverdueSql());
    return m_database.forEach(select, {orgId}, [&](const Row &row) {
        const qint64 groups = row.integer(1);
        if (!row.isNull(0)) // not every stored row names its contact point
            integrations[{QString(), row.text(0)}] = {.pending = groups, .overdue = groups};
        status.pending += groups;
        status.overdue += groups;
        status.overdueFlushes += groups;
        status.oldestPendingSeconds = std::max(status.oldestPendingSeconds, row.integer(2) / 1'000);
    });
}

Result<void> DeliveryTotals::countHistory(OrgId orgId, DeliveryStatus &status, ByIntegration &integrations)
{
    static constexpr Columns columns({"t.state", "t.owner", "t.integration_uid", "t.receiver", "t.total", {"node_name", "n.name"}});
    std::map<QString, NodeDeliveryStatus> nodes;
    const auto count = [&](const Row &row) {
        const QString state = row.text(columns["state"]), nodeId = row.text(columns["owner"]).section(u'/', 0, 0);
        const qint64 rows = row.integer(columns["total"]);
        const bool isSent = state == "sent"_L1, isSending = state == "claimed"_L1 || state == "sending"_L1;
        status.states[state] += rows;
        if (isSent)
            integrations[{row.text(columns["integration_uid"]), row.text(columns["receiver"])}].sent += rows;
        if (nodeId.isEmpty() || !(isSent || isSending))
            return;
        NodeDeliveryStatus &node = nodes[nodeId];
        node.id = nodeId;
        node.name = row.isNull(columns["node_name"]) ? nodeId : row.text(columns["node_name"]);
        (isSent ? node.sent : node.sending) += rows;
    };
    // Grouped in the order of the index alert_outbox_totals.
    TRY(m_database.forEach(
        columns
            .select(u"FROM (SELECT o.state, o.owner, o.integration_uid, o.receiver, COUNT(*) AS total FROM alert_outbox o"
                    " WHERE o.org_id = ? AND %1 GROUP BY o.state, o.kind, o.owner, o.amb, o.integration_uid, o.receiver) AS t"
                    " LEFT JOIN cluster_node n ON n.node_id = SUBSTR(t.owner, 1, 36)"_s)
            .arg(outboxsql::isAboutAlerts),
        {orgId}, count));
    QMap<QString, qint64> repeats;
    TRY(m_database.forEach(
        u"SELECT o.owner FROM alert_outbox o WHERE o.org_id = ? AND o.state = 'sent' AND %1 AND o.amb > 0 AND (%2 OR %3)"_s.arg(
            outboxsql::isAboutAlerts, outboxsql::mayBeRepeated, outboxsql::isRepeated),
        {orgId}, [&](const Row &row) { ++repeats[row.text(0).section(u'/', 0, 0)]; }));
    for (auto &[id, node] : nodes) {
        node.possibleDuplicates = repeats.value(id);
        status.nodes.push_back(std::move(node));
    }
    std::ranges::sort(status.nodes, {}, &NodeDeliveryStatus::name);
    return {};
}

Result<void> DeliveryTotals::sumContactPoints(OrgId orgId, DeliveryStatus &status, const ByIntegration &integrations)
{
    if (integrations.empty())
        return {};
    const auto current = TRY(readCurrentIntegrations(m_database, orgId));
    std::map<QString, ReceiverDeliveryStatus> points;
    for (const auto &[key, counts] : integrations) {
        const auto known = current.find(key.first);
        const QString &name = known == current.end() ? key.second : known->second.contactPoint;
        ReceiverDeliveryStatus &point = points[name];
        point.name = name;
        point.pending += counts.pending;
        point.overdue += counts.overdue;
        point.failed += counts.failed;
        point.sent += counts.sent;
    }
    for (auto &[name, point] : points)
        status.receivers.push_back(std::move(point));
    return {};
}

} // namespace mdash
