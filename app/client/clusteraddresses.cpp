#include "client/clusteraddresses.h"

#include "client/nodeaddress.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

void ClusterAddresses::reset(const QList<QUrl> &entered)
{
    m_entered = entered;
    m_advertised.clear();
    m_publicUrl.clear();
    m_responders.clear();
}

QUrl ClusterAddresses::parse(const QString &address) const
{
    const QUrl url = parseNodeAddress(address, m_entered.value(0).scheme()).value_or(QUrl());
    return url.host() == "0.0.0.0"_L1 || url.host() == "::"_L1 ? QUrl() : url;
}

void ClusterAddresses::setAdvertised(const QStringList &addresses)
{
    QList<QUrl> nodes;
    for (const QString &address : addresses) {
        if (const QUrl node = parse(address); !node.isEmpty() && !nodes.contains(node))
            nodes.append(node);
    }
    const bool hasOthers = std::ranges::any_of(nodes, [this](const QUrl &node) { return !m_entered.contains(node); });
    if (hasOthers || m_advertised.isEmpty())
        m_advertised = nodes;
}

void ClusterAddresses::recordResponder(const QUrl &address, const QString &nodeName)
{
    if (nodeName.isEmpty() || !m_entered.contains(address))
        return;
    Responders &seen = m_responders[address];
    if (seen.takeTurns || seen.names.endsWith(nodeName))
        return;
    seen.takeTurns = seen.names.contains(nodeName); // a new name alone could be a node that was replaced
    seen.names.append(nodeName);
}

/// A user who enters a plain HTTP address has chosen plain HTTP.
bool ClusterAddresses::needsPermission(const QUrl &node) const
{
    return !node.isEmpty() && isPlainHttp(node) && std::ranges::none_of(m_entered, isPlainHttp);
}

bool ClusterAddresses::hasPlainHttpNodes() const
{
    return std::ranges::any_of(m_advertised, [this](const QUrl &node) { return needsPermission(node); });
}

QList<QUrl> ClusterAddresses::usable() const
{
    QList<QUrl> nodes = m_entered;
    for (const QUrl &node : m_advertised) {
        if (!nodes.contains(node) && !isWithheld(node))
            nodes.append(node);
    }
    return nodes;
}

bool ClusterAddresses::isBalancer(const QUrl &address) const
{
    if (m_responders.value(address).takeTurns)
        return true;
    if (address.isEmpty() || std::ranges::any_of(m_advertised, [&address](const QUrl &node) { return isSameAddress(node, address); }))
        return false;
    const auto hasTls = [](const QUrl &url) { return url.scheme() == "https"_L1; };
    const bool terminatesTls =
        m_entered == QList<QUrl>{address} && hasTls(address) && m_advertised.size() > 1 && std::ranges::none_of(m_advertised, hasTls);
    return terminatesTls || isSameAddress(address, m_publicUrl) || (address == m_earlierBalancer && m_entered.contains(address));
}

QUrl ClusterAddresses::balancer() const
{
    for (const QUrl &address : m_entered + QList<QUrl>{m_publicUrl}) {
        if (isBalancer(address))
            return address;
    }
    return {};
}

} // namespace mdash::console
