#pragma once

#include "features/alerting/outbox/claimednotification.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// A data source of the type alertmanager that has `handleGrafanaManagedAlerts`.
struct AlertmanagerSource
{
    OrgId orgId;
    std::string uid, url;
    std::string path; // where alerts are posted, relative to its URL
    QString choice; // the organisation's setting: "all", "internal" or "external"

    [[nodiscard]] bool receivesAlerts() const { return choice != u"internal"; }
    /// If true, contact points are notified only of the cluster's own problems.
    [[nodiscard]] bool receivesAlertsExclusively() const { return choice == u"external"; }
};

/// Reads which external Alertmanagers receive alerts, and the alerts to send.
class ForwardingStore
{
public:
    explicit ForwardingStore(Database &database) : m_database(database) {}

    /// Nullopt if it has never been set.
    [[nodiscard]] Result<std::optional<QString>> choice(OrgId orgId);
    Result<void> setChoice(OrgId orgId, const std::optional<QString> &choice);
    /// For all organisations.
    [[nodiscard]] Result<std::vector<AlertmanagerSource>> sources();
    /// Includes at least every organisation that has an Alertmanager integration.
    [[nodiscard]] Result<std::vector<OrgId>> organisationsWithIntegration();

    /// Firing or resolved instances that entered their state after @p since.
    [[nodiscard]] Result<std::vector<AlertInstance>> instances(OrgId orgId, TimePoint since);
    /// Until when the states of all rules are stored. TimePoint::max() if no node has evaluated rules.
    [[nodiscard]] Result<TimePoint> evaluatedTo();
    /// The instances that were notified to an integration as firing, by instanceHashOf().
    [[nodiscard]] Result<std::set<quint64>> held(OrgId orgId, const QString &integrationUid);
    /// Those of the notifications with the @p keys that are about the cluster's own problems.
    [[nodiscard]] Result<std::set<std::string>> aboutCluster(const SqlValues &keys);

private:
    Database &m_database;
};

} // namespace mdash
