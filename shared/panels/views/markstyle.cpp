#include "panels/views/markstyle.h"

#include <algorithm>
#include <cmath>

namespace mdash {

std::vector<double> dashOf(const JsonValue &style)
{
    const std::string_view fill = style["fill"].string("solid");
    if (fill != "dash" && fill != "dot")
        return {};
    std::vector<double> dash;
    for (const JsonValue &length : style["dash"].elements())
        dash.push_back(std::clamp(length.number(), 0.0, 1000.0));
    if (dash.empty())
        dash = fill == "dot" ? std::vector<double>{0, 10} : std::vector<double>{10, 10};
    return dash;
}

void readLineStyle(const CustomOptions &custom, view::Series &series)
{
    series.draw = oneOf(custom["drawStyle"].string(), {"line", "bars", "points"}, series.draw);
    series.width = numberWithin(custom["lineWidth"], 0, 20).value_or(series.width);
    series.dash = dashOf(custom["lineStyle"]);
    if (const auto percent = numberWithin(custom["fillOpacity"], 0, 100))
        series.fill = *percent / 100;
    series.gradient = oneOf(custom["gradientMode"].string(series.gradient), {"opacity", "hue", "scheme"}, "");
    series.interpolation =
        oneOf(custom["lineInterpolation"].string(), {"linear", "smooth", "stepBefore", "stepAfter"}, series.interpolation);
    series.points = oneOf(custom["showPoints"].string(), {"auto", "always", "never"}, series.points);
    if (const auto size = numberIn(custom["pointSize"]))
        series.pointSize = size;
    if (series.draw == "bars") {
        series.barAlignment = static_cast<int>(numberWithin(custom["barAlignment"], -1, 1).value_or(0));
        series.barWidth = numberWithin(custom["barWidthFactor"], 0.1, 1);
    }
}

PanelField withOwnRange(PanelField field)
{
    Reduction reduction(field.field.values);
    field.min = field.options.min.value_or(reduction.number("min").value_or(0));
    field.max = field.options.max.value_or(reduction.number("max").value_or(0));
    return field;
}

double sizeRatioAt(const PanelField &field, std::size_t row)
{
    return field.max > field.min ? ratioOf(field.numberAt(row).value_or(field.min), field.min, field.max) : 0;
}

MarkStyle::MarkStyle(MarkSizes sizes, const PanelField *size, const PanelField *colour, const ViewContext &context) : m_sizes(sizes)
{
    if (size)
        m_size = withOwnRange(*size);
    if (colour) {
        m_colour = withOwnRange(*colour);
        m_display.emplace(m_colour, context);
    }
}

void MarkStyle::addMark(double x, double y, std::size_t row, view::MarkLayer &layer) const
{
    double size = m_sizes.fixed;
    if (m_size) {
        const double power = m_sizes.byArea ? 2 : 1;
        size =
            std::pow(std::lerp(std::pow(m_sizes.minimum, power), std::pow(m_sizes.greatest, power), sizeRatioAt(*m_size, row)), 1 / power);
    }
    layer.x.push_back(x);
    layer.y.push_back(y);
    layer.sizes.push_back(std::round(std::fmin(std::fmax(size, 1), 200)));
    if (m_display) {
        layer.colours.resize(layer.x.size(), layer.colour);
        layer.colours.back() = m_display->show(valueAt(m_colour.field.values, row)).colour;
    }
}

std::vector<view::LegendItem> MarkStyle::key() const
{
    std::vector<view::LegendItem> items;
    if (!m_display || !m_colour.isNumber() || !m_colour.options.colour.byValue())
        return items;
    const auto within = [&](double ratio) { return std::lerp(m_colour.min, m_colour.max, ratio); };
    if (m_colour.options.colour.id != "thresholds") {
        for (const double ratio : {0.0, 0.25, 0.5, 0.75, 1.0})
            items.push_back({m_display->format(within(ratio)).joined(), m_display->show(within(ratio)).colour});
        return items;
    }
    const auto &[percentage, steps] = m_colour.options.thresholds;
    for (std::size_t i = 0; steps.size() > 1 && i < steps.size(); ++i) {
        const double limit = steps[std::max<std::size_t>(i, 1)].from;
        items.push_back({(i == 0 ? "< " : "≥ ") + m_display->format(percentage ? within(limit / 100) : limit).joined(), steps[i].colour});
    }
    return items;
}

} // namespace mdash
