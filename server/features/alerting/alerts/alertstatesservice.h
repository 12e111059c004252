#pragma once

#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/states/alertstatesstore.h"

namespace mdash {

/// A rule and how things stand with it.
struct AlertRuleStanding
{
    AlertRule rule;
    AlertRuleState state; // version 0: not evaluated yet
    qint64 lastEvaluation = 0; // ms; 0: never
};

/// An instance that fires, and who is told of it.
struct ActiveAlert
{
    AlertInstance instance;
    std::vector<AlertGroupKey> groups; // of FiringAlerts::config
    QStringList silencedBy; // ids
    std::vector<std::string> inhibitedBy; // hashes of instances

    [[nodiscard]] bool isSuppressed() const { return !silencedBy.isEmpty() || !inhibitedBy.empty(); }
};
struct FiringAlerts
{
    NotificationConfigPtr config;
    std::vector<ActiveAlert> alerts;
    qint64 now = 0; // ms, database time
};

/// How things stand with alerts, read from what the cluster has written: so it is the same on each node. One per worker.
class AlertStatesService
{
public:
    AlertStatesService(AlertRulesService &rules, AlertStatesStore &states, SilencesStore &silences, NotificationConfigStore &configs)
        : m_rules(rules), m_states(states), m_silences(silences), m_configs(configs)
    {}

    /// In the order of folder, group and place.
    [[nodiscard]] Result<std::vector<AlertRuleStanding>> rules(const Principal &caller, const AlertRulesStore::Filter &filter);
    [[nodiscard]] Result<FiringAlerts> firing(const Principal &caller);

private:
    AlertRulesService &m_rules;
    AlertStatesStore &m_states;
    SilencesStore &m_silences;
    NotificationConfigStore &m_configs;
};

} // namespace mdash
