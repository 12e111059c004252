#pragma once

#include "client/clusterclient.h"
#include "client/profile.h"

#include <memory>

namespace mdash::console {

enum class HealthProblem { None, NoNode, NoDatabase, NotReady, Untrusted, LateMessage, NoBalancer };

/// The result of one probe of a cluster.
struct ProbeResult
{
    QString id, name; // profile id and name
    HealthProblem problem = HealthProblem::None;
    QString detail; // message; may be empty
    bool seesMessages = false;
    std::optional<int> roundTripMs = {};
};

/// Polls all monitored clusters in parallel, every 10 s, or every 5 s while any of them has a problem. It never signs in, so notification
/// delivery is checked only for clusters whose window is signed in.
class ClusterMonitor final : public QObject
{
    Q_OBJECT

public:
    /// Returns the client of the profile with the given id, or null.
    using ClientOf = std::function<ClusterClient *(const QString &)>;
    ClusterMonitor(QString certificatesFile, ClientOf clientOf, QObject *parent = nullptr);
    ~ClusterMonitor() override;

    /// Sets the function that provides the passphrase of a profile's private key.
    void usePassphrases(std::function<Secret(const Profile &)> passphraseOf) { m_passphraseOf = std::move(passphraseOf); }
    /// Sets the function that provides the discovered addresses of a profile's other nodes.
    void useKnownNodes(std::function<QStringList(const Profile &)> knownNodesOf) { m_knownNodesOf = std::move(knownNodesOf); }
    /// Sets the function that provides the address of a profile's load balancer, or an empty URL.
    void useBalancers(std::function<QUrl(const Profile &)> balancerOf) { m_balancerOf = std::move(balancerOf); }
    /// Replaces the monitored clusters with those of @p profiles that have monitoring enabled.
    void watch(const std::vector<Profile> &profiles);
    void poll();
    [[nodiscard]] bool isWatching() const { return !m_targets.empty(); }

Q_SIGNALS:
    void polled(const std::vector<mdash::console::ProbeResult> &probes);

private:
    struct Target;

    void probe(Target &target);
    void probeBalancer(Target &target, const NodeFinder::Found &ready);
    void fetchDeliveryStatus(Target &target);
    void report(const Target &target, HealthProblem problem, const QString &detail, std::optional<int> roundTripMs = {});

    QString m_certificatesFile;
    ClientOf m_clientOf;
    std::function<Secret(const Profile &)> m_passphraseOf;
    std::function<QStringList(const Profile &)> m_knownNodesOf;
    std::function<QUrl(const Profile &)> m_balancerOf;
    std::vector<std::unique_ptr<Target>> m_targets;
    std::vector<ProbeResult> m_probes;
    std::unique_ptr<QObject> m_round; // owns the NodeFinders of the current poll
    QTimer m_next;
};

} // namespace mdash::console
