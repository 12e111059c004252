#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

/// Sees to it that the contact points and timings which rules name are there. One per worker.
class RuleReceivers
{
public:
    RuleReceivers(Database &database, AlertRulesStore &rules, RuleFolders &folders, NotificationConfigStore &configs)
        : m_database(database), m_rules(rules), m_folders(folders), m_configs(configs)
    {}

    /// Call in the transaction that writes @p rules, with its change number taken. Fails with InvalidInput that names rule and member.
    [[nodiscard]] Result<void> check(OrgId orgId, const std::vector<AlertRule> &rules);
    /// Call in the transaction that stores @p after. Rules get the new names of what is renamed; fails with Conflict that names those
    /// which use what goes.
    Result<void> follow(const Principal &caller, const NotificationDocument &before, const NotificationDocument &after);

private:
    Result<void> refuseLoss(const Principal &caller, const Error &what, std::vector<AlertRule> users);

    Database &m_database;
    AlertRulesStore &m_rules;
    RuleFolders &m_folders;
    NotificationConfigStore &m_configs;
};

/// Names of the contact points that @p rule tells in place of the policies.
[[nodiscard]] QStringList ownReceiversOf(const AlertRule &rule);

/// Such a one tells nobody.
[[nodiscard]] bool isRecordingRule(const AlertRule &rule);

} // namespace mdash
