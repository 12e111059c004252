#pragma once

#include "base/clock.h"
#include "platform/cluster/finding.h"
#include "platform/cluster/healthservice.h"
#include "platform/cluster/leases.h"
#include "platform/cluster/redisbell.h"
#include "platform/config/settings.h"
#include "platform/feature/partlist.h"
#include "platform/net/mailer.h"
#include "platform/storage/databaseoptions.h"
#include "platform/work/idleworker.h"

#include <QUrl>

#include <prometheus/registry.h>

namespace mdash {

/// Runs a function with a feature's worker part on whichever worker is idle; false if all are too busy. Any thread.
template<class Part>
using PostTo = std::function<bool(std::function<void(Part &)>)>;

/// What a node gives to the parts of its features; whatever else a part uses stands in its Needs. One per node, made on the main
/// thread. Thread-safe or read only, as soon as it is set.
struct NodeBase
{
    NodeBase(std::shared_ptr<const Settings> given, QUrl root, SmtpOptions smtp)
        : settings(std::move(given)), rootUrl(std::move(root)), mailer(std::move(smtp), clock)
    {}
    NodeBase(const NodeBase &) = delete;
    NodeBase &operator=(const NodeBase &) = delete;

    /// `instance_name`.
    [[nodiscard]] QString name() const { return settings->text(QStringLiteral("DEFAULT"), QStringLiteral("instance_name")); }
    /// Path of the root URL without its last slash: what every address in an answer begins with.
    [[nodiscard]] QString subUrl() const { return rootUrl.path().chopped(1); }

    const std::shared_ptr<const Settings> settings; // never null
    const QUrl rootUrl; // its path ends with '/'
    const SystemClock clock;
    const SystemBootClock boot;
    Mailer mailer;
    const std::shared_ptr<prometheus::Registry> registry = std::make_shared<prometheus::Registry>();
    HealthService health{boot}; // knows whether the node is starting, ready or draining
    OwnFindings findings; // whoever sees something wrong with this node raises it here
    IdleWorker workers;

    // Set before the parts are made:
    Secret secretKey;
    Millis drainDelay{}; // how long balancers need to notice that the node drains
    std::optional<RedisOptions> redis; // wakes those who wait for other nodes
    std::function<void(const QString &)> tellOperator = [](const QString &) {}; // on the terminal, once, and in no log

    // Set once the node has joined its cluster, before start() of the parts:
    DatabaseOptions database; // for connections of a part's own; its events have this node as author
    QString nodeId;
    QString url; // under which programs on other machines reach this very node; ends with '/'
    Leases *leases = nullptr;
    std::function<Millis()> clockOffset = [] { return Millis(0); }; // by which the database's clock is ahead of `clock`
};

} // namespace mdash
