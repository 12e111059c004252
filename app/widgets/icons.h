#pragma once

#include "models/keyedmodel.h"

#include <QIcon>

class QPainter;

namespace mdash::console {

/// An icon of resources/icons in the colour of the text around it, also after the palette changed.
[[nodiscard]] QIcon icon(const QString &name);

/// The program's own, with the shape of @p state in a corner.
[[nodiscard]] QIcon programIcon(State state = State::None);

/// The shape that stands for a state, in its colour.
void drawState(QPainter &painter, const QRectF &place, State state, const QPalette &palette);

} // namespace mdash::console
