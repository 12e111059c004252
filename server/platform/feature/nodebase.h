#pragma once

#include "base/clock.h"
#include "platform/cluster/finding.h"
#include "platform/cluster/healthservice.h"
#include "platform/cluster/leases.h"
#include "platform/cluster/outagecontrol.h"
#include "platform/cluster/redisbell.h"
#include "platform/config/settings.h"
#include "platform/feature/part.h"
#include "platform/feature/partlist.h"
#include "platform/net/mailer.h"
#include "platform/storage/databaseoptions.h"
#include "platform/work/computepool.h"
#include "platform/work/idleworker.h"

#include <QUrl>

#include <prometheus/registry.h>

namespace mdash {

/// The services that a node provides to its features' parts. A part declares all else that it uses in its Dependencies. One per node,
/// created on the main thread. Each member is thread-safe or read-only once it is set.
struct NodeBase
{
    NodeBase(std::shared_ptr<const Settings> given, QUrl root, SmtpOptions smtp)
        : settings(std::move(given)), rootUrl(std::move(root)), mailer(std::move(smtp), clock)
    {}
    NodeBase(const NodeBase &) = delete;
    NodeBase &operator=(const NodeBase &) = delete;

    /// `instance_name`.
    [[nodiscard]] QString name() const { return settings->text(QStringLiteral("DEFAULT"), QStringLiteral("instance_name")); }
    /// The path of the root URL without its trailing slash. Every URL in a response starts with it.
    [[nodiscard]] QString subUrl() const { return rootUrl.path().chopped(1); }

    /// Starts `workers` and `computations`, and reserves a quarter of the @p threads of @p pool for what is not for viewers.
    void attach(WorkerPool &pool, int threads)
    {
        const int forViewers = std::max(1, threads * 3 / 4);
        const Millis cpuLimit = settings->duration(QStringLiteral("server"), QStringLiteral("cpu_time_limit"));
        pool.limitViewers(forViewers, cpuLimit);
        computations.start(forViewers, cpuLimit);
        workers.attach(pool);
    }
    /// Call before the pool stops.
    void detach()
    {
        computations.stop();
        workers.detach();
    }

    const std::shared_ptr<const Settings> settings; // never null
    const QUrl rootUrl; // its path ends with '/'
    const SystemClock clock;
    const SystemBootClock boot;
    Mailer mailer;
    const std::shared_ptr<prometheus::Registry> registry = std::make_shared<prometheus::Registry>();
    HealthService health{boot}; // whether the node is starting, ready or draining
    OwnFindings warnings; // any part may raise a cluster warning about this node here
    OutageControl outage{boot};
    std::atomic<bool> hasStaleCaches{false}; // any part may set it, and all parts then forget() at the next tick
    IdleWorker workers;
    ComputePool computations;

    // Set before the parts are created:
    Secret secretKey;
    Millis drainDelay{}; // how long load balancers need to notice that the node is draining
    std::optional<RedisOptions> redis; // wakes threads that wait for other nodes
    std::function<void(const QString &)> notifyOperator = [](const QString &) {}; // prints once to the terminal, never to a log

    // Set once the node has joined its cluster, before start() of the parts:
    DatabaseOptions database; // for a part's own connections; their events have this node as author
    QString nodeId;
    QString url; // where other machines reach this particular node; ends with '/'
    Leases *leases = nullptr;
    std::function<Millis()> clockOffset = [] { return Millis(0); }; // how far the database's clock is ahead of `clock`
};

} // namespace mdash
