#pragma once

#include "base/json.h"

#include <charconv>
#include <optional>

namespace mdash {

/// Reads a number or a numeric string.
[[nodiscard]] inline std::optional<double> numberIn(const JsonValue &json)
{
    if (json.isNumber())
        return json.number();
    const std::string_view text = json.string();
    double number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (text.empty() || error != std::errc{} || end != text.data() + text.size())
        return std::nullopt;
    return number;
}

} // namespace mdash
