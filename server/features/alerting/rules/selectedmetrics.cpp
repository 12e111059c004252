#include "features/alerting/rules/selectedmetrics.h"

#include "api/bodyreader.h"
#include "base/asciitext.h"
#include "base/json.h"

#include <algorithm>
#include <span>

namespace mdash {
namespace {

using PromTokens = std::span<const std::string_view>;

bool isPromQuote(char c)
{
    return c == '"' || c == '\'' || c == '`';
}

bool startsPromName(char c)
{
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == ':' || static_cast<unsigned char>(c) >= 0x80;
}

bool isInPromWord(char c)
{
    return startsPromName(c) || (c >= '0' && c <= '9') || c == '.' || c == '$';
}

std::size_t promTokenLength(std::string_view text)
{
    const char first = text.front();
    if (first == '#' || first == '[')
        return text.find(first == '#' ? '\n' : ']');
    if (isInPromWord(first))
        return static_cast<std::size_t>(std::ranges::find_if_not(text, isInPromWord) - text.begin());
    if (!isPromQuote(first))
        return 1;
    std::size_t end = 1;
    while (end < text.size() && text[end] != first)
        end += text[end] == '\\' && first != '`' ? 2 : 1;
    return end + 1;
}

/// Words, quoted strings, ranges and single characters, without blanks and comments.
std::vector<std::string_view> promTokensOf(std::string_view text)
{
    std::vector<std::string_view> tokens;
    while (!text.empty()) {
        const std::string_view token = text.substr(0, promTokenLength(text));
        if (std::string_view("# \t\r\n").find(token.front()) == std::string_view::npos)
            tokens.push_back(token);
        text.remove_prefix(token.size());
    }
    return tokens;
}

/// Removes the tokens up to and including @p end, and returns those before it.
PromTokens takePromTokens(PromTokens &tokens, std::string_view end)
{
    const PromTokens taken(tokens.begin(), std::ranges::find(tokens, end));
    tokens = tokens.subspan(std::min(tokens.size(), taken.size() + 1));
    return taken;
}

/// The name in `{"name"}` or `{__name__="name"}`. Empty if there is none, or if it has escape sequences.
std::string_view metricInMatchers(PromTokens matchers)
{
    while (!matchers.empty()) {
        const PromTokens one = takePromTokens(matchers, ",");
        const bool isName = one.size() == 1 || (one.size() == 3 && one[0] == "__name__" && one[1] == "=");
        if (isName && isPromQuote(one.back().front()) && one.back().find('\\') == std::string_view::npos)
            return one.back().substr(1, one.back().size() - 2);
    }
    return {};
}

} // namespace

bool writesAlertsSeries(std::string_view jsonData)
{
    const auto options = JsonDocument::parse(jsonData);
    return options && asBoolean(options->root()["writeAlertsSeries"]) == true;
}

SelectedMetrics selectedMetricsOf(std::string_view expression)
{
    static const std::set<std::string> groupings{"by", "without", "on", "ignoring", "group_left", "group_right"};
    static const std::set<std::string> keywords{"and", "or", "unless", "atan2", "bool", "offset", "inf", "nan"};
    const std::vector<std::string_view> all = promTokensOf(expression);
    SelectedMetrics selected;
    for (PromTokens rest(all); !rest.empty();) {
        const std::string_view token = rest.front();
        rest = rest.subspan(1);
        const std::string word = lowered(token), next = rest.empty() ? std::string() : lowered(rest.front());
        if (token == "{") {
            if (const std::string_view name = metricInMatchers(takePromTokens(rest, "}")); name.empty())
                selected.hasUnnamed = true;
            else
                selected.names.emplace(name);
        } else if (groupings.contains(word)) {
            if (next == "(")
                takePromTokens(rest, ")");
        } else if (startsPromName(token.front()) && !keywords.contains(word) && next != "(" && next != "by" && next != "without") {
            selected.names.emplace(token);
            if (next == "{")
                takePromTokens(rest, "}");
        }
    }
    return selected;
}

SelectedMetrics selectedMetricsOf(const AlertRule &rule)
{
    SelectedMetrics all;
    for (const AlertQuery &query : rule.data) {
        if (query.datasourceUid == "__expr__")
            continue;
        const auto model = JsonDocument::parse(query.model);
        const std::string_view expression = model ? model->root()["expr"].string() : std::string_view();
        SelectedMetrics selected = selectedMetricsOf(expression);
        all.names.merge(selected.names);
        all.hasUnnamed |= selected.hasUnnamed || expression.empty();
    }
    return all;
}

} // namespace mdash
