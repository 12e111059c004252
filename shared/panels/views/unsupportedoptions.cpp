#include "panels/views/unsupportedoptions.h"

#include "frames/choices.h"
#include "frames/jsonnumber.h"
#include "frames/numbertext.h"
#include "panels/views/panelchoices.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct UnsupportedOptions
{
    std::string_view panelTypes; // separated by |
    std::string_view prefix; // of each path; `custom.` is for field options, and any other path is under `options`
    /// Paths, separated by spaces. In `path=a|b`, the values a and b need no notice, because they are the default or do work.
    std::string_view options;
};

constexpr std::string_view axisStyleOptions = "axisBorderShow=false axisColorMode=text";
constexpr std::string_view axisLayoutOptions = "axisCenteredZero=false axisGridShow axisLabel axisPlacement=auto|left axisSoftMax "
                                               "axisSoftMin axisWidth";
constexpr std::string_view scaleOptions = "scaleDistribution.type=linear scaleDistribution.log scaleDistribution.linearThreshold";
constexpr std::string_view lineDetailOptions = "showValues=false lineColor fillColor pointColor pointSymbol barMaxWidth";
constexpr std::string_view hideFromOptions = "hideFrom.legend=false hideFrom.tooltip=false";

constexpr auto unsupportedOptions = std::to_array<UnsupportedOptions>({
    // Legends, tooltips and annotations
    {"timeseries|trend|candlestick|barchart|xychart|histogram|piechart|state-timeline|status-history|bargauge", "",
     "legend.asTable=false legend.isVisible=true legend.limit=0 legend.overflow=ellipsis tooltip.maxWidth"},
    {"timeseries|trend|candlestick|barchart|xychart|histogram|piechart", "legend.", "width=<number>"},
    {"histogram|piechart|state-timeline|status-history|bargauge", "legend.", "calcs"},
    {"histogram|state-timeline|status-history|bargauge", "legend.", "sortBy sortDesc=false"},
    {"state-timeline|status-history|bargauge|heatmap", "legend.", "placement=bottom width"},
    {"xychart|state-timeline|status-history|heatmap", "tooltip.", "hideZeros=false maxHeight sort=none"},
    {"state-timeline|status-history|heatmap|canvas", "tooltip.", "mode=single"},
    {"histogram|piechart|state-timeline|status-history|heatmap|table", "custom.", hideFromOptions},
    {"histogram|heatmap|geomap", "custom.", "hideFrom.viz=false"},
    {"timeseries|candlestick|heatmap|state-timeline|status-history", "annotations.",
     "clustering=-1 multiLane=false lines.width regions.opacity"},

    // Axes
    {"xychart|histogram|state-timeline|status-history", "custom.", axisStyleOptions},
    {"timeseries|trend|candlestick|barchart|xychart", "custom.",
     "axisPlacement=auto|left|right|hidden scaleDistribution.type=linear|log|symlog"},
    {"histogram|state-timeline|status-history", "custom.", axisLayoutOptions},
    {"histogram|state-timeline|status-history|heatmap", "custom.", scaleOptions},
    {"timeseries|state-timeline|status-history", "", "timezone.*"},

    // Lines and bars
    {"timeseries|trend|candlestick", "custom.", lineDetailOptions},
    {"timeseries|trend|candlestick|barchart", "custom.", "thresholdsStyle.mode=off|line|dashed|area|line+area|dashed+area"},
    {"timeseries|trend|candlestick|xychart", "custom.", "lineStyle.fill=solid|dash|dot"},
    {"timeseries", "",
     "disableKeyboardEvents=false legend.enableFacetedFilter=false legend.facetedFilterPinned=false orientation=auto|horizontal "
     "timeCompare=false"},
    {"trend", "custom.", "insertNulls=false"},
    {"candlestick", "", "colors.flat=gray"},
    {"xychart", "", "tooltip.mode=single|none custom.pointStrokeWidth=1"},
    {"histogram", "custom.", "fillOpacity=80|100 gradientMode=none lineWidth=0|1"},
    {"histogram", "custom.", "stacking.group=A"},

    // Single values
    {"stat|gauge|bargauge|piechart|barchart", "text.", "percentSize"},
    {"piechart|barchart", "text.", "titleSize"},
    {"stat", "", "graphMode=area|none percentChangeColorMode=standard wideLayout=true"},
    {"gauge", "",
     "barShape=flat barWidthFactor=0.5 effects.barGlow=false effects.centerGlow=false effects.gradient=false endpointMarker=point "
     "minVizHeight=75 minVizWidth=75 neutral segmentCount=1 segmentSpacing=0.3 shape=gauge sizing=auto textMode=auto"},
    {"bargauge", "", "namePlacement=auto|left|hidden legend.showLegend=false legend.displayMode=list|hidden"},
    {"piechart", "", "orientation=auto text.valueSize"},

    // Cells over time
    {"state-timeline|status-history", "", "perPage=20 custom.fillOpacity=70"},
    {"state-timeline", "", "alignValue=left custom.lineWidth=0"},
    {"status-history", "", "colWidth=0.9 custom.lineWidth=1"},
    {"heatmap", "",
     "cellRadius=0 color.scheme=Oranges|RdBu|RdYlGn|Spectral selectionMode=x showValue=auto|never tooltip.maxWidth "
     "tooltip.showColorScale=false tooltip.yHistogram=false yAxis.reverse=false"},
    {"heatmap", "calculation.",
     "xBuckets.scale.type=linear xBuckets.scale.log xBuckets.scale.linearThreshold yBuckets.scale.linearThreshold"},
    {"heatmap", "rowsFrame.", "layout=auto|le value yBucketScale"},
    {"heatmap", "yAxis.", axisStyleOptions},
    {"heatmap", "yAxis.", axisLayoutOptions},
    {"heatmap", "yAxis.", scaleOptions},

    // Tables
    {"table", "", "cellHeight=sm|md|lg disableKeyboardEvents=false frozenColumns.left=0 maxRowHeight pageSize showTypeIcons=false"},
    {"table", "custom.", "hideHeader=false sortable=true styleField tooltip.field tooltip.placement=auto"},
    {"table", "custom.cellOptions.",
     "type=auto|color-text|color-background|color-background-solid|gauge|gradient-gauge|lcd-gauge|basic|image|json-view|sparkline|pill "
     "valueDisplayMode=text alt title dynamicHeight=false drawStyle=line gradientMode insertNulls=false thresholdsStyle.mode=off "
     "transform lineInterpolation lineStyle.fill=solid lineStyle.dash lineWidth=1 spanNulls=false fillBelowTo fillOpacity pointSize "
     "showPoints=never barAlignment=0 barWidthFactor=0.6 stacking.mode=none stacking.group=A hideFrom.viz=false"},
    {"table", "custom.cellOptions.", lineDetailOptions},
    {"table", "custom.cellOptions.", axisStyleOptions},
    {"table", "custom.cellOptions.", axisLayoutOptions},
    {"table", "custom.cellOptions.", scaleOptions},
    {"table", "custom.cellOptions.", hideFromOptions},

    // Text and lists
    {"text", "", "code.language=plaintext code.showLineNumbers=false code.showMiniMap=false renderMode=once"},
    {"logs", "",
     "allowDownload=false controlsStorageKey detailsMode=inline displayedFields enableInfiniteScrolling=false enableLogDetails=true "
     "fontSize=default grammar noInteractions=false prettifyLogMessage=false showControls=false showFieldSelector=false showLevel=true "
     "showLogAttributes=false showLogContextToggle=false syntaxHighlighting=false timestampResolution=ms unwrappedColumns=false"},
    {"dashlist", "", "folderId showFolderNames=true"},
    {"annolist", "", "navigateAfter=10m navigateBefore=10m navigateToPanel=true showTags=true showTime=true showUser=true"},

    // Maps and diagrams
    {"geomap", "basemap.", "type=default config filterData noRepeat=false location opacity=1 tooltip=true"},
    {"geomap", "controls.", "mouseWheelZoom=true showAttribution=true showDebug=false showMeasure=false showScale=false"},
    {"geomap", "layers.*.", "filterData.scope=series noRepeat=false location.wkt opacity=1"},
    {"geomap", "view.",
     "allLayers=true dashboardVariable=false dashboardVariableName lastOnly=false layer maxZoom minZoom noRepeat=false padding "
     "shared=false"},
    {"geomap", "custom.", "hideFrom.legend=false"},
    {"nodeGraph", "", "layoutAlgorithm=layered|grid zoomMode=cooperative"},
    {"canvas", "", "tooltip.disableForOneClick=false"},
    {"canvas", "root.elements.*.",
     "background.image.field background.image.mode=fixed background.size=original connections.*.direction.mode=fixed "
     "connections.*.direction.field connections.*.size.mode=linear"},
});

struct UnsupportedOption
{
    std::string_view panelTypes;
    std::string path;
    std::string_view accepted; // separated by |

    [[nodiscard]] bool accepts(const JsonValue &value) const
    {
        if (accepted == "<number>")
            return numberIn(value).has_value();
        if (value.isArray() || value.isObject())
            return value.size() == 0;
        if (value.isString())
            return isListedIn(value.string(), accepted);
        return isListedIn(value.isNumber() ? plainText(value.number()) : value.json(), accepted);
    }
};

std::vector<UnsupportedOption> splitUnsupportedOptions()
{
    std::vector<UnsupportedOption> all;
    for (auto [panelTypes, prefix, rest] : unsupportedOptions) {
        while (!rest.empty()) {
            const std::string_view entry = rest.substr(0, rest.find(' '));
            const std::string_view path = entry.substr(0, entry.find('='));
            all.push_back({panelTypes, std::string(prefix).append(path), entry.substr(std::min(path.size() + 1, entry.size()))});
            rest.remove_prefix(std::min(entry.size() + 1, rest.size()));
        }
    }
    return all;
}

} // namespace

void noteUnsupportedOptions(const PanelModel &panel, std::vector<Notice> &notices)
{
    static const std::vector<UnsupportedOption> all = splitUnsupportedOptions();
    constexpr qsizetype maxValueLength = 40;
    QStringList found;
    for (const UnsupportedOption &option : all) {
        if (!isListedIn(panel.type, option.panelTypes))
            continue;
        const std::vector<JsonValue> values = option.path.starts_with("custom.") ? fieldOptionValues(panel.fieldConfig, option.path)
                                                                                 : valuesAtPath(panel.options, option.path);
        const auto value = std::ranges::find_if(values, [&](const JsonValue &one) { return !option.accepts(one); });
        if (value == values.end())
            continue;
        const QString json = QString::fromStdString(value->json());
        found.append(QString::fromStdString(option.path) + u" = "_s + (json.size() > maxValueLength ? u"…"_s : json));
    }
    if (!found.isEmpty())
        notices.push_back({"info", userText("panels.optionsUnsupported", u"These options are not supported and are ignored: %1."_s,
                                            found.join(u", "_s))});
}

} // namespace mdash
