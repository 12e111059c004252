#pragma once

#include "features/alerting/legacy/alertchannelsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alert-notifications`. A channel is named by id or by uid. One per worker.
class AlertChannelsRoutes
{
public:
    explicit AlertChannelsRoutes(AlertChannelsService &channels) : m_channels(channels) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> update(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<AlertChannel> meant(const Request &request, const Principal &caller);
    Result<Response> save(const Request &request, const Principal &caller, const AlertChannel *former);

    AlertChannelsService &m_channels;
};

} // namespace mdash
