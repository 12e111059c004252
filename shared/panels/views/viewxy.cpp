#include "base/computation.h"
#include "base/utf8.h"
#include "frames/fieldmatcher.h"
#include "panels/fields/viewcolours.h"
#include "panels/views/markstyle.h"
#include "panels/views/panelchoices.h"
#include "panels/views/viewaxes.h"
#include "panels/views/viewbuilders.h"
#include "panels/views/viewlegend.h"

#include <algorithm>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr std::size_t maxXySeries = 500;

struct XySeries
{
    const PanelFrame *frame;
    const PanelField *x, *y;
    const PanelField *size, *colour; // may be nullptr
    JsonValue options;
    std::string name;
};

/// Returns the fields that a dimension selects by a matcher or, in older dashboards, by name. Nothing if the dimension is not set.
std::optional<std::vector<const PanelField *>> dimensionFields(const PanelFrame &frame, const JsonValue &dimension)
{
    std::vector<const PanelField *> found;
    UserText error;
    if (const auto matcher = FieldMatcher::read(dimension["matcher"], error)) {
        const Frame plain = frame.plain();
        for (std::size_t i = 0; i < frame.fields.size(); ++i) {
            if (matcher->matches(plain, i, frame.fields[i].name))
                found.push_back(&frame.fields[i]);
        }
        return found;
    }
    const std::string_view name = dimension.string(dimension["field"].string(dimension["matcher"]["options"].string()));
    if (name.empty())
        return std::nullopt;
    if (const PanelField *field = frame.named(name))
        found.push_back(field);
    return found;
}

const PanelField *dimensionField(const PanelFrame &frame, const JsonValue &dimension, const PanelField *unrequested)
{
    const auto found = dimensionFields(frame, dimension);
    return !found ? unrequested : found->empty() ? nullptr : found->front();
}

/// A manual series has one y field. Otherwise every matching number field that has no other role is a y field.
void addXySeries(const PanelFrame &frame, const JsonValue &options, bool isManual, std::vector<XySeries> &all)
{
    const bool hasOneNumber = std::ranges::count_if(frame.fields, &PanelField::isNumber) == 1;
    const PanelField *x = dimensionField(frame, options["x"], frame.first(hasOneNumber ? FieldType::Time : FieldType::Number));
    const PanelField *size = dimensionField(frame, options["size"], dimensionField(frame, options["pointSize"], nullptr));
    const PanelField *colour = dimensionField(frame, options["color"], dimensionField(frame, options["pointColor"], nullptr));
    const auto requested = dimensionFields(frame, options["y"]);
    const std::vector<JsonValue> excluded = options["exclude"].elements();
    for (const PanelField &field : frame.fields) {
        const bool isY = (!requested || std::ranges::binary_search(*requested, &field)) &&
                         ((isManual && requested) || (&field != size && &field != colour));
        const bool isHidden = field.options.custom["hideFrom.viz"].boolean() ||
                              std::ranges::any_of(excluded, [&](const JsonValue &name) { return name.string() == field.name; });
        if (!x || &field == x || !field.isNumber() || !isY || isHidden)
            continue;
        all.push_back({&frame, x, &field, size, colour, options, {}});
        if (isManual)
            return;
    }
}

bool isManualXy(const JsonValue &options)
{
    return options["mapping"].string(options["seriesMapping"].string()) == "manual";
}

std::vector<XySeries> xySeriesIn(const ViewInput &input)
{
    const JsonValue options = input.options();
    const bool isManual = isManualXy(options);
    std::vector<JsonValue> requested = options["series"].elements();
    requested.resize(std::clamp<std::size_t>(requested.size(), 1, isManual ? maxXySeries : 1));
    if (!isManual && !options["mapping"].exists() && options["dims"].isObject())
        requested = {options["dims"]};
    std::vector<XySeries> all;
    for (const JsonValue &one : requested) {
        const FrameMatcher matcher(one["frame"]["matcher"]);
        for (std::size_t i = 0; i < input.frames.size(); ++i) {
            const PanelFrame &frame = input.frames[i];
            const auto index = static_cast<qint64>(i);
            if (one["frame"].integer(index) == index && matcher.matches(frame.name, frame.refId, i))
                addXySeries(frame, one, isManual, all);
        }
        if (all.size() > maxXySeries)
            break;
    }
    return all;
}

/// Removes the first or last word of all @p names and returns it with its space, if they share it and have another.
std::string_view takeSharedWord(std::vector<std::string_view> &names, bool atStart)
{
    checkpoint();
    if (names.size() < 2 || names.front().find(' ') == std::string_view::npos)
        return {};
    const std::string_view first = names.front(), word = atStart ? first.substr(0, first.find(' ') + 1) : first.substr(first.rfind(' '));
    if (!std::ranges::all_of(names, [&](std::string_view name) { return atStart ? name.starts_with(word) : name.ends_with(word); }))
        return {};
    for (std::string_view &name : names)
        name = name.substr(atStart ? word.size() : 0, name.size() - word.size());
    return word;
}

/// Names the series without their common leading and trailing words, and returns those words.
std::string nameXySeries(std::vector<XySeries> &all, const ViewContext &context)
{
    std::vector<std::string> simplified;
    std::set<std::ptrdiff_t> wordCounts;
    for (XySeries &series : all) {
        const JsonValue option = series.options["name"];
        const std::string name = context.replaced(option.string(option["fixed"].string()));
        series.name = name.empty() ? series.y->name : name;
        wordCounts.insert(std::ranges::count(simplified.emplace_back(fromUtf8(series.name).simplified().toStdString()), ' '));
    }
    std::vector<std::string_view> names(simplified.begin(), simplified.end());
    std::size_t leading = 0, trailing = 0;
    while (const std::size_t length = takeSharedWord(names, true).size())
        leading += length;
    while (const std::size_t length = wordCounts.size() == 1 ? takeSharedWord(names, false).size() : 0)
        trailing += length;
    if (leading + trailing == 0)
        return {};
    for (std::size_t i = 0; i < all.size(); ++i)
        all[i].name = names[i];
    return fromUtf8(simplified.front().erase(leading, names.front().size())).simplified().toStdString();
}

void warnMissingXyFields(const XySeries &series, std::vector<Notice> &notices)
{
    for (const auto &[option, field] : {std::pair("size", series.size), std::pair("color", series.colour)}) {
        if (const std::string_view name = series.options[option]["matcher"]["options"].string(); !field && !name.empty())
            warnMissingField(name, notices);
    }
}

view::MarkLayer xyLayerOf(const XySeries &series, std::size_t index, const ViewInput &input, const view::Legend &legend, AxisSet &axes)
{
    PanelField y = *series.y;
    y.series = index;
    const CustomOptions &custom = y.options.custom;
    const ValueDisplay display(y, input.context);
    const std::string_view show = custom["show"].string("points");
    const JsonValue colour = series.options["pointColor"]["fixed"];
    view::MarkLayer layer;
    layer.name = series.name;
    layer.colour = colour.isString() ? colourNamed(colour.string()) : display.seriesColour();
    layer.axis = axes.axisFor(y, display);
    layer.shape = show == "lines" ? "none" : oneOf(custom["pointShape"].string(), {"square"}, "circle");
    layer.fill = std::clamp(custom["fillOpacity"].number(50) / 100, 0.0, 1.0);
    layer.line = show == "points" ? 0 : std::clamp(custom["lineWidth"].number(1), 1.0, 20.0);
    layer.dash = dashOf(custom["lineStyle"]);
    layer.hidden.legend = custom["hideFrom.legend"].boolean();
    layer.hidden.tooltip = custom["hideFrom.tooltip"].boolean() || input.options()["tooltip"]["mode"].string() == "none";
    layer.legend = legendValues(legend, y, y.field.values, input.context).texts;
    return layer;
}

/// Returns the total number of points, including those beyond the limit.
std::size_t addXyMarks(const XySeries &series, bool isAlone, const ViewContext &context, view::MarkLayer &layer, DataRows &rows)
{
    const auto size = [&](const std::string &which, double defaultValue) {
        return series.options["pointSize"][which].number(
            (series.size ? series.size : series.y)->options.custom["pointSize." + which].number(defaultValue));
    };
    const MarkStyle style({size("fixed", 5), size("min", 5), size("max", 50), true}, series.size, series.colour, context);
    layer.key = style.key();
    std::vector<const PanelField *> inTooltip;
    for (const PanelField &field : series.frame->fields) {
        const bool tells = &field == series.size || &field == series.colour || field.field.type() == FieldType::String;
        if (tells && !field.options.custom["hideFrom.tooltip"].boolean())
            inTooltip.push_back(&field);
    }
    std::size_t count = 0;
    for (std::size_t row = 0; row < series.frame->rows(); ++row) {
        const auto x = series.x->numberAt(row);
        const auto y = series.y->numberAt(row);
        count += x && y ? 1 : 0;
        if (!x || !y || rows.size() == maxMarks)
            continue;
        style.addMark(*x, *y, row, layer);
        rows.addRow();
        if (!isAlone)
            rows.setText("Series", layer.name);
        rows.setValue(isAlone ? series.x->name : "X", *series.frame, *series.x, row);
        rows.setValue(isAlone ? series.y->name : "Y", *series.frame, *series.y, row);
        for (const PanelField *field : inTooltip)
            rows.setValue(field->name, *series.frame, *field, row);
    }
    return count;
}

} // namespace

void buildXyChart(const ViewInput &input, PanelView &view)
{
    std::vector<XySeries> all = xySeriesIn(input);
    const std::string commonWords = nameXySeries(all, input.context);
    view::XyBody body;
    body.legend = readLegend(input.options()["legend"]);
    AxisSet axes;
    DataRows rows(input.context);
    std::size_t points = 0;
    for (std::size_t i = 0; i < std::min(all.size(), maxXySeries); ++i) {
        if (rows.size() == maxMarks) {
            points += all[i].frame->rows();
            continue;
        }
        warnMissingXyFields(all[i], view.notices);
        body.layers.push_back(xyLayerOf(all[i], i, input, body.legend, axes));
        points += addXyMarks(all[i], all.size() == 1, input.context, body.layers.back(), rows);
    }
    if (points == 0)
        return showUnfitAsTable(input, userText("panels.xyChartFields", u"An XY chart needs numeric x and y values in the same row"_s),
                                view);
    std::set<const PanelFrame *> drawn;
    for (const XySeries &series : all)
        drawn.insert(series.frame);
    if (!isManualXy(input.options()) && all.size() <= maxXySeries)
        noteFramesLeftOut(drawn.size(), input.frames, view.notices);
    if (all.size() > maxXySeries)
        view.notices.push_back(
            {"warning", userText("panels.seriesLimited", u"The first %1 of %2 series are shown."_s, maxXySeries, all.size())});
    if (points > maxMarks)
        view.notices.push_back({"warning", userText("panels.pointsLimited", u"The first %1 of %2 points are shown."_s, maxMarks, points)});
    body.x = horizontalAxis(*all.front().x, input.context);
    body.axes = axes.take();
    for (view::Axis &axis : body.axes) {
        if (axis.label.empty())
            axis.label = commonWords;
    }
    body.data = rows.take();
    view.count = body.layers.size();
    view.body = std::move(body);
}

} // namespace mdash
