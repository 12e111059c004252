#pragma once

#include "client/clusternews.h"
#include "shell/pagetabs.h"
#include "shell/preferences.h"

namespace mdash::console {

/// When a window asks: its page at the chosen interval, the badges of the others one after another. Nothing while it is not seen.
class RefreshClock final : public QObject
{
    Q_OBJECT

public:
    RefreshClock(ClusterClient &client, ClusterNews &news, PageShelf &shelf, PageTabs &tabs, const Preferences &preferences);

    /// Asks at once, also while paused.
    void now();
    void setPaused(bool isPaused);
    /// While another window of the console is the one in use, this one asks each 30 s.
    void setInBackground(bool isInBackground);
    [[nodiscard]] std::chrono::seconds interval() const;
    /// Whether data from @p answeredAt (epoch ms; 0: there is none) is no longer current: it is too old, or refreshing is paused.
    [[nodiscard]] bool isOutdated(qint64 answeredAt) const;
    [[nodiscard]] bool isPaused() const { return m_isPaused; }
    /// The badge of a page that the user may not open is not requested.
    void setPermitted(const QString &id, bool isPermitted);

Q_SIGNALS:
    void ticked();
    void badgeRequested(const QString &id);

private:
    [[nodiscard]] bool mayAsk() const;
    void wind();
    void catchUp();
    void tick();
    void askForABadge();
    void askForBadge(const QString &id);

    ClusterClient &m_client;
    ClusterNews &m_news;
    PageShelf &m_shelf;
    PageTabs &m_tabs;
    const Preferences &m_preferences;
    QTimer m_pageClock, m_badgeClock, m_urgentClock;
    QSet<QString> m_forbidden; // page ids
    qsizetype m_badges = 0; // asked for so far
    bool m_isPaused = false, m_isInBackground = false;
};

} // namespace mdash::console
