#pragma once

#include <string>

// Up to 0.5.0, a pattern that only RE2 accepts was stored in PCRE2 syntax, after a comment that held the original.
namespace mdash {

/// That spelling of @p pattern. It is no longer stored, but the UIDs of routes derive from it, and so do the keys of open incidents.
[[nodiscard]] std::string pcreSpellingOf(const std::string &pattern);
/// The pattern that is spelt @p text.
[[nodiscard]] std::string originalPatternOf(std::string text);

inline constexpr std::string_view originalPatternMark = "(?#re2:";

} // namespace mdash
