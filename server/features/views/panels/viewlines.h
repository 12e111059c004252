#pragma once

#include "base/dateformats.h"
#include "features/views/panels/annotations.h"
#include "features/views/panels/viewrequest.h"
#include "panels/dashboardmodel.h"
#include "panels/layout.h"
#include "panels/panelview.h"
#include "panels/queries/missingsources.h"
#include "panels/variables/builtins.h"
#include "panels/variables/variableresolver.h"
#include "platform/work/sharedtext.h"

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
    qint64 orgId = 0;
    std::optional<std::vector<const AnnotationModel *>> enabledAnnotations{}; // absent if the viewer gets no switches
    std::string unknownZone{}; // for which UTC is used
    DateFormats dateFormats{};
};

struct EncodedPanel
{
    std::string etag;
    SharedTextPtr line;
};

/// In the etag, the ends of @p range count in multiples of @p resolution, so that a time axis that moves by less is no change.
/// The etag also covers @p rowLines, which are sent before the panel.
[[nodiscard]] EncodedPanel encodePanel(const WantedPanel &wanted, const PanelView &view, const TimeRange &range, Millis resolution,
                                       std::string_view rowLines = {});

/// `"range":{"from":…,"to":…`, as written in the dashboard line and in views. No JSON string can contain it.
[[nodiscard]] std::string rangeMembersOf(const TimeRange &range);
/// @p json before and after rangeMembersOf(@p range). All of it is in the first part if it has no such range.
[[nodiscard]] std::pair<std::string_view, std::string_view> splitAtRange(std::string_view json, const TimeRange &range);

// One line of the stream each, with its newline. shared/api/views/viewstream.h describes them.

/// @p titles: of the layout's instances, in the same order, variables replaced.
[[nodiscard]] std::string dashboardLine(const DashboardModel &model, const DashboardHead &head, const Layout &layout, const std::vector<std::string> &titles);
[[nodiscard]] std::string variableLine(const VariableModel &variable, const ResolvedVariable &resolved);
/// In place of the view whose etag the client has named.
[[nodiscard]] std::string samePanelLine(const WantedPanel &wanted);
[[nodiscard]] std::string annotationsLine(const std::vector<AnnotationItem> &items, const std::vector<Notice> &notices);
[[nodiscard]] std::string rowsLine(std::vector<std::vector<view::Cell>> rows);
[[nodiscard]] std::string responseLine(std::string json);
[[nodiscard]] std::string movedLine();
[[nodiscard]] std::string errorLine(const Error &error);
[[nodiscard]] std::string endLine(Millis took);

/// Options of a variable that a page sends at once; more are asked for.
inline constexpr std::size_t mostOptions = 500;

} // namespace mdash
