#pragma once

#include "models/traynotifier.h"

#include <QMenu>
#include <QSystemTrayIcon>

namespace mdash::console {

/// The system tray icon. It is marked while a cluster has a problem, and shows desktop notifications.
class Tray final : public QObject
{
    Q_OBJECT

public:
    Tray();

    /// Returns whether the icon is visible, which also requires the desktop to have a tray.
    bool setRequested(bool isWanted);
    void notification(const DesktopNotification &notification);
    void showActiveProblems(const std::vector<DesktopNotification> &active);

Q_SIGNALS:
    void clustersRequested();

private:
    QMenu m_menu;
    QSystemTrayIcon m_icon;
    State m_state = State::None;
};

} // namespace mdash::console
