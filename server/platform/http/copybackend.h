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
    using BootTime = std::function<std::chrono::milliseconds()>;
    CopyBackend(WorkerPool &pool, const Router &routes, BootTime now) : workers(pool), router(routes), bootTime(std::move(now)) {}

    /// A database that only responds to reads serves them, but not to a caller whose session @p isOnlyHere.
    [[nodiscard]] bool serves(const Route &route, bool isOnlyHere = false) const
    {
        const bool isConfirmed = bootTime() < confirmedUntil.load();
        const bool signsIn = route.effect.audited() && route.effect.audited()->recording == AuditedObject::Recording::SignIn;
        const bool reads = isOnlyHere || signsIn ? servesSignIns : servesReads;
        switch (route.onCopy) {
        case OnCopy::Reads: return isConfirmed && reads && route.effect.kind() != Effect::Kind::Write;
        case OnCopy::AlertStates:
        case OnCopy::OwnSession: return isConfirmed && reads;
        case OnCopy::Silences: return isConfirmed && servesSilences;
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
    const BootTime bootTime;
    std::atomic<bool> servesReads{false}, servesSilences{false}, acceptsAlerts{false}, hasAlertStates{false}, servesSignIns{false};
    std::atomic<std::chrono::milliseconds> confirmedUntil{}; // see CopyAccess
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
