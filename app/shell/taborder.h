#pragma once

#include <QWidget>

namespace mdash::console {

/// Moves the focus to the next or previous control in the order of the layout, whereas Qt uses the order of creation. Returns false if
/// the focus is not on a control.
[[nodiscard]] bool moveFocusByLayout(QWidget &window, bool isNext);
/// The controls in @p part that Tab reaches, in that order.
[[nodiscard]] QWidgetList tabStopsIn(QWidget &part);
/// Makes the shortcut of @p action work in the text fields of @p window, which would take it for an editing key.
void reserveShortcut(QAction &action, QWidget &window);

} // namespace mdash::console
