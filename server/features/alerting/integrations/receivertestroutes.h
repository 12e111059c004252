#pragma once

#include "features/alerting/integrations/receivertests.h"
#include "platform/http/router.h"

namespace mdash {

/// `…/config/api/v1/receivers/test`. One per worker.
class ReceiverTestRoutes
{
public:
    ReceiverTestRoutes(ReceiverTests &tests, const NodeBase &node) : m_tests(tests), m_node(node) {}
    void declare(Router &router);

private:
    Reply test(const Request &request, const Principal &caller);

    ReceiverTests &m_tests;
    const NodeBase &m_node;
};

} // namespace mdash
