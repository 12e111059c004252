#pragma once

#include "api/audit.h"
#include "models/orders.h"

namespace mdash::console {

/// How a change of the audit log is taken back.
struct Reversal
{
    QString statePath; // shows the object
    qint64 orgId = 0; // in which the paths have to be asked; 0: in any
    QString impact; // sentences
    /// Of the answer to statePath. Fails if the object has changed since.
    std::function<Result<Order>(const ApiAnswer &)> orderFor;
    /// Instead of an order: what the page of dashboards shows. Its bin knows which folders and dashboards have to come back, too.
    QString inBin = {};
};

/// Nothing unless @p event was done, changed something, and its inverse is known.
[[nodiscard]] std::optional<Reversal> reversalOf(const AuditEvent &event);

} // namespace mdash::console
