#include "features/maintenance/chain/chainreport.h"

#include "features/maintenance/chain/chainloss.h"
#include "features/maintenance/checks/survivalreport.h"
#include "features/maintenance/checks/verdicts.h"
#include "platform/cluster/lossprediction.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using PartState = ChainPart::State;

/// Whether users get through the load balancer now, as far as the nodes can tell.
ServiceLevel balancerLevelOf(const ChainFacts &facts)
{
    const auto probes = [](const CheckedNode &node) { return !node.publicUrl.isEmpty() && node.network; };
    const auto failing = std::ranges::count_if(
        facts.nodes, [&](const CheckedNode &node) { return probes(node) && !node.network->publicUrlError.isEmpty(); });
    if (failing == 0 || facts.handled.contains(publicUrlCheck))
        return ServiceLevel::Full;
    return failing == std::ranges::count_if(facts.nodes, probes) ? ServiceLevel::None : ServiceLevel::Limited;
}

/// The failures that outcomeOfLosing() does not know: those of the load balancer and of contact points.
LossOutcome presentFailuresOf(const ChainFacts &facts)
{
    LossOutcome present{.users = balancerLevelOf(facts)};
    if (present.users != ServiceLevel::Full)
        present.effects.append(judgePublicUrl(facts).evidence);
    if (const auto failing = std::ranges::count_if(facts.receivers, [](const ChainReceiver &each) { return each.problems > 0; })) {
        present.notifications = ServiceLevel::Limited;
        present.effects.append(userText("chain.receiversFail", u"Contact points that already have undelivered notifications: %1."_s,
                                        static_cast<qint64>(failing)));
    }
    return present;
}

void addFailures(LossOutcome &outcome, const LossOutcome &present)
{
    outcome.users = std::max(outcome.users, present.users);
    outcome.notifications = std::max(outcome.notifications, present.notifications);
    outcome.effects += present.effects;
}

void addBalancerPart(std::vector<ChainPart> &parts, const ChainFacts &facts)
{
    const auto probing = std::ranges::find_if(facts.nodes, [](const CheckedNode &node) { return !node.publicUrl.isEmpty(); });
    if (probing == facts.nodes.end())
        return;
    const CheckVerdict verdict = judgePublicUrl(facts);
    const PartState state = verdict.state == CheckState::Good              ? PartState::Up
                            : verdict.state == CheckState::Unknown         ? PartState::Unknown
                            : balancerLevelOf(facts) == ServiceLevel::None ? PartState::Down
                                                                           : PartState::Degraded;
    parts.push_back({balancerPartId, ChainPart::Kind::LoadBalancer, probing->publicUrl, {}, state, verdict.evidence});
}

ChainPart nodePartOf(const ClusterNode &node, const LossPrediction &present)
{
    const PartState state = node.state == NodeState::Ready ? PartState::Up : node.isLive() ? PartState::Degraded : PartState::Down;
    const UserText work = present.evaluating.contains(node.id) ? userText("chain.evaluatesAndSends", u"Evaluates and sends."_s)
                          : present.sending.contains(node.id)  ? userText("chain.sendsOnly", u"Sends, but evaluates no rules."_s)
                                                               : userText("chain.noAlerting", u"Neither evaluates nor sends."_s);
    return {partIdOf(node), ChainPart::Kind::Node, node.name, node.id, state, work};
}

ChainPart hostPartOf(const ChainFacts &facts, const DatabaseHost &host, bool isOnlyHost)
{
    ChainPart part{partIdOf(host), ChainPart::Kind::Database, host.address, {}, PartState::Up, describeHost(host)};
    if (host.role == DatabaseHost::Role::Unusable)
        part.state = host.isSecondPrimary || host.isAlias ? PartState::Degraded : PartState::Down;
    else if (host.role == DatabaseHost::Role::Standby && !host.isCurrentStandby())
        part.state = PartState::Degraded;
    if (const auto standbys = facts.replication.value_or(Replication()).standbys; isOnlyHost && standbys > 0)
        part.status = part.status + u' ' + describeStandbys(*standbys);
    if (const CheckVerdict expiry = judgeExpiry(host.certificateExpiresAt, facts.cluster.now, {});
        host.certificateExpiresAt > 0 && expiry.state == CheckState::Bad) {
        part.state = std::max(part.state, PartState::Degraded);
        part.status = part.status + u' ' + expiry.evidence;
    }
    return part;
}

/// Only the rules show that a data source works: panels may not query it for days.
void judgeSourcePart(ChainPart &part, const ChainFacts &facts, const ChainSource &source, const QStringList &failedIds,
                     const LossPrediction &present)
{
    const QString failed = nodeNamesWhere(facts, [&](const CheckedNode &node) { return failedIds.contains(node.id); });
    if (!failed.isEmpty()) {
        const bool failsForAll = std::ranges::all_of(present.evaluating, [&](const QString &id) { return failedIds.contains(id); });
        part.state = failsForAll ? PartState::Down : PartState::Degraded;
        part.status = userText("chain.failsFor", u"Fails for %1."_s, failed);
    } else if (source.rules == 0) {
        part.status = userText("chain.noRules", u"No rule queries it."_s);
    } else {
        part.state = present.evaluating.isEmpty() ? PartState::Unknown : PartState::Up;
        part.status = source.rules == 1 ? userText("chain.oneRule", u"One rule queries it."_s)
                                        : userText("chain.rules", u"%1 rules query it."_s, source.rules);
    }
}

void addSourceParts(std::vector<ChainPart> &parts, const ChainFacts &facts, const ChainSource &source, const LossPrediction &present)
{
    const std::size_t whole = parts.size();
    parts.push_back({partIdOf(source), ChainPart::Kind::Source, source.name, source.uid});
    judgeSourcePart(parts[whole], facts, source, source.unreachedBy, present);
    for (qsizetype i = 0; i < source.addresses.size() && source.addresses.size() > 1; ++i) {
        ChainPart replica{partIdOf(source, i), ChainPart::Kind::Replica, source.addresses[i], source.uid};
        judgeSourcePart(replica, facts, source, nodesListing(&CheckedNode::failingReplicas, facts, source, i) + source.unreachedBy,
                        present);
        if (replica.state < PartState::Degraded && !nodesListing(&CheckedNode::differingReplicas, facts, source, i).isEmpty()) {
            replica.state = PartState::Degraded;
            replica.status = userText("chain.replicaDiffers", u"Lacks series or alerts that another replica has."_s);
        } else if (replica.state < PartState::Degraded && nodesListing(&CheckedNode::reachedReplicas, facts, source, i).isEmpty()) {
            replica.state = PartState::Unknown;
            replica.status = userText("chain.replicaUntried", u"No node has reached it lately."_s);
        }
        if (replica.state >= PartState::Degraded && parts[whole].state < PartState::Degraded) {
            parts[whole].state = PartState::Degraded;
            parts[whole].status = userText("chain.replicaFails", u"A replica fails."_s);
        }
        parts.push_back(std::move(replica));
    }
}

ChainPart receiverPartOf(const ChainReceiver &receiver)
{
    ChainPart part{partIdOf(receiver), ChainPart::Kind::Receiver, receiver.name, receiver.name};
    if (receiver.problems > 0) {
        part.state = PartState::Down;
        part.status = receiver.problems == 1 ? userText("chain.oneUndelivered", u"One notification is undelivered."_s)
                                             : userText("chain.undelivered", u"%1 notifications are undelivered."_s, receiver.problems);
    } else if (receiver.integrations == 0) {
        part.status = userText("chain.noIntegration", u"Has no integration."_s);
    } else if (receiver.confirmed < receiver.integrations) {
        part.status = userText("chain.unconfirmed", u"Not confirmed lately."_s);
    } else {
        part.state = PartState::Up;
        part.status = userText("chain.confirmed", u"Accepted a notification in the past day."_s);
    }
    return part;
}

std::vector<ChainPart> chainPartsOf(const ChainFacts &facts, const std::vector<DatabaseHost> &hosts)
{
    const LossPrediction present = predictLoss(facts.cluster);
    std::vector<ChainPart> parts;
    addBalancerPart(parts, facts);
    for (const ClusterNode &node : facts.cluster.nodes)
        parts.push_back(nodePartOf(node, present));
    for (const DatabaseHost &host : hosts)
        parts.push_back(hostPartOf(facts, host, hosts.size() == 1));
    for (const ChainSource &source : facts.sources)
        addSourceParts(parts, facts, source, present);
    std::ranges::transform(facts.receivers, std::back_inserter(parts), receiverPartOf);
    return parts;
}

/// A data source with replicas and a contact point with several integrations are not one point, so their loss as a whole does not count.
/// Nor does that of one that no rule or policy uses.
bool isSinglePointOfFailure(const ChainFacts &facts, const ChainPart &part, const LossOutcome &present)
{
    const auto source = std::ranges::find(facts.sources, part.object, &ChainSource::uid);
    if (part.kind == ChainPart::Kind::Source)
        return source->rules > 0 && source->addresses.size() == 1 && !source->addresses.first().isEmpty();
    const auto receiver = std::ranges::find(facts.receivers, part.object, &ChainReceiver::name);
    if (part.kind == ChainPart::Kind::Receiver)
        return receiver->isUsed && receiver->integrations == 1 && part.ifLost.notifications != ServiceLevel::Full;
    return part.ifLost.users > present.users || part.ifLost.rules > present.rules || part.ifLost.notifications > present.notifications;
}

} // namespace

Result<ChainReport> chainReportOf(const ChainFacts &facts, const QString &selfId, const QStringList &lostIds)
{
    const std::vector<DatabaseHost> hosts = databaseHostsOf(facts, selfId);
    ChainReport report{chainPartsOf(facts, hosts), outcomeOfLosing(facts, hosts, lostIds)};
    for (const QString &id : lostIds) {
        if (std::ranges::find(report.parts, id, &ChainPart::id) == report.parts.end())
            return fail(ErrorCode::InvalidInput,
                        userText("chain.unknownPart", u"lost is \"%1\", expected the id of a part"_s, id.left(190)));
    }
    const LossOutcome present = outcomeOfLosing(facts, hosts, {}), failures = presentFailuresOf(facts);
    addFailures(report.outcome, failures);
    for (ChainPart &part : report.parts) {
        part.ifLost = outcomeOfLosing(facts, hosts, {part.id});
        part.isSinglePoint = isSinglePointOfFailure(facts, part, present);
        addFailures(part.ifLost, failures);
    }
    if (facts.isPartial)
        report.notes.append(userText("chain.partial", u"You may not see the data sources and contact points of this organisation."_s));
    return report;
}

} // namespace mdash
