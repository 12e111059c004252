#pragma once

class QWidget;

namespace mdash::console {

/// Opens the installed manual in a window of its own.
void showManual(QWidget &window);
void showAbout(QWidget &window);

} // namespace mdash::console
