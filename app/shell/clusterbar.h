#pragma once

#include "client/clusterstatusfeed.h"
#include "client/profile.h"
#include "client/writeguard.h"
#include "shell/windowmenus.h"

#include <QToolBar>

class QToolButton;

namespace mdash::console {

class StateLabel;

/// Toolbar that shows the cluster, the current node, the cluster's health and write access. The profile's colour is drawn as a stripe
/// below.
class ClusterBar final : public QToolBar
{
    Q_OBJECT

public:
    ClusterBar(const Profile &profile, ClusterClient &client, ClusterStatusFeed &statusFeed, WriteGuard &guard, QWidget *parent = nullptr);

    /// Adds the refresh and search buttons.
    void addCommands(WindowMenus &menus, const Preferences &preferences);
    /// Also updates the age of an outdated status.
    void showHealth();

Q_SIGNALS:
    void clustersRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QToolButton *addButton(const QString &iconName, const QString &text);
    void addEnvironment(Environment environment);
    void listNodes();
    void follow();

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    WriteGuard &m_guard;
    QString m_colour;
    QToolButton *m_node = nullptr, *m_writing = nullptr;
    StateLabel *m_health;
};

} // namespace mdash::console
