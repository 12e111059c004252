#pragma once

#include "client/nodewatch.h"

namespace mdash::console {

/// What to say of a node that runs @p version; empty if that is this program's release.
[[nodiscard]] QString otherVersionSentence(const QString &node, const QString &version);

/// The status of the cluster, for everything that shows it: the cluster's own report, corrected by what the console sees of each node.
/// Also passes the addresses of the nodes to the client.
class ClusterNews final : public QObject
{
    Q_OBJECT

public:
    explicit ClusterNews(ClusterClient &client, QObject *parent = nullptr);

    void refresh();
    /// Refreshing is paused, or a response is overdue. Lasts until the next response.
    void markOutdated();

    /// Absent before the first response. See correctedReport() for its further states.
    [[nodiscard]] const std::optional<ClusterReport> &cluster() const { return m_cluster; }
    /// Whether cluster() was measured just now.
    [[nodiscard]] bool isCurrent() const;
    /// When the last report came, epoch ms; 0: never.
    [[nodiscard]] qint64 answeredAt() const { return m_answeredAt; }
    /// A sentence that names the cause while no node has a working database; otherwise empty.
    [[nodiscard]] const QString &databaseFault() const { return m_databaseFault; }
    /// The node that gave the report; null if there is none. Valid until the next change.
    [[nodiscard]] const MemberReport *answeringNode() const;
    /// Why there is no current report; what cluster() holds is then older.
    [[nodiscard]] const std::optional<Error> &error() const { return m_error; }

Q_SIGNALS:
    /// There is a cluster() or an error().
    void changed();
    void databaseReturned();

private:
    void take(const ClusterReport &report);
    void followConnection();
    void checkDatabase();
    void update(bool isForced = false);

    ClusterClient &m_client;
    NodeWatch m_watch;
    std::optional<ClusterReport> m_reported, m_cluster;
    std::optional<Error> m_error;
    QString m_databaseFault;
    qint64 m_answeredAt = 0;
    QTimer m_outagePoll; // runs while the client's node reports a failing database
    bool m_isAsking = false, m_isOutdated = false, m_isOnline = false;
};

} // namespace mdash::console
