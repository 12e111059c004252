#pragma once

#include "features/alerting/integrations/receivertests.h"
#include "features/alerting/legacy/alertchannelsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alert-notifications`. A channel is identified by id or by UID. One per worker.
class AlertChannelsRoutes
{
public:
    AlertChannelsRoutes(AlertChannelsService &channels, ReceiverTests &tests, const NodeBase &node)
        : m_channels(channels), m_tests(tests), m_node(node)
    {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> update(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Reply test(const Request &request, const Principal &caller);
    Result<QFuture<std::vector<ReceiverTest>>> startTest(const Request &request, const Principal &caller);
    Result<AlertChannel> requestedChannel(const Request &request, const Principal &caller);
    Result<Response> save(const Request &request, const Principal &caller, const AlertChannel *previous);

    AlertChannelsService &m_channels;
    ReceiverTests &m_tests;
    const NodeBase &m_node;
};

} // namespace mdash
