#include "features/maintenance/problems/problemfacts.h"

#include "base/try.h"
#include "features/alerting/delivery/currentintegrations.h"
#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/routing/integrationview.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/operations/nodes/nodesservice.h"
#include "features/outage/journal/databasealert.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A lost node that continues without a start was only cut off, as all are in a database outage.
Result<QMap<QString, qint64>> readNodeFailures(Database &database)
{
    QMap<QString, qint64> failedAt, lostAt;
    TRY(database.forEach(u"SELECT node, kind, happened_at FROM cluster_history WHERE happened_at > SCANNOW - 3600000 AND kind IN"
                         " ('node-crashed', 'node-restarted', 'node-lost', 'node-returned', 'node-joined') ORDER BY happened_at, id"_s,
                         {}, [&](const Row &row) {
                             const QString node = row.text(0), kind = row.text(1);
                             if (kind == "node-lost"_L1)
                                 lostAt[node] = row.integer(2);
                             else if (kind == "node-returned"_L1)
                                 lostAt.remove(node);
                             else if (kind != "node-joined"_L1)
                                 failedAt[node] = row.integer(2);
                             else if (lostAt.contains(node))
                                 failedAt[node] = lostAt.take(node);
                         }));
    return failedAt;
}

bool contactPointCanSend(NotificationDocument &document, const QString &name)
{
    const StoredContactPoint *point = document.contactPoint(name);
    return point && whyNobodyIsNotified(*point).isEmpty() && !std::ranges::all_of(point->integrations, isPlaceholder);
}

Result<bool> readIsOutageUnheard(Database &database)
{
    const auto first = TRY(database.selectOne(u"SELECT MIN(id) FROM org"_s, {}, [](const Row &row) { return row.id<OrgId>(0); }));
    NotificationConfig config{.orgId = first.value_or(OrgId())};
    NotificationDocument document = TRY(readCurrentNotifications(database, config.orgId));
    config.root = routeTreeOf(document.policies);
    return std::ranges::none_of(groupsOf(config, DatabaseAlert::labels()),
                                [&](const AlertGroupKey &group) { return contactPointCanSend(document, group.route->receiver); });
}

Result<UserText> readWhyNobodyIsTold(Database &database)
{
    const auto receiver = TRY(ClusterReceiverStore(database).find());
    if (!receiver)
        return userText("problems.noContactPoint", u"Nobody would be told of the cluster's own problems."_s);
    NotificationDocument document = TRY(readCurrentNotifications(database, receiver->orgId));
    if (contactPointCanSend(document, receiver->name))
        return UserText();
    return userText("problems.uselessContactPoint", u"The contact point for the cluster's own problems, %1, is missing or cannot send."_s,
                    receiver->name);
}

} // namespace

Result<ProblemFacts> readProblemFacts(Database &database, SurvivalFacts survival, const DatabaseGate *gate)
{
    NodesStore nodes(database);
    ClusterOverview overview = TRY(NodesService(nodes, gate).health());
    survival.cluster = std::move(overview.state);
    ProblemFacts facts{std::move(survival), std::move(overview.findings)};
    facts.failedAt = TRY(readNodeFailures(database));
    const auto task = TRY(TasksStore(database).running());
    facts.isRestarting = task && task->kind == ClusterTask::restart;
    facts.whyNobodyIsTold = TRY(readWhyNobodyIsTold(database));
    facts.isOutageUnheard = TRY(facts.isShared && facts.whyNobodyIsTold.isEmpty() ? readIsOutageUnheard(database) : false);
    return facts;
}

} // namespace mdash
