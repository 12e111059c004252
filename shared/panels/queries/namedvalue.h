#pragma once

#include <string>
#include <string_view>

namespace mdash {

/// A variable value from a data source may have a display name. The name then precedes the value and ends with U+0000.
struct NamedValue
{
    std::string_view text, value;

    [[nodiscard]] static NamedValue read(std::string_view given)
    {
        const auto end = given.find('\0');
        return {given.substr(0, end), end == std::string_view::npos ? given : given.substr(end + 1)};
    }

    [[nodiscard]] std::string written() const
    {
        return text == value ? std::string(value) : std::string(text).append(1, '\0').append(value);
    }
};

} // namespace mdash
