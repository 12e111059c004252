#pragma once

#include "panels/bodies/trace.h"

namespace mdash {

/// Returns the indexes of @p spans as a tree in depth-first order, with siblings by their start, and sets `depth`, `defect` and `critical`.
/// Each span occurs once, whatever @p parentIds says: one with a missing parent becomes a root, and so does one span of each cycle.
[[nodiscard]] std::vector<std::size_t> arrangeSpans(CheckedVector<view::TraceSpan> &spans, const std::vector<std::string> &parentIds);

} // namespace mdash
