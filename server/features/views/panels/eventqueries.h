#pragma once

#include "features/views/panels/annotations.h"

namespace mdash {

/// The query model of @p annotation, in the old or new format, for a data source of @p language. Empty if it has no query.
[[nodiscard]] std::string eventQueryOf(const JsonValue &annotation, QueryLanguage language);

/// Appends an event for each of the first 10,000 rows of @p frame. Uses the columns that @p annotation names, or else time, timeend, title,
/// text and tags. For a time series, appends an event for each non-zero value.
void appendEvents(const Frame &frame, const JsonValue &annotation, const AnnotationItem &pattern, std::vector<AnnotationItem> &items);

} // namespace mdash
