#pragma once

#include "platform/storage/successionentry.h"

#include <QDeadlineTimer>
#include <QMap>

#include <atomic>
#include <functional>
#include <mutex>

namespace mdash {

enum class SqlFailure;
struct SurveyedHost;

/// What a process knows of the order in which database servers were the primary, and which server it uses. See "Never go back" in
/// README.md. Thread-safe. Shared by all connections of the process.
class Succession
{
public:
    using Peers = QMap<QString, QString>; // the URL of each node, by its id
    struct PeerEntry
    {
        SuccessionEntry entry;
        bool listsUs = false; // that peer has the asking node among its own peers
    };
    /// Returns the newest entries that the peers know, and tells them ours. @p nodeId is empty for a command. Blocks.
    using AskPeers = std::function<std::vector<PeerEntry>(const Peers &, bool alsoLoadBalancer, const QString &nodeId,
                                                          const std::vector<SuccessionEntry> &)>;
    /// A host that accepted writes while the cluster wrote to its primary, and so was not promoted to replace that.
    enum class Rival { No, Recent, FarBehind };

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
    /// Ignores the entry of a peer that works on a copy of the database, as after a trial restore or an online migration.
    void learnFromPeer(const PeerEntry &peer);

    // The rivals of the newest entry's server:

    [[nodiscard]] Rival rival(const QString &host) const;
    void setRival(const QString &host, Rival rival);
    /// Whether @p host must not become the primary now. A recent rival may, unless the primary is only restarting.
    [[nodiscard]] bool isHeldBack(const QString &host) const;

    // The peers:

    [[nodiscard]] Peers peers() const;
    void setPeers(Peers peers);
    [[nodiscard]] std::vector<PeerEntry> ask(const Peers &peers, bool alsoLoadBalancer, const QString &origin) const;
    std::atomic<bool> isBehindPeer{false}; // by that peer's word, which is only a reason to ask

    // The hosts:

    using Survey = std::shared_ptr<const std::vector<SurveyedHost>>;
    /// The last result of surveyHosts(), or null if that is too old to be trusted.
    [[nodiscard]] Survey recentSurvey() const;
    void setSurvey(Survey survey);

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
    void readFile(const std::function<void(const JsonValue &row, const SuccessionEntry &)> &take) const;
    void save();

    const QString m_file;
    const QStringList m_addresses;
    const AskPeers m_askPeers;
    std::atomic<quint64> m_generation{0};
    std::atomic<SqlFailure> m_obstacle{};

    mutable std::mutex m_mutex; // guards the members below
    QMap<QString, SuccessionEntry> m_newest; // by cluster
    QMap<QString, Rival> m_rivals; // by host
    bool m_isLoaded = false;
    Peers m_peers;
    std::optional<ServerFacts> m_inUse;
    Survey m_survey;
    QDeadlineTimer m_confirmedUntil{0}, m_rivalsWaitUntil, m_surveyValidUntil{0};
};

} // namespace mdash
