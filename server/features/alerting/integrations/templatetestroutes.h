#pragma once

#include "features/alerting/routing/notificationconfigstore.h"
#include "platform/feature/nodebase.h"
#include "platform/http/router.h"

namespace mdash {

/// `…/config/api/v1/templates/test`: renders an unsaved template with sample alerts. One per worker.
class TemplateTestRoutes
{
public:
    TemplateTestRoutes(NotificationConfigStore &configs, const NodeBase &node) : m_configs(configs), m_node(node) {}
    void declare(Router &router);

private:
    Result<Response> test(const Request &request, const Principal &caller);

    NotificationConfigStore &m_configs;
    const NodeBase &m_node;
};

} // namespace mdash
