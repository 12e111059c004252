#pragma once

#include "features/datasources/queries/queriesfeature.h"

namespace mdash {

/// Fetches community dashboards for the import page from grafana.com, or from the mirror in [grafana_com]. Only the dashboard's number is
/// forwarded from the caller's request. The address policy for data sources applies.
class GrafanaComWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<QueriesNode>;
    GrafanaComWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

private:
    Reply dashboard(const Request &request, const Principal &caller);

    Egress &m_egress;
    Executor m_executor;
    bool m_isEnabled;
    QString m_url; // no trailing slash
};

} // namespace mdash
