#include "features/maintenance/chain/chainfacts.h"

#include "base/try.h"
#include "features/alerting/delivery/deliverytotals.h"
#include "features/alerting/evaluation/alertshards.h"
#include "features/alerting/routing/clusterreceiverstore.h"
#include "features/alerting/routing/notificationcheck.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/datasources/datasources/datasourcesstore.h"
#include "features/datasources/datasources/replicaurls.h"
#include "features/identity/permissions/actions.h"
#include "platform/cluster/nodesstore.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Never has credentials. SQL data sources have no scheme.
QString hostAndPortOf(const QString &url)
{
    return QUrl(url.contains("://"_L1) ? url : "//"_L1 + url).adjusted(QUrl::RemoveUserInfo).authority();
}

Result<std::vector<ChainSource>> readChainSources(Database &database, const RuleUsesCache::Uses &uses, OrgId orgId)
{
    AlertClusterSnapshot snapshot = TRY(readAlertClusterSnapshot(database));
    const std::vector<DataSource> stored = TRY(DataSourcesStore(database).list(orgId));
    std::vector<ChainSource> sources;
    for (const DataSource &each : stored) {
        ChainSource source{each.id, each.uid, each.name, {hostAndPortOf(each.url)}, uses.sources.value(each.uid)};
        for (const QString &url : replicaUrlsOf(each))
            source.addresses.append(hostAndPortOf(url));
        for (const auto &[owner, since] : snapshot.sources[{orgId, each.uid.toStdString()}].failing)
            source.unreachedBy.append(owner.section(u'/', 0, 0));
        sources.push_back(std::move(source));
    }
    return sources;
}

void markAsUsed(std::vector<ChainReceiver> &receivers, const QString &name)
{
    const auto found = std::ranges::find(receivers, name, &ChainReceiver::name);
    if (found == receivers.end() || std::exchange(found->isUsed, true))
        return;
    for (const QString &fallback : std::as_const(found->fallbacks))
        markAsUsed(receivers, fallback);
}

Result<std::vector<ChainReceiver>> readChainReceivers(Database &database, const RuleUsesCache::Uses &uses, OrgId orgId)
{
    const NotificationDocument document = TRY(readCurrentNotifications(database, orgId));
    const DeliveryStatus status = TRY(DeliveryTotals(database).of(orgId, false));
    const QSet<QString> confirmed = TRY(DeliveryTotals(database).confirmedIntegrations(orgId, document.version));
    std::vector<ChainReceiver> receivers;
    for (const StoredContactPoint &point : document.contactPoints) {
        const auto counts = std::ranges::find(status.receivers, point.name, &ReceiverDeliveryStatus::name);
        receivers.push_back(
            {point.name, std::ssize(point.integrations), counts == status.receivers.end() ? 0 : counts->overdue + counts->failed});
        for (const StoredIntegration &each : point.integrations) {
            if (const auto settings = JsonDocument::parse(each.settings))
                receivers.back().fallbacks.append(settings->root()["fallbackTo"].text());
            receivers.back().confirmed += confirmed.contains(each.uid) ? 1 : 0;
        }
    }
    const auto ofCluster = TRY(ClusterReceiverStore(database).find());
    if (ofCluster && ofCluster->orgId == orgId)
        markAsUsed(receivers, ofCluster->name);
    for (const StoredContactPoint &point : document.contactPoints) {
        if (uses.receivers.contains(point.name) || usesContactPoint(document.policies, point.name))
            markAsUsed(receivers, point.name);
    }
    return receivers;
}

} // namespace

Result<RuleUsesCache::Uses> RuleUsesCache::of(Database &database, OrgId orgId)
{
    AlertRulesStore store(database);
    Counted counted;
    counted.change = TRY(store.lastChange());
    const auto begin = std::chrono::steady_clock::now();
    std::unique_lock lock(m_mutex);
    if (const auto known = m_counted.find(orgId);
        known != m_counted.end() && (known->second.change == counted.change || begin < known->second.keptUntil))
        return known->second.uses;
    lock.unlock();
    TRY(store.forEachPage(orgId, {}, [&](const std::vector<AlertRule> &rules) {
        for (const AlertRule &rule : rules) {
            if (rule.isPaused)
                continue;
            std::set<std::string> uids;
            for (const auto &step : rule.data) {
                if (uids.insert(step.datasourceUid).second)
                    ++counted.uses.sources[QString::fromStdString(step.datasourceUid)];
            }
            for (const QString &name : ownReceiversOf(rule))
                counted.uses.receivers.insert(name);
        }
        return Result<void>();
    }));
    counted.keptUntil = begin + 20 * (std::chrono::steady_clock::now() - begin); // so that counting takes at most 5 % of a thread
    lock.lock();
    return (m_counted[orgId] = std::move(counted)).uses;
}

Result<void> requireCurrentHeartbeat(const ClusterState &cluster, const QString &selfId)
{
    if (const auto self = std::ranges::find(cluster.nodes, selfId, &ClusterNode::id); self != cluster.nodes.end() && self->isLive())
        return {};
    return fail(ErrorCode::Unavailable,
                userText("chain.outdated", u"The database does not store this node's heartbeats, so its records are outdated"_s));
}

Result<ChainFacts> readChainFacts(Database &database, RuleUsesCache &ruleUses, const Principal &caller)
{
    SurvivalFacts survival = TRY(SurvivalStore(database).facts());
    ChainFacts facts{std::move(survival)};
    if (!facts.isShared) {
        facts.cluster = TRY(NodesStore(database).state());
        std::erase_if(facts.cluster.nodes, std::not_fn(&ClusterNode::isLive));
        facts.nodes = checkedNodesOf(facts.cluster);
    }
    const auto mayRead = [&](std::string_view action) { return holds(*findAction(action), caller.role, caller.isServerAdmin); };
    facts.isPartial = !mayRead("datasources:read") || !mayRead("alert.notifications:read");
    if (facts.isPartial)
        return facts;
    const RuleUsesCache::Uses uses = TRY(ruleUses.of(database, caller.orgId));
    facts.sources = TRY(readChainSources(database, uses, caller.orgId));
    facts.receivers = TRY(readChainReceivers(database, uses, caller.orgId));
    return facts;
}

} // namespace mdash
