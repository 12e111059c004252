#pragma once

#include "features/alerting/rules/alertrulejson.h"
#include "features/alerting/rules/alertrulesservice.h"
#include "features/quotas/quotasservice.h"

namespace mdash {

/// What changing a group did, by uid.
struct AlertGroupChange
{
    QStringList created, updated, deleted;
    [[nodiscard]] bool isEmpty() const { return created.isEmpty() && updated.isEmpty() && deleted.isEmpty(); }
};

/// Rule groups of an organisation, as far as the caller's rights on their folders reach. One per worker.
class AlertGroupsService
{
public:
    AlertGroupsService(Database &database, AlertRulesStore &store, AlertRulesService &rules, RuleFolders &folders, QuotasService &quotas,
                       RuleReceivers &receivers)
        : m_database(database), m_store(store), m_rules(rules), m_folders(folders), m_quotas(quotas), m_receivers(receivers)
    {}

    [[nodiscard]] Result<RuleFolders::Folder> folder(const Principal &caller, const QString &uidOrTitle, Right least)
    {
        return m_folders.find(caller, uidOrTitle, least);
    }
    [[nodiscard]] Result<FolderPlace> placeOf(OrgId orgId, const QString &name) { return m_folders.placeOf(orgId, name); }
    [[nodiscard]] Result<std::vector<AlertRuleGroup>> list(const Principal &caller, const AlertRulesStore::Filter &filter);
    /// Fails with NotFound "rulegroup not found".
    [[nodiscard]] Result<AlertRuleGroup> find(const Principal &caller, const QString &folderUid, const QString &name);

    /// An unknown uid is given to a new rule, or fails with NotFound.
    enum class UnknownUids { Create, Refuse };
    /// The group becomes exactly @p wanted: rules are known by their uid, those left out are deleted unless a file says it, and one that is
    /// as wanted stays untouched. All or nothing.
    Result<AlertGroupChange> replace(const Principal &caller, AlertRuleGroup wanted, ChangedBy way, UnknownUids unknown);
    /// Fails with InvalidInput if replace() would refuse a group because of @p rule. For callers that leave such a rule out.
    [[nodiscard]] Result<void> checkAlone(const Principal &caller, const AlertRule &rule);
    /// All groups of the folder if @p name is empty. Answers how many rules went.
    Result<qint64> remove(const Principal &caller, const QString &folderUid, const QString &name, ChangedBy way);

private:
    struct Plan;
    Result<Plan> planOf(const Principal &caller, const AlertRuleGroup &wanted, ChangedBy way, UnknownUids unknown);
    Result<std::optional<AlertRule>> takeFormer(const Principal &caller, std::map<QString, AlertRule> &left, const QString &uid);
    Result<void> carryOut(const Plan &plan, qint64 change, const QString &by);

    Database &m_database;
    AlertRulesStore &m_store;
    AlertRulesService &m_rules;
    RuleFolders &m_folders;
    QuotasService &m_quotas;
    RuleReceivers &m_receivers;
};

} // namespace mdash
