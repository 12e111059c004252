#pragma once

#include "base/json.h"
#include "frames/frame.h"

#include <QStringList>

#include <memory>
#include <string>
#include <vector>

namespace mdash {

struct MatcherPattern;

struct LabelMatcher
{
    enum class Operator { Equal, NotEqual, Matches, MatchesNot };
    std::string label;
    Operator op = Operator::Equal;
    std::string value; // for the last two operators, a regular expression that must match the whole value
    std::shared_ptr<const MatcherPattern> pattern{}; // compiled `value`; if null, each match looks it up

    [[nodiscard]] bool isRegex() const { return op == Operator::Matches || op == Operator::MatchesNot; }
    friend bool operator==(const LabelMatcher &a, const LabelMatcher &b)
    {
        return a.label == b.label && a.op == b.op && a.value == b.value;
    }
};

/// Input is validated. Stored data was accepted earlier and is read as it is.
enum class ReadFrom { Input, Storage };

/// Every alert of a rule has this label for matchers, `group_by` and `equal`. It is not stored and is not part of the fingerprint.
inline const std::string ruleUidLabel = "__alert_rule_uid__";
/// Empty for the alerts that no rule creates.
[[nodiscard]] std::string ruleUidValue(const QString &ruleUid);
[[nodiscard]] Labels withRuleUid(Labels labels, const QString &ruleUid);

/// Also compiles the regular expression.
[[nodiscard]] LabelMatcher createMatcher(std::string label, LabelMatcher::Operator op, std::string value);
/// Fails with InvalidInput for an empty label and for an invalid regular expression.
[[nodiscard]] Result<void> checkMatcher(const LabelMatcher &matcher);
/// One warning for each of @p matchers whose regular expression is not valid in Go.
[[nodiscard]] UserTextList matcherWarnings(const std::vector<LabelMatcher> &matchers);

enum class MatchOutcome { No, Yes, Failed };

/// Whether @p labels match all @p matchers. An absent label counts as empty. Failed means that no matcher rejects the labels, but one has
/// an invalid regular expression or reached a limit. That case is passed to reportRoutingProblem().
[[nodiscard]] MatchOutcome matchOutcome(const std::vector<LabelMatcher> &matchers, const Labels &labels, std::string_view ruleUid = {});
/// Whether the outcome is Yes.
[[nodiscard]] bool matchesAll(const std::vector<LabelMatcher> &matchers, const Labels &labels, std::string_view ruleUid = {});
[[nodiscard]] bool matches(const LabelMatcher &matcher, const Labels &labels);

/// Reads matchers in the format of silences: `[{"name":"team","value":"db","isRegex":false,"isEqual":true}]`. Fails with InvalidInput that
/// names the field.
[[nodiscard]] Result<std::vector<LabelMatcher>> readMatchers(JsonValue array, ReadFrom source = ReadFrom::Input);
[[nodiscard]] std::string matchersJson(const std::vector<LabelMatcher> &matchers);
/// What the value contributes to the UID of a route.
[[nodiscard]] std::string identityOfValue(const LabelMatcher &matcher);

} // namespace mdash
