#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/delivery/notificationhistoryroutes.h"
#include "features/alerting/history/alerthistorystore.h"

namespace mdash {

struct StateChangeList;

/// Parses @p text as `now-1h`, a date or ms. Returns @p otherwise if it is empty. Fails with InvalidInput that starts with @p name.
[[nodiscard]] Result<TimePoint> alertInstantOf(std::string_view name, const QString &text, TimePoint now, TimePoint otherwise);

/// Routes for alert and notification history, explanations and acknowledgements.
class AlertHistoryWorker final : public WorkerPart
{
public:
    using Dependencies = Uses<PermissionsWorker, AlertingWorker>;
    AlertHistoryWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;

private:
    // alerthistoryroutes.cpp
    Result<StateChangeList> changes(const Request &request, const Principal &caller, bool isOfField);
    Result<Response> history(const Request &request, const Principal &caller);
    Result<Response> historyFrame(const Request &request, const Principal &caller);
    // explainroutes.cpp
    Result<PastAlerting> pastOf(const Request &request, const Principal &caller, const QString &ruleUid);
    Result<Response> explain(const Request &request, const Principal &caller);
    Result<Response> asOf(const Request &request, const Principal &caller);
    Result<ReadableAlerts> visibleAlerts(const Principal &caller, const QStringList &ruleUids);
    Result<void> addWaits(const Principal &caller, NotificationDetails &details);
    // acknowledgeroutes.cpp
    Result<Response> acknowledge(const Request &request, const Principal &caller);

    Database &m_database;
    AlertingWorker &m_alerting;
    PermissionsWorker &m_permissions;
    AlertHistoryStore m_store{m_database};
    NotificationHistoryRoutes m_notifications;
};

} // namespace mdash
