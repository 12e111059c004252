#pragma once

#include "features/alerting/rules/evaluationschedule.h"
#include "features/alerting/rules/prometheusrule.h"
#include "features/alerting/rules/rulesettings.h"
#include "features/alerting/rules/selectedmetrics.h"
#include "features/alerting/templates/alerttemplate.h"
#include "features/datasources/queries/expressions/expressionengine.h"
#include "platform/work/worklabel.h"

#include <set>

namespace mdash {

/// A rule parsed once for all its evaluations. Immutable and shared between threads.
class PreparedRule
{
public:
    struct Query
    {
        DataQuery query; // its range is relative to the evaluation time
        std::string key; // queries with equal keys get the same result at one evaluation time
    };

    /// The expression that tests whether a series has reached the condition's recovery threshold. Exists only in rules that have one.
    static constexpr std::string_view recoveryRefId = "(recovered)";

    enum class Purpose {
        Evaluation,
        Request, // a preview or backtest, which uses the memory budget of requests
    };

    explicit PreparedRule(AlertRule given, Purpose purpose = Purpose::Evaluation);

    const AlertRule rule;
    const EvaluationSchedule schedule;
    const RuleSettings settings;
    const RuleKind kind;
    const bool hasPrometheusLabels;
    const SelectedMetrics selected;
    std::vector<Query> queries;
    const PreparedExpressions expressions;
    const MemoryBudget::Owner memoryOwner;
    /// Of its scheduled evaluations.
    const WorkLabelPtr workLabel = makeLabel({.kind = WorkKind::Rule,
                                              .orgId = rule.orgId.value,
                                              .object = rule.uid.toStdString(),
                                              .version = rule.version,
                                              .caller = "rule:" + std::to_string(rule.id)});
    std::string note; // errors in its labels and annotations; otherwise empty
    /// One of its data sources charges for requests, so only one node evaluates it. Set before its first query.
    mutable std::atomic<bool> isBilled{false};
    /// Its expressions have taken so long that they must take turns with other work.
    mutable std::atomic<bool> isSlow{false};

    /// The data sources that it queries.
    [[nodiscard]] std::set<std::string> sourceUids() const;
    /// The refId whose result counts.
    [[nodiscard]] const std::string &condition() const { return settings.recording ? settings.recording->from : rule.condition; }
    /// Whether the rule queries a data source without reading a series, as with `vector(1)`. Its alert shows that the data source is alive.
    [[nodiscard]] bool isHeartbeat() const { return !settings.recording && !queries.empty() && selected.isEmpty(); }
    /// The `query_offset` of a Prometheus rule: it reads and writes samples that long before the evaluation time.
    [[nodiscard]] Millis queryOffset() const;
    /// The labels of an instance: alertname and grafana_folder, then the rule's labels, then those of its series. Empty labels are omitted.
    /// With hasPrometheusLabels, an alert has neither grafana_folder nor `__name__`.
    [[nodiscard]] Labels labelsFor(const Labels &series, const AlertValues &values) const;
    /// The labels of the alert that reports an error or no data for query @p refId. An empty @p alertName means the rule's name.
    [[nodiscard]] Labels errorLabels(const std::string &sourceUid, const std::string &refId, std::string_view alertName) const;
    /// The labels of @p series that a rule label replaces.
    [[nodiscard]] Labels replacedIn(const Labels &series) const;
    /// Omits empty annotations, unless hasPrometheusLabels.
    /// `$labels` holds the labels of the series, which are @p instance and @p replaced, plus alertname and grafana_folder.
    [[nodiscard]] Labels annotationsFor(const Labels &instance, const AlertValues &values, const Labels &replaced = {}) const;

private:
    struct Text
    {
        std::string name;
        AlertTemplate text;
    };
    [[nodiscard]] std::vector<Text> read(const Labels &texts, std::string_view field);

    std::vector<Text> m_labels, m_annotations;
};
/// The range of the result is relative to the evaluation time.
[[nodiscard]] DataQuery dataQueryOf(const AlertQuery &from);
/// @p query as it is sent at @p tick.
[[nodiscard]] DataQuery queryAt(DataQuery query, TimePoint tick);

using PreparedRulePtr = std::shared_ptr<const PreparedRule>;

} // namespace mdash
