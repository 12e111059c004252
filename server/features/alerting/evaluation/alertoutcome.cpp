#include "features/alerting/evaluation/alertoutcome.h"

#include "base/utf8.h"
#include "features/alerting/states/alertinstance.h"
#include "features/alerting/states/storabletext.h"
#include "features/queries/resultmemory.h"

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

Trouble troubleOf(const PreparedRule &rule, const std::string &refId, const std::string &what, const Error &error)
{
    constexpr qsizetype longest = 4'000;
    return {true, refId, sourceOf(rule, refId), storableText(what + ": " + error.detail.left(longest).toStdString()), false, error.reason};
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
                return troubleOf(rule, refId, "query " + refId, *result.error);
        }
        for (const auto &[refId, value] : values) {
            if (!value && value.error().messageId != "sse.dependencyError"_L1)
                return troubleOf(rule, refId, "expression " + refId, value.error());
        }
    }
    return troubleOf(rule, rule.condition(), rule.condition(), error);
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

struct LabelsBefore
{
    bool operator()(const Labels *a, const Labels *b) const { return *a < *b; }
};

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

Verdict verdictOf(const std::optional<double> &value)
{
    if (!value)
        return Verdict::NoData;
    return *value != 0 ? Verdict::Alerting : Verdict::Normal;
}

/// The series that matched classic conditions, as `B0`, `B1`, …
AlertValues classicMatchesOf(const std::string &refId, const std::string &matches)
{
    constexpr std::size_t most = 100;
    const auto document = JsonDocument::parse(matches, {.bytes = matches.size()});
    const auto all = document ? document->root().elements() : std::vector<JsonValue>();
    AlertValues values;
    for (std::size_t i = 0; i < std::min(all.size(), most); ++i) {
        bool isNumber = false;
        const double value = all[i]["value"].text().toDouble(&isNumber);
        values.push_back({refId + std::to_string(i), storableLabels(readLabels(all[i]["labels"].json())),
                          isNumber ? std::optional(value) : std::nullopt, storableText(std::string(all[i]["metric"].string()))});
    }
    return values;
}

/// A classic condition has only its matches as values. Under the compatibility switch they follow the others, and only while it fires.
void addClassicMatches(AlertOutcome::Series &series, const PreparedRule &rule, const std::string &matches)
{
    if (rule.rule.behaviour != Behaviour::Legacy) {
        series.values = classicMatchesOf(rule.condition(), matches);
    } else if (series.verdict == Verdict::Alerting) {
        for (AlertValue &match : classicMatchesOf(rule.condition(), matches))
            series.values.emplace_back(std::move(match)).metric.reset();
    }
}

/// Of series that become one alert, the most urgent one counts.
int urgencyOf(const AlertOutcome::Series &series)
{
    if (series.verdict == Verdict::Normal)
        return series.isRecovered.value_or(true) ? 0 : 2;
    return series.verdict == Verdict::NoData ? 1 : 3;
}

/// Long texts count four times, for their copies in the rule's state and in the rows that store it.
std::size_t sizeOfInstance(const AlertOutcome::Series &series)
{
    const auto sizeOfCopies = [](const Labels &labels) { return std::max(sizeOf(labels), 4 * textBytesOf(labels)); };
    std::size_t bytes = sizeof series + sizeOfCopies(series.labels);
    for (const AlertValue &value : series.values)
        bytes += sizeof value + sizeOfCopies(value.labels);
    return bytes;
}

/// Collects the instances of one evaluation.
class JudgedSeries
{
public:
    JudgedSeries(const PreparedRule &rule, const MemoryBudget &budget) : m_rule(rule), m_memory(budget) {}

    /// @p own are the labels that the query gave the series; they must outlive this object.
    Result<void> add(AlertOutcome::Series series, const Labels &own)
    {
        if (auto room = m_memory.add(sizeOfInstance(series)); !room)
            return room;
        if (const std::size_t bytes = textBytesOf(series.labels); bytes > 2 * mostAlertLabelBytes && !m_rule.settings.recording)
            return fail(ErrorCode::TooLarge,
                        u"a series has %1 bytes of labels: at most %2 are accepted"_s.arg(bytes).arg(2 * mostAlertLabelBytes));
        const auto [place, isNew] = m_known.try_emplace(series.labelsHash, Known{m_all.size(), {}});
        const bool mayMerge = !m_rule.isOfPrometheus && !m_rule.settings.recording;
        if (!place->second.sources.insert(&own).second || (!isNew && !mayMerge))
            return fail(ErrorCode::Unprocessable, u"there are two series with the labels "_s + fromUtf8(writeLabels(series.labels)));
        if (isNew)
            m_all.push_back(std::move(series));
        else if (AlertOutcome::Series &first = m_all[place->second.position]; urgencyOf(series) > urgencyOf(first))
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

/// @p recovered has an entry for each of @p set, or none.
Result<std::vector<AlertOutcome::Series>> judgeSeries(const PreparedRule &rule, const Values &values, const ValueSet &set,
                                                      const ValueSet &recovered, const MemoryBudget &budget)
{
    if (set.values.size() > AlertOutcome::mostInstances)
        return fail(ErrorCode::TooLarge, fromUtf8(tooMany(set.values.size())));
    const ValuesByLabels byLabels(values);
    JudgedSeries judged(rule, budget);
    for (std::size_t i = 0; i < set.values.size(); ++i) {
        const Labels &labels = labelsOf(set.values[i]);
        const std::optional<double> value = lastOf(set.values[i]);
        if (!value && labels.empty())
            continue; // nothing, or the "no value" of classic conditions
        AlertOutcome::Series series{.values = byLabels.of(labels), .verdict = verdictOf(value), .value = value};
        if (i < recovered.values.size())
            series.isRecovered = lastOf(recovered.values[i]) == 1.0;
        if (!set.customJson.empty())
            addClassicMatches(series, rule, set.customJson);
        series.labels = rule.labelsFor(labels, series.values);
        series.labelsHash = labelsHashOf(series.labels);
        series.replaced = rule.replacedIn(labels);
        if (const auto added = judged.add(std::move(series), labels); !added)
            return tl::unexpected(added.error());
    }
    return judged.take();
}

} // namespace

AlertOutcome judge(const PreparedRule &rule, qint64 tick, const QueryResults &data)
{
    if (auto trouble = excess(rule, data))
        return {tick, {}, std::move(trouble)};
    const std::string &condition = rule.condition();
    const MemoryBudget budget = budgetAfter(data, rule.memoryOwner);
    Values values = rule.expressions.evaluate(data, budget, Millis(tick));
    const auto recovered = values.extract(std::string(PreparedRule::recoveryRefId));
    if (const auto asked = data.find(condition); asked != data.end() && !values.contains(condition))
        values.emplace(condition,
                       asked->second.error ? tl::unexpected(*asked->second.error) : valuesOf(asked->second.frames, condition, budget));
    const auto judged = values.find(condition);
    if (judged == values.end() || !judged->second) {
        const Error unknown{ErrorCode::InvalidInput, u"the condition is none of the rule's queries and expressions"_s, {}, {}};
        return {tick, {}, causeOf(rule, data, values, judged == values.end() ? unknown : judged->second.error())};
    }
    if (recovered && !recovered.mapped())
        return {tick, {}, troubleOf(rule, condition, "unloadEvaluator", recovered.mapped().error())};
    static const ValueSet none;
    auto series = judgeSeries(rule, values, *judged->second, recovered ? *recovered.mapped() : none, budget);
    if (!series)
        return {tick, {}, troubleOf(rule, condition, "condition " + condition, series.error())};
    if (series->empty())
        return {tick, {}, withoutData(rule, data)};
    return {tick, *std::move(series), {}};
}

} // namespace mdash
