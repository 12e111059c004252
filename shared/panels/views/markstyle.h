#pragma once

#include "panels/views/datarows.h"

namespace mdash {

/// Of an XY chart or a map, over all layers.
inline constexpr std::size_t mostMarks = 20'000;

/// The dashes of a `lineStyle`; none for a solid line.
[[nodiscard]] std::vector<double> dashOf(const JsonValue &style);

/// Diameters in pixels.
struct MarkSizes
{
    double fixed, least, greatest;
    bool byArea = false; // the area follows the value, not the diameter
};

/// With the range of its own values where its options set none: a size or colour has nothing to do with the fields beside it.
[[nodiscard]] PanelField withOwnRange(PanelField field);
/// Where the value of @p row lies in the range of @p field, 0…1; 0 without a value or a range.
[[nodiscard]] double sizeRatioAt(const PanelField &field, std::size_t row);

/// Gives the marks of one frame their size and colour, each by a field if there is one.
class MarkStyle
{
public:
    MarkStyle(MarkSizes sizes, const PanelField *size, const PanelField *colour, const ViewContext &context);
    Q_DISABLE_COPY_MOVE(MarkStyle)

    void addMark(double x, double y, std::size_t row, view::MarkLayer &layer) const;
    /// What the colours mean: the thresholds, or some steps of a scheme.
    [[nodiscard]] std::vector<view::LegendItem> key() const;

private:
    MarkSizes m_sizes;
    std::optional<PanelField> m_size;
    PanelField m_colour;
    std::optional<ValueDisplay> m_display; // of m_colour, if there is such a field
};

} // namespace mdash
