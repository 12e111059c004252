#pragma once

#include <QtGlobal>

#include <string>
#include <string_view>

// Numbers and texts as Go's fmt writes them.

namespace mdash::tmpl {

constexpr int widestField = 1'000;

/// `%-8.2f`
struct Conversion
{
    std::string flags;
    int width = 0, precision = -1; // at most widestField
    char verb = 'v';

    [[nodiscard]] bool has(char flag) const { return flags.find(flag) != std::string::npos; }
    [[nodiscard]] bool isOneOf(std::string_view verbs) const { return verbs.find(verb) != std::string_view::npos; }
};

// A verb that is not for the type counts as `v`.
[[nodiscard]] std::string formatWhole(qint64 number, const Conversion &how);
/// With @p isPlain, 1234567 is written as it is instead of 1.234567e+06.
[[nodiscard]] std::string formatReal(double number, const Conversion &how, bool isPlain);
[[nodiscard]] std::string formatText(std::string text, const Conversion &how);

/// By the verb e, f or g; a negative @p precision means as many digits as tell the number from all others.
[[nodiscard]] std::string numberText(double number, char verb, int precision);
/// As Go's unicode.IsPrint.
[[nodiscard]] bool isPrintable(char32_t character);

} // namespace mdash::tmpl
