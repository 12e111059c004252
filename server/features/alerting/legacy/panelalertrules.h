#pragma once

#include "features/alerting/legacy/alertchannelsstore.h"
#include "features/alerting/legacy/panelalertsstore.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/dashboards/dashboards/dashboardalerts.h"

namespace mdash {

struct PanelModel;

/// Maintains one rule for each `alert` block of a dashboard's panels, as defined by the block and the channels. A rule that a user has
/// imported is left alone, and its block gets no new rule. Call all functions within a transaction. One per thread.
class PanelAlertRules final : public DashboardAlerts
{
public:
    explicit PanelAlertRules(Database &database) : m_database(database) {}

    Result<void> follow(Transaction &transaction, OrgId orgId, const DashboardEntry &dashboard, std::string_view json,
                        const QString &by) override;
    Result<void> remove(Transaction &transaction, OrgId orgId, DashboardId id, const QString &by) override;
    /// Routes the rules to the channels in @p document.
    Result<void> reroute(OrgId orgId, const NotificationDocument &document, const QString &by);
    /// Updates the rules of a batch of dashboards that were saved by a node without alerting, or whose data sources or contact points have
    /// changed. Returns whether more may remain.
    Result<bool> catchUp();

private:
    struct Pass;
    Result<void> syncStored(OrgId orgId, DashboardId id, qint64 change);
    Result<void> write(Pass pass, std::string_view json);
    Result<void> readEnvironment(Pass &pass);
    Result<void> removeRules(const Pass &pass, const std::map<qint64, QString> &uids);
    Result<QString> put(const Pass &pass, const PanelModel &panel, QString uid);

    Database &m_database;
    AlertRulesStore m_rules{m_database};
    PanelAlertsStore m_links{m_database};
    AlertChannelsStore m_channels{m_database};
};

} // namespace mdash
