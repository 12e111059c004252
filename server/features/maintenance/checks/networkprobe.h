#pragma once

#include "features/maintenance/checks/patroniprobe.h"
#include "features/maintenance/checks/survivalstore.h"
#include "features/outage/peers/peercipher.h"
#include "platform/cluster/repeatingthread.h"
#include "platform/net/egress.h"

#include <QDeadlineTimer>
#include <QMap>

namespace mdash {

/// Requests /readyz through the load balancer and from the other nodes, on its own thread and without credentials. Also tries
/// each configured database server and its Patroni. On SQLite, it only looks for another installation at the public URL. Thread-safe.
class NetworkProbe
{
public:
    /// A node responds to the challenge in this header with its sealed id in this field.
    static constexpr std::string_view challengeHeader = "x-md-identify", identityField = "identity";

    /// @p publicUrl may be empty. @p onChanged is called on the probe's thread.
    NetworkProbe(const Secret &secretKey, QString nodeId, QString publicUrl, DatabaseOptions database, PatroniUrls patroniUrls,
                 std::function<void()> onChanged);
    ~NetworkProbe() { *m_isStopping = true; }

    /// Nothing is probed before the first call. @p cluster also has the nodes that are starting, or have not written since a failover.
    void setNodes(const ClusterState &cluster, const std::vector<CheckedNode> &nodes);
    /// Call when the database servers may have changed their roles.
    void probeHostsSoon() { m_isHostProbeWanted = true; }
    [[nodiscard]] NetworkReport report() const;
    /// The ids of the nodes that respond at @p url now, and are ready. With @p isDrained, this node counts although it is not. Blocks for
    /// up to 2 s.
    [[nodiscard]] QStringList survey(const QString &url, bool isDrained);
    /// When the last survey began that reached this node although it was not ready, and also another node that was.
    [[nodiscard]] std::chrono::steady_clock::time_point reachedUnreadyAt() const { return m_reachedUnreadyAt; }
    void surveySoon() { m_isSurveyWanted = true; }
    /// When the last survey began that has ended.
    [[nodiscard]] std::chrono::steady_clock::time_point surveyedAt() const { return m_surveyedAt; }

private:
    struct Responder
    {
        Result<QString> nodeId; // empty if the response names none
        std::string certificate{};
        bool isServing = false; // neither a node that is not ready, nor the load balancer's own refusal
        QString claimedId{}; // also of a node that is not listed
    };

    void run();
    void probePublicUrl(const std::vector<CheckedNode> &nodes, NetworkReport &report);
    void probeHosts(const QString &clusterId, NetworkReport &report);
    void probePeers(std::vector<CheckedNode> peers, NetworkReport &report);
    std::vector<Responder> identify(const QStringList &urls, const std::vector<CheckedNode> &nodes, bool isPublic);
    [[nodiscard]] Responder responderOf(const EgressResponse &response, const std::string &challenge,
                                        const std::vector<CheckedNode> &nodes) const;
    [[nodiscard]] bool isAlone() const { return m_database.kind == DatabaseKind::Sqlite; }
    [[nodiscard]] bool isSelf(const Responder &responder) const { return responder.nodeId.value_or(QString()) == m_nodeId; }
    bool hasLastingStranger(const std::vector<Responder> &responders);

    const PeerCipher m_cipher;
    const QString m_nodeId, m_publicUrl;
    const DatabaseOptions m_database;
    const PatroniUrls m_patroniUrls;
    const std::function<void()> m_onChanged;
    const std::shared_ptr<std::atomic<bool>> m_isStopping = std::make_shared<std::atomic<bool>>(false);
    Egress m_egress{{}};
    std::atomic<std::chrono::steady_clock::time_point> m_reachedUnreadyAt{}, m_surveyedAt{};
    std::atomic<bool> m_isHostProbeWanted{false}, m_isSurveyWanted{false};

    // Used only by the probe's thread:
    QMap<QString, QDeadlineTimer> m_seenUntil; // by node id
    QDeadlineTimer m_nextSurvey{0}, m_nextPeerProbe{0}, m_nextHostProbe{0};
    QMap<QString, qint64> m_strangers; // of the last survey, by the id that they claimed: m_listVersion when they were first met
    qint64 m_usedListVersion = 0; // of the nodes that the current round compares with
    int m_failedRounds = 0;

    mutable std::mutex m_mutex; // guards the next five
    QString m_clusterId;
    QStringList m_memberIds;
    std::vector<CheckedNode> m_nodes;
    qint64 m_listVersion = 0; // counts the calls of setNodes()
    NetworkReport m_report;

    RepeatingThread m_thread;
};

} // namespace mdash
