#include "panels/fields/viewcolours.h"
#include "panels/fields/viewgaps.h"
#include "panels/fields/viewjoin.h"
#include "panels/fields/viewlong.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewvalue.h"
#include "panels/queries/datasourcelist.h"
#include "panels/views/markstyle.h"
#include "panels/views/viewaxes.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"
#include "panels/views/viewregions.h"

#include "frames/comparisonframes.h"
#include "frames/numbertext.h"
#include "frames/reducers.h"

#include <algorithm>
#include <cmath>
#include <map>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostDrawnSeries = 2'000;

/// One field that becomes a series, with the times that belong to it.
struct Candidate
{
    const PanelFrame *frame;
    const PanelField *time;
    const PanelField *field;
};

std::vector<Candidate> candidatesIn(const PanelFrames &frames)
{
    std::vector<Candidate> found;
    for (const PanelFrame &frame : frames) {
        const PanelField *time = frame.first(FieldType::Time);
        for (const PanelField &field : frame.fields) {
            if (time && (field.isNumber() || field.field.type() == FieldType::Boolean))
                found.push_back({&frame, time, &field});
        }
    }
    return found;
}

std::variant<bool, double> spanNullsOf(const CustomOptions &custom, std::optional<double> bridge)
{
    const JsonValue asked = custom["spanNulls"];
    if (asked.boolean())
        return true;
    const double threshold = std::max(asked.number(0), bridge.value_or(0));
    if (threshold > 0)
        return threshold;
    return false;
}

/// The stack's name; published dashboards set it to false for a series that piles up by itself.
std::string stackGroupOf(const JsonValue &group)
{
    return group.exists() && !group.isString() ? group.json() : std::string(group.string("A"));
}

void setStyle(view::Series &series, const CustomOptions &custom, std::optional<double> bridge)
{
    readLineStyle(custom, series);
    series.showValues = custom["showValues"].boolean();
    series.spanNulls = spanNullsOf(custom, bridge);
    const std::string mode = oneOf(custom["stacking.mode"].string(), {"normal", "percent"}, "");
    if (!mode.empty())
        series.stack = view::Stack{stackGroupOf(custom["stacking.group"]), mode};
    series.negate = custom["transform"].string() == "negative-Y";
    series.fillBelowTo = custom["fillBelowTo"].string();
    series.hidden = readHidden(custom);
}

/// The colours that a series runs through from the foot of its axis upwards.
std::vector<view::ColourStop> colourStops(const PanelField &field)
{
    const auto &[percentage, steps] = field.options.thresholds;
    const std::string &mode = field.options.colour.id;
    const double span = field.max - field.min;
    constexpr int shades = 16;
    std::vector<view::ColourStop> stops;
    for (int i = 0; isContinuous(mode) && i < shades; ++i)
        stops.push_back({field.min + span * i / shades, continuousColour(mode, static_cast<double>(i) / (shades - 1))});
    for (std::size_t i = 0; mode == "thresholds" && i < steps.size(); ++i)
        stops.push_back({percentage ? field.min + span * steps[i].from / 100 : steps[i].from, steps[i].colour});
    if (!stops.empty())
        stops.front().from.reset();
    return stops;
}

/// Old graphs leave series without values, or with nothing but zeros, out of their legend.
bool hiddenAsEmpty(const JsonValue &legend, const Column &values)
{
    const auto holds = [&](std::string_view reducer) { return Reduction(values).number(reducer).value_or(0) != 0; };
    return (legend["hideEmpty"].boolean() && holds("allIsNull")) ||
           (legend["hideZero"].boolean() && holds("allIsZero"));
}

void makeConstant(view::Numbers &values)
{
    const auto first = std::ranges::find_if(values, [](double value) { return !std::isnan(value); });
    if (first != values.end())
        std::ranges::fill(values, *first);
}

view::Series seriesOf(const Candidate &candidate, const Column &filled, const ViewInput &input, const view::Legend &legend, AxisSet &axes)
{
    const PanelField &field = *candidate.field;
    const ValueDisplay display(field, input.context);
    view::Series series;
    series.name = field.name;
    series.colour = display.seriesColour();
    series.axis = axes.axisFor(field, display);
    series.unit = display.unit();
    LegendValues values = legendValues(legend, field, filled, input.context);
    series.legend = std::move(values.texts);
    series.legendNumbers = std::move(values.numbers);
    series.links = linksFor({*candidate.frame, field, std::nullopt, std::nullopt, true}, input.context);
    return series;
}

/// How far apart two points of a line may be: the data source's step, else the option's milliseconds, which mean nothing to a trend.
std::optional<double> longestStepOf(const Candidate &candidate, const PanelModel &panel)
{
    const std::optional<double> step = candidate.time->field.config.intervalMs;
    return step || panel.type == "trend" ? step : numberIn(candidate.field->options.custom["insertNulls"]);
}

/// The number that the option `noValue` puts into gaps, if it is one.
std::optional<double> fillerOf(const PanelField &field)
{
    const double number = field.options.noValue.empty() ? std::nan("") : numberOfText(field.options.noValue);
    return std::isfinite(number) ? std::optional(number) : std::nullopt;
}

/// Missing points become rows where that shows: a series that has ended has no last value in the legend.
std::vector<FilledSeries> filledSeries(const std::vector<Candidate> &candidates, const ViewInput &input, bool hasCalculations)
{
    constexpr std::size_t mostAddedRows = 1'000'000;
    std::vector<FilledSeries> filled;
    for (const Candidate &one : candidates) {
        std::optional<double> filler = fillerOf(*one.field);
        if (!filler && hasCalculations && one.field->options.custom["nullsAsZero"].boolean())
            filler = 0;
        const bool shows = (filler || hasCalculations) && input.panel.type != "trend";
        filled.push_back(withGapsFilled(one.time->field.values, one.field->field.values,
                                        shows ? longestStepOf(one, input.panel) : std::nullopt, input.context.range, filler,
                                        mostAddedRows / candidates.size()));
    }
    return filled;
}

JoinedSeries joined(const std::vector<Candidate> &candidates, const std::vector<FilledSeries> &filled, const PanelModel &panel)
{
    std::vector<TimedValues> timed;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        const Candidate &one = candidates[i];
        const bool isFilled = fillerOf(*one.field).has_value();
        timed.push_back({isFilled ? filled[i].times : one.time->field.values, isFilled ? filled[i].values : one.field->field.values,
                         longestStepOf(one, panel), one.field->options.custom["nullsAsZero"].boolean()});
    }
    return joinOnTime(timed);
}

void addJoinNotices(const JoinedSeries &data, std::size_t points, bool reduced, PanelView &view)
{
    if (reduced)
        view.notices.push_back(
            {"info", userText("panels.downsampled", u"Downsampled from %1 points per series to the minimum and maximum for each pixel."_s,
                              points)});
    if (data.isCoarse)
        view.notices.push_back(
            {"info",
             userText(
                 "panels.downsampledByInterval",
                 u"The series have too many distinct timestamps to show every point. The minimum and maximum of short intervals are shown."_s)});
    if (data.notFinite > 0)
        view.notices.push_back(
            {"info", data.notFinite == 1
                         ? userText("panels.nonFiniteValue", u"%1 value is not a finite number and is not shown."_s, data.notFinite)
                         : userText("panels.nonFiniteValues", u"%1 values are not finite numbers and are not shown."_s, data.notFinite)});
}

/// A comparison series is dashed, has the palette colour of its original, and is stacked only within its own period.
void styleComparisons(const std::vector<Candidate> &candidates, CheckedVector<view::Series> &series)
{
    if (!isComparisonTime(candidates.back().time->field))
        return;
    std::map<std::string, view::Colour> colours;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        view::Series &one = series[i];
        if (!isComparisonTime(candidates[i].time->field)) {
            colours.emplace(one.name + std::string(comparisonNameSuffix), one.colour);
            continue;
        }
        if (colours.contains(one.name) && candidates[i].field->options.colour.id.starts_with("palette"))
            one.colour = colours.at(one.name);
        one.draw = "line"; // bars and points would look like those of the original
        one.width = std::max(one.width, 1.0);
        one.dash = {1, 5, 4, 5};
        one.fill = 0;
        one.fillBelowTo.clear();
        if (one.stack)
            one.stack->group += comparisonRefIdSuffix;
    }
}

/// Only an override hides it, because the default placement is that of the value axes.
bool hidesTimeAxis(const PanelField &time, const PanelModel &panel)
{
    return time.options.custom["axisPlacement"].string() == "hidden" &&
           panel.fieldConfig["defaults"]["custom"]["axisPlacement"].string() != "hidden";
}

void buildFrom(const std::vector<Candidate> &candidates, const ViewInput &input, PanelView &view)
{
    view::TimeSeriesBody body;
    body.range = {input.context.range.from.time_since_epoch().count(),
                  input.context.range.to.time_since_epoch().count()};
    body.legend = readLegend(input.options()["legend"]);
    body.tooltip = readTooltip(input.options()["tooltip"]);
    body.annotationStyle = readAnnotationStyle(input.options()["annotations"]);
    body.hideTimeAxis = hidesTimeAxis(*candidates.front().time, input.panel);
    body.timeRegions = timeRegions(input.options()["timeRegions"], input.context);

    const std::vector<FilledSeries> filled = filledSeries(candidates, input, !body.legend.columns.empty());
    JoinedSeries data = joined(candidates, filled, input.panel);
    const std::size_t points = data.times.size();
    const bool reduced =
        !input.context.inspect && reduceToColumns(data, static_cast<std::size_t>(std::max(input.context.width, 1)));
    addJoinNotices(data, points, reduced, view);

    AxisSet axes;
    std::size_t shown = 0;
    for (std::size_t i = 0; i < candidates.size(); ++i) {
        const CustomOptions &custom = candidates[i].field->options.custom;
        view::Series series = seriesOf(candidates[i], filled[i].values, input, body.legend, axes);
        setStyle(series, custom, data.bridges[i]);
        if (series.gradient == "scheme")
            series.stops = colourStops(*candidates[i].field);
        series.values = std::move(data.values[i]);
        if (custom["transform"].string() == "constant")
            makeConstant(series.values);
        if (hiddenAsEmpty(input.options()["legend"], candidates[i].field->field.values))
            series.hidden.legend = true;
        shown += series.hidden.viz ? 0 : 1;
        body.series.push_back(std::move(series));
    }
    styleComparisons(candidates, body.series);
    body.x = compactTimes(std::move(data.times));
    body.axes = axes.take();
    body.thresholds = axes.takeThresholds();
    view.count = shown;
    view.body = std::move(body);
}

} // namespace

void buildTimeSeries(const ViewInput &input, PanelView &view)
{
    const PanelFrames split = splitLongFrames(input.frames, input.panel.fieldConfig, input.context, view.notices);
    const PanelFrames &frames = split.empty() ? input.frames : split;
    std::vector<Candidate> candidates = candidatesIn(frames);
    if (candidates.empty()) {
        view.state = view::PanelState::NoData;
        UserText text = userText("panels.timeSeriesFields", u"The data has no time field or no numeric field. Try a table."_s);
        const auto hasColumns = [](const auto &target) { // the other HTTP editor has fields, whose types it detects
            return queryLanguageOf(target.datasource.type) == QueryLanguage::HttpRequest && !target.model["fields"].exists();
        };
        if (std::ranges::any_of(input.panel.targets, hasColumns))
            text += u' ' + userText("panels.columnTypes", u"Or give times and numbers their type under \"Columns\" in the query."_s);
        if (std::ranges::any_of(frames, [](const PanelFrame &frame) { return frame.rows() > 0; }))
            view.notices.push_back({"warning", text});
        return;
    }
    if (candidates.size() > mostDrawnSeries) {
        view.notices.push_back(
            {"warning", userText("panels.seriesLimited", u"The first %1 of %2 series are shown."_s, mostDrawnSeries, candidates.size())});
        candidates.resize(mostDrawnSeries);
    }
    buildFrom(candidates, input, view);
}

} // namespace mdash
