#pragma once

#include "features/dashboards/dashboards/dashboardview.h"
#include "model/principal.h"

#include <atomic>
#include <list>
#include <map>
#include <mutex>
#include <tuple>

namespace mdash {

/// Dashboards as this node's users last saw them, but for their bodies: to answer again while no event has come since, and for reading
/// on while the database does not answer. The runtime forgets what nodes change, as events tell. One per node; thread-safe.
class SeenDashboards
{
public:
    struct Seen
    {
        DashboardView view;
        OrgRole role;
        std::chrono::steady_clock::time_point readAt; // long ago if it may never have been committed
    };

    /// What is not known to be @p isCommitted is never current.
    void put(const Principal &caller, DashboardView view, bool isCommitted);
    [[nodiscard]] std::shared_ptr<const Seen> find(const Principal &caller, const QString &uid);
    /// False if the database need not be asked whether it is.
    [[nodiscard]] bool mayBeCurrent(const Seen &seen, const Principal &caller) const;
    /// What was read before this event is not current.
    void noteEvent(qint64 id);
    /// Nothing that was read until now is current, whatever its event: the database may give those numbers again.
    void distrust();
    void forget(const QString &uid);
    void clear();

private:
    using Key = std::tuple<QString, qint64, qint64>; // uid, organisation, user
    struct Held
    {
        std::shared_ptr<const Seen> seen;
        std::list<Key>::iterator place; // in m_recent
    };
    std::atomic<int> m_readings = 0; // wraps
    std::atomic<qint64> m_newestEvent = 0;
    std::atomic<std::chrono::steady_clock::time_point> m_distrustedAt{};
    std::mutex m_mutex; // guards the rest
    std::map<Key, Held> m_held;
    std::list<Key> m_recent; // most recent first
};

} // namespace mdash
