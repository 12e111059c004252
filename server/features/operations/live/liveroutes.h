#pragma once

#include "features/operations/live/livepush.h"
#include "features/operations/live/liveservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/live/…`: the WebSocket, and what programs say without one. One per worker.
class LiveRoutes
{
public:
    LiveRoutes(LiveHub &hub, LiveService &live) : m_hub(hub), m_live(live) {}
    void declare(Router &router);

private:
    Result<Response> open(const Request &request, const Principal &caller, std::optional<LivePush> push);
    Result<Response> connect(const Request &request, const Principal &caller);
    Result<Response> publish(const Request &request, const Principal &caller);
    Result<Response> push(const Request &request, const Principal &caller);
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> info(const Request &request, const Principal &caller);

    LiveHub &m_hub;
    LiveService &m_live;
};

} // namespace mdash
