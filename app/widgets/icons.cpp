#include "widgets/icons.h"

#include "base/json.h"
#include "widgets/colours.h"

#include <QFile>
#include <QGuiApplication>
#include <QIconEngine>
#include <QPainter>
#include <QPainterPath>
#include <QPixmapCache>
#include <QSvgRenderer>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The content of an icon's SVG, without the root element.
QString shapesOf(const QString &name)
{
    static const auto document = [] {
        QFile file(u":/icons.json"_s);
        if (!file.open(QIODevice::ReadOnly))
            qFatal("icons.json is not in the program");
        return JsonDocument::parse(file.readAll().toStdString()).value();
    }();
    return document.root()[name.toStdString()].text();
}

/// Renders the icon for the current palette. Pixmaps from Qt's own icon engine keep the colour they were created with.
class LineIcon final : public QIconEngine
{
public:
    explicit LineIcon(QString name) : m_name(std::move(name)) {}

    void paint(QPainter *painter, const QRect &rect, QIcon::Mode mode, QIcon::State state) override
    {
        painter->drawPixmap(rect, pixmap(rect.size() * painter->device()->devicePixelRatio(), mode, state));
    }
    QPixmap pixmap(const QSize &size, QIcon::Mode mode, QIcon::State) override
    {
        const auto group = mode == QIcon::Disabled ? QPalette::Disabled : QPalette::Active;
        const QColor pen = QGuiApplication::palette().color(group, QPalette::ButtonText);
        const QString key = u"icon %1 %2 %3x%4"_s.arg(m_name, pen.name()).arg(size.width()).arg(size.height());
        QPixmap drawn;
        if (size.isEmpty() || QPixmapCache::find(key, &drawn))
            return drawn;
        const QString svg =
            u"<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 24 24\" fill=\"none\" stroke=\"%1\" stroke-width=\"1.75\""
            " stroke-linecap=\"round\" stroke-linejoin=\"round\">%2</svg>"_s;
        drawn = QPixmap(size);
        drawn.fill(Qt::transparent);
        QPainter painter(&drawn);
        QSvgRenderer(svg.arg(pen.name(), shapesOf(m_name)).toUtf8()).render(&painter);
        painter.end();
        QPixmapCache::insert(key, drawn);
        return drawn;
    }
    QString iconName() override { return lineIconName; }
    [[nodiscard]] QIconEngine *clone() const override { return new LineIcon(*this); }

private:
    QString m_name;
};

void drawLetter(QPainter &painter, const QRectF &place, const QString &letter)
{
    QFont font = painter.font();
    font.setPixelSize(std::max(6, static_cast<int>(place.height() * 0.7)));
    font.setBold(true);
    painter.setFont(font);
    painter.drawText(place, Qt::AlignCenter, letter);
}

QPainterPath flameIn(const QRectF &place)
{
    const auto at = [&place](qreal x, qreal y) { return place.topLeft() + QPointF(x * place.width(), y * place.height()); };
    QPainterPath flame(at(0.5, 0));
    flame.cubicTo(at(0.55, 0.28), at(0.9, 0.36), at(0.9, 0.64));
    flame.cubicTo(at(0.9, 1.1), at(0.1, 1.1), at(0.1, 0.64));
    flame.quadTo(at(0.1, 0.44), at(0.24, 0.32));
    flame.quadTo(at(0.27, 0.46), at(0.36, 0.48));
    flame.quadTo(at(0.28, 0.2), at(0.5, 0));
    return flame;
}

/// A crossed ring for Disabled, a clock for Planned and a dash for Skipped.
void drawInactiveState(QPainter &painter, const QRectF &notification, State state)
{
    const QPointF middle = notification.center();
    const qreal connectivity = notification.width() / 3;
    if (state != State::Skipped)
        painter.drawEllipse(notification);
    if (state == State::Disabled)
        painter.drawLine(middle - QPointF(connectivity, connectivity), middle + QPointF(connectivity, connectivity));
    else if (state == State::Planned)
        painter.drawPolyline(QPolygonF{middle - QPointF(0, connectivity), middle, middle + QPointF(connectivity * 0.8, 0)});
    else
        painter.drawLine(QPointF(notification.left(), middle.y()), QPointF(notification.right(), middle.y()));
}

} // namespace

QIcon icon(const QString &name)
{
    return QIcon(new LineIcon(name));
}

QIcon programIcon(State state)
{
    QPixmap pixmap(64, 64);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    QSvgRenderer(u":/metrics-dashboard-console.svg"_s).render(&painter);
    if (state != State::None) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(Qt::white);
        painter.drawEllipse(QRectF(20, 20, 44, 44));
        drawState(painter, QRectF(26, 25, 32, 32), state, paletteOf(ColourTheme::Light));
    }
    painter.end();
    return pixmap;
}

void drawState(QPainter &painter, const QRectF &place, State state, const QPalette &palette)
{
    const QColor textColour = stateColours(palette, state).text;
    const qreal size = place.width(), line = size / 8;
    const QRectF inner = place.adjusted(line, line, -line, -line);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(textColour);
    switch (state) {
    case State::None: break;
    case State::Ok: painter.drawEllipse(inner); break;
    case State::Degraded:
        painter.drawPie(inner, 90 * 16, 180 * 16);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(textColour, line));
        painter.drawEllipse(inner);
        break;
    case State::Warning: painter.drawPolygon(QPolygonF{{place.center().x(), inner.top()}, inner.bottomRight(), inner.bottomLeft()}); break;
    case State::Down:
        painter.setPen(QPen(textColour, line * 2, Qt::SolidLine, Qt::RoundCap));
        painter.drawLine(inner.topLeft(), inner.bottomRight());
        painter.drawLine(inner.topRight(), inner.bottomLeft());
        break;
    case State::Firing: painter.drawPath(flameIn(place)); break;
    case State::Disabled:
    case State::Planned:
    case State::Skipped:
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(textColour, line * 0.9));
        drawInactiveState(painter, inner, state);
        break;
    case State::Info:
        painter.drawEllipse(place.adjusted(line / 3, line / 3, -line / 3, -line / 3));
        painter.setPen(QPen(stateColours(palette, state).onText, line * 1.1, Qt::SolidLine, Qt::RoundCap));
        painter.drawPoint(place.center() - QPointF(0, line * 1.7));
        painter.drawLine(place.center(), place.center() + QPointF(0, line * 1.8));
        break;
    case State::Unknown:
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(textColour, line * 0.8, Qt::DotLine));
        painter.drawEllipse(inner);
        painter.setPen(textColour);
        drawLetter(painter, place, u"?"_s);
        break;
    }
    painter.restore();
}

} // namespace mdash::console
