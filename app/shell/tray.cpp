#include "shell/tray.h"

#include "widgets/icons.h"

#include <QApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// Some desktops interpret markup in notifications and others show escapes literally, so the characters are replaced instead.
QString withoutMarkup(QString text)
{
    return text.replace(u'<', u'‹').replace(u'>', u'›').replace(u'&', u'＆');
}

} // namespace

Tray::Tray() : m_icon(programIcon())
{
    connect(m_menu.addAction(tr("&Clusters…")), &QAction::triggered, this, &Tray::clustersRequested);
    connect(m_menu.addAction(tr("&Quit and stop monitoring")), &QAction::triggered, this, &QApplication::quit);
    m_icon.setContextMenu(&m_menu);
    connect(&m_icon, &QSystemTrayIcon::messageClicked, this, &Tray::clustersRequested);
    connect(&m_icon, &QSystemTrayIcon::activated, this, [this](QSystemTrayIcon::ActivationReason reason) {
        if (reason == QSystemTrayIcon::Trigger)
            Q_EMIT clustersRequested();
    });
}

bool Tray::setRequested(bool isWanted)
{
    const bool isSeen = isWanted && QSystemTrayIcon::isSystemTrayAvailable();
    m_icon.setVisible(isSeen);
    return isSeen;
}

void Tray::notification(const DesktopNotification &notification)
{
    const bool isOver = notification.state == State::Ok;
    m_icon.showMessage(withoutMarkup(notification.title), withoutMarkup(notification.text),
                       isOver ? QSystemTrayIcon::Information : QSystemTrayIcon::Critical, isOver ? 10'000 : 600'000);
    if (!isOver)
        QApplication::beep();
}

void Tray::showActiveProblems(const std::vector<DesktopNotification> &active)
{
    QStringList lines;
    for (const DesktopNotification &notification : active)
        lines.append(withoutMarkup(tr("%1: %2").arg(notification.title, notification.text)));
    if (const QString tip = lines.isEmpty() ? tr("All monitored clusters are healthy.") : lines.join(u'\n'); tip != m_icon.toolTip())
        m_icon.setToolTip(tip);
    if (const State state = active.empty() ? State::None : active.front().state; std::exchange(m_state, state) != state)
        m_icon.setIcon(programIcon(state));
}

} // namespace mdash::console

#include "moc_tray.cpp"
