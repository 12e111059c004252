#pragma once

#include "features/alerting/templates/markedtext.h"

#include <span>

namespace mdash::tmpl {

/// Options for the cases in which template dialects print differently.
struct PrintOptions
{
    std::string_view missing = "<no value>";
    bool hasPlainNumbers = false; // 1234567 instead of 1.234567e+06
};

constexpr std::size_t maxValueLength = 4u << 20; // limit on Value::weight() of a value that a template creates

/// As Go's %v.
[[nodiscard]] std::string printed(const Value &value, const PrintOptions &printing);
/// Like Go's Sprintf, but a value whose type does not fit the verb is converted or printed as it is. Throws Failure if the result is too
/// long.
[[nodiscard]] MarkedText formatted(const MarkedText &format, std::span<const Value> values, const PrintOptions &printing);
/// Formats as JSON, on several lines if @p indent is given. Record fields start with a lower-case letter.
[[nodiscard]] std::string jsonOf(const Value &value, std::string_view indent = {});
/// Throws Failure if @p text exceeds the maximum length of a value.
void checkLength(const std::string &text);

} // namespace mdash::tmpl
