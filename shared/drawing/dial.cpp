#include "drawing/bodies.h"

namespace mdash::drawing {
namespace {

/// Places run from 0 to 1 along the gauge, and distances are shares of the radius.
struct Dial
{
    [[nodiscard]] QPointF at(double place, double distance) const
    {
        return centre + QLineF::fromPolar(distance * radius, start + sweep * place).p2();
    }
    [[nodiscard]] QRectF around(double x, double y) const { return {centre - QPointF(x, y) * radius, QSizeF(x, y) * 2 * radius}; }

    void arc(double from, double to, double distance, double width, const QColor &colour, bool isRounded = false) const
    {
        canvas.painter.setPen(QPen(colour, width * radius, Qt::SolidLine, isRounded ? Qt::RoundCap : Qt::FlatCap));
        canvas.painter.drawArc(around(distance, distance), qRound(16 * (start + sweep * from)), qRound(16 * sweep * (to - from)));
    }

    /// Fades to the opacity @p atEdge.
    void disc(const QPointF &middle, double size, const QColor &colour, double atEdge) const
    {
        QRadialGradient gradient(middle, size * radius);
        gradient.setStops({{0, colour}, {1, faded(colour, atEdge)}});
        canvas.painter.setPen(Qt::NoPen);
        canvas.painter.setBrush(gradient);
        canvas.painter.drawEllipse(middle, size * radius, size * radius);
    }

    const Canvas &canvas;
    QPointF centre;
    double radius;
    double start, sweep; // degrees
};

void drawDialSteps(const Dial &dial, const view::StatsBody &body, const std::vector<view::GaugeStep> &steps)
{
    const Theme &theme = dial.canvas.theme;
    for (std::size_t i = 0; i < steps.size(); ++i) {
        if (body.showThresholdMarkers)
            dial.arc(steps[i].at, i + 1 < steps.size() ? steps[i + 1].at : 1, 0.97, 0.05, theme.fill(steps[i].colour));
        const TextStyle style{10, theme.token("text2"), Qt::AlignCenter};
        QRectF label(0, 0, textWidth(steps[i].text, style) + 4, 14);
        const QPointF edge = dial.at(steps[i].at, 1), outwards = (edge - dial.centre) / dial.radius;
        label.moveCenter(edge + QPointF(outwards.x() * label.width() * 0.6, outwards.y() * 9));
        dial.canvas.text(label, steps[i].text, style);
    }
}

} // namespace

QRectF drawDial(const Canvas &canvas, QRectF box, const view::StatsBody &body, const view::StatItem &item)
{
    const view::GaugeStyle style = body.gauge.value_or(view::GaugeStyle());
    if (body.showThresholdLabels)
        box.adjust(24, 14, -24, style.circle ? -14 : 0);
    const double radius = std::max(1.0, std::min(box.width() / 2, box.height() / (style.circle ? 2 : 1.6)));
    const Dial dial = style.circle ? Dial{canvas, box.center(), radius, 90, -360}
                                   : Dial{canvas, box.center() + QPointF(0, radius / 5), radius, 210, -240};
    const double width = 0.4 * style.barWidth, middle = 0.92 - width / 2, inner = 0.92 - width, value = item.ratio.value_or(0);
    if (style.centreGlow)
        dial.disc(dial.centre, inner, faded(canvas.theme.fill(item.colour), 0.25), 0);
    for (const auto &[from, to, colour] : item.arcs) {
        if (style.barGlow && !colour.empty())
            dial.arc(from, to, middle, width + 0.06, faded(canvas.theme.fill(colour), 0.15));
        dial.arc(from, to, middle, width, colour.empty() ? canvas.theme.token("hover") : canvas.theme.fill(colour), style.rounded);
    }
    if (item.number && style.marker == "point")
        dial.disc(dial.at(value, middle), width / 5, faded(canvas.theme.on(item.colour), 0.5), 1);
    if (item.number && style.marker == "glow")
        dial.disc(dial.at(value, middle), width, faded(Qt::white, 0.85), 0);
    drawDialSteps(dial, body, item.steps);
    if (item.spark)
        drawSparkline(canvas, dial.around(inner * 0.6, inner * 0.15).translated(0, radius * inner * 0.55), item.spark->values,
                      canvas.theme.ink(item.colour));
    return dial.around(inner * 0.9, inner * 0.35);
}

} // namespace mdash::drawing
