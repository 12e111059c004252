#pragma once

class QWidget;

namespace mdash::console {

/// Moves the focus to the next or previous control in the order of the layout, whereas Qt uses the order of creation. Returns false if
/// the focus is not on a control.
[[nodiscard]] bool moveFocusByLayout(QWidget &window, bool isNext);

} // namespace mdash::console
