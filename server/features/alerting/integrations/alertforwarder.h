#pragma once

#include "features/alerting/integrations/forwardingmemory.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/integrations/refusedalerts.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/datasources/datasources/datasourceregistry.h"
#include "platform/feature/nodebase.h"
#include "platform/net/egress.h"

namespace mdash {

/// The services of the worker on which a round runs.
struct ForwardingDependencies
{
    Database &database;
    NotificationConfigStore &configs;
    DataSourceRegistry &sources;
};

/// Keeps external Alertmanagers up to date. Runs on the one node that holds the lease. Alertmanager data sources receive each change. They
/// and Alertmanager contact points also receive all firing alerts periodically, because an Alertmanager resolves alerts that are not
/// resent. Only failures are recorded, because an Alertmanager deduplicates alerts. Without such a target, the database is queried once
/// every five minutes.
class AlertForwarder
{
public:
    /// All arguments must outlive this object.
    AlertForwarder(NodeBase &node, Egress &toIntegrations, Egress &toSources)
        : m_node(node), m_toIntegrations(toIntegrations), m_toSources(toSources)
    {}

    // Callable from any thread:
    /// Makes the first round replay the alerts that @p previous has missed. Call before rules are evaluated on @p copy.
    Result<void> takeOver(const AlertForwarder &previous, Database &copy);
    /// Call when data sources or contact points have changed.
    void wake() { m_isWoken = true; }
    [[nodiscard]] bool isDue() const { return m_isWoken || m_node.boot.now() >= m_dueAt.load(); }
    /// Runs one round, unless another is running. Does not wait for the responses.
    void run(const ForwardingDependencies &deps);
    /// While rounds fail, each node resends the forwarded alerts that still fire.
    void resendWithoutDatabase(const ForwardingMemory::IsFiring &isFiring);
    void warnOfRefusals();
    void report(JsonWriter &heartbeat) const { m_failures->report(heartbeat); }

private:
    /// Shared with the in-flight requests.
    struct Line
    {
        std::atomic<int> open{0};
        std::atomic<bool> hasFailed{false}, isFailing{false};
    };
    struct Feed
    {
        std::shared_ptr<Line> line = std::make_shared<Line>();
        std::map<quint64, TimePoint> posted; // AlertInstance::since, by instanceHashOf()
        Millis fullSyncAt{0}; // when all firing alerts are next resent
    };

    Result<Millis> round(const ForwardingDependencies &deps);
    /// Reads the alerts to forward. Every node does so for the recent changes, because any node can become the sender of outage mode.
    Result<std::vector<AlertInstance>> readAlerts(Database &database, OrgId orgId, bool isFullSync);
    Result<void> feed(const ForwardingDependencies &deps, const AlertmanagerSource &source, Feed &state);
    /// Reads the firing alerts of all targets into m_memory. The lease holder also resends those of contact points.
    Result<void> keepAlive(const ForwardingDependencies &deps, const std::vector<AlertmanagerSource> &sources);
    Result<ForwardedAlerts> forSource(const ForwardingDependencies &deps, const AlertmanagerSource &source,
                                      std::vector<AlertInstance> alerts);
    Result<std::vector<ForwardedAlerts>> forIntegrations(const ForwardingDependencies &deps, OrgId orgId, bool isLeftToOthers);
    void post(const ForwardedAlerts &forwarded, const std::shared_ptr<Line> &line) const;
    [[nodiscard]] TimePoint databaseTime() const;

    NodeBase &m_node;
    Egress &m_toIntegrations, &m_toSources;
    ForwardingMemory m_memory;
    const std::shared_ptr<ForwardingFailures> m_failures = std::make_shared<ForwardingFailures>();
    std::atomic<bool> m_isWoken{true};
    std::atomic<Millis> m_dueAt{Millis(0)}; // by the boot clock

    std::mutex m_running; // guards the members below
    std::optional<Lease> m_lease;
    std::map<std::pair<OrgId, std::string>, Feed> m_feeds; // by data source
    std::vector<OrgId> m_withIntegration;
    Millis m_keepsAliveAt{0};
    bool m_hasSeenCurrentStates = false;
    Millis m_mayLeadAt{0};
};

} // namespace mdash
