#pragma once

#include "platform/storage/successionentry.h"

#include <QDeadlineTimer>
#include <QMap>

#include <atomic>
#include <functional>
#include <mutex>

namespace mdash {

enum class SqlFailure;

/// What a process knows of the order in which database servers were the primary, and which server it uses. See "Never go back" in
/// README.md. Thread-safe. Shared by all connections of the process.
class Succession
{
public:
    using Peers = QMap<QString, QString>; // the URL of each node, by its id
    /// Returns the newest entries that the peers know, and tells them ours. Blocks.
    using AskPeers =
        std::function<std::vector<SuccessionEntry>(const Peers &, bool alsoLoadBalancer, const std::vector<SuccessionEntry> &)>;

    /// @p file may also hold what is known of other databases. Those have none of these @p addresses.
    Succession(QString file, QStringList addresses, AskPeers askPeers);

    // The entries:

    /// Adds what earlier runs and commands have left in the file.
    void load();
    /// The newest one of each cluster.
    [[nodiscard]] std::vector<SuccessionEntry> entries() const;
    [[nodiscard]] std::optional<SuccessionEntry> newest(const QString &clusterId) const;
    /// For an entry of a configured host.
    void learn(const SuccessionEntry &entry);
    /// Ignores an entry that does not replace our newest one. That peer works on a copy of the database, as after a trial restore.
    void learnFromPeer(const SuccessionEntry &entry);

    // The peers:

    [[nodiscard]] Peers peers() const;
    void setPeers(Peers peers);
    [[nodiscard]] std::vector<SuccessionEntry> ask(const Peers &peers, bool alsoLoadBalancer) const;
    std::atomic<bool> isBehindPeer{false}; // by that peer's word, which is only a reason to ask

    // The server in use:

    /// Counts the changes of that server. A connection that is older than the last one must not be used.
    [[nodiscard]] quint64 generation() const { return m_generation; }
    [[nodiscard]] std::optional<ServerFacts> serverInUse() const;
    /// Whether that server was found fit in the last seconds, so that a new connection need not ask all hosts and peers.
    [[nodiscard]] bool isConfirmed() const;
    /// An open connection still leads to it.
    void confirm();
    /// Returns the generation of connections to @p server, or nothing if it has been superseded meanwhile.
    std::optional<quint64> use(const ServerFacts &server);
    /// Ends the use of all connections.
    void leave();
    /// No host can be used, for this reason.
    void setObstacle(SqlFailure failure);
    /// SqlFailure::ReadOnly also while a read-only server is in use.
    [[nodiscard]] SqlFailure obstacle() const { return m_obstacle; }

private:
    // Call these with m_mutex held.
    bool merge(const SuccessionEntry &entry);
    void readFile(const std::function<void(const QString &address, const SuccessionEntry &)> &take) const;
    void save();

    const QString m_file;
    const QStringList m_addresses;
    const AskPeers m_askPeers;
    std::atomic<quint64> m_generation{0};
    std::atomic<SqlFailure> m_obstacle{};

    mutable std::mutex m_mutex; // guards the members below
    QMap<QString, SuccessionEntry> m_newest; // by cluster
    Peers m_peers;
    std::optional<ServerFacts> m_inUse;
    QDeadlineTimer m_confirmedUntil{0};
};

} // namespace mdash
