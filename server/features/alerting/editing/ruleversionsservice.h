#pragma once

#include "features/alerting/rules/alertrulesservice.h"
#include "features/alerting/rules/ruleversionsstore.h"

namespace mdash {

/// What a restore takes from the user instead of the stored rule. An empty text keeps the stored one.
struct RestoreChoices
{
    QString title{}, folderUid{}, group{};
    std::optional<QString> receiver{}; // as in BulkEdit
};

/// Earlier versions of rules and the trash, limited by the caller's permissions. One per worker.
class RuleVersionsService
{
public:
    RuleVersionsService(RuleVersionsStore &store, AlertRulesService &rules, RuleFolders &folders)
        : m_store(store), m_rules(rules), m_folders(folders)
    {}

    /// Newest first.
    [[nodiscard]] Result<std::vector<PastRule>> versions(const Principal &caller, const QString &uid);
    /// Saves an earlier version as the next version. The rule keeps its paused state and, unless @p withPlace, its folder, group and
    /// interval. The interval of a group that has other rules never changes.
    Result<AlertRule> restore(const Principal &caller, const QString &uid, int version, bool withPlace, const RestoreChoices &choices);

    /// For each UID, the last deleted rule that the caller may see.
    [[nodiscard]] Result<std::vector<PastRule>> trash(const Principal &caller);
    /// Restores the rule without provenance.
    Result<AlertRule> undelete(const Principal &caller, const QString &uid, const RestoreChoices &choices);
    Result<void> purge(const Principal &caller, const QString &uid);

private:
    /// The rules of @p uid that the caller may change, most recently deleted first; at least one.
    Result<std::vector<PastRule>> inTrash(const Principal &caller, const QString &uid);

    RuleVersionsStore &m_store;
    AlertRulesService &m_rules;
    RuleFolders &m_folders;
};

} // namespace mdash
