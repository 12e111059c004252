#pragma once

#include <QStringList>

class QWidget;

namespace mdash::console {

/// Lists @p losses in a modal dialog, and returns whether the user accepts them. Returns true immediately if there are none, or only empty
/// ones. Returns false if @p owner, a window or a form, was destroyed in the meantime.
[[nodiscard]] bool confirmDiscard(QWidget &owner, QStringList losses);

/// The unsaved changes of @p widget, if it is a page, and of all pages in it. Each entry starts with its page's title.
[[nodiscard]] QStringList unsavedChangesIn(const QWidget &widget);

} // namespace mdash::console
