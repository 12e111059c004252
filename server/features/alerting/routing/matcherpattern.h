#pragma once

#include "base/goregex.h"

namespace mdash {

/// The compiled regular expression of a matcher. Immutable, shared between threads.
struct MatcherPattern
{
    /// Uses a process-wide cache, because policies and silences are re-read for each request and flush.
    [[nodiscard]] static std::shared_ptr<const MatcherPattern> of(const std::string &pattern);
    /// The pattern whose `stored` is @p text.
    [[nodiscard]] static std::string restored(std::string text);

    Result<GoRegex> regex;
    UserText warning; // set if the pattern runs on PCRE2
    /// Nodes of schema release 2 compile matchers with PCRE2, and one failure makes their whole configuration unreadable. A pattern that
    /// only RE2 accepts is therefore stored in PCRE2 syntax, after a comment that holds the original.
    std::string stored;
};

} // namespace mdash
