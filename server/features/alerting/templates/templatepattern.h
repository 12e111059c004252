#pragma once

#include "base/goregex.h"
#include "features/alerting/templates/templatefunctions.h"

namespace mdash::tmpl {

/// A regular expression that a template uses, within the budget of its run. Throws Failure.
class Pattern
{
public:
    /// Uses the pattern in the given argument. @p call must outlive this object.
    Pattern(const Call &call, std::size_t position);

    [[nodiscard]] bool matches(std::string_view subject) const { return find(subject, 0).has_value(); }
    /// Replaces every match. `$1`, `${1}`, `$name` and `$$` work as in Go.
    [[nodiscard]] MarkedText replaced(const MarkedText &subject, const MarkedText &replacement) const;

private:
    [[nodiscard]] std::optional<RegexMatch> find(std::string_view subject, std::size_t from) const;
    void appendReplacement(MarkedText &out, const MarkedText &source, const MarkedText &subject, const RegexMatch &match) const;

    const Call &m_call;
    const GoRegex m_regex;
};

} // namespace mdash::tmpl
