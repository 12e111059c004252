#pragma once

#include "api/alerting/alerthistory.h"
#include "api/alerting/alertingshards.h"
#include "api/alerting/alertmanagerresponses.h"
#include "api/alerting/alertrules.h"
#include "widgets/factlist.h"

namespace mdash::console {

/// Returns why a rule is read-only, or an empty string if it has no provenance.
[[nodiscard]] QString ruleReadOnlyReason(const QString &provenance);

/// The state under which the server counts and filters the rule.
[[nodiscard]] QString listedRuleState(const RuleListEntry &rule);

/// The firing alerts that are silenced, inhibited or muted, or nullopt if they are unknown.
using SuppressedAlerts = std::optional<std::vector<ListedAlert>>;

/// The @p state of a rule with @p firing alerts, changed to say if some or all of them are suppressed.
[[nodiscard]] Cell withSuppression(Cell state, const QString &ruleUid, qint64 firing, const SuppressedAlerts &quiet);

/// Extra data on the rules of a page, from separate requests. Any part can be missing.
struct AlertRuleFacts
{
    std::map<QString, ListedRuleState> states; // by uid
    SuppressedAlerts quiet;
    std::vector<AlertGroupOwner> owners; // only those in the caller's organisation
    QHash<QString, QString> sourceNames; // by uid
};

/// The row keys are rule uids.
[[nodiscard]] std::vector<Column> alertRuleColumns();
/// Its last error and its unknown metrics. Empty if it has neither.
[[nodiscard]] QString ruleProblem(const RuleListEntry &rule);
[[nodiscard]] std::vector<Row> alertRuleRows(const std::vector<RuleListEntry> &rules, const AlertRuleFacts &facts);
[[nodiscard]] std::vector<Fact> alertRuleFacts(const RuleListEntry &rule, const AlertRuleFacts &facts);

/// Each row's value is its index in @p instances.
[[nodiscard]] std::vector<Column> alertInstanceColumns();
[[nodiscard]] std::vector<Row> alertInstanceRows(const std::vector<ListedInstance> &instances, const SuppressedAlerts &quiet);

/// Each row's value is the time of the change.
[[nodiscard]] std::vector<Column> alertChangeColumns();
[[nodiscard]] std::vector<Row> alertChangeRows(const StateChangeList &changes);

[[nodiscard]] std::vector<Column> alertReasonColumns();
[[nodiscard]] std::vector<Row> alertReasonRows(const AlertExplanation &explanation);

/// The queries and expressions of @p rule, which is in the format of the provisioning API.
[[nodiscard]] std::vector<Column> alertQueryColumns();
[[nodiscard]] std::vector<Row> alertQueryRows(const RawJson &rule, const QHash<QString, QString> &sourceNames);

} // namespace mdash::console
