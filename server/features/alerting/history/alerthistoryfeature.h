#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/history/alerthistorystore.h"

namespace mdash {

struct StateChangeList;

/// The instant that @p text says, as `now-1h`, a date or ms; @p otherwise if it is empty. Fails with InvalidInput that begins with @p name.
[[nodiscard]] Result<qint64> alertInstantOf(std::string_view name, const QString &text, qint64 now, qint64 otherwise);

/// Questions about what alerts did, and acknowledging them.
class AlertHistoryWorker
{
public:
    using Needs = Uses<AlertingWorker>;
    AlertHistoryWorker(WorkerBase &worker, Needs needs) : m_database(worker.database), m_alerting(needs.get<AlertingWorker>()) {}
    void declare(Router &router);

private:
    // alerthistoryroutes.cpp
    Result<StateChangeList> changes(const Request &request, const Principal &caller, bool isOfField);
    Result<Response> history(const Request &request, const Principal &caller);
    Result<Response> historyFrame(const Request &request, const Principal &caller);
    // explainroutes.cpp
    Result<PastAlerting> pastOf(const Request &request, const Principal &caller, const QString &ruleUid);
    Result<Response> explain(const Request &request, const Principal &caller);
    Result<Response> asOf(const Request &request, const Principal &caller);
    // acknowledgeroutes.cpp
    Result<Response> acknowledge(const Request &request, const Principal &caller);

    Database &m_database;
    AlertingWorker &m_alerting;
    AlertHistoryStore m_store{m_database};
};

} // namespace mdash
