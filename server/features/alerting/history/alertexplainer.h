#pragma once

#include "api/alerting/alerthistory.h"
#include "features/alerting/alerts/silenceindex.h"
#include "features/alerting/history/alerthistorystore.h"
#include "features/alerting/routing/policyroutes.h"

namespace mdash {

// The message of each of these is a clause: "silenced by kim until …".
[[nodiscard]] ExplainedReceiver suppressionBy(const Silence &silence);
[[nodiscard]] ExplainedReceiver suppressionBy(const AlertInstance &inhibitor, bool mayName);
[[nodiscard]] ExplainedReceiver suppressionBy(const MutingInterval &interval);

/// Explains in one sentence per integration why an alert had or had not been notified at a given time.
class AlertExplainer
{
public:
    /// @p past must outlive this object. Inhibiting alerts are not named if @p mayName is false for their rule.
    AlertExplainer(OrgId orgId, const PastAlerting &past, std::function<bool(const QString &ruleUid)> mayName);

    /// If @p receiver is given, explains only that contact point.
    [[nodiscard]] ExplainedAlert explain(const PastInstance &alert, const OwnRoutes &routes, const QString &receiver = {}) const;

private:
    struct Case;
    using Messages = std::vector<const PastNotification *>; // newest first

    [[nodiscard]] ExplainedReceiver ofFiring(const Case &which) const;
    [[nodiscard]] ExplainedReceiver ofResolved(const Case &which) const;
    [[nodiscard]] std::optional<ExplainedReceiver> suppressionReason(const Case &which, TimePoint timestamp) const;
    [[nodiscard]] const PastNotification *notifiedInAnyGroup(const Case &which, TimePoint before) const;
    [[nodiscard]] static const PastNotification *lastDelivered(const Messages &messages, TimePoint before);

    const PastAlerting &m_past;
    const std::function<bool(const QString &)> m_mayName;
    const NotificationConfig m_config;
    mutable SilenceIndex m_silences{m_past.silences};
    std::vector<const AlertInstance *> m_firing;
    std::vector<Labels> m_firingLabels;
    std::optional<Inhibitors> m_inhibitors;
    std::map<std::pair<QString, std::string>, Messages> m_messages; // by integration and group
};

} // namespace mdash
