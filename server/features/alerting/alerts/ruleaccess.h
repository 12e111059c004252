#pragma once

#include "features/alerting/routing/suppression.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/alerting/rules/rulefolders.h"

#include <set>

namespace mdash {

/// A deleted rule that the caller may not read and whose UID now belongs to another rule. Alerts, history and notifications are stored by
/// UID.
struct HiddenPredecessor
{
    TimePoint deletedAt{};
    std::set<std::string> labelsHashes; // of its alerts, which resolve after its deletion
    QString title, folderTitle;

    /// For an instance as recorded by a transition.
    [[nodiscard]] bool owns(const AlertInstance &instance) const;
    /// For the current labels of an instance. Timestamps cannot decide this: the first evaluation time of @p successor may precede the
    /// deletion, and the successor's own alerts must never be hidden.
    [[nodiscard]] bool ownsCurrent(const Labels &labels, const AlertRule &successor) const;
    /// Whether a notification may list its alerts. Both times are ms.
    [[nodiscard]] bool mayBeIn(TimePoint groupStartedAt, TimePoint decidedAt) const;
};
using HiddenPredecessors = std::map<QString, HiddenPredecessor>; // by uid

/// Checks permissions on objects that refer to a rule by UID, against the rule that had the UID at the time. Do not use within a
/// transaction. One per worker.
class RuleAccess
{
public:
    RuleAccess(Database &database, RuleFolders &folders) : m_rules(database), m_versions(database), m_folders(folders) {}

    [[nodiscard]] Result<HiddenPredecessors> hiddenPredecessors(const Principal &caller);
    /// Returns the @p silences for which the caller has @p minPermission on every rule. An acknowledgement has one rule, a silence has the
    /// rules that it selects by ruleUidLabel, and a general silence has none. Below the Editor role, only a silence of a single rule may be
    /// edited.
    [[nodiscard]] Result<std::vector<Silence>> allowed(const Principal &caller, std::vector<Silence> silences, Right minPermission);
    /// Fails with Forbidden.
    [[nodiscard]] Result<void> require(const Principal &caller, const Silence &silence, Right minPermission);
    /// Returns the @p ruleUids (AlertInstance::ruleUid values) whose alerts the caller may silence and acknowledge.
    [[nodiscard]] Result<std::set<QString>> silenceable(const Principal &caller, const std::set<QString> &ruleUids);
    /// Maps the id of each silence that names a rule to that rule, if it exists and the caller may read it.
    [[nodiscard]] Result<std::map<QString, AlertRule>> rulesOf(const Principal &caller, const std::vector<Silence> &silences);

private:
    /// A live or deleted rule.
    struct PermissionScope
    {
        TimePoint deletedAt{}; // zero: live
        bool isAllowed = false;
    };
    using PermissionScopes = std::multimap<QString, PermissionScope>; // by uid
    Result<PermissionScopes> scopes(const Principal &caller, const std::vector<Silence> &silences, Right minPermission);
    Result<std::vector<PastRule>> forbidden(const Principal &caller, std::vector<PastRule> deleted, Right minPermission);

    AlertRulesStore m_rules;
    RuleVersionsStore m_versions;
    RuleFolders &m_folders;
};

} // namespace mdash
