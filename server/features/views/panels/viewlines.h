#pragma once

#include "features/views/panels/annotations.h"
#include "panels/dashboardmodel.h"
#include "panels/layout.h"
#include "panels/panelview.h"
#include "panels/queries/missingsources.h"
#include "panels/variables/builtins.h"
#include "panels/variables/variableresolver.h"

#include <string>
#include <vector>

namespace mdash {

/// The texts of one view: where a link leads, by whom it was made.
struct DashboardHead
{
    std::string uid;
    int version = 0;
    std::string title;
    std::string folderUid, folderTitle;
    bool canEdit = false;
    bool isStarred = false;
    std::optional<TimePoint> staleSince{};
    std::string rawFrom, rawTo;
    std::string timezone;
    Qt::DayOfWeek weekStart = Qt::Monday;
    TimeRange range;
    std::vector<view::Link> links;
    std::vector<MissingSource> missingSources;
    bool namesVariables = true;
    std::optional<TimePoint> snapshotTakenAt{};
};

// One line of the stream each, with its newline. shared/api/viewstream.h describes them.

/// @p titles: of the layout's instances, in the same order, variables replaced.
[[nodiscard]] std::string dashboardLine(const DashboardModel &model, const DashboardHead &head, const Layout &layout, const std::vector<std::string> &titles);
[[nodiscard]] std::string variableLine(const VariableModel &variable, const ResolvedVariable &resolved);
/// The view, or only that it is the same if its etag is @p known.
[[nodiscard]] std::string panelLine(qint64 id, std::optional<int> repeatIndex, const PanelView &view, std::string_view known);
[[nodiscard]] std::string annotationsLine(const std::vector<AnnotationItem> &items, const std::vector<Notice> &notices);
[[nodiscard]] std::string movedLine();
[[nodiscard]] std::string errorLine(const Error &error);
[[nodiscard]] std::string endLine(Millis took);

/// Options of a variable that a page sends at once; more are asked for.
inline constexpr std::size_t mostOptions = 500;

} // namespace mdash
