#pragma once

#include "api/reports.h"
#include "model/principal.h"
#include "platform/storage/database.h"

namespace mdash {

/// A row of `report`. Times are ms by the database's clock.
struct StoredReport
{
    qint64 id = 0;
    OrgId orgId{};
    UserId ownerId{};
    ReportDefinition definition{}; // with the row's state and version, and one dashboard
    std::optional<qint64> nextRunAt{};
    qint64 createdAt = 0, updatedAt = 0;

    [[nodiscard]] const ReportDashboard &shown() const { return definition.dashboards.front(); }
};

/// The current state of a report's owner.
struct ReportOwner
{
    Principal principal;
    bool isDisabled = false, isMember = false;
};

class ReportsStore
{
public:
    static constexpr int maxDue = 50;

    explicit ReportsStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<qint64> now();
    [[nodiscard]] Result<std::vector<StoredReport>> list(OrgId orgId);
    /// The reports of @p owner and of deleted accounts.
    [[nodiscard]] Result<std::vector<StoredReport>> ownedByOrOrphaned(OrgId orgId, UserId owner);
    [[nodiscard]] Result<qint64> count(OrgId orgId);
    /// Fails with NotFound.
    [[nodiscard]] Result<StoredReport> get(OrgId orgId, qint64 id);
    /// Covers all organisations.
    [[nodiscard]] Result<std::vector<StoredReport>> findDue();
    /// Empty if the account was deleted.
    [[nodiscard]] Result<std::optional<ReportOwner>> ownerOf(const StoredReport &report);
    [[nodiscard]] Result<bool> hasOrganisation(OrgId orgId);
    /// When the report or its dashboard was last saved.
    [[nodiscard]] Result<qint64> lastSavedAt(const StoredReport &report);
    /// Whether the report, its dashboard or one of its library panels may use `${__user}`.
    [[nodiscard]] Result<bool> mentionsUserVariable(const StoredReport &report);

    Result<qint64> insert(const StoredReport &report);
    /// Returns false if the row is missing or its version differs from that of @p report.
    Result<bool> update(const StoredReport &report);
    /// Advances the next run time of @p report to @p next. Returns false if another node or an edit changed it first.
    Result<bool> advance(const StoredReport &report, std::optional<qint64> next);
    /// Applies @p edit to the recipients of each unfinished run, and deletes the runs that have none left.
    Result<void> changeWaitingRecipients(qint64 id, const std::function<QString(const QString &)> &edit);
    /// Also deletes the report's runs.
    Result<void> remove(qint64 id);

private:
    [[nodiscard]] Result<std::vector<StoredReport>> find(const QString &where, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash
