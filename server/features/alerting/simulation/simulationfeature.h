#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "features/nodes/roundreplies.h"

namespace mdash {

/// /api/alerting/simulate, and tries of an integration from each node. One per worker.
class WhatIfRoutes
{
public:
    WhatIfRoutes(WorkerBase &worker, NotificationConfigStore &configs, NodeRounds &rounds)
        : m_node(worker.node), m_database(worker.database), m_configs(configs), m_replies(worker, rounds)
    {}

    void declare(Router &router);

private:
    Result<Response> simulate(const Request &request, const Principal &caller);
    Reply tryFromEachNode(NodeQuestion::Kind kind, const Request &request, const Principal &caller);

    NodeBase &m_node;
    Database &m_database;
    NotificationConfigStore &m_configs;
    RoundReplies m_replies;
};

} // namespace mdash
