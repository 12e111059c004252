#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/datasources/queries/queryservice.h"

namespace mdash {

/// Previews the current result of an unsaved rule and the contact points that would be notified. One per worker.
class PreviewRoutes
{
public:
    PreviewRoutes(AlertingWorker &alerting, QueryService &queries, Executor executor, bool checksMetrics)
        : m_alerting(alerting), m_queries(queries), m_executor(std::move(executor)), m_checksMetrics(checksMetrics)
    {}
    void declare(Router &router);

    /// Returns the rule as it would be stored. @p json is in the format of the provisioning API and may still lack a name, folder and
    /// group.
    [[nodiscard]] Result<AlertRule> draft(const JsonValue &json, const Principal &caller);
    /// The organisation's configuration, with its policies replaced by @p policies if given.
    [[nodiscard]] Result<NotificationConfig> configWith(const JsonValue &policies, const Principal &caller);

private:
    enum class Form { Results, States, Alerts, Preview };

    static Result<Response> previewResponse(const AlertRule &rule, Form form, TimePoint now, const QueryResults &results,
                                            bool isServerAdmin);
    /// Adds a warning to @p results for each unknown metric of @p rule. Asks only if a query has returned nothing.
    Result<QFuture<QueryResults>> withUnknownMetrics(const QFuture<QueryResults> &results, const AlertRule &rule, TimePoint now,
                                                     const Principal &caller);
    Reply evaluate(const Request &request, const Principal &caller, Form form);
    /// The field `labels`, plus the folder label for `folderUid`.
    Result<Labels> labelsToRoute(const JsonValue &body, const Principal &caller);
    Result<Response> routes(const Request &request, const Principal &caller);

    AlertingWorker &m_alerting;
    QueryService &m_queries;
    const Executor m_executor;
    const bool m_checksMetrics;
};

} // namespace mdash
