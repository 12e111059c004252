#pragma once

#include "features/annotations/annotationsservice.h"
#include "features/panels/viewsubject.h"

namespace mdash {

/// Answers a dashboard's annotation queries of the built-in source. One that has no query for its own annotations shows them all the same.
[[nodiscard]] std::vector<AnnotationItem> storedAnnotationsOf(AnnotationsService &annotations, const ViewSubject &view, const Scope &scope);

} // namespace mdash
