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

/// With the range of its own values where its options set none: a size or colour has nothing to do with the coordinates beside it.
static PanelField withOwnRange(PanelField field)
{
    Reduction reduction(field.field.values);
    field.min = field.options.min.value_or(reduction.number("min").value_or(0));
    field.max = field.options.max.value_or(reduction.number("max").value_or(0));
    return field;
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
    if (m_size) { // the area follows the value
        const double ratio = ratioOf(m_size->numberAt(row).value_or(std::nan("")), m_size->min, m_size->max);
        size = std::sqrt(std::lerp(m_sizes.least * m_sizes.least, m_sizes.greatest * m_sizes.greatest, ratio));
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
