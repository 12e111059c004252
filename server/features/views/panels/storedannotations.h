#pragma once

#include "features/dashboards/annotations/annotationsservice.h"
#include "features/views/panels/viewsubject.h"

namespace mdash {

/// Runs a dashboard's annotation queries against the built-in data source. A dashboard without a query for its own annotations still shows
/// them.
[[nodiscard]] Result<std::vector<AnnotationItem>> storedAnnotationsOf(AnnotationsService &annotations, const ViewSubject &view,
                                                                      const Scope &scope, std::vector<Notice> &notices);

} // namespace mdash
