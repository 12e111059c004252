#pragma once

#include <QRect>
#include <QStringList>

class QFontMetrics;
class QPainter;
class QPalette;

namespace mdash::console {

/// The width of all @p chips in one line.
[[nodiscard]] int widthOfChips(const QFontMetrics &font, const QStringList &chips);
/// Draws @p chips in one line, centred vertically in @p place. Chips that do not fit are replaced by a count, such as "+3".
void drawChipLine(QPainter &painter, const QRect &place, const QStringList &chips, const QPalette &palette);

/// The rectangles of @p chips when wrapped at @p width, starting at (0, 0).
[[nodiscard]] QList<QRect> wrappedChips(const QFontMetrics &font, const QStringList &chips, int width);
/// Text that is too long for @p place is elided.
void drawChip(QPainter &painter, const QRect &place, const QString &text, const QPalette &palette);

} // namespace mdash::console
