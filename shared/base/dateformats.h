#pragma once

#include <string>

namespace mdash {

/// The patterns of `[date_formats]`, for formatTimePattern(). An empty one stands for the built-in format.
struct DateFormats
{
    std::string fullDate{};
    std::string second{}, minute{}, hour{}, day{}, month{}, year{}; // for the labels of a time axis
    friend bool operator==(const DateFormats &, const DateFormats &) = default;
};

} // namespace mdash
