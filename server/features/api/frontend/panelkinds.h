#pragma once

#include <array>
#include <string_view>

namespace mdash {

struct PanelKind
{
    std::string_view id, name;

    /// Drawn under a newer name today; kept out of the lists to choose from.
    [[nodiscard]] constexpr bool isOld() const { return id == "graph"; }
};

/// Panel types that clients look up by id; which of them are drawn is in dashboardCapabilities.
constexpr std::array panelKinds{
    PanelKind{"timeseries", "Time series"},
    PanelKind{"stat", "Stat"},
    PanelKind{"gauge", "Gauge"},
    PanelKind{"bargauge", "Bar gauge"},
    PanelKind{"table", "Table"},
    PanelKind{"text", "Text"},
    PanelKind{"barchart", "Bar chart"},
    PanelKind{"piechart", "Pie chart"},
    PanelKind{"histogram", "Histogram"},
    PanelKind{"heatmap", "Heatmap"},
    PanelKind{"state-timeline", "State timeline"},
    PanelKind{"status-history", "Status history"},
    PanelKind{"logs", "Logs"},
    PanelKind{"dashlist", "Dashboard list"},
    PanelKind{"alertlist", "Alert list"},
    PanelKind{"annolist", "Annotations list"},
    PanelKind{"trend", "Trend"},
    PanelKind{"xychart", "XY chart"},
    PanelKind{"candlestick", "Candlestick"},
    PanelKind{"geomap", "Geomap"},
    PanelKind{"nodeGraph", "Node graph"},
    PanelKind{"traces", "Traces"},
    PanelKind{"canvas", "Canvas"},
    PanelKind{"graph", "Graph (old)"},
};

} // namespace mdash
