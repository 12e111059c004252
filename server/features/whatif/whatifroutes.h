#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "platform/feature/workerbase.h"
#include "platform/http/router.h"

namespace mdash {

class HealthRounds;

/// The event that has all nodes test an integration: `round organisation uid`; and that of each answer: `round node OK|ERROR message`.
inline constexpr QLatin1StringView receiverCheckTopic("receiver_check"), receiverCheckedTopic("receiver_checked");

/// /api/alerting/simulate, and the test of an integration from each node. One per worker.
class WhatIfRoutes
{
public:
    WhatIfRoutes(WorkerBase &worker, NotificationConfigStore &configs, HealthRounds &rounds)
        : m_node(worker.node), m_database(worker.database), m_configs(configs), m_rounds(rounds)
    {}

    void declare(Router &router);

private:
    Result<Response> simulate(const Request &request, const Principal &caller);
    Reply testFromEachNode(const Request &request, const Principal &caller);

    NodeBase &m_node;
    Database &m_database;
    NotificationConfigStore &m_configs;
    HealthRounds &m_rounds;
};

} // namespace mdash
