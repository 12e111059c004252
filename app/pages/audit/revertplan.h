#pragma once

#include "api/audit.h"
#include "models/writerequests.h"

namespace mdash::console {

/// Describes how to revert an audit event.
struct RevertPlan
{
    QString statePath; // API path of the object's current state
    qint64 orgId = 0; // organisation that the requests must run in; 0 for any
    QString impact; // shown in the confirmation
    /// Builds the request from the response to statePath. Fails if the object has changed since the event.
    std::function<Result<WriteRequest>(const ApiResponse &)> requestFor;
    /// If set, no request is sent. The Dashboards page opens this object in its trash, which also restores the related folders and
    /// dashboards.
    QString inTrash = {};
};

/// Returns nullopt unless @p event succeeded, changed something and has a known inverse.
[[nodiscard]] std::optional<RevertPlan> revertPlanOf(const AuditEvent &event);

} // namespace mdash::console
