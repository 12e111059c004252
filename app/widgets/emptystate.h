#pragma once

#include <QString>

class QWidget;

namespace mdash::console {

/// Call this from the paint event of an empty widget. If the data is fresh, draws @p iconName above @p text. Otherwise shows that the data
/// is loading, unavailable or forbidden.
void paintEmptyState(QWidget &widget, const QString &text, const QString &iconName);

} // namespace mdash::console
