#pragma once

#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// Rows of dashboard_alert and dashboard_alert_search, which link panel alerts to their rules.
class PanelAlertsStore
{
public:
    explicit PanelAlertsStore(Database &database) : m_database(database) {}

    struct Link
    {
        qint64 panelId = 0;
        QString ruleUid;
        std::string block; // JSON of `alert`
    };
    /// Rule UIDs by panel id.
    [[nodiscard]] Result<std::map<qint64, QString>> rulesOf(DashboardId id);
    /// By rule UID. An empty @p ruleUid means all rules.
    [[nodiscard]] Result<std::map<QString, std::string>> blocks(OrgId orgId, const QString &ruleUid = {});
    /// A number that changes with the organisation's data sources and contact points. Read it before reading those.
    [[nodiscard]] Result<qint64> basis(OrgId orgId);
    Result<void> replace(OrgId orgId, DashboardId id, const std::vector<Link> &links, qint64 basis);
    /// The organisations that have rules linked to panels.
    [[nodiscard]] Result<std::vector<OrgId>> organisations();

    struct Due
    {
        std::vector<std::pair<OrgId, DashboardId>> dashboards;
        bool hasMore = false;
    };
    /// A batch of dashboards whose rules may be stale: deleted, with a different basis, or changed since the last call. Stores the scan
    /// position.
    [[nodiscard]] Result<Due> takeDue();

private:
    Result<void> continueSearch(OrgId orgId, qint64 seq, qint64 dashboardId, Due &due);
    Database &m_database;
};

} // namespace mdash
