#pragma once

#include "base/error.h"
#include "features/alerting/routing/labelmatcher.h"

#include <string_view>

namespace mdash {

/// "=", "!=", "=~", "!~".
[[nodiscard]] std::string_view textOf(LabelMatcher::Operator op);
[[nodiscard]] std::optional<LabelMatcher::Operator> matcherOperatorOf(std::string_view text);

/// Parses `severity="high"`, `team=~a|b` or `{a="b", c!="d"}` as Alertmanager does. `{}` has no matchers. Fails with InvalidInput that
/// quotes the text. The browser has the same parser, and both pass tests/vectors/matchers.json.
[[nodiscard]] Result<std::vector<LabelMatcher>> parseMatchers(std::string_view text, ReadFrom source = ReadFrom::Input);
/// For a filter in a URL. Alertmanager reads each as one matcher, so `disks=a,b` needs no quotes there.
[[nodiscard]] Result<std::vector<LabelMatcher>> parseFilterMatchers(std::string_view text);

/// For parseMatchers().
[[nodiscard]] std::string quotedMatcherText(const LabelMatcher &matcher);
/// The `matcher` parameter of a silence link: Grafana's `name=value`, or both in quotes if that would be read differently.
[[nodiscard]] std::string linkMatcherText(const std::string &name, const std::string &value);

} // namespace mdash
