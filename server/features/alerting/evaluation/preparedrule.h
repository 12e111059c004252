#pragma once

#include "features/alerting/rules/alertgrid.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/alerting/templates/alerttemplate.h"
#include "features/queries/expressions/expressionengine.h"

namespace mdash {

/// A rule that was read once for its many evaluations. Immutable, shared between threads.
class PreparedRule
{
public:
    struct Query
    {
        DataQuery query; // its range is relative to the evaluation's instant
        std::string key; // equal ones get the same answer at one instant
    };

    /// The expression that says whether a series has reached the recovery value of the condition; only in rules that have one.
    static constexpr std::string_view recoveryRefId = "(recovered)";

    enum class Purpose {
        Evaluation,
        Backtest, // takes its memory from that of requests
        Preview, // too, and gets no tolerance for what only stored rules may have
    };

    explicit PreparedRule(AlertRule given, Purpose purpose = Purpose::Evaluation);

    const AlertRule rule;
    const AlertGrid grid;
    const RuleSettings settings;
    std::vector<Query> queries;
    const PreparedExpressions expressions;
    const MemoryBudget::Owner memoryOwner;
    const bool isOfPrometheus; // it was imported from there, and behaves as it did there
    std::string note; // what of its expressions, labels and annotations cannot be read; else empty

    /// The refId whose result counts.
    [[nodiscard]] const std::string &condition() const { return settings.recording ? settings.recording->from : rule.condition; }
    /// Of an instance: alertname and grafana_folder, then the rule's, then those of its series. Empty ones are left out, but for
    /// rules under the compatibility switch.
    [[nodiscard]] Labels labelsFor(const Labels &series, const AlertValues &values) const;
    /// Of the alert that says that query @p refId of a source failed, or had no data. Without @p alertName it has the rule's.
    [[nodiscard]] Labels troubleLabels(const std::string &sourceUid, const std::string &refId, std::string_view alertName) const;
    /// Those of @p series that a label of the rule replaces.
    [[nodiscard]] Labels replacedIn(const Labels &series) const;
    /// Without empty ones. `$labels` are those of the series, which are @p instance and @p replaced, with alertname and grafana_folder.
    [[nodiscard]] Labels annotationsFor(const Labels &instance, const AlertValues &values, const Labels &replaced = {}) const;

private:
    struct Text
    {
        std::string name;
        AlertTemplate text;
    };
    [[nodiscard]] std::vector<Text> read(const Labels &texts, std::string_view kind);

    std::vector<Text> m_labels, m_annotations;
};
/// With its range relative to the evaluation's instant.
[[nodiscard]] DataQuery dataQueryOf(const AlertQuery &from);
/// @p query as it is asked at @p tick.
[[nodiscard]] DataQuery askedAt(DataQuery query, qint64 tick);

using PreparedRulePtr = std::shared_ptr<const PreparedRule>;

} // namespace mdash
