#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

/// Ensures that the contact points and mute timings that rules refer to exist. One per worker.
class RuleReceivers
{
public:
    RuleReceivers(Database &database, AlertRulesStore &rules, RuleFolders &folders, NotificationConfigStore &configs)
        : m_database(database), m_rules(rules), m_folders(folders), m_configs(configs)
    {}

    /// Call in the transaction that writes @p rules, after taking its change number. Fails with InvalidInput that names the rule and the
    /// field.
    [[nodiscard]] Result<void> check(OrgId orgId, const std::vector<AlertRule> &rules);
    /// Call in the transaction that stores @p after. Propagates renames to rules, also in the trash. Fails with Conflict that names
    /// the rules that use a removed object.
    Result<void> follow(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after);

private:
    Result<void> rejectRemoval(const Principal &caller, const Error &what, std::vector<AlertRule> users);

    Database &m_database;
    AlertRulesStore &m_rules;
    RuleFolders &m_folders;
    NotificationConfigStore &m_configs;
};

/// What is wrong if @p rule names a contact point, mute timing or policy tree that @p document lacks. Otherwise empty.
[[nodiscard]] UserText brokenReferenceOf(const AlertRule &rule, const NotificationDocument &document);

/// The names of the contact points that @p rule notifies directly, bypassing the policies.
[[nodiscard]] QStringList ownReceiversOf(const AlertRule &rule);
[[nodiscard]] QStringList ownMuteTimingsOf(const AlertRule &rule);

/// A recording rule sends no notifications.
[[nodiscard]] bool isRecordingRule(const AlertRule &rule);

} // namespace mdash
