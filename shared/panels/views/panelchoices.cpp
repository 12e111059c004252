#include "panels/views/panelchoices.h"

#include "base/commontexts.h"
#include "base/regex.h"
#include "frames/choices.h"
#include "panels/views/viewbuilders.h"

#include <algorithm>
#include <array>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::string_view everyPanel;
constexpr std::string_view singleValuePanels = "stat|gauge|bargauge|piechart";
constexpr std::string_view linePanels = "timeseries|trend|candlestick";
constexpr std::string_view axisPanels = "timeseries|trend|candlestick|barchart|xychart";
constexpr std::string_view legendPanels = "timeseries|trend|candlestick|barchart|xychart|histogram|piechart|state-timeline|status-history";
constexpr std::string_view cellTypes = "auto|color-text|color-background|color-background-solid|gauge|gradient-gauge|lcd-gauge|basic|"
                                       "image|json-view|sparkline|pill|data-links|actions|markdown|geo";

/// Paths under `options`.
constexpr auto panelOptionChoices = std::to_array<OptionChoice>({
    {singleValuePanels, "reduceOptions.calcs.*", {}},
    {"stat|gauge|bargauge|barchart", "orientation", "auto|horizontal|vertical"},
    {"stat", "textMode", "auto|value|value_and_name|name|none"},
    {"stat", "colorMode", "none|value|background|background_solid"},
    {"stat", "graphMode", "none|area|line"},
    {"stat", "justifyMode", "auto|center"},
    {"bargauge", "displayMode", "basic|gradient|lcd"},
    {"bargauge", "valueMode", "color|text|hidden"},
    {"bargauge", "namePlacement", "auto|top|left|hidden"},
    {"piechart", "pieType", "pie|donut"},
    {"piechart", "displayLabels.*", "name|value|percent"},
    {"piechart", "legend.values.*", "value|percent"},
    {"piechart", "sort", "asc|desc|none"},
    {"barchart", "stacking", "none|normal|percent"},
    {"barchart|state-timeline|status-history", "showValue", "auto|always|never"},
    {legendPanels, "legend.calcs.*", {}},
    {legendPanels, "legend.displayMode", "list|table|hidden|none"},
    {legendPanels, "legend.placement", "bottom|right"},
    {legendPanels, "tooltip.mode", "single|multi|none"},
    {legendPanels, "tooltip.sort", "none|asc|desc"},
    {"table", "cellHeight", "sm|md|lg|auto"},
    {"table", "footer.reducer.*", {}},
    {"logs", "sortOrder", "Ascending|Descending"},
    {"logs", "dedupStrategy", "none|exact|numbers|signature"},
    {"text", "mode", "markdown|html|code|text"},
    {"heatmap", "color.mode", "scheme|opacity"},
    {"heatmap", "rowsFrame.layout", "auto|le|ge|unknown"},
    {"heatmap", "calculation.*.mode", "size|count"},
    {"heatmap", "calculation.yBuckets.scale.type", "linear|log"},
    {"candlestick", "mode", "candles|volume|candles+volume"},
    {"candlestick", "candleStyle", "candles|ohlcbars"},
    {"candlestick", "colorStrategy", "open-close|close-close"},
});

/// Paths under `fieldConfig.defaults` and in overrides.
constexpr auto fieldOptionChoices = std::to_array<OptionChoice>({
    {everyPanel, "color.mode",
     "thresholds|fixed|shades|gradient|palette-classic|palette-classic-by-name|palette-saturated|palette-colorblind|palette-categorical-next|"
     "palette-categorical-next-2|palette-categorical-next-3|continuous-GrYlRd|continuous-RdYlGr|continuous-BlYlRd|continuous-YlRd|"
     "continuous-BlPu|continuous-YlBl|continuous-blues|continuous-reds|continuous-greens|continuous-purples|continuous-oranges|"
     "continuous-viridis|continuous-magma|continuous-plasma|continuous-inferno|continuous-cividis"},
    {everyPanel, "color.seriesBy", {}},
    {everyPanel, "thresholds.mode", "absolute|percentage"},
    {everyPanel, "mappings.*.type", "value|range|regex|special|1|2"},
    {everyPanel, "mappings.*.options.match", "null|nan|null+nan|true|false|empty"},
    {linePanels, "custom.drawStyle", "line|bars|points"},
    {linePanels, "custom.lineInterpolation", "linear|smooth|stepBefore|stepAfter"},
    {linePanels, "custom.lineStyle.fill", "solid|dash|dot|square|accessible"},
    {linePanels, "custom.gradientMode", "none|opacity|hue|scheme"},
    {linePanels, "custom.showPoints", "auto|always|never"},
    {linePanels, "custom.stacking.mode", "none|normal|percent"},
    {linePanels, "custom.transform", "constant|negative-Y"},
    {axisPanels, "custom.axisPlacement", "auto|left|right|hidden|top|bottom"},
    {axisPanels, "custom.scaleDistribution.type", "linear|log|symlog|ordinal"},
    {axisPanels, "custom.thresholdsStyle.mode", "off|line|dashed|area|line+area|dashed+area|series"},
    {"table", "custom.align", "auto|left|center|right|justify"},
    {"table", "custom.cellOptions.type", cellTypes},
    {"table", "custom.footer.reducers.*", {}},
});

/// Panel types, and the paths under `options` where they name an optional field.
constexpr auto fieldNameOptions = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"barchart", "colorByField"},
    {"geomap", "layers.*.config.style.size.field"},
    {"geomap", "layers.*.config.style.color.field"},
    {"geomap", "layers.*.config.weight.field"},
    {"canvas", "root.elements.*.background.color.field"},
    {"canvas", "root.elements.*.border.color.field"},
    {"canvas", "root.elements.*.config.color.field"},
    {"canvas", "root.elements.*.connections.*.color.field"},
    {"canvas", "root.elements.*.connections.*.size.field"},
});

void addIgnoredNotice(const UserText &problem, std::vector<Notice> &notices)
{
    constexpr std::size_t maxNotices = 20;
    const Notice notice{"warning", userText("panels.optionIgnored", u"An option is ignored: %1."_s, problem)};
    if (!problem.isEmpty() && notices.size() < maxNotices && std::ranges::find(notices, notice) == notices.end())
        notices.push_back(notice);
}

void warnValues(const OptionChoice &choice, const std::vector<JsonValue> &values, std::vector<Notice> &notices)
{
    for (const JsonValue &value : values) {
        if (const UserText problem = unknownChoiceText(choice, value.isString() ? std::string(value.string()) : value.json());
            !problem.isEmpty())
            addIgnoredNotice(problem, notices);
    }
}

} // namespace

std::vector<JsonValue> fieldOptionValues(const JsonValue &fieldConfig, std::string_view path)
{
    std::vector<JsonValue> values = valuesAtPath(fieldConfig["defaults"], path);
    for (const JsonValue &property : valuesAtPath(fieldConfig["overrides"], "*.properties.*")) {
        const std::string_view id = property["id"].string();
        if (path == id || (path.starts_with(id) && path[id.size()] == '.'))
            std::ranges::copy(valuesAtPath(property["value"], path.substr(std::min(id.size() + 1, path.size()))),
                              std::back_inserter(values));
    }
    return values;
}

void warnMissingField(std::string_view name, std::vector<Notice> &notices)
{
    addIgnoredNotice(userText("panels.fieldNotFound", u"no field is named \"%1\""_s, std::string(name)), notices);
}

void warnMissingFields(const ViewInput &input, std::vector<Notice> &notices)
{
    for (const auto &[type, path] : fieldNameOptions) {
        if (type != input.panel.type || input.frames.empty())
            continue;
        for (const JsonValue &option : valuesAtPath(input.options(), path)) {
            const std::string name = input.context.replaced(option.string());
            if (!name.empty() && std::ranges::none_of(input.frames, [&](const PanelFrame &frame) { return frame.named(name) != nullptr; }))
                warnMissingField(name, notices);
        }
    }
}

void warnUnknownChoices(const PanelModel &panel, std::vector<Notice> &notices)
{
    for (const OptionChoice &choice : panelOptionChoices) {
        if (isListedIn(panel.type, choice.owners))
            warnValues(choice, valuesAtPath(panel.options, choice.path), notices);
    }
    for (const OptionChoice &choice : fieldOptionChoices) {
        if (choice.owners.empty() || isListedIn(panel.type, choice.owners))
            warnValues(choice, fieldOptionValues(panel.fieldConfig, choice.path), notices);
    }
    for (const JsonValue &pattern : fieldOptionValues(panel.fieldConfig, "mappings.*.options.pattern")) {
        if (const auto regex = Regex::fromDashboard(pattern.string()); !regex)
            addIgnoredNotice(withLabel("mappings.*.options.pattern", regex.error().detail), notices);
    }
}

} // namespace mdash
