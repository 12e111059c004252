#include "features/alerting/evaluation/alertoutcome.h"

#include "base/commontexts.h"
#include "base/computation.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/alerting/evaluation/nativehistogram.h"
#include "features/alerting/evaluation/rulenotices.h"
#include "features/alerting/states/alertinstance.h"
#include "features/alerting/states/storabletext.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/resultmemory.h"
#include "platform/work/knowncrashes.h"

#include <deque>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using EvaluationError = AlertOutcome::EvaluationError;
using Condition = AlertOutcome::Condition;
using Values = PreparedExpressions::Values;

constexpr std::size_t maxClassicMatches = 100;

void addOutcomeNotice(AlertOutcome &outcome, const UserText &notice)
{
    outcome.notices = outcome.notices.isEmpty() ? notice : joinTexts({outcome.notices, notice}, u"; "_s);
}

UserText tooMany(std::size_t count)
{
    return userText("evaluation.tooManySeries", u"%1 series: the limit for a rule is %2"_s, count, AlertOutcome::maxInstances);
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

EvaluationError evaluationErrorOf(const PreparedRule &rule, const std::string &refId, const UserText &what, const Error &error)
{
    constexpr qsizetype maxLength = 4'000;
    const UserText text = withLabel(what, keepIdIfUnchanged(error.detail, error.detail.left(maxLength)));
    return {true,  refId,        sourceOf(rule, refId), keepIdIfUnchanged(text, fromUtf8(storableText(text.toStdString()))),
            false, error.reason, limitOf(rule, error),  isIncomplete(error)};
}

/// Finds a query whose result is too large to process.
std::optional<EvaluationError> excess(const PreparedRule &rule, const QueryResults &data)
{
    for (const auto &[refId, result] : data) {
        if (result.frames.size() > AlertOutcome::maxInstances)
            return EvaluationError{true,
                                   refId,
                                   sourceOf(rule, refId),
                                   userText("evaluation.queryReturned", u"query %1 returned %2"_s, refId, tooMany(result.frames.size())),
                                   false,
                                   {},
                                   AlertOutcome::Limit::Size};
    }
    return std::nullopt;
}

/// Names the query or expression where the error originated, not those that depend on it.
EvaluationError causeOf(const PreparedRule &rule, const QueryResults &data, const Values &values, const Error &error)
{
    if (error.messageId == "sse.dependencyError"_L1) {
        for (const auto &[refId, result] : data) {
            if (result.error)
                return evaluationErrorOf(rule, refId, userText("evaluation.query", u"query %1"_s, refId), *result.error);
        }
        for (const auto &[refId, value] : values) {
            if (!value && value.error().messageId != "sse.dependencyError"_L1)
                return evaluationErrorOf(rule, refId, userText("evaluation.expression", u"expression %1"_s, refId), value.error());
        }
    }
    return evaluationErrorOf(rule, rule.condition(), fromUtf8(rule.condition()), error);
}

EvaluationError withoutData(const PreparedRule &rule, const QueryResults &data)
{
    EvaluationError error;
    for (const PreparedRule::Query &one : rule.queries) {
        const auto result = data.find(one.query.refId);
        if (result != data.end() && std::ranges::any_of(result->second.frames, [](const Frame &frame) { return frame.rows() > 0; }))
            continue;
        error.refId += (error.refId.empty() ? "" : ",") + one.query.refId;
        if (error.datasourceUid.empty())
            error.datasourceUid = one.query.datasourceUid;
    }
    return error;
}

struct LabelsBefore
{
    bool operator()(const Labels *a, const Labels *b) const { return *a < *b; }
};

/// Looks up the result of each query and expression for a label set. Series are excluded, because they are not single values.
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
                value = found.find(&none); // applies to all label sets
            if (value == found.end() && found.size() == 1 && labels.empty())
                value = found.begin();
            if (value == found.end()) // math expressions also join on a subset of the labels
                value = findPart(found, labels);
            if (value != found.end())
                all.push_back({refId, storableLabels(*value->first), value->second});
        }
        return all;
    }

private:
    using Found = std::map<const Labels *, std::optional<double>, LabelsBefore>;
    [[nodiscard]] static Found::const_iterator findPart(const Found &found, Labels labels)
    {
        if (!found.empty())
            std::erase_if(labels, [&](const auto &label) { return !found.begin()->first->contains(label.first); });
        return found.find(&labels);
    }

    std::vector<std::pair<std::string, Found>> m_byRefId;
};

Condition conditionOf(const std::optional<double> &value)
{
    if (!value)
        return Condition::NoData;
    return *value != 0 ? Condition::Alerting : Condition::Normal;
}

/// The series that matched classic conditions, as `B0`, `B1`, …
AlertValues classicMatchesOf(const std::string &refId, const std::string &matches)
{
    const auto document = JsonDocument::parse(matches, {.bytes = matches.size()});
    const auto all = document ? document->root().elements() : std::vector<JsonValue>();
    AlertValues values;
    for (std::size_t i = 0; i < std::min(all.size(), maxClassicMatches); ++i) {
        bool isNumber = false;
        const double value = all[i]["value"].text().toDouble(&isNumber);
        values.push_back({refId + std::to_string(i), storableLabels(readLabels(all[i]["labels"].json())),
                          isNumber ? std::optional(value) : std::nullopt, storableText(std::string(all[i]["metric"].string()))});
    }
    return values;
}

/// If several series map to one alert, the most severe one wins.
int severityOf(const AlertOutcome::Series &series)
{
    if (series.condition == Condition::Normal)
        return series.isRecovered.value_or(true) ? 0 : 2;
    return series.condition == Condition::NoData ? 1 : 3;
}

/// Long texts count four times, for their copies in the rule's state and in the rows that store it.
std::size_t sizeOfInstance(const AlertOutcome::Series &series)
{
    const auto sizeOfCopies = [](const Labels &labels) { return std::max(sizeOf(labels), 4 * textBytesOf(labels)); };
    std::size_t bytes = sizeof series + series.histogram.size() + sizeOfCopies(series.labels);
    for (const AlertValue &value : series.values)
        bytes += sizeof value + sizeOfCopies(value.labels);
    return bytes;
}

/// Collects the instances of one evaluation.
class EvaluatedSeries
{
public:
    EvaluatedSeries(const PreparedRule &rule, const MemoryBudget &budget) : m_rule(rule), m_memory(budget) {}

    /// Sets the labels of @p series from @p own, which the query gave it. They must outlive this object.
    Result<void> add(AlertOutcome::Series series, const Labels &own)
    {
        series.labels = m_rule.labelsFor(own, series.values);
        series.labelsHash = labelsHashOf(series.labels);
        series.replaced = m_rule.replacedIn(own);
        TRY(m_memory.add(sizeOfInstance(series)));
        if (const std::size_t bytes = textBytesOf(series.labels); bytes > 2 * maxAlertLabelBytes && !m_rule.settings.recording)
            return fail(ErrorCode::TooLarge,
                        userText("evaluation.labelsTooLarge", u"a series has %1 bytes of labels: at most %2 are accepted"_s, bytes,
                                 2 * maxAlertLabelBytes));
        const auto [it, isNew] = m_known.try_emplace(series.labelsHash, Known{m_all.size(), {}});
        const bool mayMerge = m_rule.kind == RuleKind::Grafana && !m_rule.settings.recording;
        if (!it->second.sources.insert(&own).second || (!isNew && !mayMerge))
            return fail(ErrorCode::Unprocessable,
                        userText("evaluation.duplicateSeries", u"there are two series with the labels %1"_s, writeLabels(series.labels)));
        if (isNew)
            m_all.push_back(std::move(series));
        else if (AlertOutcome::Series &first = m_all[it->second.position]; severityOf(series) > severityOf(first))
            first = std::move(series);
        return {};
    }

    [[nodiscard]] std::vector<AlertOutcome::Series> take() { return std::move(m_all); }

private:
    struct Known
    {
        std::size_t position = 0;
        std::set<const Labels *, LabelsBefore> sources;
    };

    const PreparedRule &m_rule;
    const MemoryCharge m_memory;
    std::vector<AlertOutcome::Series> m_all;
    std::map<std::string, Known> m_known; // by the hash of the instance's labels
};

/// @p recovered has an entry for each element of @p set, or is empty.
Result<std::vector<AlertOutcome::Series>> evaluateSeries(const PreparedRule &rule, const Values &values, const ValueSet &set,
                                                         const ValueSet &recovered, const MemoryBudget &budget)
{
    if (set.values.size() > AlertOutcome::maxInstances)
        return fail(ErrorCode::TooLarge, tooMany(set.values.size()));
    const ValuesByLabels byLabels(values);
    EvaluatedSeries evaluated(rule, budget);
    for (std::size_t i = 0; i < set.values.size(); ++i) {
        const Labels &labels = labelsOf(set.values[i]);
        const std::optional<double> value = lastOf(set.values[i]);
        if (!value && labels.empty())
            continue; // nothing, or the "no value" of classic conditions
        AlertOutcome::Series series{.values = byLabels.of(labels), .condition = conditionOf(value), .value = value};
        if (i < recovered.values.size())
            series.isRecovered = lastOf(recovered.values[i]) == 1.0;
        if (!set.customJson.empty())
            series.values = classicMatchesOf(rule.condition(), set.customJson);
        TRY(evaluated.add(std::move(series), labels));
    }
    return evaluated.take();
}

/// One alert or recorded sample for each series that the query @p refId returned, whatever its value.
Result<std::vector<AlertOutcome::Series>> returnedSeries(const PreparedRule &rule, const std::string &refId, const QueryResult &result,
                                                         const MemoryBudget &budget)
{
    if (result.error)
        return tl::unexpected(*result.error);
    EvaluatedSeries evaluated(rule, budget);
    std::deque<Labels> returned;
    const auto add = [&](Labels labels, std::optional<double> value, std::string histogram) {
        const Labels shown = storableLabels(labels);
        AlertValues values{{refId, shown, value}};
        if (!rule.settings.recording)
            values = {{prometheusMathRefId, shown, 1}, values.front(), {rule.condition(), shown, 1}};
        return evaluated.add(
            {.values = std::move(values), .condition = Condition::Alerting, .value = value, .histogram = std::move(histogram)},
            returned.emplace_back(std::move(labels)));
    };
    for (const Frame &frame : result.frames) {
        if (isNativeHistogram(frame)) {
            std::string encoded = TRY(rule.settings.recording ? encodeHistogram(frame) : Result<std::string>());
            TRY(add(labelsOfHistogram(frame), 0, std::move(encoded)));
            continue;
        }
        const ValueSet set = TRY(valuesOf({frame}, refId, budget));
        for (const MathValue &one : set.values) {
            if (const std::optional<double> value = lastOf(one))
                TRY(add(labelsOf(one), value, {}));
        }
    }
    return evaluated.take();
}

AlertOutcome evaluateQuery(const PreparedRule &rule, TimePoint tick, const QueryResults &data, const std::string &refId)
{
    auto series = returnedSeries(rule, refId, data.at(refId), budgetAfter(data, rule.memoryOwner));
    if (!series)
        return {tick, {}, evaluationErrorOf(rule, refId, userText("evaluation.query", u"query %1"_s, refId), series.error())};
    // An empty result is healthy, unless a user has changed the settings with which the rule was imported.
    const bool mayBeEmpty = rule.settings.recording || (rule.rule.noDataState == NoDataState::Ok && rule.settings.missingEvaluations == 1);
    if (series->empty() && !mayBeEmpty)
        return {tick, {}, withoutData(rule, data), {}, noticesOf(data, {})};
    AlertOutcome outcome{tick, *std::move(series), {}, {}, noticesOf(data, {})};
    if (!rule.settings.recording && std::ranges::any_of(data.at(refId).frames, isNativeHistogram))
        addOutcomeNotice(outcome, userText("evaluation.histogramValue",
                                           u"the value of a native histogram is shown as 0: use histogram_count or histogram_quantile"_s));
    return outcome;
}

bool hasNativeHistogram(const QueryResults::value_type &result)
{
    return std::ranges::any_of(result.second.frames, isNativeHistogram);
}

/// Expressions would take the columns of a histogram for series.
QueryResults withHistogramsRefused(QueryResults data)
{
    const UserText text =
        userText("evaluation.nativeHistogram",
                 u"the result has a native histogram: expected numbers, for example from histogram_count or histogram_quantile"_s);
    for (auto &result : data) {
        if (hasNativeHistogram(result))
            result.second.error = Error{ErrorCode::Unprocessable, text, {}, {}};
    }
    return data;
}

AlertOutcome evaluateCondition(const PreparedRule &rule, TimePoint tick, const QueryResults &data)
{
    const std::string &condition = rule.condition();
    const MemoryBudget budget = budgetAfter(data, rule.memoryOwner);
    Values values = rule.expressions.evaluate(data, budget, tick.time_since_epoch());
    const auto recovered = values.extract(std::string(PreparedRule::recoveryRefId));
    if (const auto requested = data.find(condition); requested != data.end() && !values.contains(condition))
        values.emplace(condition, requested->second.error ? tl::unexpected(*requested->second.error)
                                                          : valuesOf(requested->second.frames, condition, budget));
    const auto evaluated = values.find(condition);
    if (evaluated == values.end() || !evaluated->second) {
        const Error unknown{
            ErrorCode::InvalidInput,
            userText("evaluation.conditionNotFound", u"the condition does not refer to a query or expression of the rule"_s),
            {},
            {}};
        return {tick, {}, causeOf(rule, data, values, evaluated == values.end() ? unknown : evaluated->second.error())};
    }
    if (recovered && !recovered.mapped())
        return {tick, {}, evaluationErrorOf(rule, condition, u"unloadEvaluator"_s, recovered.mapped().error())};
    static const ValueSet none;
    auto series = evaluateSeries(rule, values, *evaluated->second, recovered ? *recovered.mapped() : none, budget);
    if (!series && series.error().code == ErrorCode::Unprocessable && !explainEqualLabels(data).isEmpty())
        series.error().detail = joinTexts({series.error().detail, explainEqualLabels(data)}, u"; "_s);
    if (!series)
        return {
            tick, {}, evaluationErrorOf(rule, condition, userText("evaluation.condition", u"condition %1"_s, condition), series.error())};
    if (series->empty())
        return {tick, {}, withoutData(rule, data), {}, noticesOf(data, values)};
    AlertOutcome outcome{tick, *std::move(series), {}, {}, noticesOf(data, values)};
    if (outcome.series.front().values.size() < maxClassicMatches)
        return outcome;
    const std::string &matches = evaluated->second->customJson;
    if (const auto all = JsonDocument::parse(matches, {.bytes = matches.size()}); all && all->root().size() > maxClassicMatches)
        addOutcomeNotice(outcome, userText("evaluation.classicMatchesCut", u"$values has only the first %1 of %2 matching series"_s,
                                           maxClassicMatches, all->root().size()));
    return outcome;
}

} // namespace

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

AlertOutcome::Limit limitOf(const PreparedRule &rule, const Error &error)
{
    if (error.messageId == "query.upstream"_L1)
        return AlertOutcome::Limit::None;
    if (error.code == ErrorCode::TooLarge)
        return AlertOutcome::Limit::Size;
    // The author of a Grafana rule chooses what a timeout means, with execErrState.
    const bool isTimeout = error.code == ErrorCode::Timeout && rule.kind == RuleKind::Prometheus;
    return isTimeout || error.code == ErrorCode::TooManyRequests ? AlertOutcome::Limit::Load : AlertOutcome::Limit::None;
}

AlertOutcome notEvaluated(TimePoint tick, const Error &error)
{
    const UserText text = userText("evaluation.notEvaluated", u"The rule is not evaluated. %1"_s, error.detail);
    return {tick, {}, EvaluationError{.isError = true, .text = text, .limit = AlertOutcome::Limit::Defect}};
}

AlertOutcome evaluateOneReplica(const PreparedRule &rule, TimePoint tick, const QueryResults &data)
{
    for (const auto &[refId, result] : data) {
        const QString id = result.error ? result.error->messageId : QString();
        if (id == workFailed || id == workRefused || id == Computation::tooSlow)
            return notEvaluated(tick, *result.error);
        if (result.error && isIncomplete(*result.error))
            return {tick, {}, evaluationErrorOf(rule, refId, userText("evaluation.query", u"query %1"_s, refId), *result.error)};
    }
    if (auto error = excess(rule, data))
        return {tick, {}, std::move(error)};
    if (rule.kind == RuleKind::Prometheus && data.contains(prometheusQueryRefId))
        return evaluateQuery(rule, tick, data, prometheusQueryRefId);
    if (std::ranges::none_of(data, hasNativeHistogram))
        return evaluateCondition(rule, tick, data);
    const auto recorded = rule.settings.recording ? data.find(rule.condition()) : data.end();
    const auto isInstant = [](const Frame &frame) { return frame.meta.resultType == "vector"; };
    if (recorded != data.end() && std::ranges::all_of(recorded->second.frames, isInstant))
        return evaluateQuery(rule, tick, data, recorded->first);
    return evaluateCondition(rule, tick, withHistogramsRefused(data));
}

} // namespace mdash
