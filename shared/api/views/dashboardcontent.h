#pragma once

#include "api/views/viewstream.h"
#include "base/error.h"

namespace mdash {

/// The parsed lines of a response of POST /api/dashboards/uid/:uid/view.
struct DashboardContent
{
    /// Returns null if the response had no view for @p place.
    [[nodiscard]] const PanelView *viewOf(const view::Placed &place) const;

    view::DashboardLine dashboard;
    std::map<std::string, view::VariableLine> variables;
    std::map<std::pair<std::int64_t, std::optional<int>>, PanelView> views; // by id and repeatIndex
    std::vector<view::Annotation> annotations;
    UserText problem; // why the response is incomplete; may be empty
};

/// Skips what this release does not know. Fails with BadGateway if a line is not valid JSON.
[[nodiscard]] Result<DashboardContent> readDashboardContent(const QByteArray &lines);

} // namespace mdash
