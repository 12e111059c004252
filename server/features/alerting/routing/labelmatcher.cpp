#include "base/regex.h"
#include "base/utf8.h"
#include "features/alerting/routing/notificationconfig.h"

#include <algorithm>
#include <unordered_map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostCompiled = 1'000; // a thread; policies and silences rarely have more

/// Compiled once a thread, since a flush compares each silence with each instance. Null: @p pattern is no regular expression.
const Regex *wholeLabelRegex(const std::string &pattern)
{
    thread_local std::unordered_map<std::string, std::optional<Regex>> compiled;
    auto known = compiled.find(pattern);
    if (known == compiled.end()) {
        if (compiled.size() >= mostCompiled)
            compiled.clear();
        auto regex = Regex::compile("^(?:" + pattern + ")$");
        known = compiled.emplace(pattern, regex ? std::optional(*std::move(regex)) : std::nullopt).first;
    }
    return known->second ? &*known->second : nullptr;
}

} // namespace

bool matches(const LabelMatcher &matcher, const Labels &labels)
{
    const auto label = labels.find(matcher.label);
    const std::string_view value = label == labels.end() ? std::string_view() : std::string_view(label->second);
    switch (matcher.op) {
    case LabelMatcher::Operator::Equal: return value == matcher.value;
    case LabelMatcher::Operator::NotEqual: return value != matcher.value;
    case LabelMatcher::Operator::Matches: {
        const Regex *regex = wholeLabelRegex(matcher.value);
        return regex && regex->matches(value);
    }
    case LabelMatcher::Operator::MatchesNot: break;
    }
    const Regex *regex = wholeLabelRegex(matcher.value);
    return regex && !regex->matches(value);
}

bool matchesAll(const std::vector<LabelMatcher> &matchers, const Labels &labels)
{
    return std::ranges::all_of(matchers, [&](const LabelMatcher &matcher) { return matches(matcher, labels); });
}

Result<std::vector<LabelMatcher>> readMatchers(JsonValue array)
{
    using enum LabelMatcher::Operator;
    std::vector<LabelMatcher> matchers;
    for (const JsonValue &each : array.elements()) {
        const bool isEqual = each["isEqual"].boolean(true);
        const bool isRegex = each["isRegex"].boolean();
        LabelMatcher matcher{.label = std::string(each["name"].string()),
                             .op = isEqual ? (isRegex ? Matches : Equal) : (isRegex ? MatchesNot : NotEqual),
                             .value = std::string(each["value"].string())};
        if (matcher.label.empty())
            return fail(ErrorCode::InvalidInput, u"matchers: expected a label's name in each"_s);
        if (isRegex) {
            if (const auto regex = Regex::compile(matcher.value); !regex)
                return fail(regex.error().code, u"matcher of \"%1\": %2"_s.arg(fromUtf8(matcher.label), regex.error().detail));
        }
        matchers.push_back(std::move(matcher));
    }
    return matchers;
}

std::string matchersJson(const std::vector<LabelMatcher> &matchers)
{
    using enum LabelMatcher::Operator;
    std::string json;
    JsonWriter writer(json);
    writer.beginArray();
    for (const LabelMatcher &matcher : matchers) {
        writer.beginObject().member("name", matcher.label).member("value", matcher.value);
        writer.member("isRegex", matcher.op == Matches || matcher.op == MatchesNot);
        writer.member("isEqual", matcher.op == Equal || matcher.op == Matches).endObject();
    }
    writer.endArray();
    return json;
}

} // namespace mdash
