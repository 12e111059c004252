#pragma once

#include <QtGlobal>

#include <string>
#include <string_view>

// Formats numbers and strings like Go's fmt.

namespace mdash::tmpl {

constexpr int maxFieldWidth = 1'000;

/// `%-8.2f`
struct Conversion
{
    std::string flags;
    int width = 0, precision = -1; // at most maxFieldWidth
    char verb = 'v';

    [[nodiscard]] bool has(char flag) const { return flags.find(flag) != std::string::npos; }
    [[nodiscard]] bool isOneOf(std::string_view verbs) const { return verbs.find(verb) != std::string_view::npos; }
};

// A verb that does not apply to the type is treated as `v`.
[[nodiscard]] std::string formatInteger(qint64 number, const Conversion &how);
/// With @p isPlain, writes 1234567 instead of 1.234567e+06.
[[nodiscard]] std::string formatReal(double number, const Conversion &how, bool isPlain);
[[nodiscard]] std::string formatText(std::string text, const Conversion &how);

/// For the verbs e, f and g. A negative @p precision means the fewest digits that identify the number uniquely.
[[nodiscard]] std::string numberText(double number, char verb, int precision);
/// As Go's unicode.IsPrint.
[[nodiscard]] bool isPrintable(char32_t character);

} // namespace mdash::tmpl
