#pragma once

#include "platform/http/router.h"

namespace mdash {

/// Stands around every handler, and records those that write. One per worker. Implemented in features/audit.
class Auditor
{
public:
    virtual ~Auditor() = default;
    /// What @p answer gives, which checks the route's access rule and runs its handler. It is not called for a write that may not be
    /// made now, or cannot be recorded.
    [[nodiscard]] virtual Reply serve(const Route &route, const Request &request, const Principal &caller, const Handler &answer) = 0;
};

} // namespace mdash
