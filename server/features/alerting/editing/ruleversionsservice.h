#pragma once

#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/rules/ruleversionsstore.h"

namespace mdash {

/// Former versions of rules and the bin, as far as the caller's rights reach. One per worker.
class RuleVersionsService
{
public:
    RuleVersionsService(RuleVersionsStore &store, AlertRulesService &rules, RuleFolders &folders)
        : m_store(store), m_rules(rules), m_folders(folders)
    {}

    /// Newest first.
    [[nodiscard]] Result<std::vector<PastRule>> versions(const Principal &caller, const QString &uid);
    /// Saves an earlier version as the next one. The rule stays in its folder and group, and paused or not.
    Result<AlertRule> restore(const Principal &caller, const QString &uid, int version);

    /// Of each uid, the last one that the caller may see.
    [[nodiscard]] Result<std::vector<PastRule>> bin(const Principal &caller);
    /// As a rule of people's, into its former folder if @p folderUid is empty.
    Result<AlertRule> undelete(const Principal &caller, const QString &uid, const QString &folderUid);
    Result<void> purge(const Principal &caller, const QString &uid);

private:
    /// The rules of @p uid that the caller may change, most recently deleted first; at least one.
    Result<std::vector<PastRule>> inBin(const Principal &caller, const QString &uid);

    RuleVersionsStore &m_store;
    AlertRulesService &m_rules;
    RuleFolders &m_folders;
};

} // namespace mdash
