#include "widgets/consolestyle.h"

#include "widgets/colours.h"

#include <QPainter>
#include <QStyleOption>

namespace mdash::console {

ConsoleStyle::ConsoleStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

void ConsoleStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter, const QWidget *widget) const
{
    if (element != PE_FrameFocusRect)
        QProxyStyle::drawPrimitive(element, option, painter, widget);
    if (element != PE_FrameFocusRect && element != PE_IndicatorCheckBox)
        return;
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setBrush(Qt::NoBrush);
    if (element == PE_IndicatorCheckBox) { // Fusion's outline is darker than the window, so not seen in the dark
        painter->setPen(option->palette.color(QPalette::PlaceholderText));
        painter->drawRect(QRectF(option->rect).adjusted(0.5, 0.5, -0.5, -0.5));
    } else {
        painter->setPen(QPen(colour(option->palette, QStringLiteral("focus")), 2));
        painter->drawRoundedRect(QRectF(option->rect).adjusted(1, 1, -1, -1), 3, 3);
    }
    painter->restore();
}

int ConsoleStyle::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    return metric == PM_HeaderMargin ? 5 : QProxyStyle::pixelMetric(metric, option, widget); // else a title at the right meets the next
}

int ConsoleStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget, QStyleHintReturn *returnData) const
{
    return hint == SH_EtchDisabledText ? 0 : QProxyStyle::styleHint(hint, option, widget, returnData);
}

} // namespace mdash::console

#include "moc_consolestyle.cpp"
