#pragma once

#include "features/alerting/alerts/firingalertsstore.h"
#include "features/alerting/alerts/ruleaccess.h"
#include "features/alerting/alerts/silencesstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/routing/policyroutes.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/states/alertstatesstore.h"

#include <set>

namespace mdash {

/// A rule with its current state.
struct AlertRuleStatus
{
    AlertRule rule;
    AlertRuleState state; // version 0: not evaluated yet
    TimePoint lastEvaluation{}; // zero: never
    bool isLate = false; // it has no recent result
};

/// A firing instance and the groups that it is routed to.
struct ActiveAlert
{
    AlertInstance instance;
    std::vector<AlertGroupKey> groups; // under FiringAlerts::config
    QStringList silencedBy; // silence ids
    std::vector<std::string> inhibitedBy; // instance hashes
    bool isAcknowledged = false; // by one of silencedBy
    QString acknowledgedBy{};
    bool isMuted = false; // by a time interval, in all of its groups
    std::string condition; // refId of the rule's condition

    [[nodiscard]] bool isSuppressed() const { return !silencedBy.isEmpty() || !inhibitedBy.empty(); }
};
struct FiringAlerts
{
    NotificationConfigPtr config;
    std::vector<ActiveAlert> alerts;
    TimePoint now{}; // database time
};

/// The rules that a caller may read. The caller may also read received alerts, and the alerts of the data sources that these rules query.
struct ReadableAlerts
{
    std::map<QString, AlertRule> rules; // by uid
    std::optional<std::set<QString>> uids; // AlertInstance::ruleUid values; nullopt: all, including deleted rules
    HiddenPredecessors predecessors{};
    bool hasCluster = false; // the alerts about the cluster's own problems, whatever `uids` says

    [[nodiscard]] bool has(const QString &ruleUid) const
    {
        return ruleUid == clusterRuleUid ? hasCluster : !uids || uids->contains(ruleUid);
    }
    [[nodiscard]] bool hasAll() const { return !uids && hasCluster; }
    [[nodiscard]] bool has(const AlertInstance &instance) const;
    /// For an instance that fires now.
    [[nodiscard]] bool hasFiring(const AlertInstance &instance) const;
    /// For a notification that lists alerts of @p ruleUid. Both times are ms.
    [[nodiscard]] bool hasNotification(const QString &ruleUid, TimePoint groupStartedAt, TimePoint decidedAt) const;
    /// Returns @p otherwise if the rule is not in this set or was changed after @p at.
    [[nodiscard]] OwnRoutes routesOf(const QString &ruleUid, std::string_view otherwise, TimePoint at = TimePoint::max()) const;
};

/// Reads alert states from the database, so every node returns the same result. One per worker.
class AlertStatesService
{
public:
    AlertStatesService(Database &database, AlertRulesService &rules, RuleAccess &access, AlertStatesStore &states, SilencesStore &silences,
                       NotificationConfigStore &configs)
        : m_firing(database), m_rules(rules), m_access(access), m_states(states), m_silences(silences), m_configs(configs)
    {}

    /// Ordered by folder, group and position.
    [[nodiscard]] Result<std::vector<AlertRuleStatus>> rules(const Principal &caller, const AlertRulesStore::Filter &filter);
    /// As rules(), in pages of whole groups, until @p hasEnough returns true.
    Result<void> forEachPage(const Principal &caller, const AlertRulesStore::Filter &filter,
                             const std::function<void(std::vector<AlertRuleStatus>)> &read, const std::function<bool()> &hasEnough = {});
    /// As readableAmong() for one rule. Fails if the caller may not read it.
    [[nodiscard]] Result<ReadableAlerts> readable(const Principal &caller, const QString &ruleUid);
    [[nodiscard]] Result<ReadableAlerts> readableOnDashboard(const Principal &caller, const QString &dashboardUid);
    /// The result is valid only for @p ruleUids, which are values of AlertInstance::ruleUid.
    [[nodiscard]] Result<ReadableAlerts> readableAmong(const Principal &caller, QStringList ruleUids);
    /// The alerts that match @p matchers and, unless it is empty, have @p fingerprint as their hash or fingerprint.
    [[nodiscard]] Result<FiringAlerts> firing(const Principal &caller, const std::vector<LabelMatcher> &matchers = {},
                                              const std::string &fingerprint = {});
    /// The values of AlertInstance::ruleUid in @p firing whose alerts the caller may silence and acknowledge.
    [[nodiscard]] Result<std::set<QString>> silenceable(const Principal &caller, const FiringAlerts &firing);

private:
    Result<ReadableAlerts> readableOf(const Principal &caller, const AlertRulesStore::Filter &filter,
                                      const std::function<bool(const QString &uid)> &isWanted);
    Result<void> addInhibitors(OrgId orgId, FiringAlerts &firing);

    FiringAlertsStore m_firing;
    AlertRulesService &m_rules;
    RuleAccess &m_access;
    AlertStatesStore &m_states;
    SilencesStore &m_silences;
    NotificationConfigStore &m_configs;
};

} // namespace mdash
