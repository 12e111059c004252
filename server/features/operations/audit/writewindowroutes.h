#pragma once

#include "features/operations/audit/writewindowstore.h"
#include "platform/http/router.h"

namespace mdash {

/// Lets a session protect itself against accidental writes, and allow writes for a limited time with a reason. The Dispatcher enforces
/// this.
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
