#pragma once

#include "platform/storage/database.h"

#include <map>

namespace mdash {

/// Rows of dashboard_alert and dashboard_alert_search: which panel's alert has become which rule.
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
    /// Uids by panel.
    [[nodiscard]] Result<std::map<qint64, QString>> rulesOf(DashboardId id);
    /// By uid of the rule; of all if @p ruleUid is empty.
    [[nodiscard]] Result<std::map<QString, std::string>> blocks(OrgId orgId, const QString &ruleUid = {});
    /// A number that changes with the organisation's data sources and contact points. Ask it before those are read.
    [[nodiscard]] Result<qint64> basis(OrgId orgId);
    Result<void> replace(OrgId orgId, DashboardId id, const std::vector<Link> &links, qint64 basis);
    /// Those that have rules which are linked to panels.
    [[nodiscard]] Result<std::vector<OrgId>> organisations();

    struct Due
    {
        std::vector<std::pair<OrgId, DashboardId>> dashboards;
        bool hasMore = false;
    };
    /// Some dashboards whose rules may be behind: deleted, of another basis, or changed since the last call, which is noted.
    [[nodiscard]] Result<Due> takeDue();

private:
    Result<void> searchOn(OrgId orgId, qint64 seq, qint64 dashboardId, Due &due);
    Database &m_database;
};

} // namespace mdash
