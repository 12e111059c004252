#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/queries/queryservice.h"

namespace mdash {

/// What a rule that is not saved finds now, and who would be told. One per worker.
class PreviewRoutes
{
public:
    PreviewRoutes(AlertingWorker &alerting, QueryService &queries, Executor executor)
        : m_alerting(alerting), m_queries(queries), m_executor(std::move(executor))
    {}
    void declare(Router &router);

    /// @p json, a rule of the provisioning API that may still lack name and place, as it would be stored.
    [[nodiscard]] Result<AlertRule> draft(const JsonValue &json, const Principal &caller);
    /// The organisation's, with @p policies if they exist.
    [[nodiscard]] Result<NotificationConfig> configWith(const JsonValue &policies, const Principal &caller);

private:
    enum class Form { Results, States, Alerts, Preview };

    static Result<Response> previewResponse(const AlertRule &rule, Form form, qint64 now, const QueryResults &results, bool isServerAdmin);
    Reply evaluate(const Request &request, const Principal &caller, Form form);
    /// The field `labels`, with the label of the folder `folderUid`.
    Result<Labels> labelsToRoute(const JsonValue &body, const Principal &caller);
    Result<Response> routes(const Request &request, const Principal &caller);

    AlertingWorker &m_alerting;
    QueryService &m_queries;
    const Executor m_executor;
};

} // namespace mdash
