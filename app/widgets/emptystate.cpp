#include "widgets/emptystate.h"

#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QPainter>
#include <QWidget>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Draws grey placeholder bars. They are not animated, because that would use CPU for the whole duration of an outage.
void drawSkeleton(QPainter &painter, const QRect &place, const QPalette &palette)
{
    constexpr int pitch = 28;
    constexpr std::array shares{0.62, 0.45, 0.54};
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour(palette, u"hover"_s));
    for (int top = place.top(); const double share : shares) {
        if (top + pitch < place.center().y())
            painter.drawRoundedRect(QRectF(place.left(), top + 2, place.width() * share, 11), 5, 5);
        top += pitch;
    }
}

} // namespace

void paintEmptyState(QWidget &widget, const QString &text, const QString &iconName)
{
    constexpr int iconSize = 28, iconGap = 10, maxTextWidth = 440;
    const Freshness freshness = freshnessOf(widget);
    const QString shown = freshness == Freshness::Fresh ? text : absenceText(freshness);
    if (shown.isEmpty())
        return;
    QPainter painter(&widget);
    const QRect place = widget.rect().adjusted(16, 8, -16, -8);
    QRect textPlace(0, 0, std::min(place.width(), maxTextWidth), 0);
    textPlace.setHeight(widget.fontMetrics().boundingRect(textPlace, Qt::TextWordWrap, shown).height());
    textPlace.moveCenter(place.center());
    if (freshness == Freshness::Loading) {
        drawSkeleton(painter, place, widget.palette());
    } else if (place.height() >= textPlace.height() + iconSize + iconGap) {
        const QString name = freshness == Freshness::Fresh ? iconName : freshness == Freshness::Forbidden ? u"lock"_s : u"unplug"_s;
        textPlace.translate(0, (iconSize + iconGap) / 2);
        const QRect iconPlace(place.center().x() - iconSize / 2, textPlace.top() - iconGap - iconSize, iconSize, iconSize);
        icon(name).paint(&painter, iconPlace, Qt::AlignCenter, QIcon::Disabled);
    }
    painter.setPen(widget.palette().color(QPalette::PlaceholderText));
    painter.drawText(textPlace, Qt::AlignCenter | Qt::TextWordWrap, shown);
}

} // namespace mdash::console
