#pragma once

#include <string>
#include <string_view>

namespace mdash {

/// Stands among the values from a data source if it has more than it returned. Whoever uses the values removes it.
inline constexpr std::string_view cutValuesMark{"\0\0\0cut", 6};

/// A variable value from a data source may have a display name. The name then precedes the value and ends with U+0000.
/// Another U+0000 and the value's properties may follow.
struct NamedValue
{
    std::string_view text, value;
    std::string_view properties{};

    [[nodiscard]] static NamedValue read(std::string_view given)
    {
        const auto endOfText = given.find('\0');
        if (endOfText == std::string_view::npos)
            return {given, given};
        const std::string_view rest = given.substr(endOfText + 1);
        const auto end = rest.find('\0');
        return {given.substr(0, endOfText), rest.substr(0, end), end == std::string_view::npos ? std::string_view() : rest.substr(end + 1)};
    }

    [[nodiscard]] std::string written() const
    {
        if (text == value && properties.empty())
            return std::string(value);
        return std::string(text).append(1, '\0').append(value).append(properties.empty() ? 0 : 1, '\0').append(properties);
    }
};

} // namespace mdash
