#pragma once

#include "features/alerting/alerts/alertstatesservice.h"
#include "features/alerting/legacy/panelalertsstore.h"
#include "features/identity/quotas/quotasservice.h"

namespace mdash {

/// A rule that is linked to a panel, viewed as a legacy alert. It has the rule's id.
struct LegacyAlert
{
    AlertRuleStatus status;
    DashboardEntry dashboard;
    FolderId folderId; // of the dashboard
    QString name{};
    QString state{}; // ok, pending, alerting, no_data, paused or unknown
    TimePoint since{};
    std::string values{}; // as AlertInstance::value
};

/// Rules that are linked to panels, whether generated from `alert` blocks or created by users. One per worker.
class LegacyAlertsService
{
public:
    LegacyAlertsService(Database &database, AlertStatesService &states, AlertRulesService &rules, RuleFolders &folders,
                        ContentCatalogue &catalogue, QuotasService &quotas)
        : m_database(database), m_states(states), m_rules(rules), m_folders(folders), m_catalogue(catalogue), m_quotas(quotas)
    {}

    /// Sorted by name. Covers all dashboards if @p dashboardId is not set.
    [[nodiscard]] Result<std::vector<LegacyAlert>> list(const Principal &caller, DashboardId dashboardId);
    /// Fails with NotFound.
    [[nodiscard]] Result<LegacyAlert> find(const Principal &caller, qint64 id);
    /// The `alert` block that the rule was generated from, or an empty object.
    [[nodiscard]] Result<std::string> blockOf(const AlertRule &rule);

    Result<void> pause(const Principal &caller, const AlertRule &rule, bool isPaused);
    /// Applies to all organisations and skips provisioned rules. Returns the number of changed rules.
    Result<qint64> pauseAll(const Principal &caller, bool isPaused);
    /// Turns the dashboard's generated rules, or all that the caller may edit, into ordinary rules without changing them. Returns their
    /// UIDs. Fails with Forbidden and changes nothing unless the rule quota has room for all.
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
