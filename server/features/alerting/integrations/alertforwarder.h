#pragma once

#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/datasources/datasourceregistry.h"
#include "platform/feature/nodebase.h"
#include "platform/net/egress.h"

namespace mdash {

/// What the worker lends on which a round runs.
struct ForwardingMeans
{
    Database &database;
    NotificationConfigStore &configs;
    DataSourceRegistry &sources;
};

/// Keeps Alertmanagers of other people up to date, on the one node that holds the lease: data sources get each change, and they and
/// contact points get what fires again and again, since they resolve what they no longer hear of. Nothing of it is recorded: for an
/// Alertmanager the same alert twice is one. While there is no such receiver it asks the database once in five minutes.
class AlertForwarder
{
public:
    /// All outlive it.
    AlertForwarder(NodeBase &node, Egress &toIntegrations, Egress &toSources)
        : m_node(node), m_toIntegrations(toIntegrations), m_toSources(toSources)
    {}

    // Any thread:
    /// Data sources or contact points have changed.
    void wake() { m_isWoken = true; }
    [[nodiscard]] bool isDue() const { return m_isWoken || m_node.boot.now() >= m_dueAt.load(); }
    /// One round, unless another is under way. It does not wait for the receivers.
    void run(const ForwardingMeans &means);

private:
    /// Shared with the requests that are under way.
    struct Line
    {
        std::atomic<int> open{0};
        std::atomic<bool> hasFailed{false}, isTroubled{false};
    };
    struct Feed
    {
        std::shared_ptr<Line> line = std::make_shared<Line>();
        std::map<quint64, qint64> posted; // AlertInstance::since, by toldHashOf()
        Millis wholeAt{0}; // when all that fires is posted next
    };

    Result<Millis> round(const ForwardingMeans &means);
    Result<void> feed(const ForwardingMeans &means, const AlertmanagerSource &source, Feed &state);
    Result<void> keepAlive(const ForwardingMeans &means, OrgId orgId);
    void post(Egress &egress, EgressRequest request, const std::vector<AlertInstance> &alerts, const std::shared_ptr<Line> &line) const;
    [[nodiscard]] qint64 databaseTime() const;

    NodeBase &m_node;
    Egress &m_toIntegrations, &m_toSources;
    std::atomic<bool> m_isWoken{true};
    std::atomic<Millis> m_dueAt{Millis(0)}; // by the boot clock

    std::mutex m_running; // guards what follows
    std::optional<Lease> m_lease;
    std::map<std::pair<OrgId, std::string>, Feed> m_feeds; // by data source
    std::vector<OrgId> m_withIntegration;
    Millis m_keepsAliveAt{0};
};

} // namespace mdash
