#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "frames/frame.h"

#include <string_view>

namespace mdash {

/// How the tags of a measurement stand in its frame: as text in a column `labels`, a row for each line; or as labels of fields, a
/// row for each time.
enum class LineForm { LabelsColumn, Wide };

/// Reads InfluxDB's line protocol, `cpu,host=a value=1.5,up=true 1700000000000000000`: one frame for each measurement, whose name it
/// has, in order of appearance. A line without a time is of @p now. Fails with InvalidInput that names the line and what was expected.
[[nodiscard]] Result<Frames> readLineMetrics(std::string_view text, LineForm form, TimePoint now);

} // namespace mdash
