#pragma once

#include "api/cluster.h"
#include "client/clusterclient.h"

namespace mdash::console {

/// What to say of a node that runs @p version; empty if that is this program's release.
[[nodiscard]] QString otherVersionSentence(const QString &node, const QString &version);

/// What the cluster says of itself, for all who show it: asked once for everybody. Tells the client where the other nodes are.
class ClusterNews final : public QObject
{
    Q_OBJECT

public:
    explicit ClusterNews(ClusterClient &client, QObject *parent = nullptr);

    void refresh();
    /// The newest answer; not there before the first one.
    [[nodiscard]] const std::optional<ClusterReport> &cluster() const { return m_cluster; }
    /// The node that gave it; null if there is none. Holds until the next change.
    [[nodiscard]] const MemberReport *answeringNode() const;
    /// Why the last question got no answer; what cluster() holds is then older.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

Q_SIGNALS:
    void changed();

private:
    ClusterClient &m_client;
    std::optional<ClusterReport> m_cluster;
    std::optional<Error> m_error;
    bool m_isAsking = false;
};

} // namespace mdash::console
