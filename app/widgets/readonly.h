#pragma once

#include <QObject>

namespace mdash::console {

/// Marks @p window as read-only for its whole lifetime.
void markReadOnly(QObject &window, const QString &reason);

/// Marks @p window as connected to a production cluster.
void markProduction(QObject &window);
[[nodiscard]] bool isInProduction(const QObject &part);

/// Permanently disables @p action, a QAction or a widget, if it is in a read-only window, and shows the reason as its tooltip. The check
/// runs in the next event loop iteration.
void disableWhenReadOnly(QObject &action);

/// Sets the permissions of the signed-in user, as listed by /api/frontend/session. Until this is called, nothing in @p window is disabled
/// for a missing permission.
void markPermissions(QObject &window, const QStringList &permissions);
void disableWithoutPermission(QObject &action, const QString &permission);

/// Keeps @p action, a QAction or a widget, disabled while the user lacks @p permission, such as `users:create`. The tooltip gives the
/// reason.
template<class Action>
Action *needsPermission(Action *action, const QString &permission)
{
    disableWithoutPermission(*action, permission);
    return action;
}

} // namespace mdash::console
