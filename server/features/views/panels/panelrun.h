#pragma once

#include "features/views/panels/answers.h"
#include "features/views/panels/queryplanner.h"
#include "panels/layout.h"
#include "panels/links/exploretarget.h"
#include "panels/panelview.h"
#include "panels/variables/builtins.h"
#include "panels/views/datachoice.h"

namespace mdash {

class RowSink;

/// What a panel is drawn for.
struct PanelRequest
{
    PanelInstance instance;
    int width = 640;
    int height = 320;
    bool inspect = false;      // every point, nothing reduced
    bool showsQueries = false; // the text of the queries too
    std::optional<int> frame{}; // that the viewer chose in a table
    std::optional<DataChoice> data{};
    RowSink *allRows = nullptr;
    ExploreTargets exploreTargets{};
    std::vector<view::TableFilter> footerFilters{};
};

/// Without the detail of an internal error.
[[nodiscard]] view::PanelError panelErrorOf(const Error &error);

/// Removes the series and log labels that the panel hides, for callers who may not query and so have no other way to read them.
void withholdHiddenSeries(view::Body &body);

/// The panel with its answers, turned into what is drawn. @p scope: variables, built-ins and the repeat's values. Pure.
[[nodiscard]] PanelView viewOf(const PanelRequest &request, const PanelPlan &plan, QueryResults answers, const Scope &scope,
                               const BuiltInValues &values, TimePoint now);

/// The frames that the panel's transformations begin with, and the first failure. Pure.
[[nodiscard]] QueryResult shownData(const PanelPlan &plan, QueryResults answers, const Scope &scope, const QTimeZone &zone);

/// For editors, a line of the stream: the first rows of the panel's data before its transformations and after each. Pure.
[[nodiscard]] std::string stagesLine(const PanelRequest &request, const PanelPlan &plan, QueryResults answers, const Scope &scope,
                                     const BuiltInValues &values, TimePoint now);

} // namespace mdash
