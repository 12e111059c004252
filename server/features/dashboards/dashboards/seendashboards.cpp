#include "features/dashboards/dashboards/seendashboards.h"

#include <limits>

namespace mdash {
namespace {

constexpr std::size_t mostDashboards = 5'000;
/// For changes without an event, such as those made by hand in the database.
constexpr std::chrono::seconds longestTrust{10};

} // namespace

void SeenDashboards::put(const Principal &caller, DashboardView view, bool isCommitted)
{
    view.body.reset();
    view.reading = ++m_readings;
    Key key{view.record.entry.uid, caller.orgId.value, caller.userId.value};
    const auto readAt = isCommitted ? std::chrono::steady_clock::now() : std::chrono::steady_clock::time_point();
    auto seen = std::make_shared<const Seen>(Seen{std::move(view), caller.role, readAt});
    const std::lock_guard lock(m_mutex);
    if (const auto found = m_held.find(key); found != m_held.end()) {
        found->second.seen.swap(seen);
        m_recent.splice(m_recent.begin(), m_recent, found->second.place);
        return;
    }
    m_recent.push_front(key);
    m_held.emplace(std::move(key), Held{std::move(seen), m_recent.begin()});
    if (m_held.size() > mostDashboards) {
        m_held.erase(m_recent.back());
        m_recent.pop_back();
    }
}

std::shared_ptr<const SeenDashboards::Seen> SeenDashboards::find(const Principal &caller, const QString &uid)
{
    const Key key{uid, caller.orgId.value, caller.userId.value};
    const std::lock_guard lock(m_mutex);
    const auto found = m_held.find(key);
    return found == m_held.end() ? nullptr : found->second.seen;
}

bool SeenDashboards::mayBeCurrent(const Seen &seen, const Principal &caller) const
{
    const auto oldest = std::max(m_distrustedAt.load(), std::chrono::steady_clock::now() - longestTrust);
    return seen.role == caller.role && seen.view.record.eventId >= m_newestEvent && seen.readAt > oldest;
}

void SeenDashboards::noteEvent(qint64 id)
{
    m_newestEvent = id; // not the greatest: a database that lost commits counts anew. A wrong one costs an exchange
}

void SeenDashboards::distrust()
{
    m_distrustedAt = std::chrono::steady_clock::now();
}

void SeenDashboards::forget(const QString &uid)
{
    const std::lock_guard lock(m_mutex);
    constexpr qint64 first = std::numeric_limits<qint64>::min();
    for (auto it = m_held.lower_bound({uid, first, first}); it != m_held.end() && std::get<QString>(it->first) == uid;) {
        m_recent.erase(it->second.place);
        it = m_held.erase(it);
    }
}

void SeenDashboards::clear()
{
    const std::lock_guard lock(m_mutex);
    m_newestEvent = 0;
    m_held.clear();
    m_recent.clear();
}

} // namespace mdash
