#pragma once

#include <QWidget>

namespace mdash::console {

/// Moves @p notice below the stretching content of its parent's column, so that showing it does not push that content down. It goes above
/// that content instead if it would be far below the pointer or the focus.
void placeBelowContent(QWidget &notice);

/// Resizes @p window to @p wanted, or to what fits on its screen.
void resizeWithinScreen(QWidget &window, QSize wanted);

} // namespace mdash::console
