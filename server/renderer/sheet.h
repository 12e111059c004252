#pragma once

#include "api/dashboardcontent.h"
#include "drawing/canvas.h"
#include "features/rendering/renderorder.h"

namespace mdash::drawing {

/// What an order shows of a dashboard, laid out as one tall page. Both outlive it.
class Sheet
{
public:
    Sheet(const RenderOrder &order, const DashboardContent &content);

    [[nodiscard]] bool isEmpty() const { return m_boxes.empty(); }
    [[nodiscard]] double height() const { return m_height; }
    /// Where a page ends that begins at @p top: between panels if it can be, and not right below the title of a row.
    [[nodiscard]] double pageEnd(double top, double pageHeight) const;
    [[nodiscard]] Canvas canvasOn(QPainter &painter) const;
    /// Draws what lies between @p top and @p bottom at the top of the canvas.
    void draw(Canvas canvas, double top, double bottom) const;

private:
    void drawHead(const Canvas &canvas) const;

    const RenderOrder &m_order;
    const DashboardContent &m_content;
    std::vector<std::pair<QRectF, const view::Placed *>> m_boxes;
    double m_height = 0;
};

} // namespace mdash::drawing
