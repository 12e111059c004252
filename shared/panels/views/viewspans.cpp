#include "frames/checkedless.h"
#include "panels/fields/viewmacros.h"
#include "panels/fields/viewvalue.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"

#include "frames/numbertext.h"
#include "frames/reducers.h"

#include <algorithm>
#include <cmath>
#include <limits>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t mostSpanRows = 500;
constexpr std::size_t mostSpans = 50'000; // of a panel
constexpr std::size_t mostSpansOfRow = 500'000; // more would not fit into the memory of a panel
constexpr std::size_t mostLegendItems = 50;

/// The rows of @p times in ascending order, without those that have no time.
std::vector<std::size_t> timeOrder(const Column &times)
{
    std::vector<std::size_t> order;
    for (std::size_t row = 0; row < times.size(); ++row) {
        if (!times.isNull(row))
            order.push_back(row);
    }
    std::ranges::stable_sort(order, checkedLess, [&](std::size_t row) { return times.times()[row]; });
    return order;
}

/// How one field becomes a row of spans.
struct RowRules
{
    bool merge = true;     // equal neighbours become one span
    double bridgedMs = 0; // values that are closer than this are connected over missing ones
    double intervalMs = 0; // distance of points; 0: not known
    std::int64_t end = 0;  // of the range
    double longestMs = 0; // after which a value ends if no point follows; 0: never
};

constexpr std::int64_t never = std::numeric_limits<std::int64_t>::max();

/// Where the value at @p time ends: at the next point (never, for the last), or an interval later if that is further
/// away.
std::int64_t endOf(std::int64_t time, std::int64_t next, const RowRules &rules)
{
    const auto interval = wholeMillis(rules.intervalMs);
    if (rules.longestMs > 0 && static_cast<double>(std::min(next, rules.end) - time) > rules.longestMs)
        return time + wholeMillis(rules.longestMs);
    if (next == never)
        return rules.merge ? std::max(rules.end, time)
                           : std::min(time + std::max<std::int64_t>(interval, 1), std::max(rules.end, time + 1));
    if (interval > 0 && static_cast<double>(next - time) >= rules.bridgedMs && next - time > interval + interval / 2)
        return time + interval;
    return next;
}

/// What the colours of plain numbers mean: ranges, since their values are too many.
std::vector<view::LegendItem> rangeItems(const PanelField &field, const ViewContext &context)
{
    const ValueDisplay display(field, context);
    const auto &[percentage, steps] = field.options.thresholds;
    std::vector<view::LegendItem> items;
    for (std::size_t i = 0; field.options.colour.id == "thresholds" && steps.size() > 1 && i < steps.size(); ++i) {
        const double bound = steps[std::max<std::size_t>(i, 1)].from;
        const std::string text = percentage ? plainText(bound) + "%" : display.format(bound).joined();
        items.push_back({i == 0 ? "< " + text : text + "+", steps[i].colour});
    }
    return items;
}

/// The state of a number among @p ranges, which are those of rangeItems().
const view::LegendItem &rangeOfValue(const PanelField &field, double number, const std::vector<view::LegendItem> &ranges)
{
    const auto &[percentage, steps] = field.options.thresholds;
    const double place = percentage ? (number - field.min) / (field.max - field.min) * 100 : number;
    std::size_t step = 0;
    while (step + 1 < steps.size() && place >= steps[step + 1].from)
        ++step;
    return ranges[step];
}

std::vector<std::size_t> withoutBridgedRows(const std::vector<std::size_t> &order, const CheckedVector<std::int64_t> &times,
                                            const std::function<bool(std::size_t)> &isMissing, const RowRules &rules)
{
    std::vector<std::size_t> kept;
    std::size_t afterValue = 0; // the length of `kept` up to its last value
    const auto bridgeTo = [&](std::int64_t time) {
        if (afterValue > 0 && rules.bridgedMs > 0 && static_cast<double>(time - times[kept[afterValue - 1]]) < rules.bridgedMs)
            kept.resize(afterValue);
    };
    for (const std::size_t row : order) {
        if (!isMissing(row)) {
            bridgeTo(times[row]);
            afterValue = kept.size() + 1;
        }
        kept.push_back(row);
    }
    bridgeTo(rules.end);
    return kept;
}

view::SpanRow rowOf(const PanelFrame &frame, const PanelField &time, const PanelField &field, const RowRules &rules,
                    const ViewContext &context, std::vector<Notice> &notices)
{
    const ValueDisplay display(field, context);
    const CheckedVector<std::int64_t> &times = time.field.values.times();
    const auto isMissing = [&](std::size_t at) { return field.field.values.isNull(at) && !field.options.mappings.find(Reduced()); };
    const std::vector<std::size_t> order = withoutBridgedRows(timeOrder(time.field.values), times, isMissing, rules);
    view::SpanRow row;
    row.name = field.name;
    row.hidden = readHidden(field.options.custom);
    row.fill = numberWithin(field.options.custom["fillOpacity"], 0, 100).value_or(70) / 100;
    const bool mergesRanges = rules.merge && field.isNumber() && field.options.mappings.isEmpty();
    const std::vector<view::LegendItem> ranges = mergesRanges ? rangeItems(field, context) : std::vector<view::LegendItem>();
    for (std::size_t i = 0; i < order.size(); ++i) {
        if (row.spans.size() == mostSpansOfRow) {
            notices.push_back({"warning", userText("panels.valuesLimited", u"The first %1 of %2 values are shown."_s, i, order.size())});
            break;
        }
        const Reduced value = valueAt(field.field.values, order[i]);
        const std::int64_t at = times[order[i]];
        const std::int64_t next = i + 1 < order.size() ? times[order[i + 1]] : never;
        if (isMissing(order[i]))
            continue;
        const ShownValue shown = display.show(value);
        const bool isInRange = !ranges.empty() && shown.number && !std::isnan(*shown.number);
        const std::string text = isInRange ? rangeOfValue(field, *shown.number, ranges).name : shown.joined();
        const bool goesOn = rules.merge && !row.spans.empty() && row.spans.back().to == at &&
                            row.spans.back().text == text && row.spans.back().colour == shown.colour;
        if (goesOn)
            row.spans.back().to = endOf(at, next, rules);
        else
            row.spans.push_back({at, endOf(at, next, rules), text, shown.colour, linksFor({frame, field, order[i], std::nullopt}, context),
                                 field.isNumber() && std::isfinite(shown.number.value_or(NAN)) ? shown.number : std::nullopt});
    }
    return row;
}

/// Each state once, in the order in which the mappings or thresholds have them, else as they come.
std::vector<view::LegendItem> legendItems(const std::vector<view::SpanRow> &rows)
{
    std::vector<view::LegendItem> items;
    for (const view::SpanRow &row : rows) {
        for (const view::Span &span : row.spans) {
            const view::LegendItem item{span.text, span.colour};
            if (!row.hidden.legend && items.size() < mostLegendItems && std::ranges::find(items, item) == items.end())
                items.push_back(item);
        }
    }
    return items;
}

double intervalOf(const PanelField &time)
{
    if (time.field.config.intervalMs)
        return *time.field.config.intervalMs;
    const CheckedVector<std::int64_t> &times = time.field.values.times();
    std::int64_t least = 0;
    for (std::size_t row = 1; row < times.size(); ++row) {
        const std::int64_t step = times[row] - times[row - 1];
        if (step > 0 && (least == 0 || step < least))
            least = step;
    }
    return static_cast<double>(least);
}

view::SpansStyle spansStyleOf(const JsonValue &options, const CustomOptions &custom)
{
    return {.align = oneOf(options["alignValue"].string(), {"center", "right"}, ""),
            .perPage = static_cast<std::size_t>(numberWithin(options["perPage"], 0, mostSpanRows).value_or(0)),
            .axis = {.side = oneOf(custom["axisPlacement"].string(), {"right", "hidden"}, ""),
                     .label = std::string(custom["axisLabel"].string()),
                     .width = numberWithin(custom["axisWidth"], 5, 1'000)},
            .tooltip = readTooltip(options["tooltip"]),
            .annotationStyle = readAnnotationStyle(options["annotations"])};
}

void build(const ViewInput &input, bool merge, PanelView &view)
{
    const JsonValue options = input.options();
    view::SpansBody body;
    body.range = {input.context.range.from.time_since_epoch().count(),
                  input.context.range.to.time_since_epoch().count()};
    body.legend = readLegend(options["legend"]);
    body.showValue = oneOf(options["showValue"].string(), {"auto", "always", "never"}, "auto");
    body.rowHeight = numberIn(options["rowHeight"]);
    std::size_t spans = 0;
    bool cut = false;
    const PanelField *first = nullptr;
    for (const PanelFrame &frame : input.frames) {
        const PanelField *time = frame.first(FieldType::Time);
        for (const PanelField &field : frame.fields) {
            if (!time || field.isTime() || field.options.custom["hideFrom.viz"].boolean())
                continue;
            cut = cut || body.rows.size() == mostSpanRows || spans > mostSpans;
            if (cut)
                break;
            first = first ? first : &field;
            const JsonValue bridges = field.options.custom["spanNulls"];
            const bool known = time->field.config.intervalMs.has_value();
            const RowRules rules{merge && options["mergeValues"].boolean(true), bridges.boolean() ? INFINITY : bridges.number(),
                                 known || !merge ? intervalOf(*time) : 0, body.range.to,
                                 merge ? field.options.custom["insertNulls"].number() : 0};
            body.rows.push_back(rowOf(frame, *time, field, rules, input.context, view.notices));
            body.rows.back().lineWidth = numberWithin(field.options.custom["lineWidth"], 0, 10).value_or(merge ? 0 : 1);
            spans += body.rows.back().spans.size();
        }
    }
    if (cut)
        view.notices.push_back({"warning", userText("panels.firstRowsShown", u"The first %1 rows are shown."_s, body.rows.size())});
    if (spans == 0) {
        view.state = view::PanelState::NoData;
        return;
    }
    const bool isPlain = first->isNumber() && first->options.mappings.isEmpty() && first->options.colour.byValue();
    body.legendItems = isPlain ? rangeItems(*first, input.context) : legendItems(body.rows);
    if (std::ranges::all_of(body.rows, [](const view::SpanRow &row) { return row.hidden.legend; }))
        body.legendItems.clear();
    body.style = spansStyleOf(options, first->options.custom);
    view.count = body.rows.size();
    view.body = std::move(body);
}

} // namespace

void buildStateTimeline(const ViewInput &input, PanelView &view)
{
    build(input, true, view);
}

void buildStatusHistory(const ViewInput &input, PanelView &view)
{
    build(input, false, view);
}

} // namespace mdash
