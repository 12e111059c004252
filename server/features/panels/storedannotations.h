#pragma once

#include "features/annotations/annotationsservice.h"
#include "features/panels/annotations.h"

namespace mdash {

/// Answers a dashboard's annotation queries of the built-in source, as ViewTerms::storedAnnotations. A dashboard that has no query for
/// its own annotations shows them all the same.
struct StoredAnnotationsOfView
{
    AnnotationsService &annotations;
    Principal caller;
    DashboardId id;
    DashboardModelPtr dashboard;
    TimeRange range;

    std::vector<AnnotationItem> operator()(const Scope &scope) const;
};

} // namespace mdash
