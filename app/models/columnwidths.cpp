#include "models/columnwidths.h"

#include <algorithm>
#include <numeric>

namespace mdash::console {
namespace {

/// Caps each column at @p limit, and the identity column at 2.5 times @p limit. Fixed columns keep their width.
std::vector<int> widthsUpTo(const std::vector<ColumnSizeHint> &needs, int limit)
{
    std::vector<int> widths;
    widths.reserve(needs.size());
    for (const ColumnSizeHint &need : needs)
        widths.push_back(need.isFixed ? need.content
                                      : std::min(need.content, std::max(need.minimum, need.isIdentity ? limit * 5 / 2 : limit)));
    return widths;
}

int totalUpTo(const std::vector<ColumnSizeHint> &needs, int limit)
{
    const std::vector<int> widths = widthsUpTo(needs, limit);
    return std::accumulate(widths.begin(), widths.end(), 0);
}

} // namespace

std::vector<int> columnWidths(std::vector<ColumnSizeHint> needs, int available, int readable)
{
    for (auto need = needs.rbegin(); need != needs.rend() && totalUpTo(needs, readable) > available; ++need) {
        if (need->isOptional && !need->isFixed && !need->isIdentity)
            need->content = 0;
    }
    int fitting = readable / 5, tooWide = std::max(fitting, available) + 1;
    while (tooWide - fitting > 1) {
        const int middle = std::midpoint(fitting, tooWide);
        (totalUpTo(needs, middle) <= available ? fitting : tooWide) = middle;
    }
    std::vector<int> widths = widthsUpTo(needs, fitting);
    // The identity gets some of the spare width, and the last column the rest, so that a name stays near its state.
    int spare = std::max(0, available - totalUpTo(needs, fitting));
    int *last = nullptr;
    for (std::size_t column = 0; column < needs.size(); ++column) {
        if (needs[column].isFixed || widths[column] == 0)
            continue;
        const int added = std::min(spare, needs[column].isIdentity ? readable : readable / 4);
        last = &widths[column];
        *last += added;
        spare -= added;
    }
    if (last)
        *last += spare;
    return widths;
}

} // namespace mdash::console
