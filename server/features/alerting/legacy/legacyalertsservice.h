#pragma once

#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/legacy/panelalertsstore.h"
#include "features/quotas/quotasservice.h"

namespace mdash {

/// A rule that is linked to a panel, as legacy alerting sees it. Its id is the rule's.
struct LegacyAlert
{
    AlertRuleStanding standing;
    DashboardEntry dashboard;
    FolderId folderId; // of the dashboard
    QString name{};
    QString state{}; // ok, pending, alerting, no_data, paused or unknown
    qint64 since = 0; // ms
    std::string values{}; // as AlertInstance::value
};

/// Rules that are linked to panels, whether made of `alert` blocks or by people. One per worker.
class LegacyAlertsService
{
public:
    LegacyAlertsService(Database &database, AlertStatesService &states, AlertRulesService &rules, RuleFolders &folders,
                        ContentCatalogue &catalogue, QuotasService &quotas)
        : m_database(database), m_states(states), m_rules(rules), m_folders(folders), m_catalogue(catalogue), m_quotas(quotas)
    {}

    /// By name; of all dashboards if @p dashboardId is not set.
    [[nodiscard]] Result<std::vector<LegacyAlert>> list(const Principal &caller, DashboardId dashboardId);
    /// Fails with NotFound.
    [[nodiscard]] Result<LegacyAlert> find(const Principal &caller, qint64 id);
    /// The `alert` block that it was made of; else an empty object.
    [[nodiscard]] Result<std::string> blockOf(const AlertRule &rule);

    Result<void> pause(const Principal &caller, const AlertRule &rule, bool isPaused);
    /// In all organisations, but for provisioned rules. Answers how many it has changed.
    Result<qint64> pauseAll(const Principal &caller, bool isPaused);
    /// Rules that follow the dashboard, or any that the caller may edit, become people's as they are. Answers their uids. Fails
    /// with Forbidden, and changes none, unless the quota of rules has room for all.
    Result<QStringList> release(const Principal &caller, const QString &dashboardUid);

private:
    Result<std::vector<LegacyAlert>> select(const Principal &caller, AlertRulesStore::Filter filter);

    Database &m_database;
    AlertStatesService &m_states;
    AlertRulesService &m_rules;
    RuleFolders &m_folders;
    ContentCatalogue &m_catalogue;
    QuotasService &m_quotas;
    ContentStore m_content{m_database};
    AlertRulesStore m_store{m_database};
    PanelAlertsStore m_links{m_database};
};

} // namespace mdash
