#pragma once

#include "panels/views/datarows.h"

namespace mdash {

/// The limit for an XY chart or a map, over all layers.
inline constexpr std::size_t maxMarks = 20'000;

/// Returns the dash pattern of a `lineStyle`, which is empty for a solid line.
[[nodiscard]] std::vector<double> dashOf(const JsonValue &style);
/// Changes the lines, bars and points of @p series where @p custom has an option for them.
void readLineStyle(const CustomOptions &custom, view::Series &series);

/// Diameters in pixels.
struct MarkSizes
{
    double fixed, minimum, greatest;
    bool byArea = false; // the value scales the area instead of the diameter
};

/// Uses the range of the field's own values where its options set none, because a size or colour is independent of other fields.
[[nodiscard]] PanelField withOwnRange(PanelField field);
/// Returns the position (0 to 1) of the value of @p row in the range of @p field, or 0 without a value or a range.
[[nodiscard]] double sizeRatioAt(const PanelField &field, std::size_t row);

/// Sets the size and colour of the marks of one frame. Each comes from a field if one is configured.
class MarkStyle
{
public:
    MarkStyle(MarkSizes sizes, const PanelField *size, const PanelField *colour, const ViewContext &context);
    Q_DISABLE_COPY_MOVE(MarkStyle)

    void addMark(double x, double y, std::size_t row, view::MarkLayer &layer) const;
    /// Returns the colour legend: the thresholds, or a few steps of the colour scheme.
    [[nodiscard]] std::vector<view::LegendItem> key() const;

private:
    MarkSizes m_sizes;
    std::optional<PanelField> m_size;
    PanelField m_colour;
    std::optional<ValueDisplay> m_display; // for m_colour, if that field exists
};

} // namespace mdash
