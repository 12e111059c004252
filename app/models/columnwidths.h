#pragma once

#include <vector>

namespace mdash::console {

/// The size requirements of one table column, in pixels.
struct ColumnSizeHint
{
    int content = 0; // width that fits the title and every cell
    bool isFixed = false; // the user resized the column to this width
    bool isOptional = false;
    bool isIdentity = false;
    int minimum = 0; // it is never narrowed below this
};

/// Distributes @p available pixels among the columns. A width of 0 hides a column. Optional columns are hidden from the right until the
/// others are readable. Then the widest columns are narrowed, the identity column last. Spare width goes to the identity column, or to the
/// last column if there is none. @p readable is the smallest width at which a narrowed column is still useful.
[[nodiscard]] std::vector<int> columnWidths(std::vector<ColumnSizeHint> needs, int available, int readable);

} // namespace mdash::console
