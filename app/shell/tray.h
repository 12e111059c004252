#pragma once

#include "models/alarms.h"

#include <QMenu>
#include <QSystemTrayIcon>

namespace mdash::console {

/// The program's icon in the desktop's tray: marked while a cluster is in trouble, and what rings.
class Tray final : public QObject
{
    Q_OBJECT

public:
    Tray();

    /// Whether it is seen: it is wanted, and the desktop has a tray.
    bool setWanted(bool isWanted);
    void ring(const Ring &ring);
    void showStanding(const std::vector<Ring> &standing);

Q_SIGNALS:
    void clustersWanted();

private:
    QMenu m_menu;
    QSystemTrayIcon m_icon;
    State m_state = State::None;
};

} // namespace mdash::console
