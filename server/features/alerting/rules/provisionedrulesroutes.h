#pragma once

#include "features/alerting/rules/alertgroupsservice.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/v1/provisioning/alert-rules` and `…/folder/:folderUid/rule-groups/:group`. One per worker.
class ProvisionedRulesRoutes
{
public:
    ProvisionedRulesRoutes(AlertRulesService &rules, AlertGroupsService &groups) : m_rules(rules), m_groups(groups) {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> create(const Request &request, const Principal &caller);
    Result<Response> update(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<Response> getGroup(const Request &request, const Principal &caller);
    Result<Response> replaceGroup(const Request &request, const Principal &caller);
    Result<Response> removeGroup(const Request &request, const Principal &caller);

    AlertRulesService &m_rules;
    AlertGroupsService &m_groups;
};

} // namespace mdash
