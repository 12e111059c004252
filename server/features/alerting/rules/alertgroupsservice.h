#pragma once

#include "features/alerting/rules/alertrulejson.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/identity/quotas/quotasservice.h"

namespace mdash {

/// The result of a group change, as rule UIDs.
struct AlertGroupChange
{
    QStringList created, updated, deleted;
    [[nodiscard]] bool isEmpty() const { return created.isEmpty() && updated.isEmpty() && deleted.isEmpty(); }
};

/// Rule groups of an organisation, limited by the caller's folder permissions. One per worker.
class AlertGroupsService
{
public:
    AlertGroupsService(Database &database, AlertRulesStore &store, AlertRulesService &rules, RuleFolders &folders, QuotasService &quotas,
                       RuleReceivers &receivers)
        : m_database(database), m_store(store), m_rules(rules), m_folders(folders), m_quotas(quotas), m_receivers(receivers)
    {}

    [[nodiscard]] Result<RuleFolders::Folder> folder(const Principal &caller, const QString &uidOrTitle, Right minPermission)
    {
        return m_folders.find(caller, uidOrTitle, minPermission);
    }
    [[nodiscard]] Result<FolderPlace> placeOf(OrgId orgId, const QString &name) { return m_folders.placeOf(orgId, name); }
    [[nodiscard]] Result<std::vector<AlertRuleGroup>> list(const Principal &caller, const AlertRulesStore::Filter &filter);
    /// As list(), without holding all groups in memory.
    Result<void> forEach(const Principal &caller, const AlertRulesStore::Filter &filter, const std::function<void(AlertRuleGroup)> &read);
    /// Fails with NotFound "rulegroup not found".
    [[nodiscard]] Result<AlertRuleGroup> find(const Principal &caller, const QString &folderUid, const QString &name);

    /// Whether an unknown UID creates a new rule or fails with NotFound.
    enum class UnknownUids { Create, Reject };
    /// Makes the group equal to @p wanted, atomically. Rules are matched by UID, and unchanged rules are not written. Omitted rules are
    /// deleted, unless the change comes from a file.
    Result<AlertGroupChange> replace(const Principal &caller, AlertRuleGroup wanted, ChangedBy changedBy, UnknownUids unknown);
    /// The same for several groups, in one transaction.
    Result<AlertGroupChange> replaceAll(const Principal &caller, std::vector<AlertRuleGroup> groups, ChangedBy changedBy,
                                        UnknownUids unknown);
    /// Fails with InvalidInput if replace() would reject a group because of @p rule. For callers that skip such a rule.
    [[nodiscard]] Result<void> checkAlone(const Principal &caller, const AlertRule &rule);
    /// An empty @p name means all groups of the folder. The converter deletes only its own rules. Returns the number of deleted rules.
    Result<qint64> remove(const Principal &caller, const QString &folderUid, const QString &name, ChangedBy changedBy);

private:
    struct Plan;
    Result<Plan> planOf(const Principal &caller, const AlertRuleGroup &wanted, ChangedBy changedBy, UnknownUids unknown);
    Result<std::map<QString, AlertRule>> previousRules(const Principal &caller, const AlertRuleGroup &wanted,
                                                       const std::vector<AlertRule> &present);
    Result<void> execute(const Principal &caller, const Plan &plan, qint64 change);

    Database &m_database;
    AlertRulesStore &m_store;
    AlertRulesService &m_rules;
    RuleFolders &m_folders;
    QuotasService &m_quotas;
    RuleReceivers &m_receivers;
};

} // namespace mdash
