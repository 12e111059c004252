#pragma once

#include "base/error.h"
#include "base/memorybudget.h"
#include "frames/frame.h"

#include <string_view>

namespace mdash {

/// A frame from CSV text: the first row names the columns, and what all cells of a column are decides its type (number,
/// true/false, ISO time, else text). Empty cells and `null` are missing. The text is read, and refused, as by readCsvTable().
[[nodiscard]] Result<Frame> frameFromCsv(std::string_view text, const MemoryCharge &memory = {});

/// The cells of one line as a column, typed as there.
[[nodiscard]] Column columnFromCsv(std::string_view line);

} // namespace mdash
