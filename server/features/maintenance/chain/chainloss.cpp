#include "features/maintenance/chain/chainloss.h"

#include "features/maintenance/checks/verdicts.h"
#include "platform/cluster/lossprediction.h"
#include "platform/storage/hostaddress.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

void limitTo(ServiceLevel &level, ServiceLevel best)
{
    level = std::max(level, best);
}

/// @p left counts the standbys that the primary, or its successor, would still have.
LostParts::Database databaseWithStandbys(const Replication &replication, qint64 left, LossOutcome &outcome)
{
    if (left >= replication.awaited)
        return LostParts::Database::Kept;
    outcome.effects.append(userText("chain.commitsHang", u"Commits wait for a synchronous standby that is gone."_s));
    return LostParts::Database::Unwritable;
}

/// Whether Patroni, or a tool that an administrator has confirmed, would promote a standby that is not lost.
bool isStandbyPromoted(const ChainFacts &facts, const std::vector<DatabaseHost> &hosts, const QStringList &lostIds, LossOutcome &outcome)
{
    QStringList successors = patroniReportOf(facts).value_or(PatroniReport()).successors;
    for (const DatabaseHost &host : hosts) {
        if (lostIds.contains(partIdOf(host)))
            successors.removeAll(HostAddress::parse(host.address, 0).host.toLower());
    }
    if (successors.isEmpty() && !facts.handled.contains(failoverCheck)) {
        outcome.effects.append(
            userText("chain.notPromoted", u"Nothing is known that would promote a standby, so the database stays down."_s));
        return false;
    }
    outcome.assumptions.append(
        hosts.size() == 1
            ? userText("chain.addressMoves", u"Your failover tool promotes a standby, and moves the database's address to it."_s)
            : userText("chain.standbyPromoted",
                       u"Your failover tool promotes a standby. The nodes do not, and treat the database as down until then."_s));
    return true;
}

/// A standby that the nodes do not list takes over only behind a virtual address or a proxy.
LostParts::Database databaseAfterLoss(const ChainFacts &facts, const std::vector<DatabaseHost> &hosts, const QStringList &lostIds,
                                      LossOutcome &outcome)
{
    const Replication replication = facts.replication.value_or(Replication());
    bool isPrimaryLost = false;
    qint64 lostStandbys = 0, currentStandbys = 0;
    for (const DatabaseHost &host : hosts) {
        const bool isLost = lostIds.contains(partIdOf(host));
        isPrimaryLost |= isLost && host.role == DatabaseHost::Role::Primary;
        lostStandbys += isLost && host.isCurrentStandby() ? 1 : 0;
        currentStandbys += !isLost && host.isCurrentStandby() ? 1 : 0;
    }
    const qint64 connected = replication.standbys.value_or(lostStandbys + currentStandbys);
    const bool isReplaced = patroniReportOf(facts).value_or(PatroniReport()).replacesStandby;
    const qint64 confirming = replication.needsEveryStandby && !isReplaced ? std::min(connected, replication.awaited) : connected;
    if (!isPrimaryLost && lostStandbys > 0 && confirming < connected)
        outcome.assumptions.append(userText("chain.lostIsSynchronous", u"The lost standby is one of those that commits wait for."_s));
    if (!isPrimaryLost)
        return lostStandbys > 0 ? databaseWithStandbys(replication, confirming - lostStandbys, outcome) : LostParts::Database::Kept;
    const bool hasUnlistedStandby = hosts.size() == 1 && connected > 0;
    if ((currentStandbys == 0 && !hasUnlistedStandby) || !isStandbyPromoted(facts, hosts, lostIds, outcome))
        return LostParts::Database::Lost;
    if (replication.awaited > 0)
        outcome.assumptions.append(userText("chain.sameQuorum", u"Its successor waits for as many standbys, and the others follow it."_s));
    if (replication.isSynchronous != true)
        outcome.effects.append(userText("chain.commitsLost", u"The latest changes can be lost."_s));
    return databaseWithStandbys(replication, std::max<qint64>(0, connected - lostStandbys - 1), outcome);
}

void describeOutage(const ChainFacts &facts, const LossPrediction &left, LossOutcome &outcome)
{
    limitTo(outcome.users, ServiceLevel::Limited);
    if (!left.serving.isEmpty())
        outcome.effects.append(userText("chain.readOnly", u"Signed-in users can view dashboards, but cannot save them."_s));
    if (left.sending.isEmpty())
        return;
    outcome.effects.append(
        userText("chain.outageMode", u"The nodes notify from their local copies, for a limited time and at first with a delay."_s));
    if (const CheckVerdict readiness = judgeOutageReadiness(facts); readiness.state != CheckState::Good)
        outcome.assumptions.append(userText("chain.despiteCheck", u"Outage mode works despite this: %1"_s, readiness.evidence));
}

void addBalancerLimits(const ChainFacts &facts, const LossPrediction &left, LossOutcome &outcome)
{
    QStringList balanced;
    for (const CheckedNode &node : facts.nodes)
        balanced += node.network && !node.publicUrl.isEmpty() ? node.network->behindPublicUrl : QStringList();
    if (left.serving.isEmpty() || std::ranges::any_of(left.serving, [&](const QString &id) { return balanced.contains(id); }))
        return;
    if (balanced.isEmpty())
        return outcome.assumptions.append(
            userText("chain.balancerUnchecked", u"A load balancer sends users to the other nodes. No node has seen one."_s));
    limitTo(outcome.users, ServiceLevel::Limited);
    outcome.effects.append(userText("chain.notBalanced", u"None of the other nodes has lately responded through the load balancer."_s));
}

void addSourceLimits(const ChainFacts &facts, const ChainSource &source, const QStringList &lostIds, const LossPrediction &left,
                     LossOutcome &outcome)
{
    bool hasLostReplica = false, hasWorkingReplica = false;
    for (qsizetype i = 0; i < source.addresses.size(); ++i) {
        const bool isLost = lostIds.contains(partIdOf(source, i)) || lostIds.contains(partIdOf(source));
        hasLostReplica |= isLost;
        const auto isIn = [&](QStringList CheckedNode::*list) { return !nodesListing(list, facts, source, i).isEmpty(); };
        hasWorkingReplica |= !isLost && isIn(&CheckedNode::reachedReplicas) && !isIn(&CheckedNode::failingReplicas) &&
                             !isIn(&CheckedNode::differingReplicas);
    }
    const bool isUnreached = source.rules > 0 && !left.evaluating.isEmpty() &&
                             std::ranges::all_of(left.evaluating, [&](const QString &id) { return source.unreachedBy.contains(id); });
    if (hasLostReplica && hasWorkingReplica) {
        outcome.assumptions.append(userText("chain.sameData", u"The replicas of %1 have the same data."_s, source.name));
    } else if (hasLostReplica) {
        limitTo(outcome.users, ServiceLevel::Limited);
        outcome.effects.append(userText("chain.panelsFail", u"The panels of %1 show errors."_s, source.name));
    }
    if (source.rules > 0 && (isUnreached || (hasLostReplica && !hasWorkingReplica))) {
        limitTo(outcome.rules, ServiceLevel::Limited);
        outcome.effects.append(userText("chain.rulesFail", u"Rules that cannot query %1: %2."_s, source.name, source.rules));
    }
}

void addReceiverLimits(const ChainFacts &facts, const ChainReceiver &receiver, const QStringList &lostIds, LossOutcome &outcome)
{
    const auto takesOver = [&](const ChainReceiver &other) {
        return receiver.fallbacks.contains(other.name) && other.integrations > 0 && other.problems == 0 &&
               !lostIds.contains(partIdOf(other));
    };
    if (std::ranges::any_of(facts.receivers, takesOver)) {
        outcome.effects.append(userText("chain.fallbackNotified", u"The fallback of %1 is notified instead."_s, receiver.name));
        return outcome.assumptions.append(userText("chain.fallbackWorks", u"The fallback works."_s));
    }
    limitTo(outcome.notifications, ServiceLevel::Limited);
    outcome.effects.append(userText("chain.receiverWaits",
                                    u"Notifications for %1 are retried for 24 hours. No other contact point is notified instead."_s,
                                    receiver.name));
    if (receiver.integrations > 1)
        outcome.assumptions.append(
            userText("chain.allIntegrations", u"All of its %1 integrations fail together."_s, receiver.integrations));
}

} // namespace

std::vector<DatabaseHost> databaseHostsOf(const SurvivalFacts &facts, const QString &preferredId)
{
    std::vector<DatabaseHost> hosts;
    for (const CheckedNode &node : facts.nodes) {
        if (node.network && !node.network->hosts.empty() && (hosts.empty() || node.id == preferredId))
            hosts = node.network->hosts;
    }
    return hosts.empty() ? std::vector<DatabaseHost>{{{}, DatabaseHost::Role::Primary}} : hosts;
}

QStringList nodesListing(QStringList CheckedNode::*list, const SurvivalFacts &facts, const ChainSource &source, qsizetype position)
{
    QStringList ids;
    for (const CheckedNode &node : facts.nodes) {
        if ((node.*list).contains(replicaKey(source.id, static_cast<std::size_t>(position))))
            ids.append(node.id);
    }
    return ids;
}

LossOutcome outcomeOfLosing(const ChainFacts &facts, const std::vector<DatabaseHost> &hosts, const QStringList &lostIds)
{
    LossOutcome outcome;
    LostParts lost{.database = databaseAfterLoss(facts, hosts, lostIds, outcome), .hasLostBalancer = lostIds.contains(balancerPartId)};
    for (const ClusterNode &node : facts.cluster.nodes) {
        if (lostIds.contains(partIdOf(node)))
            lost.nodeIds.append(node.id);
    }
    const LossPrediction left = predictLoss(facts.cluster, lost);
    const auto levelOf = [](const QStringList &nodes) { return nodes.isEmpty() ? ServiceLevel::None : ServiceLevel::Full; };
    outcome.users = levelOf(left.serving);
    outcome.rules = levelOf(left.evaluating);
    outcome.notifications = levelOf(left.sending);
    if (lost.database != LostParts::Database::Kept)
        describeOutage(facts, left, outcome);
    if (!lost.nodeIds.isEmpty())
        addBalancerLimits(facts, left, outcome);
    if (lost.hasLostBalancer) {
        outcome.effects.append(userText("chain.postsLost", u"Alerts that other programs post through it do not arrive."_s));
        outcome.assumptions.append(
            userText("chain.oneBalancer", u"No second load balancer takes over its address. The nodes cannot see one."_s));
    }
    // This runs for each pair of parts, so it builds an id only if the name fits.
    const auto mayBeLost = [&](const QString &name) {
        return std::ranges::any_of(lostIds, [&](const QString &id) { return id.contains(name); });
    };
    for (const ChainSource &source : facts.sources) {
        if (mayBeLost(source.uid) || !source.unreachedBy.isEmpty())
            addSourceLimits(facts, source, lostIds, left, outcome);
    }
    for (const ChainReceiver &receiver : facts.receivers) {
        if (mayBeLost(receiver.name) && lostIds.contains(partIdOf(receiver)) && receiver.integrations > 0)
            addReceiverLimits(facts, receiver, lostIds, outcome);
    }
    return outcome;
}

} // namespace mdash
