#pragma once

#include "features/panels/viewsubject.h"

namespace mdash {

/// A snapshot's JSON as the engine takes it: `snapshotData` of panels becomes a query of type `snapshot`, and what a repeat made stays.
[[nodiscard]] Result<std::string> drawableSnapshot(std::string_view json);
/// A frame as /api/ds/query has it, one with `values` in its fields, a series with `datapoints`, or a table of `columns` and `rows`.
[[nodiscard]] Result<Frame> readSnapshotFrame(const JsonValue &json);
/// On which @p snapshot is drawn from the data in it; no query of it reaches a data source.
[[nodiscard]] ViewTerms snapshotTerms(const DashboardModelPtr &snapshot, TimePoint takenAt);

} // namespace mdash
