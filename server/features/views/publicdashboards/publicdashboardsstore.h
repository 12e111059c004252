#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Shares a dashboard with anyone who has the token.
struct PublicDashboard
{
    qint64 dashboardId = 0;
    OrgId orgId;
    QString uid, dashboardUid, title;
    QByteArray encryptedToken;
    bool isEnabled = false, showsAnnotations = false, selectsTime = false;
    qint64 createdAt = 0, updatedAt = 0; // database ms
    UserId createdBy, updatedBy;
    bool hasChoices = true; // see VisitorsRoutes::storeGuessedSources()
    QString token{}; // not stored
};

/// Absent values are left unchanged, and default to off on creation.
struct PublicSwitches
{
    std::optional<bool> isEnabled, showsAnnotations, selectsTime;
};

/// Accesses the table public_dashboard.
class PublicDashboardsStore
{
public:
    explicit PublicDashboardsStore(Database &database) : m_database(database) {}

    /// The public dashboards whose title contains @p text, sorted by title.
    [[nodiscard]] Result<std::vector<PublicDashboard>> list(OrgId orgId, const QString &text);
    [[nodiscard]] Result<std::optional<PublicDashboard>> find(qint64 dashboardId);
    [[nodiscard]] Result<std::optional<PublicDashboard>> findByToken(const QString &hash);
    /// Fails with Conflict if the dashboard, uid or token already has a row.
    Result<void> insert(const PublicDashboard &shared, const QString &tokenHash, const PublicSwitches &switches);
    Result<void> update(qint64 dashboardId, const PublicSwitches &switches, UserId by);
    Result<void> remove(qint64 dashboardId);
    [[nodiscard]] Result<std::vector<PublicDashboard>> withoutChoices();
    Result<void> noteChoices(qint64 dashboardId);

private:
    Database &m_database;
};

} // namespace mdash
