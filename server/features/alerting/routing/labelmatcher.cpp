#include "features/alerting/routing/labelmatcher.h"

#include "api/codec/bodyreader.h"
#include "base/commontexts.h"
#include "base/utf8.h"
#include "features/alerting/routing/matchermigration.h"
#include "features/alerting/routing/matcherpattern.h"
#include "features/alerting/routing/routingproblems.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::shared_ptr<const MatcherPattern> patternOfMatcher(const LabelMatcher &matcher)
{
    return matcher.pattern ? matcher.pattern : MatcherPattern::of(matcher.value);
}

Result<bool> acceptsValue(const LabelMatcher &matcher, std::string_view value)
{
    if (!matcher.isRegex())
        return (value == matcher.value) == (matcher.op == LabelMatcher::Operator::Equal);
    const auto lookedUp = matcher.pattern ? nullptr : MatcherPattern::of(matcher.value);
    const Result<GoRegex> &regex = (lookedUp ? lookedUp : matcher.pattern)->regex;
    if (!regex)
        return tl::unexpected(regex.error());
    return regex->matches(value).map([&](bool isMatch) { return isMatch == (matcher.op == LabelMatcher::Operator::Matches); });
}

Error aboutMatcher(const LabelMatcher &matcher, Error error)
{
    error.detail = userText("routing.invalidMatcher", u"matcher for \"%1\": %2"_s, fromUtf8(matcher.label).left(60), error.detail);
    return error;
}

} // namespace

std::string ruleUidValue(const QString &ruleUid)
{
    return ruleUid.startsWith(u'(') ? std::string() : ruleUid.toStdString();
}

Labels withRuleUid(Labels labels, const QString &ruleUid)
{
    if (std::string value = ruleUidValue(ruleUid); !value.empty())
        labels.emplace(ruleUidLabel, std::move(value));
    return labels;
}

LabelMatcher createMatcher(std::string label, LabelMatcher::Operator op, std::string value)
{
    LabelMatcher matcher{std::move(label), op, std::move(value)};
    if (matcher.isRegex()) {
        matcher.value = originalPatternOf(std::move(matcher.value));
        matcher.pattern = MatcherPattern::of(matcher.value);
    }
    return matcher;
}

Result<void> checkMatcher(const LabelMatcher &matcher)
{
    if (matcher.label.empty())
        return fail(ErrorCode::InvalidInput,
                    userText("routing.matcherLabelMissing", u"a matcher has no label: expected a label name such as severity"_s));
    if (const auto pattern = matcher.isRegex() ? patternOfMatcher(matcher) : nullptr; pattern && !pattern->regex)
        return fail(ErrorCode::InvalidInput,
                    userText("routing.invalidMatcherRegex", u"matcher for %1: \"%2\" is not a valid regular expression: %3"_s,
                             matcher.label, fromUtf8(matcher.value).left(200), pattern->regex.error().detail));
    return {};
}

UserTextList matcherWarnings(const std::vector<LabelMatcher> &matchers)
{
    UserTextList warnings;
    for (const LabelMatcher &matcher : matchers) {
        if (const auto pattern = matcher.isRegex() ? patternOfMatcher(matcher) : nullptr; pattern && !pattern->warning.isEmpty())
            warnings.append(pattern->warning);
    }
    return warnings;
}

MatchOutcome matchOutcome(const std::vector<LabelMatcher> &matchers, const Labels &labels, std::string_view ruleUid)
{
    std::optional<Error> failure;
    for (const LabelMatcher &matcher : matchers) {
        const auto label = labels.find(matcher.label);
        const std::string_view absent = matcher.label == ruleUidLabel ? ruleUid : std::string_view();
        const Result<bool> isAccepted = acceptsValue(matcher, label == labels.end() ? absent : std::string_view(label->second));
        if (!isAccepted)
            failure = aboutMatcher(matcher, isAccepted.error());
        else if (!*isAccepted)
            return MatchOutcome::No;
    }
    if (failure)
        reportRoutingProblem(*failure);
    return failure ? MatchOutcome::Failed : MatchOutcome::Yes;
}

bool matchesAll(const std::vector<LabelMatcher> &matchers, const Labels &labels, std::string_view ruleUid)
{
    return matchOutcome(matchers, labels, ruleUid) == MatchOutcome::Yes;
}

bool matches(const LabelMatcher &matcher, const Labels &labels)
{
    return matchesAll({matcher}, labels);
}

Result<std::vector<LabelMatcher>> readMatchers(JsonValue array, ReadFrom source)
{
    using enum LabelMatcher::Operator;
    if (!array.isArray() && !array.isNull())
        return fail(ErrorCode::InvalidInput,
                    withLabel(u"matchers"_s, userText("validation.notList", u"expected a list, got %1"_s, shownValue({}, array))));
    std::vector<LabelMatcher> matchers;
    for (const JsonValue &each : array.elements()) {
        BodyReader body(each, u"matchers[%1]"_s.arg(matchers.size()), BodyReader::Types::Converted);
        const bool isEqual = body.optionalBoolean("isEqual").value_or(true);
        const bool isRegex = body.boolean("isRegex");
        // Labels may contain NUL characters, which BodyReader rejects.
        const JsonValue value = body.value("value");
        matchers.push_back(createMatcher(body.text("name").toStdString(),
                                         isEqual ? (isRegex ? Matches : Equal) : (isRegex ? MatchesNot : NotEqual),
                                         value.isString() ? std::string(value.string()) : body.text("value").toStdString()));
        if (const auto valid = source == ReadFrom::Input ? checkMatcher(matchers.back()) : Result<void>(); !valid)
            body.note(matchers.back().label.empty() ? "name" : "value", valid.error().detail);
        if (!body.problem().isEmpty())
            return fail(ErrorCode::InvalidInput, body.problem());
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
        writer.beginObject().member("name", matcher.label).member("value", matcher.value).member("isRegex", matcher.isRegex());
        writer.member("isEqual", matcher.op == Equal || matcher.op == Matches).endObject();
    }
    writer.endArray();
    return json;
}

std::string identityOfValue(const LabelMatcher &matcher)
{
    return matcher.isRegex() ? patternOfMatcher(matcher)->identity : matcher.value;
}

} // namespace mdash
