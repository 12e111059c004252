#pragma once

#include "features/views/panels/panelfilters.h"
#include "features/views/panels/queryplanner.h"
#include "panels/panelview.h"

namespace mdash {

/// Something that happened, as charts mark it.
struct AnnotationItem
{
    std::int64_t time = 0; // ms
    std::optional<std::int64_t> timeEnd;
    std::string title;
    std::string text;
    std::vector<std::string> tags;
    view::Colour colour;
    std::vector<qint64> panels; // where it shows; empty = everywhere
    friend bool operator==(const AnnotationItem &, const AnnotationItem &) = default;
};

/// An annotation query with its question.
struct PlannedAnnotation
{
    const AnnotationModel *annotation = nullptr; // of the dashboard
    PlannedQuery planned;
    std::optional<Error> problem{}; // why it cannot be sent
};

/// Names no cause.
[[nodiscard]] Notice annotationsFailedNotice();
[[nodiscard]] Notice annotationsLimitedNotice(const AnnotationModel &annotation, qint64 shown);

/// Whether it queries the built-in data source.
[[nodiscard]] bool readsStoredAnnotations(const AnnotationModel &annotation);

/// The panels that an annotation shows on, if not all.
[[nodiscard]] std::vector<qint64> panelsOf(const AnnotationModel &annotation, const DashboardModel &dashboard);

/// Those of the @p enabled annotations that have a query for a data source. The scope of @p input has all variables.
[[nodiscard]] std::vector<PlannedAnnotation> planAnnotations(const std::vector<const AnnotationModel *> &enabled, const FilterInput &input,
                                                             const TimeRange &range, MovingEnds moving, const QTimeZone &zone);

/// What the series of @p frames say happened: each stretch of values above 0. Titles and texts take labels
/// as `{{label}}`. Lines of logs and rows of tables are an item each. Oldest first.
[[nodiscard]] std::vector<AnnotationItem> annotationsIn(const Frames &frames, const AnnotationModel &annotation, const DashboardModel &dashboard);

} // namespace mdash
