#pragma once

#include "base/goregex.h"

namespace mdash {

/// The compiled regular expression of a matcher. Immutable, shared between threads.
struct MatcherPattern
{
    /// Uses a process-wide cache, because policies and silences are re-read for each request and flush.
    [[nodiscard]] static std::shared_ptr<const MatcherPattern> of(const std::string &pattern);

    Result<GoRegex> regex;
    UserText warning; // set if the pattern runs on PCRE2
    std::string identity; // what it contributes to the UID of a route
};

} // namespace mdash
