#pragma once

#include "base/error.h"
#include "features/maintenance/restart/startdescription.h"

#include <functional>

namespace mdash {

/// What a restart needs from the process. Any thread.
struct RestartHost
{
    std::function<Result<StartDescription>()> describeRunning;
    /// Asks the program on disk, with the configuration on disk. Blocks.
    std::function<Result<StartDescription>()> describeInstalled;
    /// Whether the address would be free once this process has ended.
    std::function<Result<void>(const StartListener &)> tryListener;
    std::function<void(bool)> setDraining;
    /// If the load balancer has ignored the drain, /api/health fails for `drain_delay` first. Further calls have no effect.
    std::function<void(bool isDrainIgnored)> restart;
};

/// Whom a node has reached through the load balancer.
struct PublicReach
{
    QString url; // empty if it is not probed
    bool reachesSelf = false, reachesOther = false;
};

/// Finds out what a restart of this node would change, and what could go wrong. Blocks.
[[nodiscard]] NodeRestartPlan checkOwnRestart(const RestartHost &host, const PublicReach &reach);

/// Short, and equal for equal @p parts.
[[nodiscard]] QString restartDigestOf(const QStringList &parts);

} // namespace mdash
