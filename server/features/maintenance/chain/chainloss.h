#pragma once

#include "api/chain.h"
#include "features/maintenance/chain/chainfacts.h"

namespace mdash {

// The ids of parts.
inline constexpr QLatin1StringView balancerPartId{"load-balancer"};
[[nodiscard]] inline QString partIdOf(const ClusterNode &node)
{
    return QLatin1StringView("node:") + node.id;
}
[[nodiscard]] inline QString partIdOf(const DatabaseHost &host)
{
    return QLatin1StringView("database:") + host.address;
}
[[nodiscard]] inline QString partIdOf(const ChainSource &source)
{
    return QLatin1StringView("data-source:") + source.uid;
}
[[nodiscard]] inline QString partIdOf(const ChainReceiver &receiver)
{
    return QLatin1StringView("contact-point:") + receiver.name;
}
/// Position 0 is the data source's URL.
[[nodiscard]] inline QString partIdOf(const ChainSource &source, qsizetype position)
{
    return partIdOf(source) + u'/' + QString::number(position + 1);
}

/// The hosts as the node @p preferredId finds them, or else another node. Without any that reports them, one primary without an address.
[[nodiscard]] std::vector<DatabaseHost> databaseHostsOf(const SurvivalFacts &facts, const QString &preferredId);
/// The nodes that have a replica in that @p list of their heartbeat.
[[nodiscard]] QStringList nodesListing(QStringList CheckedNode::*list, const SurvivalFacts &facts, const ChainSource &source,
                                       qsizetype position);

/// What users, rules and receivers would get without the parts @p lostIds. It translates them for predictLoss(), and adds what follows
/// for single data sources and contact points. Pure.
[[nodiscard]] LossOutcome outcomeOfLosing(const ChainFacts &facts, const std::vector<DatabaseHost> &hosts, const QStringList &lostIds);

} // namespace mdash
