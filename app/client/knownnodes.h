#pragma once

#include "client/profile.h"

namespace mdash::console {

/// Stores the node addresses discovered for a profile, for the next start. They are keyed by the profile's id and its configured addresses,
/// so a profile that is changed to another cluster does not send its password to the old nodes.
class KnownNodes
{
public:
    /// @p folder is the settings directory.
    KnownNodes(const Profile &profile, const QString &folder);

    [[nodiscard]] const QStringList &addresses() const { return m_addresses; }
    /// Writes the file on another thread if @p nodes have changed. If that fails, the addresses are just missing at the next start.
    void keep(const QList<QUrl> &nodes);
    /// The load balancer that last responded to this computer, or an empty URL.
    [[nodiscard]] const QUrl &balancer() const { return m_balancer; }
    void keepBalancer(const QUrl &balancer);

private:
    QString m_file;
    QList<QUrl> m_typed;
    QStringList m_addresses;
    QUrl m_balancer;
};

} // namespace mdash::console
