#pragma once

#include "features/alerting/legacy/alertchannelsstore.h"
#include "features/alerting/legacy/panelalertsstore.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/dashboards/dashboardalerts.h"

namespace mdash {

struct PanelModel;

/// Keeps a rule for each `alert` block of a dashboard's panels, as the block and the channels say it. A rule that people have imported
/// is left alone, and its block gets no other. Everything is called within a transaction. One per thread.
class PanelAlertRules final : public DashboardAlerts
{
public:
    explicit PanelAlertRules(Database &database) : m_database(database) {}

    Result<void> follow(Transaction &transaction, OrgId orgId, const DashboardEntry &dashboard, std::string_view json,
                        const QString &by) override;
    Result<void> remove(Transaction &transaction, OrgId orgId, DashboardId id, const QString &by) override;
    /// The rules are told to the channels as @p document has them.
    Result<void> reroute(OrgId orgId, const NotificationDocument &document, const QString &by);
    /// Follows some dashboards that were saved by a node which knows no alerts, or whose data sources or contact points have changed.
    /// Answers whether there may be more.
    Result<bool> catchUp();

private:
    struct Pass;
    Result<void> followStored(OrgId orgId, DashboardId id, qint64 change);
    Result<void> write(Pass pass, std::string_view json);
    Result<void> readSurroundings(Pass &pass);
    Result<void> removeRules(const Pass &pass, const std::map<qint64, QString> &uids);
    Result<QString> put(const Pass &pass, const PanelModel &panel, QString uid);

    Database &m_database;
    AlertRulesStore m_rules{m_database};
    PanelAlertsStore m_links{m_database};
    AlertChannelsStore m_channels{m_database};
};

} // namespace mdash
