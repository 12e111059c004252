#pragma once

#include "models/keyedmodel.h"

#include <QIcon>

class QPainter;

namespace mdash::console {

/// QIcon::name() of the console's own icons, which have one colour and can be tinted.
inline constexpr QLatin1StringView lineIconName{"mdash-line"};

/// Returns an icon from resources/data/icons in the text colour. It follows palette changes.
[[nodiscard]] QIcon icon(const QString &name);

/// The application icon, with the symbol for @p state in a corner.
[[nodiscard]] QIcon programIcon(State state = State::None);

/// Draws the symbol for @p state in the state's colour.
void drawState(QPainter &painter, const QRectF &place, State state, const QPalette &palette);

} // namespace mdash::console
