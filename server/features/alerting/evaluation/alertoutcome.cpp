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
    return {true, rule.condition(), sourceOf(rule, rule.condition()), rule.condition() + ": " + error.detail.toStdString()};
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
            if (value == found.end()) // what maths joins by fewer labels
                value = findPart(found, labels);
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
    [[nodiscard]] static Found::const_iterator findPart(const Found &found, Labels labels)
    {
        if (!found.empty())
            std::erase_if(labels, [&](const auto &label) { return !found.begin()->first->contains(label.first); });
        return found.find(&labels);
    }

    std::vector<std::pair<std::string, Found>> m_byRefId;
};

Verdict verdictOf(const std::optional<double> &value)
{
    if (!value)
        return Verdict::NoData;
    return *value != 0 ? Verdict::Alerting : Verdict::Normal;
}

/// What made classic conditions hold, as `B0`, `B1`, …
void addClassicMatches(AlertValues &values, const std::string &refId, const std::string &matches)
{
    constexpr std::size_t most = 100;
    const auto document = JsonDocument::parse(matches);
    const auto all = document ? document->root().elements() : std::vector<JsonValue>();
    for (std::size_t i = 0; i < std::min(all.size(), most); ++i) {
        bool isNumber = false;
        const double value = all[i]["value"].text().toDouble(&isNumber);
        values.push_back({refId + std::to_string(i), readLabels(all[i]["labels"].json()), isNumber ? std::optional(value) : std::nullopt});
    }
}

/// @p recovered has an entry for each of @p set, or none.
void judgeSeries(AlertOutcome &outcome, const PreparedRule &rule, const Values &values, const ValueSet &set, const ValueSet &recovered)
{
    const std::string &condition = rule.condition();
    const ValuesByLabels byLabels(values);
    std::set<std::string> known;
    for (std::size_t i = 0; i < set.values.size(); ++i) {
        const Labels &labels = labelsOf(set.values[i]);
        const std::optional<double> value = lastOf(set.values[i]);
        if (!value && labels.empty())
            continue; // nothing, or the "no value" of classic conditions
        AlertOutcome::Series series{.values = byLabels.of(labels), .verdict = verdictOf(value), .value = value};
        if (i < recovered.values.size())
            series.isRecovered = lastOf(recovered.values[i]) == 1.0;
        if (!set.customJson.empty() && series.verdict == Verdict::Alerting)
            addClassicMatches(series.values, condition, set.customJson);
        series.labels = rule.labelsFor(labels, series.values);
        series.labelsHash = labelsHashOf(series.labels);
        if (!known.insert(series.labelsHash).second) {
            outcome.series.clear();
            outcome.trouble = Trouble{true, condition, sourceOf(rule, condition),
                                      "condition " + condition + " gave two series with the labels " + writeLabels(series.labels)};
            return;
        }
        outcome.series.push_back(std::move(series));
    }
}

} // namespace

AlertOutcome judge(const PreparedRule &rule, qint64 tick, const QueryResults &data)
{
    AlertOutcome outcome{tick, {}, excess(rule, data)};
    if (outcome.trouble)
        return outcome;
    const std::string &condition = rule.condition();
    Values values = rule.expressions.evaluate(data, Millis(tick));
    const auto recovered = values.extract(std::string(PreparedRule::recoveryRefId));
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
    if (recovered && !recovered.mapped()) {
        outcome.trouble =
            Trouble{true, condition, sourceOf(rule, condition), "unloadEvaluator: " + recovered.mapped().error().detail.toStdString()};
        return outcome;
    }
    judgeSeries(outcome, rule, values, set, recovered ? *recovered.mapped() : ValueSet());
    if (outcome.series.empty() && !outcome.trouble)
        outcome.trouble = withoutData(rule, data);
    return outcome;
}

} // namespace mdash
