#pragma once

#include "api/alerting/deliverystatus.h"
#include "api/survival.h"
#include "features/alerting/delivery/currentintegrations.h"

#include <QSet>

namespace mdash {

/// Counts all rows of alert_outbox. A contact point that was renamed is counted under its current name.
class DeliveryTotals
{
public:
    explicit DeliveryTotals(Database &database) : m_database(database) {}

    /// Omits `lastError`. @p countsHistory adds `states`, `nodes` and the sent totals.
    [[nodiscard]] Result<DeliveryStatus> of(OrgId orgId, bool countsHistory);
    /// Only the four top-level counts, without overdue flushes, which have their own metrics.
    [[nodiscard]] Result<DeliveryStatus> ofAllOrganisations();
    /// DeliveryStatus::problems() of each organisation that has any, by name.
    [[nodiscard]] Result<std::vector<UndeliveredNotifications>> problemsByOrganisation();
    /// The uids of the integrations that have accepted a notification of the past day that was created under @p configVersion. Tests do not
    /// count, because they can use settings that were never saved.
    [[nodiscard]] Result<QSet<QString>> confirmedIntegrations(OrgId orgId, qint64 configVersion);

private:
    // key: integration UID and the contact point name in the rows
    using ByIntegration = std::map<std::pair<QString, QString>, ReceiverDeliveryStatus>;

    Result<void> countUndelivered(std::optional<OrgId> orgId, DeliveryStatus &status, ByIntegration &integrations);
    Result<void> countOverdueFlushes(OrgId orgId, DeliveryStatus &status, ByIntegration &integrations);
    Result<void> countHistory(OrgId orgId, DeliveryStatus &status, ByIntegration &integrations);
    Result<void> sumContactPoints(OrgId orgId, DeliveryStatus &status, const ByIntegration &integrations);

    Database &m_database;
};

} // namespace mdash
