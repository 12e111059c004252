#include "shell/refreshscheduler.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

RefreshScheduler::RefreshScheduler(ClusterClient &client, ClusterStatusFeed &statusFeed, PageRegistry &pageRegistry, PageTabs &tabs,
                                   const Preferences &preferences)
    : m_client(client), m_statusFeed(statusFeed), m_pageRegistry(pageRegistry), m_tabs(tabs), m_preferences(preferences)
{
    m_pageClock.setTimerType(Qt::PreciseTimer); // coarse timers would be rounded to the same second
    m_badgeClock.setSingleShot(true);
    connect(&m_badgeClock, &QTimer::timeout, this, &RefreshScheduler::requestNextBadge);
    m_urgentClock.setSingleShot(true);
    connect(&m_urgentClock, &QTimer::timeout, this, [this] {
        for (const QString &id : m_pageRegistry.source().urgent)
            requestBadge(id);
    });
    connect(&m_pageClock, &QTimer::timeout, this, [this] { m_isPaused ? tick() : now(); });
    connect(&statusFeed, &ClusterStatusFeed::databaseReturned, this, &RefreshScheduler::catchUp);
    connect(&client, &ClusterClient::failedOver, this, &RefreshScheduler::catchUp);
    connect(&pageRegistry, &PageRegistry::discarded, this, [this] {
        m_badges = 0;
        m_badgeClock.stop();
    });
    connect(&tabs, &PageTabs::currentChanged, this, &RefreshScheduler::now);
    connect(&preferences, &Preferences::changed, this, [this](const QString &id) {
        if (id == "refresh"_L1)
            restartTimers();
        else if (id == "zone"_L1)
            now();
    });
    restartTimers();
}

std::chrono::seconds RefreshScheduler::interval() const
{
    return m_isInBackground ? 30s : std::chrono::seconds(m_preferences.value(u"refresh"_s).toInt());
}

bool RefreshScheduler::isOutdated(qint64 respondedAt) const
{
    const std::chrono::milliseconds age(QDateTime::currentMSecsSinceEpoch() - respondedAt);
    return respondedAt > 0 && (m_isPaused || age > 2 * interval() + 3s);
}

void RefreshScheduler::setPermitted(const QString &id, bool isPermitted)
{
    if (isPermitted)
        m_forbidden.remove(id);
    else
        m_forbidden.insert(id);
}

void RefreshScheduler::restartTimers()
{
    // Stagger the timers. Otherwise windows opened together would all paint in the same event loop iteration.
    static int windings = 0;
    m_pageClock.start(interval() + (m_isInBackground ? ++windings % 8 * 270ms : 0ms));
}

bool RefreshScheduler::mayRefresh() const
{
    const QWidget &window = *m_tabs.window();
    return m_client.state().phase == ConnectionState::Phase::Online && window.isVisible() && !window.isMinimized();
}

void RefreshScheduler::now()
{
    if (mayRefresh()) {
        m_statusFeed.refresh();
        if (Page *page = m_tabs.current())
            page->refresh();
        if (!m_badgeClock.isActive())
            m_badgeClock.start(500ms); // the current page loads first
        if (!m_urgentClock.isActive())
            m_urgentClock.start(600ms);
    }
    tick();
}

/// After an interruption all badges are outdated, so they are refreshed in a fast round.
void RefreshScheduler::catchUp()
{
    m_badges = 0;
    m_badgeClock.stop();
    now();
}

void RefreshScheduler::tick()
{
    if (isOutdated(m_statusFeed.respondedAt()))
        m_statusFeed.markOutdated();
    Q_EMIT ticked();
}

void RefreshScheduler::requestBadge(const QString &id)
{
    if (!mayRefresh() || m_forbidden.contains(id))
        return;
    if (Page &page = m_pageRegistry.page(id); &page != m_tabs.current()) {
        Q_EMIT badgeRequested(id);
        page.refreshBadge();
    }
}

void RefreshScheduler::requestNextBadge()
{
    if (!mayRefresh() || m_isPaused)
        return; // now() restarts the timer
    const QStringList &ids = m_pageRegistry.source().ids;
    requestBadge(ids[m_badges++ % ids.size()]);
    const bool isFirstRound = m_badges < ids.size();
    m_badgeClock.start(isFirstRound ? 200ms : m_isInBackground ? 15'000ms : 3'000ms);
}

void RefreshScheduler::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    isPaused ? tick() : catchUp();
}

void RefreshScheduler::setInBackground(bool isInBackground)
{
    if (std::exchange(m_isInBackground, isInBackground) == isInBackground)
        return;
    restartTimers();
    m_client.setInBackground(isInBackground);
    if (!isInBackground && !m_isPaused)
        now();
}

} // namespace mdash::console

#include "moc_refreshscheduler.cpp"
