#include "widgets/chips.h"

#include "widgets/colours.h"

#include <QPainter>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int chipPadding = 6, chipGap = 4;

QSize sizeOfChip(const QFontMetrics &font, const QString &text)
{
    return {font.horizontalAdvance(text) + 2 * chipPadding + 1, font.height() + 3};
}

} // namespace

int widthOfChips(const QFontMetrics &font, const QStringList &chips)
{
    constexpr int maxUsefulWidth = 2'000;
    int width = 0;
    for (qsizetype i = 0; i < chips.size() && width < maxUsefulWidth; ++i)
        width += sizeOfChip(font, chips[i]).width() + chipGap;
    return width;
}

void drawChip(QPainter &painter, const QRect &place, const QString &text, const QPalette &palette)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colour(palette, u"border"_s));
    painter.setBrush(colour(palette, u"hover"_s));
    painter.drawRoundedRect(QRectF(place).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setPen(colour(palette, u"text2"_s));
    const QRect inner = place.adjusted(chipPadding, 0, -chipPadding, 0);
    painter.drawText(inner, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, inner.width()));
    painter.restore();
}

void drawChipLine(QPainter &painter, const QRect &place, const QStringList &chips, const QPalette &palette)
{
    const QFontMetrics font = painter.fontMetrics();
    int left = place.left();
    const auto draw = [&](const QString &text, int width) {
        const int height = sizeOfChip(font, {}).height();
        drawChip(painter, QRect(left, place.top() + (place.height() - height) / 2, width, height), text, palette);
        left += width + chipGap;
    };
    const auto counter = [&chips](qsizetype first) { return u"+%1"_s.arg(chips.size() - first); };
    for (qsizetype i = 0; i < chips.size(); ++i) {
        const int reserved = i + 1 < chips.size() ? sizeOfChip(font, counter(i + 1)).width() + chipGap : 0;
        const int remaining = place.right() + 1 - left - reserved, wanted = sizeOfChip(font, chips[i]).width();
        const int minElidedWidth = (i == 0 ? 4 : 20) * chipPadding;
        if (wanted > remaining && remaining < minElidedWidth)
            return draw(counter(i), sizeOfChip(font, counter(i)).width());
        draw(chips[i], std::min(wanted, remaining));
    }
}

QList<QRect> wrappedChips(const QFontMetrics &font, const QStringList &chips, int width)
{
    QList<QRect> places;
    QPoint next;
    for (const QString &chip : chips) {
        QSize size = sizeOfChip(font, chip);
        size.setWidth(std::min(size.width(), width));
        if (next.x() > 0 && next.x() + size.width() > width)
            next = {0, next.y() + size.height() + chipGap};
        places.append(QRect(next, size));
        next.rx() += size.width() + chipGap;
    }
    return places;
}

} // namespace mdash::console
