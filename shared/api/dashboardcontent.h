#pragma once

#include "api/viewstream.h"
#include "base/error.h"

namespace mdash {

/// What POST /api/dashboards/uid/:uid/view answered, line by line.
struct DashboardContent
{
    /// Null if none came.
    [[nodiscard]] const PanelView *viewOf(const view::Placed &place) const;

    view::DashboardLine dashboard;
    std::map<std::string, view::VariableLine> variables;
    std::map<std::pair<std::int64_t, std::optional<int>>, PanelView> views; // by id and repeatIndex
    std::vector<view::Annotation> annotations;
    QString problem; // why the rest is missing; may be empty
};

/// What this release does not know is left out. Fails with BadGateway if a line is no JSON.
[[nodiscard]] Result<DashboardContent> readDashboardContent(const QByteArray &lines);

} // namespace mdash
