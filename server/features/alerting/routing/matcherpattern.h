#pragma once

#include "base/goregex.h"

namespace mdash {

/// The compiled regular expression of a matcher. Immutable, shared between threads.
struct MatcherPattern
{
    /// From a cache of the process, since policies and silences are read again for each request and flush.
    [[nodiscard]] static std::shared_ptr<const MatcherPattern> of(const std::string &pattern);
    /// The pattern whose `stored` is @p text.
    [[nodiscard]] static std::string restored(std::string text);

    Result<GoRegex> regex;
    QString warning; // if it runs on PCRE2
    /// Nodes of schema release 2 compile matchers with PCRE2, and one that fails makes their whole configuration unreadable. So a
    /// pattern that only RE2 accepts is stored in PCRE2's spelling, after a comment that holds the original.
    std::string stored;
};

} // namespace mdash
