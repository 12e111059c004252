#pragma once

#include "features/views/panels/viewsubject.h"

namespace mdash {

/// Converts a snapshot's JSON for the panel engine. A panel's `snapshotData` becomes a query of type `snapshot`, and the copies of repeated
/// panels are kept.
[[nodiscard]] Result<std::string> drawableSnapshot(std::string_view json);
/// Reads a frame in the format of /api/ds/query, a frame with `values` in its fields, a series with `datapoints`, or a table with `columns`
/// and `rows`.
[[nodiscard]] Result<Frame> readSnapshotFrame(const JsonValue &json);
/// Writes the format of /api/ds/query. That has no place for nested tables and sparklines, which follow as the member `nested`.
void writeSnapshotFrame(JsonWriter &json, const Frame &frame);
/// The terms for rendering @p snapshot from its embedded data. None of its queries reaches a data source.
[[nodiscard]] ViewTerms snapshotTerms(const DashboardModelPtr &snapshot, TimePoint takenAt);

} // namespace mdash
