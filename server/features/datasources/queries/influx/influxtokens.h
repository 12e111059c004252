#pragma once

#include "base/asciitext.h"

// What the scanners of InfluxQL and Flux have in common. Each length is that of the token at the start of the text.
namespace mdash {

[[nodiscard]] constexpr bool isInfluxNameByte(char c)
{
    return isWord(c) || static_cast<unsigned char>(c) >= 0x80;
}

/// The first byte counts in any case, so that it can be the `$` of a parameter.
[[nodiscard]] inline std::size_t influxNameLength(std::string_view text)
{
    return static_cast<std::size_t>(std::find_if_not(text.begin() + 1, text.end(), isInfluxNameByte) - text.begin());
}

/// Returns npos if it is not closed. A slash after a backslash never closes it, even if that backslash follows another one.
[[nodiscard]] inline std::size_t influxRegexLength(std::string_view text)
{
    std::size_t end = text.find('/', 1);
    while (end != std::string_view::npos && text[end - 1] == '\\')
        end = text.find('/', end + 1);
    return end == std::string_view::npos ? end : end + 1;
}

} // namespace mdash
