#pragma once

#include "base/clock.h"
#include "features/content/dashboardsstore.h"
#include "features/provisioning/provisioningfiles.h"

namespace mdash {

class DashboardsService;
class TrashService;

/// Provisioned dashboards whose files disappear: they stay for a grace period, then move to the trash, and are restored if the same
/// provider has the file again. One per worker.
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
    /// Restores the dashboard that the file @p path with the JSON @p content had, if it is in the trash and would not be more open than it
    /// was. @p folderOfFile finds or creates the folder that the provider wants.
    Result<std::optional<Provisioned>> restore(const DashboardProvider &provider, const QString &path, const std::string &content,
                                               const std::function<Result<QString>()> &folderOfFile);

private:
    DashboardsStore m_store;
    DashboardsService &m_dashboards;
    TrashService &m_trash;
    const Millis m_gracePeriod;
};

} // namespace mdash
