#include "features/datasources/queries/prometheus/promvariable.h"

#include "base/asciitext.h"
#include "base/commontexts.h"
#include "base/json.h"
#include "base/percentencoding.h"
#include "base/regex.h"
#include "base/regexbudget.h"
#include "base/utf8.h"
#include "features/datasources/queries/completeness.h"
#include "features/datasources/queries/prometheus/promanswer.h"
#include "panels/queries/labelfilters.h"
#include "panels/queries/namedvalue.h"

#include <charconv>
#include <cmath>
#include <unordered_set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// What stands in the parentheses of `name(…)`; nullopt if @p text is no such call.
std::optional<std::string_view> argumentsOf(std::string_view text, std::string_view name)
{
    if (!text.starts_with(name))
        return std::nullopt;
    const std::string_view rest = trimmed(text.substr(name.size()));
    if (rest.size() < 2 || rest.front() != '(' || rest.back() != ')')
        return std::nullopt;
    return trimmed(rest.substr(1, rest.size() - 2));
}

bool isUnquotedLabel(std::string_view text)
{
    return !text.empty() && text.find_first_of("{}()\"'=, \t\n") == std::string_view::npos;
}

Result<PromVariable> labelValues(std::string_view arguments)
{
    // The label is what follows the last comma, if it can be a label: commas also stand inside a selector.
    const auto comma = arguments.rfind(',', arguments.ends_with('"') ? arguments.rfind('"', arguments.size() - 2) : arguments.size());
    std::string_view label = trimmed(comma == std::string_view::npos ? arguments : arguments.substr(comma + 1));
    const bool isQuoted = label.size() > 2 && label.find_first_of("\"'`") == 0 && label.back() == label.front();
    if (isQuoted)
        label = label.substr(1, label.size() - 2);
    if (isQuoted ? !isUtf8LabelName(label) : !isUnquotedLabel(label))
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"label_values"_s, userText("prometheus.invalidLabelValues",
                                                          u"expected a label, or a selector and a label, got \"%1\""_s, arguments)));
    PromVariable variable{.kind = PromVariable::Kind::LabelValues, .label = std::string(label), .selector = {}};
    if (comma != std::string_view::npos)
        variable.selector = trimmed(arguments.substr(0, comma));
    if (trimmed(variable.selector, "{ }").empty()) // Prometheus refuses `{}`
        variable.selector.clear();
    else if (variable.selector.starts_with('"') && variable.selector.ends_with('"'))
        variable.selector = '{' + variable.selector + '}';
    return variable;
}

/// The argument of label_names() is a selector, or a part of a metric's name.
std::string labelNamesSelector(std::string_view argument)
{
    const bool isSelector = argument.empty() || argument.ends_with('}');
    return isSelector ? std::string(argument) : "{__name__=~\".*" + std::string(argument) + ".*\"}";
}

/// As a Prometheus writes it: 100000, where the shortest text is 1e+05.
std::string numberText(double number)
{
    if (std::isnan(number))
        return "NaN";
    if (std::isinf(number))
        return number > 0 ? "+Inf" : "-Inf";
    const bool isPlain = number == 0 || (std::abs(number) >= 1e-6 && std::abs(number) < 1e21);
    char buffer[64];
    const auto end = std::to_chars(buffer, buffer + sizeof buffer, number, isPlain ? std::chars_format::fixed : std::chars_format::scientific).ptr;
    return {buffer, end};
}

Result<JsonDocument> parseList(const std::string &body, int status)
{
    auto document = JsonDocument::parse(body, {.bytes = 64u << 20});
    if (document && document->root()["status"].string() == "success") {
        const JsonValue data = document->root()["data"];
        if (data.isArray() || data.isNull()) // some write null for an empty list
            return document;
    }
    const auto error = parsePromAnswer(body, status); // it has the words for what went wrong
    if (!error)
        return tl::unexpected(error.error());
    return fail(ErrorCode::BadGateway,
                userText("prometheus.unexpectedResponse", u"The data source did not return a valid Prometheus API response"_s));
}

} // namespace

std::string promSeriesText(const Labels &metric)
{
    std::string text;
    std::string inner;
    for (const auto &[label, value] : metric) {
        if (label == "__name__") {
            text = value;
        } else {
            inner += inner.empty() ? "" : ",";
            inner += label + "=\"" + value + '"';
        }
    }
    return text + '{' + inner + '}';
}

std::string promLabelInPath(const std::string &label)
{
    if (label.find('/') == std::string::npos)
        return percentEncode(label);
    std::string escaped = "U__";
    for (const uint code : fromUtf8(label).toUcs4()) {
        if (code < 0x80 && isWord(static_cast<char>(code)))
            escaped.append(code == '_' ? 2 : 1, static_cast<char>(code));
        else
            escaped.append(1, '_').append(QByteArray::number(code, 16).toStdString()).append(1, '_');
    }
    return escaped;
}

std::string variableQueryText(std::string_view query)
{
    if (trimmed(query).starts_with('{')) {
        const auto document = JsonDocument::parse(query);
        if (document && document->root()["query"].isString())
            return std::string(document->root()["query"].string());
        if (document && document->root()["expr"].isString())
            return std::string(document->root()["expr"].string());
    } else if (trimmed(query).starts_with('"')) {
        const auto document = JsonDocument::parse(query);
        if (document)
            return std::string(document->root().string());
    }
    return std::string(query);
}

Result<PromVariable> parsePromVariable(std::string_view query)
{
    using Kind = PromVariable::Kind;
    const std::string_view text = trimmed(query);
    if (text.empty())
        return fail(
            ErrorCode::InvalidInput,
            userText("prometheus.variableQueryEmpty",
                     u"The variable query is empty: expected label_values(…), label_names(), metrics(…), query_result(…) or a selector"_s));
    if (const auto arguments = argumentsOf(text, "label_values"))
        return labelValues(*arguments);
    if (const auto arguments = argumentsOf(text, "label_names"))
        return PromVariable{Kind::LabelNames, {}, labelNamesSelector(*arguments)};
    if (const auto arguments = argumentsOf(text, "metrics"))
        return PromVariable{Kind::Metrics, "__name__", std::string(*arguments)};
    if (const auto arguments = argumentsOf(text, "query_result"))
        return PromVariable{Kind::QueryResult, {}, std::string(*arguments)};
    return PromVariable{Kind::Series, {}, std::string(text)};
}

Result<std::vector<std::string>> promValuesOf(const PromVariable &variable, const std::vector<std::string> &found)
{
    const bool isMatched = variable.kind == PromVariable::Kind::Metrics;
    std::optional<Regex> pattern;
    if (isMatched && !variable.selector.empty()) {
        auto compiled = Regex::compile(variable.selector);
        if (!compiled)
            return tl::unexpected(compiled.error());
        pattern = std::move(*compiled);
    }
    std::vector<std::string> values;
    std::unordered_set<std::string> known;
    RegexBudget watch;
    for (const std::string &value : found) {
        if ((!pattern || pattern->matches(value)) && known.insert(value).second)
            values.push_back(value);
    }
    return watch.result().map([&] { return std::move(values); });
}

std::vector<std::string> promSampleTexts(const PromAnswer &answer)
{
    if (answer.resultType == "string")
        return {answer.text};
    std::vector<std::string> values;
    for (const PromSeries &series : answer.series) {
        const std::string number = numberText(series.values.front());
        values.push_back(answer.resultType == "scalar"
                             ? number
                             : promSeriesText(series.metric) + ' ' + number + ' ' + std::to_string(series.times.front()));
    }
    return values;
}

Result<std::vector<std::string>> readPromValues(const PromVariable &variable, std::string body, int status)
{
    const auto valuesOf = [&variable](const std::vector<std::string> &texts, bool isCut) {
        Result<std::vector<std::string>> values = promValuesOf(variable, texts);
        if (values && isCut)
            values->emplace_back(cutValuesMark);
        return values;
    };
    if (variable.kind == PromVariable::Kind::QueryResult) {
        const auto answer = parsePromAnswer(std::move(body), status);
        if (!answer)
            return tl::unexpected(answer.error());
        const auto saysCut = [](const Notice &notice) { return mentionsMissingData(notice.text.toStdString()); };
        return valuesOf(promSampleTexts(*answer), std::ranges::any_of(answer->notices, saysCut));
    }
    const auto document = parseList(body, status);
    if (!document)
        return tl::unexpected(document.error());
    std::vector<std::string> found;
    for (const JsonValue &element : document->root()["data"].elements()) {
        Labels metric;
        for (const auto &[name, value] : element.members())
            metric.emplace(name, value.string());
        found.push_back(element.isObject() ? promSeriesText(metric) : std::string(element.string()));
    }
    if (variable.kind == PromVariable::Kind::LabelNames && !variable.selector.empty())
        std::erase(found, "__name__");
    const auto saysCut = [](const JsonValue &warning) { return mentionsMissingData(noticeOfWarning(warning.text()).toStdString()); };
    const JsonValue list = document->root();
    return valuesOf(found, list["isPartial"].boolean() || std::ranges::any_of(list["warnings"].elements(), saysCut));
}

} // namespace mdash
