#pragma once

#include "base/goregex.h"
#include "features/alerting/templates/templatefunctions.h"

namespace mdash::tmpl {

/// A regular expression that a template uses, within the budget of its run. Throws Failure.
class Pattern
{
public:
    /// Of the argument at @p place; @p call outlives it.
    Pattern(const Call &call, std::size_t place);

    [[nodiscard]] bool matches(std::string_view subject) const { return find(subject, 0).has_value(); }
    /// Every match replaced; `$1`, `${1}`, `$name` and `$$` as in Go.
    [[nodiscard]] std::string replaced(std::string_view subject, std::string_view replacement) const;

private:
    [[nodiscard]] std::optional<RegexMatch> find(std::string_view subject, std::size_t from) const;
    void appendReplacement(std::string &out, std::string_view replacement, const RegexMatch &match) const;

    const Call &m_call;
    const GoRegex m_regex;
};

} // namespace mdash::tmpl
