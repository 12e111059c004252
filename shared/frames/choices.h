#pragma once

#include "base/json.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// A dashboard option with a fixed set of values.
struct OptionChoice
{
    std::string_view owners; // transformations or panel types, separated by |
    std::string_view path; // such as filters.*.config.id, where * matches every element or field
    std::string_view known; // separated by |; empty if the value is a reducer id
};

/// Whether @p word is in @p list, whose entries are separated by |.
[[nodiscard]] bool isListedIn(std::string_view word, std::string_view list);

/// Returns the values at @p path in @p json, except null and empty strings.
[[nodiscard]] std::vector<JsonValue> valuesAtPath(const JsonValue &json, std::string_view path);

/// Empty if @p value is valid for @p choice. Otherwise a message such as `mode is "x", expected one of a, b`.
[[nodiscard]] UserText unknownChoiceText(const OptionChoice &choice, std::string_view value);

} // namespace mdash
