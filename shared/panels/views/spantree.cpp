#include "panels/views/spantree.h"

#include "base/computation.h"

#include <algorithm>
#include <numeric>
#include <unordered_map>

namespace mdash {

namespace {

using TraceSpans = CheckedVector<view::TraceSpan>;
using SpanIndexes = std::vector<std::size_t>;

/// Servers differ in whether they write leading zeros. Empty for no ID.
std::string_view comparableSpanId(std::string_view id)
{
    checkpoint();
    return id.substr(std::min(id.find_first_not_of('0'), id.size()));
}

/// The parent of a root is the number of spans.
SpanIndexes findSpanParents(TraceSpans &spans, const std::vector<std::string> &parentIds)
{
    std::unordered_map<std::string_view, std::size_t> byId(spans.size());
    for (std::size_t i = 0; i < spans.size(); ++i) {
        if (!byId.emplace(comparableSpanId(spans[i].id), i).second)
            spans[i].defect = "repeatedId";
    }
    SpanIndexes parents(spans.size(), spans.size());
    for (std::size_t i = 0; i < spans.size(); ++i) {
        const std::string_view id = comparableSpanId(parentIds[i]);
        if (id.empty())
            continue;
        if (const auto found = byId.find(id); found != byId.end())
            parents[i] = found->second;
        else
            spans[i].defect = "missingParent";
    }
    return parents;
}

void breakSpanCycles(TraceSpans &spans, SpanIndexes &parents, const SpanIndexes &byStart)
{
    const std::size_t none = spans.size();
    SpanIndexes reachedFrom(spans.size(), none);
    for (const std::size_t first : byStart) {
        std::size_t at = first;
        for (; at != none && reachedFrom[at] == none; at = parents[at])
            reachedFrom[at] = first;
        if (at != none && reachedFrom[at] == first) {
            parents[at] = none;
            spans[at].defect = "cycle";
        }
    }
}

/// Going back from its end, a span waits for the child that ended last, and works itself in between. Children are cut to their parent.
void markCriticalPath(TraceSpans &spans, std::vector<SpanIndexes> children, std::size_t root)
{
    constexpr double rounding = 0.002; // ms
    const auto endOf = [&spans](std::size_t index) { return spans[index].start + spans[index].duration; };
    std::vector<std::tuple<std::size_t, double, double>> open{{root, spans[root].start, endOf(root)}};
    while (!open.empty()) {
        checkpoint();
        const auto [index, start, end] = open.back();
        open.pop_back();
        double cursor = end;
        std::vector<double> &own = spans[index].critical;
        std::ranges::stable_sort(children[index], std::greater(), endOf);
        for (const std::size_t child : children[index]) {
            const double childStart = std::max(spans[child].start, start), childEnd = std::min(endOf(child), end);
            if (childEnd > cursor + rounding || childStart >= childEnd)
                continue;
            if (childEnd < cursor - rounding)
                own.insert(own.end(), {childEnd, cursor});
            open.emplace_back(child, childStart, childEnd);
            cursor = childStart;
        }
        if (start < cursor)
            own.insert(own.end(), {start, cursor});
    }
}

} // namespace

SpanIndexes arrangeSpans(TraceSpans &spans, const std::vector<std::string> &parentIds)
{
    constexpr double toleratedSkew = 1; // ms
    SpanIndexes byStart(spans.size()), order;
    std::iota(byStart.begin(), byStart.end(), 0);
    std::ranges::stable_sort(byStart, {}, [&spans](std::size_t index) { return spans[index].start; });
    SpanIndexes parents = findSpanParents(spans, parentIds);
    breakSpanCycles(spans, parents, byStart);
    std::vector<SpanIndexes> children(spans.size() + 1);
    for (const std::size_t index : byStart) {
        checkpoint();
        children[parents[index]].push_back(index);
    }
    const SpanIndexes roots = children.back();
    for (SpanIndexes open(roots.rbegin(), roots.rend()); !open.empty();) {
        const std::size_t index = order.emplace_back(open.back());
        open.pop_back();
        open.insert(open.end(), children[index].rbegin(), children[index].rend());
        for (const std::size_t child : children[index]) {
            spans[child].depth = spans[index].depth + 1;
            if (spans[child].defect.empty() && spans[child].start < spans[index].start - toleratedSkew)
                spans[child].defect = "beforeParent";
        }
    }
    if (!roots.empty())
        markCriticalPath(spans, std::move(children),
                         std::ranges::max(roots, {}, [&spans](std::size_t index) { return spans[index].duration; }));
    return order;
}

} // namespace mdash
