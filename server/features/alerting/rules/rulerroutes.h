#pragma once

#include "features/alerting/rules/alertgroupsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/ruler/grafana/api/v1/…`: rule groups by folder, as editors write them. A folder is identified by UID or title. One per worker.
class RulerRoutes
{
public:
    RulerRoutes(AlertRulesService &rules, AlertGroupsService &groups) : m_rules(rules), m_groups(groups) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> listFolder(const Request &request, const Principal &caller);
    Result<Response> getGroup(const Request &request, const Principal &caller);
    Result<Response> putGroup(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<Response> getRule(const Request &request, const Principal &caller);

    AlertRulesService &m_rules;
    AlertGroupsService &m_groups;
};

} // namespace mdash
