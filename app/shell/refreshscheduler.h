#pragma once

#include "client/clusterstatusfeed.h"
#include "shell/pagetabs.h"
#include "shell/preferences.h"

namespace mdash::console {

/// Schedules a window's requests: the current page at the selected interval, and the other pages' badges round-robin. Sends nothing while
/// the window is hidden or minimised.
class RefreshScheduler final : public QObject
{
    Q_OBJECT

public:
    RefreshScheduler(ClusterClient &client, ClusterStatusFeed &statusFeed, PageRegistry &pageRegistry, PageTabs &tabs,
                     const Preferences &preferences);

    /// Refreshes immediately, even while paused.
    void now();
    void setPaused(bool isPaused);
    /// While another console window is active, this one refreshes every 30 s.
    void setInBackground(bool isInBackground);
    [[nodiscard]] std::chrono::seconds interval() const;
    /// Whether data from @p respondedAt (epoch ms, 0 for no data) is outdated, because it is too old or refreshing is paused.
    [[nodiscard]] bool isOutdated(qint64 respondedAt) const;
    [[nodiscard]] bool isPaused() const { return m_isPaused; }
    /// Badges are not requested for pages that the user may not open.
    void setPermitted(const QString &id, bool isPermitted);

Q_SIGNALS:
    void ticked();
    void badgeRequested(const QString &id);

private:
    [[nodiscard]] bool mayRefresh() const;
    void restartTimers();
    void catchUp();
    void tick();
    void requestNextBadge();
    void requestBadge(const QString &id);

    ClusterClient &m_client;
    ClusterStatusFeed &m_statusFeed;
    PageRegistry &m_pageRegistry;
    PageTabs &m_tabs;
    const Preferences &m_preferences;
    QTimer m_pageClock, m_badgeClock, m_urgentClock;
    QSet<QString> m_forbidden; // page ids
    qsizetype m_badges = 0; // number of badges requested so far
    bool m_isPaused = false, m_isInBackground = false;
};

} // namespace mdash::console
