#pragma once

#include "features/identity/references/ownedkind.h"
#include "features/reports/reportsservice.h"

namespace mdash {

/// Lists, revokes and transfers the reports that a user owns or receives. Needs no licence. One per worker.
class ReportOffboardingService
{
public:
    ReportOffboardingService(Database &database, ReportsService &service) : m_database(database), m_reports(database), m_service(service) {}

    [[nodiscard]] Result<OwnedKind::Items> ownedBy(const Leaver &user);
    [[nodiscard]] Result<OwnedKind::Items> sentTo(const Leaver &user);
    Result<void> changeOwner(const OffboardingChange &change);
    Result<void> changeRecipient(const OffboardingChange &change);

private:
    /// Why the recipients might see more with @p successor as the owner. Empty if they cannot.
    [[nodiscard]] Result<UserText> widening(const StoredReport &report, const Principal &successor);

    Database &m_database;
    ReportsStore m_reports;
    ReportsService &m_service;
};

} // namespace mdash
