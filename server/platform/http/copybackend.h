#pragma once

#include "platform/http/router.h"
#include "platform/work/workers.h"

#include <atomic>
#include <memory>

namespace mdash {

/// The workers that run on the local copy in outage mode. A connection shares ownership until its response is complete, so the workers
/// may stop once the owner holds the last reference.
struct CopyBackend
{
    CopyBackend(WorkerPool &pool, const Router &routes) : workers(pool), router(routes) {}

    [[nodiscard]] bool serves(const Route &route) const
    {
        switch (route.onCopy) {
        case OnCopy::Reads: return servesReads && route.effect.kind() != Effect::Kind::Write;
        case OnCopy::AlertStates:
        case OnCopy::OwnSession: return servesReads;
        case OnCopy::Silences: return servesSilences;
        case OnCopy::PostedAlerts: return acceptsAlerts;
        case OnCopy::Never: break;
        }
        return false;
    }
    /// Whether it runs the handler for a caller that the database has admitted.
    [[nodiscard]] bool completes(const Route &route) const
    {
        return hasAlertStates && (route.onCopy == OnCopy::AlertStates || route.onCopy == OnCopy::Silences);
    }

    WorkerPool &workers;
    const Router &router;
    std::atomic<bool> servesReads{false}, servesSilences{false}, acceptsAlerts{false}, hasAlertStates{false};
    std::atomic<bool> isClosing{false}; // connections that still use it are closed
};

[[nodiscard]] inline Error notPossibleInOutage()
{
    return {ErrorCode::Unavailable,
            userText("database.notInCopy", QStringLiteral("This is not possible until the database is available again")),
            QStringLiteral("database.unavailable"),
            {}};
}

} // namespace mdash
