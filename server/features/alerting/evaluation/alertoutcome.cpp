#include "features/alerting/evaluation/alertoutcome.h"

#include "base/utf8.h"
#include "features/alerting/states/alertinstance.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using Trouble = AlertOutcome::Trouble;
using Verdict = AlertOutcome::Verdict;
using Values = PreparedExpressions::Values;

std::string tooMany(std::size_t count)
{
    return u"%1 series: a rule may watch %2 at most"_s.arg(count).arg(AlertOutcome::mostInstances).toStdString();
}

const std::string &sourceOf(const PreparedRule &rule, const std::string &refId)
{
    static const std::string expression = "__expr__";
    for (const PreparedRule::Query &one : rule.queries) {
        if (one.query.refId == refId)
            return one.query.datasourceUid;
    }
    return expression;
}

/// The query that gave too much to compute with.
std::optional<Trouble> excess(const PreparedRule &rule, const QueryResults &data)
{
    for (const auto &[refId, result] : data) {
        if (result.frames.size() > AlertOutcome::mostInstances)
            return Trouble{true, refId, sourceOf(rule, refId), "query " + refId + " gave " + tooMany(result.frames.size())};
    }
    return std::nullopt;
}

/// Names the query or expression where it began, not all that depends on it.
Trouble causeOf(const PreparedRule &rule, const QueryResults &data, const Values &values, const Error &error)
{
    if (error.messageId == "sse.dependencyError"_L1) {
        for (const auto &[refId, result] : data) {
            if (result.error)
                return {true, refId, sourceOf(rule, refId), "query " + refId + ": " + result.error->detail.toStdString()};
        }
        for (const auto &[refId, value] : values) {
            if (!value && value.error().messageId != "sse.dependencyError"_L1)
                return {true, refId, sourceOf(rule, refId), "expression " + refId + ": " + value.error().detail.toStdString()};
        }
    }
    return {true, rule.rule.condition, sourceOf(rule, rule.rule.condition), rule.rule.condition + ": " + error.detail.toStdString()};
}

Trouble withoutData(const PreparedRule &rule, const QueryResults &data)
{
    Trouble trouble;
    for (const PreparedRule::Query &one : rule.queries) {
        const auto result = data.find(one.query.refId);
        if (result != data.end() && std::ranges::any_of(result->second.frames, [](const Frame &frame) { return frame.rows() > 0; }))
            continue;
        trouble.refId += (trouble.refId.empty() ? "" : ",") + one.query.refId;
        if (trouble.datasourceUid.empty())
            trouble.datasourceUid = one.query.datasourceUid;
    }
    return trouble;
}

/// The last value of a series, the one of everything else.
std::optional<double> lastOf(const MathValue &value)
{
    if (const auto *series = std::get_if<Series>(&value))
        return series->values.empty() ? std::nullopt : series->values.back();
    if (const auto *number = std::get_if<Number>(&value))
        return number->value;
    if (const auto *scalar = std::get_if<Scalar>(&value))
        return scalar->value;
    return std::nullopt;
}

/// Finds what each query and expression gave for a label set. Series are no single values, so they are not in it.
class ValuesByLabels
{
public:
    explicit ValuesByLabels(const Values &values)
    {
        for (const auto &[refId, value] : values) {
            if (!value)
                continue;
            auto &found = m_byRefId.emplace_back(refId, Found{}).second;
            for (const MathValue &one : value->values) {
                if (std::holds_alternative<Number>(one) || std::holds_alternative<Scalar>(one))
                    found.emplace(&labelsOf(one), lastOf(one));
            }
        }
    }

    [[nodiscard]] AlertValues of(const Labels &labels) const
    {
        static const Labels none;
        AlertValues all;
        for (const auto &[refId, found] : m_byRefId) {
            auto value = found.find(&labels);
            if (value == found.end())
                value = found.find(&none); // holds for all
            if (value == found.end() && found.size() == 1 && labels.empty())
                value = found.begin();
            if (value != found.end())
                all.push_back({refId, *value->first, value->second});
        }
        return all;
    }

private:
    struct Less
    {
        bool operator()(const Labels *a, const Labels *b) const { return *a < *b; }
    };
    using Found = std::map<const Labels *, std::optional<double>, Less>;
    std::vector<std::pair<std::string, Found>> m_byRefId;
};

Verdict verdictOf(const std::optional<double> &value)
{
    if (!value)
        return Verdict::NoData;
    return *value != 0 ? Verdict::Alerting : Verdict::Normal;
}

} // namespace

AlertOutcome judge(const PreparedRule &rule, qint64 tick, const QueryResults &data)
{
    AlertOutcome outcome{tick, {}, excess(rule, data)};
    if (outcome.trouble)
        return outcome;
    const std::string &condition = rule.rule.condition;
    Values values = rule.expressions.evaluate(data, Millis(tick));
    if (const auto asked = data.find(condition); asked != data.end() && !values.contains(condition))
        values.emplace(condition, asked->second.error ? tl::unexpected(*asked->second.error) : valuesOf(asked->second.frames, condition));
    const auto judged = values.find(condition);
    if (judged == values.end() || !judged->second) {
        const Error unknown{ErrorCode::InvalidInput, u"the condition is none of the rule's queries and expressions"_s, {}, {}};
        outcome.trouble = causeOf(rule, data, values, judged == values.end() ? unknown : judged->second.error());
        return outcome;
    }
    const ValueSet &set = *judged->second;
    if (set.values.size() > AlertOutcome::mostInstances) {
        outcome.trouble =
            Trouble{true, condition, sourceOf(rule, condition), "condition " + condition + " gave " + tooMany(set.values.size())};
        return outcome;
    }
    const ValuesByLabels byLabels(values);
    std::set<std::string> known;
    for (const MathValue &value : set.values) {
        const Labels &labels = labelsOf(value);
        const Verdict verdict = verdictOf(lastOf(value));
        if (verdict == Verdict::NoData && labels.empty())
            continue; // nothing, or the "no value" of classic conditions
        AlertOutcome::Series series{{}, {}, byLabels.of(labels), verdict};
        series.labels = rule.labelsFor(labels, series.values);
        series.labelsHash = labelsHashOf(series.labels);
        if (!known.insert(series.labelsHash).second) {
            outcome.series.clear();
            outcome.trouble = Trouble{true, condition, sourceOf(rule, condition),
                                      "condition " + condition + " gave two series with the labels " + writeLabels(series.labels)};
            return outcome;
        }
        outcome.series.push_back(std::move(series));
    }
    if (outcome.series.empty())
        outcome.trouble = withoutData(rule, data);
    return outcome;
}

} // namespace mdash
