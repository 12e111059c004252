#pragma once

#include <string>
#include <vector>

namespace mdash::view {

/// A viewer's filter on the displayed texts of a column.
struct TableFilter
{
    std::size_t column = 0;
    std::string text{}; // a part of the cell, in any case
    std::vector<std::string> values{}; // empty: any
    friend bool operator==(const TableFilter &, const TableFilter &) = default;
};

} // namespace mdash::view
