#include "client/clusternews.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

QString otherVersionSentence(const QString &node, const QString &version)
{
    const QString own = QCoreApplication::applicationVersion();
    if (version.section(u'.', 0, 1) == own.section(u'.', 0, 1))
        return {};
    return ClusterNews::tr("%1 runs %2, and this program is %3. What one of them does not know is left out.").arg(node, version, own);
}

ClusterNews::ClusterNews(ClusterClient &client, QObject *parent) : QObject(parent), m_client(client)
{
    connect(&client, &ClusterClient::wentOn, this, &ClusterNews::refresh);
}

const MemberReport *ClusterNews::answeringNode() const
{
    if (!m_cluster)
        return nullptr;
    const auto found = std::ranges::find(m_cluster->nodes, true, &MemberReport::self);
    return found == m_cluster->nodes.end() ? nullptr : &*found;
}

void ClusterNews::refresh()
{
    if (std::exchange(m_isAsking, true))
        return;
    m_client.ask<ClusterReport>({.path = u"/api/cluster"_s}, this, [this](const Result<ClusterReport> &cluster) {
        m_isAsking = false;
        if (cluster) {
            m_cluster = *cluster;
            m_error.reset();
            QStringList addresses;
            for (const MemberReport &node : cluster->nodes) {
                if (node.state != "gone"_L1)
                    addresses.append(node.url.isEmpty() ? node.address : node.url);
            }
            m_client.learn(addresses);
        } else {
            m_error = cluster.error();
        }
        Q_EMIT changed();
    });
}

} // namespace mdash::console

#include "moc_clusternews.cpp"
