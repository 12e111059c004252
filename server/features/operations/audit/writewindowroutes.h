#pragma once

#include "features/audit/writewindowstore.h"
#include "platform/http/router.h"

namespace mdash {

/// Lets a session guard itself against writes by mistake, and open writing for a while with a reason. RequestAuditor holds it to that.
class WriteWindowRoutes
{
public:
    explicit WriteWindowRoutes(Database &database) : m_store(database) {}
    void declare(Router &router);

private:
    [[nodiscard]] Result<Response> show(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> open(const Request &request, const Principal &caller);
    [[nodiscard]] Result<Response> close(const Request &request, const Principal &caller);

    WriteWindowStore m_store;
};

} // namespace mdash
