#pragma once

#include "features/alerting/routing/provenance.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

class RuleReceivers;
struct BulkEdit;

/// What an editor says beside a rule.
struct RuleSaving
{
    std::optional<std::chrono::seconds> groupInterval{}; // for all rules of its group
    int knownVersion = 0; // the save fails with Conflict if the rule has another; 0: any
    bool isFromBin = false; // the rule has the id and version with which it was deleted
};

/// Single rules of an organisation, as far as the caller's rights on their folders reach. One per worker.
class AlertRulesService
{
public:
    AlertRulesService(Database &database, AlertRulesStore &store, RuleFolders &folders, RuleReceivers &receivers)
        : m_database(database), m_store(store), m_folders(folders), m_receivers(receivers)
    {}

    /// Those in folders that the caller may see, in the order of folder, group and place.
    [[nodiscard]] Result<std::vector<AlertRule>> list(const Principal &caller, const AlertRulesStore::Filter &filter);
    [[nodiscard]] Result<AlertRule> find(const Principal &caller, const QString &uid);

    /// Puts a new rule at the end of its group, whose interval it gets.
    Result<AlertRule> create(const Principal &caller, AlertRule rule, ChangedBy way, const RuleSaving &saving = {});
    /// Replaces the rule of that uid, which may come into another folder or group.
    Result<AlertRule> update(const Principal &caller, AlertRule rule, ChangedBy way, const RuleSaving &saving = {});
    /// All or nothing, as people. Answers the uids of the rules that it changes.
    Result<QStringList> updateMany(const Principal &caller, const BulkEdit &edit);
    /// Succeeds also if there is no such rule.
    Result<void> remove(const Principal &caller, const QString &uid, ChangedBy way);

private:
    Result<void> prepare(const Principal &caller, AlertRule &rule, ChangedBy way, const AlertRule *former);
    Result<void> putAtEnd(AlertRule &rule);
    Result<void> setGroupInterval(const Principal &caller, AlertRule &rule, const RuleSaving &saving, qint64 change);
    Result<std::vector<AlertRule>> editable(const Principal &caller, const QStringList &uids);
    Result<std::vector<AlertRule>> changedBy(const Principal &caller, const BulkEdit &edit);

    Database &m_database;
    AlertRulesStore &m_store;
    RuleFolders &m_folders;
    RuleReceivers &m_receivers;
};

/// For errors: `alert rule "Disk is full"`.
[[nodiscard]] QString nameOfRule(const AlertRule &rule);
[[nodiscard]] QStringList uidsOfRules(const std::vector<AlertRule> &rules);
[[nodiscard]] tl::unexpected<Error> alertRuleNotFound(const QString &uid);

} // namespace mdash
