#pragma once

#include "features/alerting/templates/templatevalue.h"

#include <span>

namespace mdash::tmpl {

/// Where the dialects of the field print differently.
struct Printing
{
    std::string_view missing = "<no value>";
    bool hasPlainNumbers = false; // 1234567 instead of 1.234567e+06
};

constexpr std::size_t longestValue = 4u << 20; // by Value::weight(), of what a template makes

/// As Go's %v.
[[nodiscard]] std::string printed(const Value &value, const Printing &printing);
/// As Go's Sprintf, but a value of another type than the verb wants is converted, or printed as it is. Throws Failure if it gets too long.
[[nodiscard]] std::string formatted(std::string_view format, std::span<const Value> values, const Printing &printing);
/// As JSON, on several lines if there is an @p indent. Fields of records begin with a small letter.
[[nodiscard]] std::string jsonOf(const Value &value, std::string_view indent = {});
/// Throws Failure if @p text is longer than a value may be.
void checkLength(const std::string &text);

} // namespace mdash::tmpl
