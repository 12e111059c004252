#pragma once

#include "features/alerting/evaluation/alerttemplate.h"
#include "features/alerting/rules/alertgrid.h"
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

    explicit PreparedRule(AlertRule given);

    const AlertRule rule;
    const AlertGrid grid;
    std::vector<Query> queries;
    const PreparedExpressions expressions;
    std::string note; // what of its labels and annotations cannot be read; else empty

    /// Of an instance: alertname and grafana_folder, then the rule's, then those of its series.
    [[nodiscard]] Labels labelsFor(const Labels &series, const AlertValues &values) const;
    [[nodiscard]] Labels annotationsFor(const Labels &instance, const AlertValues &values) const;

private:
    struct Text
    {
        std::string name;
        AlertTemplate text;
    };
    [[nodiscard]] std::vector<Text> read(const Labels &texts, std::string_view kind);

    std::vector<Text> m_labels, m_annotations;
};
using PreparedRulePtr = std::shared_ptr<const PreparedRule>;

} // namespace mdash
