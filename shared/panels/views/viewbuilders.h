#pragma once

#include "panels/dashboardmodel.h"
#include "panels/fields/fieldoptions.h"
#include "panels/fields/viewcontext.h"
#include "panels/panelview.h"

#include <initializer_list>
#include <string>
#include <string_view>

namespace mdash {

/// What a builder works on. It sets body, count and state of the view it is given, and adds notices.
struct ViewInput
{
    const PanelModel &panel;
    const PanelFrames &frames; // after transformation and field options
    const ViewContext &context;

    [[nodiscard]] const JsonValue &options() const { return panel.options; }
};

void buildTimeSeries(const ViewInput &input, PanelView &view);
void buildStat(const ViewInput &input, PanelView &view);
void buildGauge(const ViewInput &input, PanelView &view);
void buildBarGauge(const ViewInput &input, PanelView &view);
void buildTable(const ViewInput &input, PanelView &view);
void buildText(const ViewInput &input, PanelView &view);
void buildPie(const ViewInput &input, PanelView &view);
void buildBarChart(const ViewInput &input, PanelView &view);
void buildHistogram(const ViewInput &input, PanelView &view);
void buildHeatmap(const ViewInput &input, PanelView &view);
void buildStateTimeline(const ViewInput &input, PanelView &view);
void buildStatusHistory(const ViewInput &input, PanelView &view);
void buildLogs(const ViewInput &input, PanelView &view);
void buildDashboardList(const ViewInput &input, PanelView &view);
void buildAlertList(const ViewInput &input, PanelView &view);
void buildAnnotationList(const ViewInput &input, PanelView &view);
void buildTrend(const ViewInput &input, PanelView &view);
void buildXyChart(const ViewInput &input, PanelView &view);
void buildCandlestick(const ViewInput &input, PanelView &view);
void buildGeomap(const ViewInput &input, PanelView &view);
void buildNodeGraph(const ViewInput &input, PanelView &view);
void buildTrace(const ViewInput &input, PanelView &view);
void buildCanvas(const ViewInput &input, PanelView &view);

/// The values at 0 % and 100 % of thresholds in per cent.
[[nodiscard]] std::pair<double, double> thresholdBoundsOf(const PanelField &field, std::string_view panelType);

/// For data that the panel's kind cannot draw: a table under @p reason, the start of a sentence. "No data" if there are no rows.
void showUnfitAsTable(const ViewInput &input, const UserText &reason, PanelView &view);

/// Applies a panel's transformations, and says so if they leave no rows.
[[nodiscard]] Frames transformedForPanel(Frames frames, const std::vector<JsonValue> &steps, const ViewContext &context,
                                         std::vector<Notice> &notices);

/// What data sources had to say, each sentence once.
void addFrameNotices(const Frames &frames, std::vector<Notice> &notices);

/// Adds a warning if more than @p drawn of @p frames have rows.
void noteFramesLeftOut(std::size_t drawn, const PanelFrames &frames, std::vector<Notice> &notices);

/// The number in @p value, limited to the range from @p low to @p high.
[[nodiscard]] std::optional<double> numberWithin(const JsonValue &value, double low, double high);

/// @p value if it is one of @p known, else @p fallback.
[[nodiscard]] std::string oneOf(std::string_view value, std::initializer_list<std::string_view> known,
                                std::string_view fallback);

} // namespace mdash
