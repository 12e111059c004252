#pragma once

#include "base/error.h"
#include "base/memorybudget.h"
#include "frames/frame.h"

#include <string_view>

namespace mdash {

/// A frame from CSV text. The first row names the columns, and a column has the type that fits all its cells: number, boolean, time or else
/// text. Empty cells and `null` are missing. Fails with InvalidInput for a title above the header or a row with more cells than the header,
/// and with TooLarge above 100,000 rows.
[[nodiscard]] Result<Frame> frameFromCsv(std::string_view bytes, const MemoryCharge &memory = {});

/// The cells of one line as a column, typed as there.
[[nodiscard]] Column columnFromCsv(std::string_view line);

} // namespace mdash
