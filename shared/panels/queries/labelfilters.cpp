#include "panels/queries/labelfilters.h"

#include "base/asciitext.h"
#include "panels/queries/logqlfilters.h"
#include "panels/queries/promqlfilters.h"
#include "panels/variables/interpolateformats.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view bar = "__gfp__";
constexpr std::string_view comma = "__gfc__"; // newer pages write it, since they put labels behind commas

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

bool startsName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

std::string withReplaced(std::string text, std::string_view what, std::string_view by)
{
    for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size()))
        text.replace(at, what.size(), by);
    return text;
}

std::string matcherText(std::string_view value)
{
    return '"' + withReplaced(escaped(value, "\\\"", "\\"), "\n", "\\n") + '"';
}

Result<std::string> matcherOf(const LabelFilter &filter, QueryLanguage language)
{
    const auto refused = [](const UserText &what, const std::string &got) {
        return fail(ErrorCode::InvalidInput,
                    userText("panels.invalidFilter", u"Filter: expected %1, got \"%2\""_s, what, QString::fromStdString(got).left(100)));
    };
    if (language == QueryLanguage::PromQl ? !isUtf8LabelName(filter.label) : !isLabelName(filter.label))
        return refused(userText("expected.labelName", u"a label name"_s), filter.label);
    const std::string &operation = filter.operation;
    if (operation == "=" || operation == "!=" || operation == "=~" || operation == "!~")
        return labelInQuery(filter.label) + operation + matcherText(filter.values.front());
    if (operation != "=|" && operation != "!=|")
        return refused(userText("expected.matchOperator", u"one of = != =~ !~"_s), operation);
    std::string choices;
    for (const std::string &value : filter.values)
        choices += (choices.empty() ? "" : "|") + escaped(value, "\\^$*+?.()|[]{}", "\\");
    return labelInQuery(filter.label) + (operation == "=|" ? "=~" : "!~") + matcherText(choices);
}

} // namespace

std::optional<LabelFilter> readLabelFilter(std::string_view text)
{
    std::vector<std::string> parts;
    for (std::size_t begin = 0; begin <= text.size();) {
        const std::size_t end = std::min(text.find('|', begin), text.size());
        parts.push_back(withReplaced(withReplaced(std::string(text.substr(begin, end - begin)), bar, "|"), comma, ","));
        begin = end + 1;
    }
    if (parts.size() < 3 || parts[0].empty() || parts[1].empty())
        return std::nullopt;
    parts[0].resize(std::min(parts[0].size(), parts[0].find(','))); // what people read of the label stands behind it
    if (!parts[1].ends_with('|')) { // one value, typed with bars
        for (std::size_t i = 3; i < parts.size(); ++i)
            parts[2] += '|' + parts[i];
        parts.resize(3);
    }
    return LabelFilter{
        std::move(parts[0]), std::move(parts[1]), {std::make_move_iterator(parts.begin() + 2), std::make_move_iterator(parts.end())}};
}

std::string writeLabelFilter(const LabelFilter &filter)
{
    std::string text = withReplaced(filter.label, "|", bar) + '|' + withReplaced(filter.operation, "|", bar);
    for (const std::string &value : filter.values)
        text += '|' + withReplaced(value, "|", bar);
    return text;
}

std::string describeLabelFilter(const LabelFilter &filter)
{
    std::string values;
    for (const std::string &value : filter.values)
        values += (values.empty() ? "" : ", ") + value;
    return filter.label + ' ' + filter.operation + ' ' + values;
}

bool isLabelName(std::string_view text)
{
    return !text.empty() && startsName(text.front()) &&
           std::all_of(text.begin(), text.end(), [](char c) { return startsName(c) || isDigit(c); });
}

bool isUtf8LabelName(std::string_view text)
{
    return text.find_first_not_of('.') != std::string_view::npos &&
           std::ranges::none_of(text, [](unsigned char c) { return c < ' ' || c == '"' || c == '\\'; });
}

std::string labelInQuery(const std::string &label)
{
    return isLabelName(label) ? label : matcherText(label);
}

Result<std::string> withLabelFilters(std::string_view query, const std::vector<LabelFilter> &filters, QueryLanguage language)
{
    std::string matchers;
    std::vector<LogQlMatcher> ofLogs;
    for (const LabelFilter &filter : filters) {
        const auto matcher = matcherOf(filter, language);
        if (!matcher)
            return tl::unexpected(matcher.error());
        matchers += (matchers.empty() ? "" : ",") + *matcher;
        ofLogs.push_back({filter.label, *matcher});
    }
    if (matchers.empty())
        return std::string(query);
    return language == QueryLanguage::PromQl ? withPromQlMatchers(query, matchers) : withLogQlMatchers(query, ofLogs);
}

} // namespace mdash
