#pragma once

#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/provenance.h"
#include "features/alerting/rules/rulefolders.h"

namespace mdash {

/// Single rules of an organisation, as far as the caller's rights on their folders reach. One per worker.
class AlertRulesService
{
public:
    AlertRulesService(Database &database, AlertRulesStore &store, RuleFolders &folders)
        : m_database(database), m_store(store), m_folders(folders)
    {}

    /// Those in folders that the caller may see, in the order of folder, group and place.
    [[nodiscard]] Result<std::vector<AlertRule>> list(const Principal &caller, const AlertRulesStore::Filter &filter);
    [[nodiscard]] Result<AlertRule> find(const Principal &caller, const QString &uid);

    /// Puts a new rule at the end of its group, whose interval it gets.
    Result<AlertRule> create(const Principal &caller, AlertRule rule, ChangedBy way);
    /// Replaces the rule of that uid, which may come into another folder or group.
    Result<AlertRule> update(const Principal &caller, AlertRule rule, ChangedBy way);
    /// Succeeds also if there is no such rule.
    Result<void> remove(const Principal &caller, const QString &uid, ChangedBy way);

private:
    Result<void> prepare(const Principal &caller, AlertRule &rule, ChangedBy way);
    Result<void> putAtEnd(AlertRule &rule);
    Database &m_database;
    AlertRulesStore &m_store;
    RuleFolders &m_folders;
};

/// For errors: `alert rule "Disk is full"`.
[[nodiscard]] QString nameOfRule(const AlertRule &rule);
[[nodiscard]] tl::unexpected<Error> alertRuleNotFound(const QString &uid);
/// @p done of a write of @p rule; where the database only reports a conflict, it says which title is taken.
template<class T>
[[nodiscard]] Result<void> namingTheTitle(const Result<T> &done, const AlertRule &rule)
{
    if (done)
        return {};
    if (done.error().code != ErrorCode::Conflict || !done.error().messageId.isEmpty())
        return tl::unexpected(done.error());
    return fail(ErrorCode::Conflict,
                QStringLiteral("a rule \"%1\" exists in this folder already: a title is taken once in a folder").arg(rule.title),
                QStringLiteral("alerting.titleTaken"));
}

} // namespace mdash
