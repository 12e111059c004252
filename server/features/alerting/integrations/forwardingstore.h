#pragma once

#include "features/alerting/outbox/claimedmessage.h"
#include "features/alerting/states/alertinstance.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// A data source of the type alertmanager that has `handleGrafanaManagedAlerts`.
struct AlertmanagerSource
{
    OrgId orgId;
    std::string uid, url;
    std::string path; // below its URL, where alerts are posted
    QString choice; // of its organisation: "all", "internal" or "external"

    [[nodiscard]] bool getsAlerts() const { return choice != u"internal"; }
    /// Contact points are told nothing.
    [[nodiscard]] bool getsThemAlone() const { return choice == u"external"; }
};

/// Which Alertmanagers of other people get alerts, and which alerts.
class ForwardingStore
{
public:
    explicit ForwardingStore(Database &database) : m_database(database) {}

    /// Nullopt if nobody has chosen.
    [[nodiscard]] Result<std::optional<QString>> choice(OrgId orgId);
    Result<void> setChoice(OrgId orgId, const std::optional<QString> &choice);
    /// Of all organisations.
    [[nodiscard]] Result<std::vector<AlertmanagerSource>> sources();
    /// At least those that have an Alertmanager in a contact point.
    [[nodiscard]] Result<std::vector<OrgId>> organisationsWithIntegration();

    /// Those that fire or have resolved, and came into their state after @p since.
    [[nodiscard]] Result<std::vector<AlertInstance>> instances(OrgId orgId, qint64 since);
    /// What an integration was told to be firing, by toldHashOf().
    [[nodiscard]] Result<std::set<quint64>> held(OrgId orgId, const QString &integrationUid);
    /// Ends a claimed message unsent, since its organisation leaves telling to others.
    Result<void> withhold(const ClaimedMessage &message);

private:
    Database &m_database;
};

} // namespace mdash
