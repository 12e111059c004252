#pragma once

#include "features/alerting/editing/rulelistservice.h"
#include "features/alerting/editing/ruleversionsservice.h"
#include "features/datasources/datasources/datasourceregistry.h"
#include "platform/http/router.h"

namespace mdash {

/// `/api/alerting/` rules, trash and bulk-edit: the routes with which editors list, change and restore single rules. One per worker.
class RuleEditorRoutes
{
public:
    RuleEditorRoutes(RuleListService &list, AlertRulesService &rules, RuleVersionsService &versions, RuleFolders &folders,
                     DataSourceRegistry &sources)
        : m_list(list), m_rules(rules), m_versions(versions), m_folders(folders), m_sources(sources)
    {}
    void declare(Router &router);

private:
    Result<Response> list(const Request &request, const Principal &caller);
    Result<Response> get(const Request &request, const Principal &caller);
    Result<Response> save(const Request &request, const Principal &caller);
    Result<Response> remove(const Request &request, const Principal &caller);
    Result<Response> editMany(const Request &request, const Principal &caller);
    Result<Response> versions(const Request &request, const Principal &caller);
    Result<Response> rulerVersions(const Request &request, const Principal &caller);
    Result<Response> restore(const Request &request, const Principal &caller);
    Result<Response> trash(const Request &request, const Principal &caller);
    Result<Response> undelete(const Request &request, const Principal &caller);
    Result<Response> purge(const Request &request, const Principal &caller);
    Result<Response> formOf(const Principal &caller, const Result<AlertRule> &rule);

    RuleListService &m_list;
    AlertRulesService &m_rules;
    RuleVersionsService &m_versions;
    RuleFolders &m_folders;
    DataSourceRegistry &m_sources;
};

} // namespace mdash
