#include "features/alerting/routing/routingproblems.h"

#include "base/regexwatch.h"

#include <QDebug>

#include <map>
#include <mutex>

namespace mdash {
namespace {

/// The problems of this process. Matching is done by pure functions on many threads, which have no node to report to.
struct RoutingProblems
{
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::minutes period{10};
    static constexpr std::size_t maxLogged = 100; // in one period

    std::mutex mutex;
    std::map<QString, Clock::time_point> loggedAt;
    QString newest;
    Clock::time_point newestAt;
};

RoutingProblems &routingProblems()
{
    static RoutingProblems problems;
    return problems;
}

} // namespace

void reportRoutingProblem(const Error &problem)
{
    if (RegexWatch *watch = RegexWatch::current())
        return watch->report(problem);
    RoutingProblems &all = routingProblems();
    const std::lock_guard lock(all.mutex);
    all.newest = problem.detail.simplified();
    all.newestAt = RoutingProblems::Clock::now();
    std::erase_if(all.loggedAt, [&](const auto &each) { return each.second + RoutingProblems::period < all.newestAt; });
    if (all.loggedAt.size() < RoutingProblems::maxLogged && all.loggedAt.emplace(all.newest, all.newestAt).second)
        qWarning().noquote() << "alert routing:" << all.newest;
}

QString recentRoutingProblem()
{
    RoutingProblems &all = routingProblems();
    const std::lock_guard lock(all.mutex);
    return all.newestAt + RoutingProblems::period < RoutingProblems::Clock::now() ? QString() : all.newest;
}

} // namespace mdash
