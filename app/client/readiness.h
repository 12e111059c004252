#pragma once

#include "api/outage.h"
#include "client/httpclient.h"

namespace mdash::console {

/// A parsed /readyz response.
struct Readiness
{
    bool isReady = false; // false as soon as the node reports a database failure, 5 s before it returns 503
    bool isDatabaseFailing = false;
    QString databaseFault; // message with the cause; empty during startup, when a long migration looks the same
    QString reason; // message: why the node is not ready
    std::optional<OutageReport> outage{};
    friend bool operator==(const Readiness &, const Readiness &) = default;
};

/// Empty if @p outcome is not a node's response to /readyz.
[[nodiscard]] std::optional<Readiness> readinessIn(const NodeOutcome &outcome);
/// Explains an outcome for which readinessIn() is empty.
[[nodiscard]] QString readinessProblemIn(const NodeOutcome &outcome);

} // namespace mdash::console
