#pragma once

#include "features/panels/annotations.h"

namespace mdash {

/// The query model that @p annotation, in its old or its new form, means for a source of @p language; empty if it means none.
[[nodiscard]] std::string eventQueryOf(const JsonValue &annotation, QueryLanguage language);

/// An event for each of the first 10,000 rows of @p frame, of the columns that @p annotation names, else of time, timeend, title, text
/// and tags. Of a series, one for each value that is not 0.
void appendEvents(const Frame &frame, const JsonValue &annotation, const AnnotationItem &pattern, std::vector<AnnotationItem> &items);

} // namespace mdash
