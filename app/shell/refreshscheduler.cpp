#include "shell/refreshclock.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace mdash::console {

RefreshClock::RefreshClock(ClusterClient &client, ClusterNews &news, PageShelf &shelf, PageTabs &tabs, const Preferences &preferences)
    : m_client(client), m_news(news), m_shelf(shelf), m_tabs(tabs), m_preferences(preferences)
{
    m_pageClock.setTimerType(Qt::PreciseTimer); // others are rounded to the same second
    m_badgeClock.setSingleShot(true);
    connect(&m_badgeClock, &QTimer::timeout, this, &RefreshClock::askForABadge);
    m_urgentClock.setSingleShot(true);
    connect(&m_urgentClock, &QTimer::timeout, this, [this] {
        for (const QString &id : m_shelf.source().urgent)
            askForBadge(id);
    });
    connect(&m_pageClock, &QTimer::timeout, this, [this] { m_isPaused ? tick() : now(); });
    connect(&news, &ClusterNews::databaseReturned, this, &RefreshClock::catchUp);
    connect(&client, &ClusterClient::wentOn, this, &RefreshClock::catchUp);
    connect(&shelf, &PageShelf::discarded, this, [this] {
        m_badges = 0;
        m_badgeClock.stop();
    });
    connect(&tabs, &PageTabs::currentChanged, this, &RefreshClock::now);
    connect(&preferences, &Preferences::changed, this, [this](const QString &id) {
        if (id == "refresh"_L1)
            wind();
        else if (id == "zone"_L1)
            now();
    });
    wind();
}

std::chrono::seconds RefreshClock::interval() const
{
    return m_isInBackground ? 30s : std::chrono::seconds(m_preferences.value(u"refresh"_s).toInt());
}

bool RefreshClock::isOutdated(qint64 answeredAt) const
{
    const std::chrono::milliseconds age(QDateTime::currentMSecsSinceEpoch() - answeredAt);
    return answeredAt > 0 && (m_isPaused || age > 2 * interval() + 3s);
}

void RefreshClock::setPermitted(const QString &id, bool isPermitted)
{
    if (isPermitted)
        m_forbidden.remove(id);
    else
        m_forbidden.insert(id);
}

void RefreshClock::wind()
{
    // Windows that were opened together would else paint in the same turn of the event loop.
    static int windings = 0;
    m_pageClock.start(interval() + (m_isInBackground ? ++windings % 8 * 270ms : 0ms));
}

bool RefreshClock::mayAsk() const
{
    const QWidget &window = *m_tabs.window();
    return m_client.state().phase == ConnectionState::Phase::Online && window.isVisible() && !window.isMinimized();
}

void RefreshClock::now()
{
    if (mayAsk()) {
        m_news.refresh();
        if (Page *page = m_tabs.current())
            page->refresh();
        if (!m_badgeClock.isActive())
            m_badgeClock.start(500ms); // the page comes first
        if (!m_urgentClock.isActive())
            m_urgentClock.start(600ms);
    }
    tick();
}

/// After an interruption all badges are old, so they get a quick round.
void RefreshClock::catchUp()
{
    m_badges = 0;
    m_badgeClock.stop();
    now();
}

void RefreshClock::tick()
{
    if (isOutdated(m_news.answeredAt()))
        m_news.markOutdated();
    Q_EMIT ticked();
}

void RefreshClock::askForBadge(const QString &id)
{
    if (!mayAsk() || m_forbidden.contains(id))
        return;
    if (Page &page = m_shelf.page(id); &page != m_tabs.current()) {
        Q_EMIT badgeRequested(id);
        page.refreshBadge();
    }
}

void RefreshClock::askForABadge()
{
    if (!mayAsk() || m_isPaused)
        return; // now() begins again
    const QStringList &ids = m_shelf.source().ids;
    askForBadge(ids[m_badges++ % ids.size()]);
    const bool isFirstRound = m_badges < ids.size();
    m_badgeClock.start(isFirstRound ? 200ms : m_isInBackground ? 15'000ms : 3'000ms);
}

void RefreshClock::setPaused(bool isPaused)
{
    m_isPaused = isPaused;
    isPaused ? tick() : catchUp();
}

void RefreshClock::setInBackground(bool isInBackground)
{
    if (std::exchange(m_isInBackground, isInBackground) == isInBackground)
        return;
    wind();
    m_client.setInBackground(isInBackground);
    if (!isInBackground && !m_isPaused)
        now();
}

} // namespace mdash::console

#include "moc_refreshclock.cpp"
