#pragma once

#include "api/alerthistory.h"
#include "features/alerting/history/alerthistorystore.h"
#include "features/alerting/routing/policyroutes.h"

namespace mdash {

/// Says for an alert and each integration, in one sentence, why it had been told at an instant or had not.
class AlertExplainer
{
public:
    /// @p past outlives it. Alerts of rules for which @p mayName is false are not named where they inhibit others.
    AlertExplainer(OrgId orgId, const PastAlerting &past, std::function<bool(const QString &ruleUid)> mayName);

    /// With @p receiver, of that contact point alone.
    [[nodiscard]] ExplainedAlert explain(const PastInstance &alert, const OwnRoutes &routes, const QString &receiver = {}) const;

private:
    struct Case;
    using Messages = std::vector<const PastMessage *>; // newest first

    [[nodiscard]] ExplainedReceiver ofFiring(const Case &which) const;
    [[nodiscard]] ExplainedReceiver ofResolved(const Case &which) const;
    [[nodiscard]] std::optional<ExplainedReceiver> whyQuiet(const Case &which, qint64 instant) const;
    [[nodiscard]] const PastMessage *toldInAnotherGroup(const Case &which) const;

    const PastAlerting &m_past;
    const std::function<bool(const QString &)> m_mayName;
    const NotificationConfig m_config;
    std::vector<const AlertInstance *> m_firing;
    std::vector<Labels> m_firingLabels;
    std::optional<Inhibitors> m_inhibitors;
    std::map<std::pair<QString, std::string>, Messages> m_messages; // by integration and group
};

} // namespace mdash
