#pragma once

#include <QObject>

namespace mdash::console {

/// Nothing in @p window may change the cluster, as long as it lives.
void markReadOnly(QObject &window, const QString &reason);

/// What is destroyed in @p window is lost to production.
void markProduction(QObject &window);
[[nodiscard]] bool standsInProduction(const QObject &part);

/// If @p act, a QAction or a widget, stands in such a window when the event loop goes on, it is disabled for good, with the reason as its
/// tool tip.
void greyWhereReadOnly(QObject &act);

} // namespace mdash::console
