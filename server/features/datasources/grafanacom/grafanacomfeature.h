#pragma once

#include "features/queries/queriesfeature.h"

namespace mdash {

/// Fetches shared dashboards from grafana.com, or from the mirror in [grafana_com], for the import page. Nothing of the caller's request
/// is passed on but the dashboard's number, and the address policy of data sources applies.
class GrafanaComWorker
{
public:
    using Needs = Uses<QueriesNode>;
    GrafanaComWorker(WorkerBase &worker, Needs needs);
    void declare(Router &router);

private:
    Reply dashboard(const Request &request, const Principal &caller);

    Egress &m_egress;
    Executor m_executor;
    bool m_isEnabled;
    QString m_url; // without a slash at the end
};

} // namespace mdash
