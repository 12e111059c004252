#pragma once

#include "api/views/dashboardcontent.h"
#include "drawing/canvas.h"
#include "features/views/rendering/renderrequest.h"

namespace mdash::drawing {

/// The requested part of a dashboard, laid out as one tall page. The request and the dashboard must outlive this object.
class Sheet
{
public:
    Sheet(const RenderRequest &request, const DashboardContent &content);

    [[nodiscard]] bool isEmpty() const { return m_boxes.empty(); }
    [[nodiscard]] double height() const { return m_height; }
    /// The end of the page that starts at @p top. Breaks between panels if possible, and not directly below a row title.
    [[nodiscard]] double pageEnd(double top, double pageHeight) const;
    [[nodiscard]] Canvas canvasOn(QPainter &painter) const;
    /// Draws the area between @p top and @p bottom at the top of the canvas.
    void draw(Canvas canvas, double top, double bottom) const;

private:
    void drawHeader(const Canvas &canvas) const;

    const RenderRequest &m_request;
    const DashboardContent &m_content;
    std::vector<std::pair<QRectF, const view::Placed *>> m_boxes;
    double m_height = 0;
};

} // namespace mdash::drawing
