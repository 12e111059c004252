#pragma once

#include "features/dashboards/contentrights/contentpermissionsservice.h"
#include "features/operations/licence/licenceservice.h"
#include "features/reports/reportrunsstore.h"
#include "features/views/panels/panelsservice.h"

namespace mdash {

/// An organisation's scheduled reports. Without a valid licence they can be read, paused and deleted. Creating, editing and sending then
/// fail with Forbidden, `licence.needed`. One per worker.
class ReportsService
{
public:
    static constexpr qint64 maxReports = 1'000; // per organisation

    ReportsService(Database &database, LicenceService &licences, ContentPermissionsService &permissions, PanelsService &panels)
        : m_reports(database), m_runs(database), m_licences(licences), m_permissions(permissions), m_panels(panels)
    {}

    [[nodiscard]] Result<std::vector<Report>> list(const Principal &caller);
    [[nodiscard]] Result<Report> get(const Principal &caller, qint64 id);
    [[nodiscard]] Result<ReportRunList> history(const Principal &caller, qint64 id);

    /// The caller becomes the owner, here and in update(), so nobody can send content with another user's permissions.
    Result<qint64> create(const Principal &caller, ReportDefinition given);
    /// Fails with Conflict if @p given specifies a version other than the stored one.
    Result<void> update(const Principal &caller, qint64 id, ReportDefinition given);
    Result<void> setState(const Principal &caller, qint64 id, const QString &state);
    Result<void> remove(const Principal &caller, qint64 id);
    /// Queues a run for @p emails, or for the report's recipients if that is empty. Returns the run's id.
    Result<QString> sendNow(const Principal &caller, qint64 id, const QString &emails);

    /// The owner with their current permissions. Fails with PreconditionFailed and the reason if the report cannot run as the owner.
    [[nodiscard]] Result<Principal> viewerOf(const StoredReport &report);
    [[nodiscard]] Result<void> requireLicence();
    /// Fails if the caller could use another address to read what only the owner may see.
    [[nodiscard]] Result<void> requireMayAddRecipients(const Principal &caller, const StoredReport &report);
    /// Fails with Conflict if the report has changed since it was read.
    Result<void> store(const StoredReport &report);

private:
    [[nodiscard]] Result<Report> describe(const Principal &caller, const StoredReport &stored, bool isLicensed);
    [[nodiscard]] Result<std::vector<ReportRun>> runsOf(const Principal &caller, qint64 id, int limit);
    /// Fails with PreconditionFailed and the reason.
    [[nodiscard]] Result<void> checkDashboard(const Principal &viewer, const ReportDashboard &shown);
    /// Returns @p report with the definition @p given and the caller as its owner.
    [[nodiscard]] Result<StoredReport> edited(const Principal &caller, StoredReport report, ReportDefinition given);

    ReportsStore m_reports;
    ReportRunsStore m_runs;
    LicenceService &m_licences;
    ContentPermissionsService &m_permissions;
    PanelsService &m_panels;
};

} // namespace mdash
