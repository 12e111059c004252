#pragma once

#include "features/views/panels/queryplanner.h"
#include "panels/fields/viewcontext.h"
#include "panels/panelview.h"

namespace mdash {

/// A panel whose queries continue elsewhere. Lives as long as the call.
struct QueryExport
{
    const DashboardModel &dashboard;
    const PanelModel &panel;
    const ViewContext &context;
    std::function<PanelPlan(const Scope &)> plan; // as for the dashboard, with other values of the variables
};

/// The plan with the queries to export: @p plan, or that of the one panel whose results it shows.
[[nodiscard]] const PanelPlan &exportedPlanOf(const PanelPlan &plan);
/// A view that has only `exported`, with notices about what no destination can take over.
[[nodiscard]] PanelView exportQueries(const QueryExport &input, const PanelPlan &plan);
/// Whether the queries of @p plan change with the value of @p name.
[[nodiscard]] bool dependsOnVariable(const QueryExport &input, const PanelPlan &plan, const std::string &name);
/// Warns if they contain the values of `$__from` or `$__to`.
void noteFixedTimes(const QueryExport &input, const PanelPlan &plan, std::vector<Notice> &notices);
[[nodiscard]] PanelView exportForExplore(const QueryExport &input);

} // namespace mdash
