#include "features/alerting/routing/routingproblems.h"

#include "base/commontexts.h"
#include "base/regexbudget.h"

#include <QDebug>

#include <map>
#include <mutex>

namespace mdash {
namespace {

/// The routing problems of this process. Global, because matching runs in pure functions on many threads, which have no access to the node.
struct RoutingProblems
{
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::minutes period{10};
    static constexpr std::size_t maxLogged = 100; // per period

    std::mutex mutex;
    std::map<QString, Clock::time_point> loggedAt;
    UserText newest;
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
    if (RegexBudget *watch = RegexBudget::current())
        return watch->report(problem);
    RoutingProblems &all = routingProblems();
    const std::lock_guard lock(all.mutex);
    all.newest = keepIdIfUnchanged(problem.detail, problem.detail.simplified());
    all.newestAt = RoutingProblems::Clock::now();
    std::erase_if(all.loggedAt, [&](const auto &each) { return each.second + RoutingProblems::period < all.newestAt; });
    if (all.loggedAt.size() < RoutingProblems::maxLogged && all.loggedAt.emplace(all.newest, all.newestAt).second)
        qWarning().noquote() << "alert routing:" << all.newest;
}

UserText recentRoutingProblem()
{
    RoutingProblems &all = routingProblems();
    const std::lock_guard lock(all.mutex);
    return all.newestAt + RoutingProblems::period < RoutingProblems::Clock::now() ? UserText() : all.newest;
}

} // namespace mdash
