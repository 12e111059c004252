#include "base/epochtime.h"
#include "panels/fields/fieldoptionsread.h"
#include "panels/fields/viewcolours.h"
#include "panels/fields/viewjoin.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewreduce.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/gaugearcs.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"

#include "frames/numbertext.h"

#include <algorithm>
#include <cmath>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

struct Bounds
{
    double min = 0;
    double max = 100;
};

/// The range that a percent unit implies. Grafana applies it to the gauge only: bar gauges, cells and axes follow the data.
std::optional<Bounds> percentBounds(const FieldOptions &options)
{
    if (options.unit != "percent" && options.unit != "percentunit")
        return std::nullopt;
    const Bounds bounds{options.min.value_or(0), options.max.value_or(options.unit == "percent" ? 100 : 1)};
    return bounds.max > bounds.min ? std::optional(bounds) : std::nullopt;
}

/// Where a gauge begins and ends: as set, else as its unit implies, else the least and greatest of all values; a single value gets
/// 0 to 100, or what holds it.
Bounds boundsOf(const PanelField &field, bool followsUnit)
{
    if (const auto implied = percentBounds(field.options); implied && followsUnit)
        return *implied;
    Bounds bounds{field.min, field.max};
    if (bounds.max > bounds.min)
        return bounds;
    const double value = std::isfinite(field.max) ? field.max : 0;
    bounds.min = field.options.min.value_or(std::min(value, 0.0));
    const double usual = field.options.unit == "percentunit" ? 1 : 100;
    bounds.max = field.options.max.value_or(std::max(value, usual));
    if (!(bounds.max > bounds.min))
        bounds.max = bounds.min + 1;
    return bounds;
}

/// Adds a gap at each end of @p range that the data falls short of, so that old values do not look current.
void extendToRange(view::Spark &spark, const TimeRange &range)
{
    const auto from = static_cast<double>(epochMillisOf(range.from)), to = static_cast<double>(epochMillisOf(range.to));
    const double usualStep = (spark.x.back() - spark.x.front()) / static_cast<double>(spark.x.size() - 1);
    if (spark.x.back() + 2 * usualStep < to) {
        spark.x.push_back(to);
        spark.values.push_back(NAN);
    }
    if (spark.x.front() - 2 * usualStep > from) {
        spark.x.insert(spark.x.begin(), from);
        spark.values.insert(spark.values.begin(), NAN);
    }
}

/// The series behind a value, no finer than two points a pixel.
std::optional<view::Spark> sparkOf(const SingleValue &single, const TimeRange &range, int width)
{
    const PanelField *time = single.frame->first(FieldType::Time);
    if (!time || single.row || !single.field->isNumber() || single.frame->rows() < 2)
        return std::nullopt;
    JoinedSeries joined = joinOnTime({{time->field.values, single.field->field.values, std::nullopt, false}});
    reduceToColumns(joined, static_cast<std::size_t>(std::clamp(width, 40, 800)) / 2);
    view::Spark spark;
    spark.x.assign(joined.times.begin(), joined.times.end());
    spark.values = std::move(joined.values.front());
    if (spark.x.size() > 1)
        extendToRange(spark, range);
    return spark;
}

void addChange(view::StatItem &item, const PanelField &field, std::string_view colourMode)
{
    Reduction reduction(field.field.values);
    auto percent = reduction.number("diffperc");
    if (!percent)
        return;
    percent = std::copysign(*percent, reduction.number("diff").value_or(0)); // a rise from below zero is a rise
    item.change = (*percent > 0 ? "+" : "") + fixedText(*percent, std::abs(*percent) < 10 ? 1 : 0) + "%";
    if (colourMode == "same_as_value")
        item.changeColour = item.colour;
    else if (*percent != 0)
        item.changeColour = (*percent > 0) == (colourMode == "inverted") ? "red" : "green";
}

/// As in Grafana, Last is the last row.
bool showsOldestAsLast(const SingleValue &single, const JsonValue &options)
{
    const PanelField *time = single.frame->first(FieldType::Time);
    const std::vector<JsonValue> reducers = options["reduceOptions"]["calcs"].elements();
    if (!time || single.row || !single.field->isNumber() || (!reducers.empty() && !reducers.front().string().starts_with("last")))
        return false;
    const auto &times = time->field.values.times();
    return times.size() > 1 && times.front() > times.back() && std::ranges::is_sorted(times, std::greater());
}

/// Old single stats have words before and behind their value. Some complete a unit that is complete today: "day" + "s".
void addAffixes(view::StatItem &item, const ViewInput &input)
{
    item.prefix = input.context.replaced(input.options()["prefix"].string()) + item.prefix;
    const std::string postfix = input.context.replaced(input.options()["postfix"].string());
    if (!item.suffix.ends_with(postfix))
        item.suffix += postfix;
}

view::StatItem itemOf(const SingleValue &single, const ViewInput &input, const ShownValue &shown)
{
    view::StatItem item;
    item.name = single.name;
    item.text = shown.text.empty() ? "–" : shown.text;
    item.prefix = shown.prefix;
    item.suffix = shown.suffix;
    if (shown.number && std::isfinite(*shown.number))
        item.number = shown.number;
    item.colour = single.colour.empty() ? shown.colour : single.colour;
    item.links = linksFor({*single.frame, *single.field, single.row, shown.exact()}, input.context);
    addAffixes(item, input);
    return item;
}

std::vector<view::GaugeStep> stepsOf(const SingleValue &single, const ValueDisplay &display, const Bounds &bounds,
                                     bool labels)
{
    std::vector<view::GaugeStep> steps;
    const Thresholds &thresholds = single.field->options.thresholds;
    for (const ThresholdStep &step : thresholds.steps) {
        view::GaugeStep shown;
        const bool first = steps.empty();
        const double value =
            thresholds.percentage ? bounds.min + (bounds.max - bounds.min) * step.from / 100 : step.from;
        shown.at = first ? 0 : ratioOf(value, bounds.min, bounds.max);
        shown.colour = step.colour;
        if (labels && !first)
            shown.text = display.format(value).joined();
        steps.push_back(std::move(shown));
    }
    return steps;
}

/// What a bar runs through: the thresholds' colours or those of its scheme; nothing where it has one colour.
std::vector<view::GaugeStep> barSteps(const SingleValue &single, const ValueDisplay &display, const Bounds &bounds)
{
    const ColourMode &colour = single.field->options.colour;
    if (!colour.byValue())
        return {};
    if (!isContinuous(colour.id))
        return stepsOf(single, display, bounds, false);
    constexpr int shades = 10;
    std::vector<view::GaugeStep> steps;
    for (int i = 0; i < shades; ++i)
        steps.push_back({static_cast<double>(i) / shades, continuousColour(colour.id, static_cast<double>(i) / (shades - 1)), {}});
    return steps;
}

void readCommon(const ViewInput &input, view::StatsBody &body)
{
    const JsonValue options = input.options();
    body.orientation = oneOf(options["orientation"].string(), {"auto", "horizontal", "vertical"}, "auto");
    body.titleSize = numberIn(options["text"]["titleSize"]);
    body.valueSize = numberIn(options["text"]["valueSize"]);
}

/// What the panel's options say of a missing value, by `noValue` or a mapping; no text if they say nothing.
view::StatItem missingItem(const ViewInput &input)
{
    const PanelField field{.field = {}, .name = {}, .options = readFieldDefaults(input.panel.fieldConfig["defaults"], {})};
    const ShownValue shown = ValueDisplay(field, input.context).show(Reduced());
    view::StatItem item;
    item.text = shown.text;
    item.colour = shown.colour;
    return item;
}

void finish(view::StatsBody body, const ViewInput &input, PanelView &view)
{
    if (body.items.empty()) {
        view.state = view::PanelState::NoData;
        body.items.push_back(missingItem(input));
        if (body.items.front().text.empty())
            return;
    } else {
        view.count = body.items.size();
    }
    view.body = std::move(body);
}

void addGaugeItems(const ViewInput &input, view::StatsBody &body, std::vector<Notice> &notices)
{
    const auto singles = singleValues(input, notices);
    if (singles.size() == 1 && body.textMode == "auto") // the title says what one value is, unless it was given a name
        body.textMode = singles.front().field->options.displayName.empty() ? "value" : "value_and_name";
    for (const SingleValue &single : singles) {
        const ValueDisplay display(*single.field, input.context);
        const Bounds bounds = boundsOf(*single.field, body.kind == "gauge");
        const ShownValue shown = display.show(single.value, bounds.min, bounds.max);
        view::StatItem item = itemOf(single, input, shown);
        item.ratio = shown.ratio;
        item.min = bounds.min;
        item.max = bounds.max;
        item.steps = body.kind == "gauge" ? stepsOf(single, display, bounds, body.showThresholdLabels) : barSteps(single, display, bounds);
        if (body.gauge)
            item.arcs = gaugeArcsOf(item, display, input.options());
        if (body.graphMode == "area")
            item.spark = sparkOf(single, input.context.range, input.context.width / 4);
        body.items.push_back(std::move(item));
    }
}

/// As in Grafana, it lists the fields, not the bars.
void addFieldLegend(const ViewInput &input, view::StatsBody &body)
{
    body.legend = readLegend(input.options()["legend"]);
    const auto isShown = reducedFieldsOf(input);
    for (const PanelFrame &frame : input.frames) {
        for (const PanelField &field : frame.fields) {
            if (!isShown(field))
                continue;
            auto [texts, numbers] = legendValues(*body.legend, field, field.field.values, input.context);
            body.legendItems.push_back(
                {field.name, ValueDisplay(field, input.context).seriesColour(), std::move(texts), std::move(numbers)});
        }
    }
}

} // namespace

std::pair<double, double> thresholdBoundsOf(const PanelField &field, std::string_view panelType)
{
    const Bounds bounds = panelType.ends_with("gauge") ? boundsOf(field, panelType == "gauge") : Bounds{field.min, field.max};
    return {bounds.min, bounds.max};
}

void buildStat(const ViewInput &input, PanelView &view)
{
    const JsonValue options = input.options();
    view::StatsBody body;
    readCommon(input, body);
    body.textMode = oneOf(options["textMode"].string(), {"auto", "value", "value_and_name", "name", "none"}, "auto");
    body.colourMode =
        oneOf(options["colorMode"].string(), {"none", "value", "background", "background_solid"}, "value");
    body.graphMode = oneOf(options["graphMode"].string(), {"none", "area"}, "area");
    body.justify = oneOf(options["justifyMode"].string(), {"auto", "center"}, "auto");
    body.nameOnTop = !options["wideLayout"].boolean(true);
    body.changeSize = numberWithin(options["text"]["percentSize"], 1, 200);
    const bool change = options["showPercentChange"].boolean();
    bool showsOldest = false;
    for (const SingleValue &single : singleValues(input, view.notices)) {
        const ValueDisplay display(*single.field, input.context);
        view::StatItem item = itemOf(single, input, display.show(single.value));
        showsOldest = showsOldest || showsOldestAsLast(single, options);
        if (body.graphMode == "area")
            item.spark = sparkOf(single, input.context.range, input.context.width);
        if (change && !single.row)
            addChange(item, *single.field, options["percentChangeColorMode"].string());
        body.items.push_back(std::move(item));
    }
    if (showsOldest)
        view.notices.push_back(
            {"warning", userText("panels.lastIsOldest",
                                 u"The newest row comes first, so Last is the oldest value. Choose First, or sort by time."_s)});
    const auto isNameless = [](const view::StatItem &item) { return item.name.empty(); };
    if (body.textMode == "name" && !body.items.empty() && std::ranges::all_of(body.items, isNameless)) {
        body.textMode = "value";
        view.notices.push_back({"info", userText("panels.seriesUnnamed", u"The series have no names, so their values are shown."_s)});
    }
    finish(std::move(body), input, view);
}

void buildGauge(const ViewInput &input, PanelView &view)
{
    view::StatsBody body;
    body.kind = "gauge";
    readCommon(input, body);
    body.showThresholdLabels = input.options()["showThresholdLabels"].boolean();
    body.showThresholdMarkers = input.options()["showThresholdMarkers"].boolean(true);
    const JsonValue options = input.options();
    body.gauge = readGaugeStyle(options);
    body.textMode = oneOf(options["textMode"].string(), {"auto", "value", "value_and_name", "name", "none"}, "auto");
    body.graphMode = isGaugeEffectOn(options["sparkline"], options) ? "area" : "none";
    if (options["sizing"].string() == "manual") {
        body.minBarWidth = numberWithin(options["minVizWidth"], 0, 600).value_or(75);
        body.minBarHeight = numberWithin(options["minVizHeight"], 0, 600).value_or(75);
    }
    addGaugeItems(input, body, view.notices);
    finish(std::move(body), input, view);
}

void buildBarGauge(const ViewInput &input, PanelView &view)
{
    const JsonValue options = input.options();
    view::StatsBody body;
    body.kind = "bargauge";
    readCommon(input, body);
    body.displayMode = oneOf(options["displayMode"].string(), {"basic", "gradient", "lcd"}, "gradient");
    if (options["sizing"].string() == "manual") {
        constexpr double largest = 2'000;
        body.minBarWidth = numberWithin(options["minVizWidth"], 0, largest).value_or(8);
        body.minBarHeight = numberWithin(options["minVizHeight"], 0, largest).value_or(16);
        body.maxBarHeight = numberWithin(options["maxVizHeight"], 1, largest).value_or(300);
    }
    body.showUnfilled = options["showUnfilled"].boolean(true);
    const bool hidesName = options["namePlacement"].string() == "hidden";
    body.textMode = options["valueMode"].string() == "hidden" ? (hidesName ? "none" : "name") : hidesName ? "value" : "auto";
    body.nameOnTop = options["namePlacement"].string() == "top";
    if (options["legend"]["showLegend"].boolean())
        addFieldLegend(input, body);
    body.colourMode = options["valueMode"].string() == "text" ? "none" : "value";
    addGaugeItems(input, body, view.notices);
    finish(std::move(body), input, view);
}

} // namespace mdash
