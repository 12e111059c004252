#include "features/datasources/queries/expressions/classicconditions.h"

#include <charconv>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using ClassicOperator = ClassicConditions::Operator;

bool fires(const ClassicConditions::Condition &condition, const Maybe &value)
{
    return condition.comparison ? value && condition.comparison->matches(*value) : !value;
}

ClassicConditions::Condition readClassicCondition(const ExpressionField &json, bool isFirst)
{
    ClassicConditions::Condition condition{.reducer = "avg"};
    if (const auto params = json["query"]["params"].elements(); params.empty())
        json["query"]["params"].reject(userText("expected.queryName", u"the name of a query"_s));
    else
        condition.refId = params.front().text(userText("expected.queryName", u"the name of a query"_s));
    if (const ExpressionField reducer = json["reducer"]["type"]; !reducer.json().isNull())
        condition.reducer = reducer.oneOf({"avg", "min", "max", "sum", "count", "last", "median", "diff", "diff_abs", "percent_diff",
                                           "percent_diff_abs", "count_non_null"});
    if (json["evaluator"]["type"].json().string() != "no_value") {
        Comparison &comparison = condition.comparison.emplace(readComparison(json["evaluator"]));
        if (comparison.isRange() && comparison.first > comparison.second)
            std::swap(comparison.first, comparison.second);
    }
    if (!isFirst && !json["operator"]["type"].json().isNull()) { // the alerts of old dashboards can lack it
        const std::string name = json["operator"]["type"].oneOf({"and", "or", "logic-or"});
        condition.joinedBy = name == "or" ? ClassicOperator::Or : name == "logic-or" ? ClassicOperator::LogicOr : ClassicOperator::And;
    }
    return condition;
}

/// Decimals without an exponent; nothing for no value.
std::string matchText(const Maybe &value)
{
    char buffer[400];
    return value ? std::string(buffer, std::to_chars(buffer, buffer + sizeof buffer, *value, std::chars_format::fixed).ptr) : std::string();
}

void writeMatch(JsonWriter &json, const std::string &metric, const Maybe &value, const Labels &labels)
{
    json.beginObject().member("value", matchText(value)).member("metric", metric).key("labels");
    if (labels.empty()) {
        json.null();
    } else {
        json.beginObject();
        for (const auto &[name, text] : labels)
            json.member(name, text);
        json.endObject();
    }
    json.endObject();
}

struct Outcome
{
    bool isFiring = false;
    bool isNoData = false;
};

Outcome check(const ClassicConditions::Condition &condition, const ValueSet &set, JsonWriter &matches)
{
    Outcome outcome;
    std::size_t without = 0;
    for (std::size_t i = 0; i < set.values.size(); ++i) {
        const MathValue &value = set.values[i];
        Maybe reduced;
        if (const auto *series = std::get_if<Series>(&value))
            reduced = reduceClassic(series->values, condition.reducer);
        else if (const auto *number = std::get_if<Number>(&value))
            reduced = number->value;
        else if (const auto *scalar = std::get_if<Scalar>(&value))
            reduced = scalar->value;
        without += reduced ? 0 : 1;
        if (!fires(condition, reduced))
            continue;
        outcome.isFiring = true;
        writeMatch(matches, i < set.names.size() ? set.names[i] : condition.refId, reduced, labelsOf(value));
    }
    if (set.values.empty() && !condition.comparison) { // a reduce step has dropped all series
        outcome.isFiring = true;
        writeMatch(matches, {}, std::nullopt, {});
    }
    outcome.isNoData = without == set.values.size() && condition.comparison;
    if (outcome.isNoData)
        writeMatch(matches, "NoData", std::nullopt, {});
    return outcome;
}

} // namespace

ClassicConditions readClassicConditions(const ExpressionField &model)
{
    ClassicConditions result;
    for (const ExpressionField &json : model["conditions"].elements())
        result.conditions.push_back(readClassicCondition(json, result.conditions.empty()));
    if (result.conditions.empty())
        model["conditions"].record(userText("validation.atLeastOne", u"expected at least one"_s));
    return result;
}

Result<ClassicConditions> readClassicConditions(const JsonValue &model)
{
    UserText problem;
    ClassicConditions result = readClassicConditions(ExpressionField(model, problem));
    if (!problem.isEmpty())
        return fail(ErrorCode::InvalidInput, problem);
    return result;
}

ValueSet evaluateClassic(const ClassicConditions &conditions, const std::map<std::string, ValueSet> &inputs)
{
    std::string custom;
    JsonWriter matches(custom);
    matches.beginArray();
    Outcome all;
    bool isFirst = true;
    for (const auto &condition : conditions.conditions) {
        if (all.isFiring && condition.joinedBy == ClassicOperator::LogicOr)
            break;
        const Outcome one = check(condition, inputs.at(condition.refId), matches);
        if (isFirst)
            all = one;
        else if (condition.joinedBy != ClassicOperator::And)
            all = {all.isFiring || one.isFiring, all.isNoData || one.isNoData};
        else
            all = {all.isFiring && one.isFiring, all.isNoData && one.isNoData};
        isFirst = false;
    }
    matches.endArray();
    const Maybe value = all.isNoData ? Maybe() : Maybe(all.isFiring ? 1 : 0);
    return {{Number{{}, value}}, {}, std::move(custom)};
}

Maybe reduceClassic(const std::vector<Maybe> &values, std::string_view reducer)
{
    std::vector<double> numbers;
    for (const Maybe &value : values) {
        if (value && !std::isnan(*value))
            numbers.push_back(*value);
    }
    if (reducer == "count" && !values.empty())
        return static_cast<double>(values.size());
    if (numbers.empty())
        return std::nullopt;
    const auto count = static_cast<double>(numbers.size());
    double sum = 0;
    for (const double number : numbers)
        sum += number;
    const double first = numbers.front(), last = numbers.back();
    if (reducer == "sum")
        return sum;
    if (reducer == "avg")
        return sum / count;
    if (reducer == "count_non_null")
        return count;
    if (reducer == "last")
        return last;
    if (reducer == "min")
        return *std::min_element(numbers.begin(), numbers.end());
    if (reducer == "max")
        return *std::max_element(numbers.begin(), numbers.end());
    if (reducer == "diff" || reducer == "diff_abs")
        return reducer == "diff" ? last - first : std::abs(last - first);
    if (reducer == "percent_diff" || reducer == "percent_diff_abs") {
        const double percent = (last - first) / std::abs(first) * 100;
        return reducer == "percent_diff" ? percent : std::abs(percent);
    }
    std::sort(numbers.begin(), numbers.end());
    const std::size_t half = numbers.size() / 2;
    return numbers.size() % 2 ? numbers[half] : (numbers[half - 1] + numbers[half]) / 2;
}

} // namespace mdash
