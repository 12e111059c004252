#pragma once

#include "features/alerting/routing/provenance.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

class RuleReceivers;
struct BulkEdit;

/// Options that an editor sends with a rule.
struct RuleSaveOptions
{
    std::optional<std::chrono::seconds> groupInterval{}; // for all rules of its group
    int knownVersion = 0; // the save fails with Conflict if the rule has another version; 0: any
    bool isFromTrash = false; // the rule has the id and version with which it was deleted
    std::function<Result<void>()> beforeWrite{}; // called in the transaction, after the checks; an error undoes it
};

/// Single rules of an organisation, limited by the caller's folder permissions. One per worker.
class AlertRulesService
{
public:
    AlertRulesService(Database &database, AlertRulesStore &store, RuleFolders &folders, RuleReceivers &receivers)
        : m_database(database), m_store(store), m_folders(folders), m_receivers(receivers)
    {}

    /// The rules in folders that the caller may see, ordered by folder, group and position.
    [[nodiscard]] Result<std::vector<AlertRule>> list(const Principal &caller, const AlertRulesStore::Filter &filter);
    /// As list(), in pages of whole groups.
    Result<void> forEachPage(const Principal &caller, const AlertRulesStore::Filter &filter, const AlertRulesStore::PageReader &read);
    [[nodiscard]] Result<AlertRule> find(const Principal &caller, const QString &uid);

    /// Appends a new rule to its group, and gives it the group's interval.
    Result<AlertRule> create(const Principal &caller, AlertRule rule, ChangedBy changedBy, const RuleSaveOptions &options = {});
    /// Replaces the rule with that UID. The rule may move to another folder or group.
    Result<AlertRule> update(const Principal &caller, AlertRule rule, ChangedBy changedBy, const RuleSaveOptions &options = {});
    /// Applies the edit atomically, as a user edit. Returns the UIDs of the changed rules.
    Result<QStringList> updateMany(const Principal &caller, const BulkEdit &edit);
    /// Also succeeds if there is no such rule.
    Result<void> remove(const Principal &caller, const QString &uid, ChangedBy changedBy);

private:
    Result<void> prepare(const Principal &caller, AlertRule &rule, ChangedBy changedBy, const AlertRule *previous);
    Result<void> putAtEnd(AlertRule &rule);
    Result<void> setGroupInterval(const Principal &caller, AlertRule &rule, const RuleSaveOptions &options, qint64 change);
    Result<std::vector<AlertRule>> editable(const Principal &caller, const QStringList &uids);
    Result<std::vector<AlertRule>> changedBy(const Principal &caller, const BulkEdit &edit);

    Database &m_database;
    AlertRulesStore &m_store;
    RuleFolders &m_folders;
    RuleReceivers &m_receivers;
};

/// For errors: `alert rule "Disk is full"`.
[[nodiscard]] UserText nameOfRule(const AlertRule &rule);
[[nodiscard]] QStringList uidsOfRules(const std::vector<AlertRule> &rules);
[[nodiscard]] tl::unexpected<Error> alertRuleNotFound(const QString &uid);

} // namespace mdash
