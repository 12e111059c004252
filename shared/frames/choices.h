#pragma once

#include "base/json.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// An option of a dashboard that takes one of several values.
struct OptionChoice
{
    std::string_view owners; // transformations or panel types, separated by |
    std::string_view path; // such as filters.*.config.id, where * is every element or field
    std::string_view known; // separated by |; empty for the id of a reducer
};

/// Whether @p word is in @p list, whose entries are separated by |.
[[nodiscard]] bool isAmong(std::string_view word, std::string_view list);

/// The values that @p path leads to from @p json, except those that are null or an empty string.
[[nodiscard]] std::vector<JsonValue> valuesAtPath(const JsonValue &json, std::string_view path);

/// Empty if @p choice knows @p value, else `mode is "x", expected one of a, b`.
[[nodiscard]] std::string unknownChoiceText(const OptionChoice &choice, std::string_view value);

} // namespace mdash
