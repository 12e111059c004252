#pragma once

#include "base/memorybudget.h"
#include "panels/fields/fieldoptions.h"

namespace mdash {

/// One frame with every value of @p frames. Time series are joined by time, and a time that a series repeats gets
/// further rows. Other frames stand below each other and share the columns of equal name and type. Empty above 4 million cells,
/// or if @p memory has no room for them.
[[nodiscard]] std::optional<PanelFrame> combinedFrame(const PanelFrames &frames, const MemoryCharge &memory);

/// As combinedFrame(), for the rows of a table: only series are joined, and the rows of several queries say which one they are from.
[[nodiscard]] std::optional<PanelFrame> combinedTable(const PanelFrames &frames, const MemoryCharge &memory);

} // namespace mdash
