#pragma once

#include "base/clock.h"
#include "features/dashboards/content/dashboardsstore.h"
#include "features/operations/provisioning/provisioningfiles.h"

namespace mdash {

class DashboardsService;
class TrashService;

/// The dashboard's uid or title, for example. Empty if the file has none.
[[nodiscard]] QString textInDashboardFile(const std::string &content, const char *key);

/// Handles provisioned dashboards whose files disappear. They stay for a grace period and then move to the trash. They are restored if the
/// file reappears. One per worker.
class MissingFiles
{
public:
    using Provisioned = DashboardsStore::Provisioned;

    MissingFiles(Database &database, DashboardsService &dashboards, TrashService &trash, Millis gracePeriod)
        : m_store(database), m_dashboards(dashboards), m_trash(trash), m_gracePeriod(gracePeriod)
    {}

    /// Starts or ends the grace period of @p dashboard, or deletes the dashboard if the period is over.
    Result<void> follow(const DashboardProvider &provider, const Provisioned &dashboard, bool isMissing);
    /// Whether the grace period of any dashboard is over.
    [[nodiscard]] Result<bool> isAnyDue() { return m_store.hasFileMissingFor(m_gracePeriod.count()); }
    /// Restores the dashboard of the file @p path with the JSON @p content, if it is in the trash. That never widens access.
    /// @p folderOfFile finds or creates the provider's target folder.
    Result<std::optional<Provisioned>> restore(const DashboardProvider &provider, const QString &path, const std::string &content,
                                               const QString &checksum, const std::function<Result<QString>()> &folderOfFile);

private:
    DashboardsStore m_store;
    DashboardsService &m_dashboards;
    TrashService &m_trash;
    const Millis m_gracePeriod;
};

} // namespace mdash
