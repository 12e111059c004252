#include "panels/views/barstyle.h"

#include "base/utf8.h"
#include "panels/fields/viewvalue.h"

#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Names the first @p count times as precisely as their distance needs. Empty if no shorter form distinguishes them.
std::vector<std::string> shortTimeNames(const Column &times, std::size_t count, const ViewContext &context)
{
    using namespace std::chrono_literals;
    std::set<Millis> sorted;
    for (std::size_t row = 0; row < count; ++row) {
        if (!times.isNull(row))
            sorted.emplace(times.times()[row]);
    }
    const auto areApart = [&](Millis least) {
        return std::ranges::adjacent_find(sorted, [least](Millis a, Millis b) { return b - a < least; }) == sorted.end();
    };
    if (count < 2 || sorted.size() < count || !areApart(1s))
        return {};
    const DateFormats formats = context.dateFormats ? *context.dateFormats : DateFormats();
    const bool isLong = *sorted.rbegin() - *sorted.begin() >= 24h;
    const auto [configured, builtIn] = areApart(23h) ? std::pair(formats.day, "YYYY-MM-DD")
                                       : !areApart(1min)
                                           ? std::pair(isLong ? formats.fullDate : formats.second, isLong ? "MM-DD HH:mm:ss" : "HH:mm:ss")
                                       : isLong ? std::pair(formats.hour, "MM-DD HH:mm")
                                                : std::pair(formats.minute, "HH:mm");
    const ValueFormat format("time:" + (configured.empty() ? builtIn : configured), {}, context.format());
    std::vector<std::string> names(count);
    for (std::size_t row = 0; row < count; ++row)
        names[row] = format.format(static_cast<double>(times.times()[row])).joined();
    return names;
}

} // namespace

view::CategoryAxis categoryAxisOf(const PanelField &field, const std::vector<std::string> &categories, const ViewInput &input)
{
    const JsonValue options = input.options();
    view::CategoryAxis axis{.rotation = numberWithin(options["xTickLabelRotation"], -90, 90).value_or(0),
                            .spacing = numberWithin(options["xTickLabelSpacing"], -1'000, 1'000).value_or(0),
                            .isTime = field.isTime(),
                            .hidden = field.options.custom["axisPlacement"].string() == "hidden"};
    if (const auto label = field.options.custom["axisLabel"].string();
        label != input.panel.fieldConfig["defaults"]["custom"]["axisLabel"].string())
        axis.label = label; // the default is for the values
    if (field.isTime() && !field.options.unit.starts_with("time:"))
        axis.names = shortTimeNames(field.field.values, categories.size(), input.context);
    if (const auto length = static_cast<qsizetype>(numberWithin(options["xTickLabelMaxLength"], 0, 1'000).value_or(0))) {
        if (axis.names.empty())
            axis.names = categories;
        for (std::string &name : axis.names) {
            if (const std::u32string letters = fromUtf8(name).toStdU32String(); std::ssize(letters) > length)
                name = QString::fromUcs4(letters.data(), length).toStdString() + "…";
        }
    }
    return axis;
}

void styleBars(const PanelFrame &frame, const PanelField &field, const ViewInput &input, view::BarSeries &series)
{
    const CustomOptions &custom = field.options.custom;
    series.fill = numberWithin(custom["fillOpacity"], 0, 100).value_or(80) / 100;
    series.lineWidth = numberWithin(custom["lineWidth"], 0, 10).value_or(1);
    series.gradient = oneOf(custom["gradientMode"].string(), {"opacity", "hue"}, "");
    series.negate = custom["transform"].string() == "negative-Y";
    series.hidden = {.legend = custom["hideFrom.legend"].boolean(), .tooltip = custom["hideFrom.tooltip"].boolean()};
    const std::string name = input.context.replaced(input.options()["colorByField"].string());
    const PanelField *colouring = name.empty() ? nullptr : frame.named(name);
    if (!colouring &&
        (field.options.colour.id == "thresholds" || custom["gradientMode"].string() == "scheme" || !field.options.mappings.isEmpty()))
        colouring = &field;
    if (!colouring)
        return;
    const ValueDisplay display(*colouring, input.context);
    for (std::size_t row = 0; row < series.values.size(); ++row)
        series.colours.push_back(display.show(valueAt(colouring->field.values, row)).colour);
}

} // namespace mdash
