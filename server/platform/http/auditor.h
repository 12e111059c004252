#pragma once

#include "platform/http/router.h"

namespace mdash {

/// Records the writes of routes that declare an audited object. One per worker. Implemented in features/operations/audit.
class Auditor
{
public:
    virtual ~Auditor() = default;
    /// Returns the result of @p result, which checks the route's access rule and runs its handler. Does not call it for a write that
    /// cannot be recorded.
    [[nodiscard]] virtual Reply serve(const Route &route, const Request &request, const Principal &caller, const Handler &result) = 0;
};

} // namespace mdash
