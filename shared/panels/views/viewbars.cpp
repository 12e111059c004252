#include "base/computation.h"
#include "panels/fields/sourcehistograms.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/barstyle.h"
#include "panels/views/viewaxes.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"

#include "frames/fieldnames.h"
#include "frames/numbertext.h"
#include "frames/reducers.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <cmath>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostCategories = 1'000;
constexpr std::size_t mostSeries = 200;

/// The field along which the bars stand: as asked, else the first text, else the first time.
const PanelField *categoryField(const PanelFrame &frame, std::string_view asked)
{
    if (const PanelField *field = frame.named(asked))
        return field;
    const PanelField *text = frame.first(FieldType::String);
    return text ? text : frame.first(FieldType::Time);
}

view::BarSeries barsOf(const PanelFrame &frame, const PanelField &field, std::size_t rows, const view::Legend &legend,
                       const ValueDisplay &display, const ViewInput &input)
{
    const ViewContext &context = input.context;
    view::BarSeries series;
    series.name = field.name;
    series.colour = display.seriesColour();
    for (std::size_t row = 0; row < rows; ++row) {
        const ShownValue shown = display.show(valueAt(field.field.values, row));
        series.values.push_back(shown.number && std::isfinite(*shown.number) ? *shown.number : std::nan(""));
        series.texts.push_back(shown.joined());
        if (!field.options.links.empty())
            series.links.push_back(linksFor({frame, field, row, std::nullopt}, context));
    }
    LegendValues calculated = legendValues(legend, field, field.field.values, context);
    series.legend = std::move(calculated.texts);
    series.legendNumbers = std::move(calculated.numbers);
    styleBars(frame, field, input, series);
    return series;
}

void readBarOptions(const ViewInput &input, view::BarsBody &body)
{
    const JsonValue options = input.options();
    const bool tall = input.context.height > input.context.width;
    body.orientation = oneOf(options["orientation"].string(), {"horizontal", "vertical"}, tall ? "horizontal" : "vertical");
    body.stacking = oneOf(options["stacking"].string(), {"none", "normal", "percent"}, "none");
    body.groupWidth = numberIn(options["groupWidth"]);
    body.barWidth = numberIn(options["barWidth"]);
    body.barRadius = numberWithin(options["barRadius"], 0, 0.5);
    body.legend = readLegend(options["legend"]);
    body.tooltip = readTooltip(options["tooltip"]);
}

void finish(view::BarsBody body, PanelView &view)
{
    if (body.series.empty() || body.categories.empty()) {
        view.state = view::PanelState::NoData;
        return;
    }
    view.count = body.series.size();
    view.body = std::move(body);
}

const PanelFrame *frameWithBars(const PanelFrames &frames)
{
    for (const PanelFrame &frame : frames) {
        if (frame.rows() > 0 && frame.first(FieldType::Number))
            return &frame;
    }
    return nullptr;
}

/// Frames as they were before the options of the panel, for a step of transformation.
Frames plainFrames(const PanelFrames &frames)
{
    Frames plain;
    for (const PanelFrame &frame : frames)
        plain.push_back(frame.plain());
    return plain;
}

/// Several frames over time as one; nothing if there is only one, or the first has no times.
Result<std::optional<PanelFrame>> barsJoinedOnTime(const PanelFrames &frames, const PanelFrame &first)
{
    const PanelField *key = first.first(FieldType::Time);
    if (frames.size() < 2 || !key)
        return std::nullopt;
    const auto joined = joinedFrames(plainFrames(frames), {}, "outer");
    if (!joined)
        return tl::unexpected(joined.error());
    PanelFrame result{{}, first.refId, {}, {*key}};
    for (const PanelFrame &frame : frames) {
        if (const PanelField *time = frame.first(FieldType::Time))
            std::ranges::copy_if(frame.fields, std::back_inserter(result.fields),
                                 [time](const PanelField &field) { return &field != time; });
    }
    for (std::size_t i = 0; i < result.fields.size(); ++i)
        result.fields[i].field.values = joined->front().fields[i].values;
    return result;
}

bool isHistogram(const Frame &frame)
{
    return frame.fields.size() > 2 && (frame.fields[0].name == "xMin" || frame.fields[0].name == "BucketMin");
}

/// The first number field, whose unit the edges of the buckets have.
const PanelField *firstNumber(const PanelFrames &frames)
{
    const PanelFrame *frame = frameWithBars(frames);
    return frame ? frame->first(FieldType::Number) : nullptr;
}

/// The row of each bar, or none for an empty one between two buckets. Sets the @p edges of the bars.
std::vector<std::optional<std::size_t>> barsOfBuckets(const Column &from, const Column &to, view::Numbers &edges)
{
    std::vector<std::optional<std::size_t>> rows;
    for (std::size_t row = 0; row < from.size(); ++row) {
        const double start = from.asNumber(row).value_or(0);
        const double size = to.asNumber(row).value_or(0) - start;
        double edge = row > 0 ? to.asNumber(row - 1).value_or(start) : start;
        const bool fits = static_cast<double>(rows.size()) + (start - edge) / size < mostCategories; // else one wide bar is empty
        for (; size > 0 && start - edge > size / 2 && edge + size > edge; edge = fits ? edge + size : start) {
            edges.push_back(edge);
            rows.emplace_back();
        }
        edges.push_back(start);
        rows.emplace_back(row);
    }
    if (from.size() > 0)
        edges.push_back(to.asNumber(to.size() - 1).value_or(0));
    return rows;
}

/// Of fields with equal names, the first of the last frame counts.
std::map<std::string_view, view::Colour> fixedColoursByName(const PanelFrames &frames)
{
    std::map<std::string_view, view::Colour> colours;
    for (const PanelFrame &frame : frames) {
        std::set<std::string_view> seen;
        for (const PanelField &field : frame.fields) {
            checkpoint();
            if (seen.insert(field.name).second && field.options.colour.id == "fixed")
                colours[field.name] = field.options.colour.fixed;
        }
    }
    return colours;
}

void addBuckets(const Frame &buckets, const PanelField &field, const ViewInput &input, view::BarsBody &body)
{
    const ValueDisplay display(field, input.context);
    const auto rows = barsOfBuckets(buckets.fields[0].values, buckets.fields[1].values, body.edges);
    for (std::size_t bar = 0; bar < rows.size(); ++bar)
        body.categories.push_back(display.format(body.edges[bar]).joined());
    const auto names = fieldDisplayNames(buckets);
    const auto fixed = fixedColoursByName(input.frames);
    for (std::size_t i = 2; i < buckets.fields.size(); ++i) {
        view::BarSeries series;
        series.name = names[i];
        series.colour = buckets.fields.size() == 3 ? display.seriesColour() : "series-" + std::to_string(i - 1);
        if (const auto own = fixed.find(series.name); own != fixed.end())
            series.colour = own->second;
        for (const std::optional<std::size_t> &row : rows) {
            checkpoint();
            series.values.push_back(row ? buckets.fields[i].values.asNumber(*row).value_or(0) : 0);
            series.texts.push_back(plainText(series.values.back()));
        }
        body.series.push_back(std::move(series));
    }
}

/// One bar for each bucket, with its counts of all times added.
void addSourceBuckets(const SourceHistograms &source, const ViewInput &input, view::BarsBody &body, std::vector<Notice> &notices)
{
    const ValueDisplay display(*source.histograms.front().counts, input.context);
    const auto textOf = [&](double bound) { return std::isfinite(bound) ? display.format(bound).joined() : bound > 0 ? "∞" : "-∞"; };
    const std::size_t bars = std::min(source.buckets.size(), mostCategories);
    if (bars < source.buckets.size())
        notices.push_back(
            {"warning", userText("panels.categoriesLimited", u"The first %1 of %2 categories are shown."_s, bars, source.buckets.size())});
    body.edges = {source.finiteBounds(0).from};
    for (std::size_t bar = 0; bar < bars; ++bar) {
        body.edges.push_back(source.finiteBounds(bar).to);
        body.categories.push_back(textOf(source.buckets[bar].from) + " – " + textOf(source.buckets[bar].to));
    }
    const auto hasSeveralTimes = [](const SourceHistograms::Histogram &one) { return one.cells.front().time != one.cells.back().time; };
    if (std::ranges::any_of(source.histograms, hasSeveralTimes))
        notices.push_back({"info", userText("panels.bucketsAdded",
                                            u"The buckets of all timestamps are added up. For a single count, use an instant query."_s)});
    const bool combines = input.options()["combine"].boolean();
    for (const auto &histogram : source.histograms) {
        if (body.series.size() == mostSeries) {
            notices.push_back({"warning", userText("panels.firstSeriesShown", u"The first %1 series are shown."_s, mostSeries)});
            break;
        }
        if (!combines || body.series.empty()) {
            PanelField counts = *histogram.counts;
            counts.series = body.series.size();
            view::BarSeries &series = body.series.emplace_back();
            series.name = combines ? "Count" : histogram.name;
            series.colour = ValueDisplay(counts, input.context).seriesColour();
            series.values.resize(bars);
        }
        for (const auto &cell : histogram.cells) {
            if (const std::size_t bar = source.bucketOf(cell); bar < bars)
                body.series.back().values[bar] += cell.count;
        }
    }
    const ValueFormat format("", {}, input.context.format());
    for (view::BarSeries &series : body.series)
        std::ranges::transform(series.values, std::back_inserter(series.texts),
                               [&](double count) { return format.format(count).joined(); });
}

} // namespace

void buildBarChart(const ViewInput &input, PanelView &view)
{
    view::BarsBody body;
    readBarOptions(input, body);
    body.showValue = oneOf(input.options()["showValue"].string(), {"always", "never"}, "auto");
    body.valueSize = numberWithin(input.options()["text"]["valueSize"], 1, 200);
    body.fullHighlight = input.options()["fullHighlight"].boolean();
    const PanelFrame *frame = frameWithBars(input.frames);
    const auto joined = frame ? barsJoinedOnTime(input.frames, *frame) : std::optional<PanelFrame>();
    if (!joined)
        return showUnfitAsTable(input, userText("panels.joinFailed", u"The series cannot be joined: %1"_s, joined.error().detail), view);
    frame = *joined ? &**joined : frame;
    const PanelField *category = frame ? categoryField(*frame, input.context.replaced(input.options()["xField"].string())) : nullptr;
    if (!category)
        return showUnfitAsTable(input, userText("panels.barChartFields", u"A bar chart needs a numeric field and a string or time field"_s),
                                view);
    if (!*joined)
        noteFramesLeftOut(1, input.frames, view.notices);
    const std::size_t rows = std::min(frame->rows(), mostCategories);
    if (rows < frame->rows())
        view.notices.push_back(
            {"warning", userText("panels.categoriesLimited", u"The first %1 of %2 categories are shown."_s, rows, frame->rows())});
    const ValueDisplay names(*category, input.context);
    for (std::size_t row = 0; row < rows; ++row)
        body.categories.push_back(names.show(valueAt(category->field.values, row)).joined());
    body.categoryAxis = categoryAxisOf(*category, body.categories, input);
    AxisSet axes;
    for (const PanelField &field : frame->fields) {
        if (&field == category || !field.isNumber())
            continue;
        if (field.options.custom["hideFrom.viz"].boolean()) {
            if (!field.options.custom["hideFrom.legend"].boolean() && body.hiddenSeries.size() < mostSeries)
                body.hiddenSeries.push_back(barsOf(*frame, field, rows, body.legend, ValueDisplay(field, input.context), input));
            continue;
        }
        if (body.series.size() == mostSeries) {
            view.notices.push_back({"warning", userText("panels.firstSeriesShown", u"The first %1 series are shown."_s, mostSeries)});
            break;
        }
        const ValueDisplay display(field, input.context);
        body.series.push_back(barsOf(*frame, field, rows, body.legend, display, input));
        body.series.back().axis = axes.axisFor(field, display);
    }
    body.axes = axes.take();
    body.thresholds = axes.takeThresholds();
    finish(std::move(body), view);
}

void buildHistogram(const ViewInput &input, PanelView &view)
{
    view::BarsBody body;
    readBarOptions(input, body);
    body.legend.columns.clear();
    const PanelField *field = firstNumber(input.frames);
    if (!field)
        return showUnfitAsTable(input, userText("panels.histogramFields", u"A histogram needs a numeric field"_s), view);
    body.stacking = oneOf(field->options.custom["stacking.mode"].string(), {"normal", "percent"}, body.stacking);
    Frames frames = plainFrames(input.frames);
    if (const SourceHistograms source = readSourceHistograms(input.frames, view.notices); !source.histograms.empty()) {
        addSourceBuckets(source, input, body, view.notices);
        frames.clear();
    } else if (!isHistogram(frames.front())) {
        const JsonValue options = input.options();
        const Replace replace = [&](std::string_view text) { return input.context.replaced(text); };
        auto counted = histogram(std::move(frames), {options, replace, input.context.zone});
        if (!counted)
            return showUnfitAsTable(
                input, userText("panels.bucketingFailed", u"The values cannot be sorted into buckets: %1"_s, counted.error().detail), view);
        frames = *std::move(counted);
        if (options["combine"].boolean())
            frames.front().fields.back().config.displayName = "Count";
    } else {
        noteFramesLeftOut(1, input.frames, view.notices);
    }
    if (!frames.empty() && isHistogram(frames.front()))
        addBuckets(frames.front(), *field, input, body);
    view::Axis axis;
    axis.id = "y1";
    axis.unit.id = "short";
    axis.unit.kernel = "short";
    axis.min = 0;
    body.axes.push_back(std::move(axis));
    finish(std::move(body), view);
}

} // namespace mdash
