#include "drawing/bodies.h"
#include "drawing/legend.h"

#include <QPainterPath>

namespace mdash::drawing {
namespace {

constexpr double nodeLine = 15;

void drawArrowHead(const Canvas &canvas, QPointF from, QPointF tip, QPen pen)
{
    const double back = QLineF(tip, from).angle();
    pen.setStyle(Qt::SolidLine);
    canvas.line({tip + QLineF::fromPolar(9, back - 25).p2(), tip, tip + QLineF::fromPolar(9, back + 25).p2()}, pen);
}

QRectF circleOf(const view::GraphNode &node)
{
    return {node.x - node.radius, node.y - node.radius, 2 * node.radius, 2 * node.radius};
}

void drawNode(const Canvas &canvas, const view::GraphNode &node)
{
    const QRectF circle = circleOf(node);
    canvas.painter.setPen(QPen(canvas.theme.ink(node.colour), 2));
    canvas.painter.setBrush(canvas.theme.token(node.highlighted ? "selected" : "raised"));
    canvas.painter.drawEllipse(circle);
    for (double done = 0; const view::GraphArc &arc : node.arcs) {
        canvas.painter.setPen(strokeOf(canvas.theme.fill(arc.colour), 4));
        canvas.painter.drawArc(circle, qRound(16 * (90 - 360 * done)), qRound(-16 * 360 * arc.ratio));
        done += arc.ratio;
    }
    QRectF inside = circle.adjusted(3, node.radius - nodeLine * static_cast<double>(node.stats.size()) / 2, -3, 0);
    for (const std::string &stat : node.stats)
        canvas.text(cut(inside, Qt::TopEdge, nodeLine), stat, {11, {}, Qt::AlignCenter});
    const QRectF below(node.x - 70, circle.bottom() + 4, 140, nodeLine);
    canvas.text(below, node.title, {12, {}, Qt::AlignCenter});
    canvas.text(below.translated(0, nodeLine), node.subtitle, {11, canvas.theme.token("text3"), Qt::AlignCenter});
}

QPointF rimTowards(const view::GraphNode &node, QPointF other)
{
    const QPointF centre(node.x, node.y);
    return centre + QLineF::fromPolar(node.radius + 3, QLineF(centre, other).angle()).p2();
}

/// An edge that points backwards or spans a long distance is curved, so that it covers neither the reverse edge nor the nodes in between.
void drawEdge(const Canvas &canvas, const view::GraphEdge &edge, const view::GraphNode &source, const view::GraphNode &target)
{
    const QLineF direct(source.x, source.y, target.x, target.y);
    const double bow = direct.dx() <= 0 || direct.dx() > 8 * source.radius ? 0.3 : 0;
    const QPointF loop(edge.source == edge.target ? source.radius : 0, 0);
    const QPointF bend = direct.center() + QPointF(direct.dy() * bow, -direct.dx() * bow - 2.4 * loop.x());
    QPainterPath path(rimTowards(source, bend - loop));
    path.quadTo(bend, rimTowards(target, bend + loop));
    const QColor colour = edge.colour.empty() ? canvas.theme.token("text3") : canvas.theme.ink(edge.colour);
    const QPen pen(colour, edge.width, edge.dashed ? Qt::DashLine : Qt::SolidLine);
    canvas.painter.strokePath(path, pen);
    drawArrowHead(canvas, bend, path.currentPosition(), pen);
    canvas.text({path.pointAtPercent(0.5) - QPointF(60, nodeLine), QSizeF(120, nodeLine)}, edge.text, {11, {}, Qt::AlignCenter});
}

void drawElement(const Canvas &canvas, QRectF box, const view::CanvasElement &element)
{
    QPainter &painter = canvas.painter;
    painter.save();
    painter.translate(box.center());
    painter.rotate(element.rotation);
    box.moveCenter({});
    painter.setPen(strokeOf(canvas.theme.fill(element.border), element.borderWidth));
    painter.setBrush(canvas.theme.fill(element.background));
    const QPointF slant(box.width() / 5, 0);
    if (element.shape == "ellipse" || element.shape == "cloud")
        painter.drawEllipse(box);
    else if (element.shape == "triangle")
        painter.drawPolygon(QPolygonF{box.bottomLeft(), {0, box.top()}, box.bottomRight()});
    else if (element.shape == "parallelogram")
        painter.drawPolygon(QPolygonF{box.bottomLeft(), box.topLeft() + slant, box.topRight(), box.bottomRight() - slant});
    else
        painter.drawRoundedRect(box, element.radius, element.radius);
    const auto vertical = element.valign == "top" ? Qt::AlignTop : element.valign == "bottom" ? Qt::AlignBottom : Qt::AlignVCenter;
    canvas.text(box, element.text,
                {element.size, element.colour.empty() ? canvas.theme.on(element.background) : canvas.theme.fill(element.colour),
                 alignmentNamed(element.align) | vertical});
    painter.restore();
}

} // namespace

void drawBody(const Canvas &canvas, QRectF area, const view::GraphBody &body)
{
    drawKey(canvas, area, {}, body.key);
    QRectF all;
    for (const view::GraphNode &node : body.nodes)
        all |= circleOf(node).adjusted(-30, -node.radius, 30, 2 * nodeLine + 4);
    const double zoom = std::min({1.0, area.width() / all.width(), area.height() / all.height()});
    const Clip clip(canvas, area);
    canvas.painter.translate(area.center() - all.center() * zoom);
    canvas.painter.scale(zoom, zoom);
    for (const view::GraphEdge &edge : body.edges)
        drawEdge(canvas, edge, body.nodes.at(edge.source), body.nodes.at(edge.target));
    for (const view::GraphNode &node : body.nodes)
        drawNode(canvas, node);
}

void drawBody(const Canvas &canvas, QRectF area, const view::CanvasBody &body)
{
    QSizeF remaining = area.size().expandedTo({1, 1});
    const auto place = [&](const view::CanvasPoint &point) {
        return QPointF(point.x.pixels + point.x.share * remaining.width(), point.y.pixels + point.y.share * remaining.height());
    };
    double excess = 1; // content designed for a larger panel is scaled down
    for (const view::CanvasElement &element : body.elements)
        excess = std::max({excess, place(element.to).x() / remaining.width(), place(element.to).y() / remaining.height()});
    remaining *= excess;
    const Clip clip(canvas, area);
    canvas.painter.fillRect(area, canvas.theme.fill(body.background));
    canvas.painter.translate(area.topLeft());
    canvas.painter.scale(1 / excess, 1 / excess);
    for (const view::CanvasElement &element : body.elements)
        drawElement(canvas, {place(element.from), place(element.to)}, element);
    for (const view::CanvasConnection &connection : body.connections) {
        QPolygonF path;
        std::ranges::transform(connection.points, std::back_inserter(path), place);
        if (path.size() < 2)
            continue;
        const QPen pen(canvas.theme.ink(connection.colour), connection.width, connection.dashed ? Qt::DashLine : Qt::SolidLine);
        canvas.line(path, pen);
        if (connection.direction == "forward" || connection.direction == "both")
            drawArrowHead(canvas, path[path.size() - 2], path.last(), pen);
        if (connection.direction == "reverse" || connection.direction == "both")
            drawArrowHead(canvas, path[1], path.first(), pen);
    }
}

} // namespace mdash::drawing
