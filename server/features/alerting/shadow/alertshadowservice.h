#pragma once

#include "features/alerting/import/alertimportservice.h"
#include "features/alerting/import/alertoriginstore.h"
#include "features/alerting/received/receivedalertsservice.h"

namespace mdash {

struct AlertTrialReport;
struct AlertTrialStart;

/// An import whose messages are withheld and compared with those of the system that it came from; an organisation has one at a time.
/// Without one, what changes it fails with NotFound. One per worker.
class AlertTrialService
{
public:
    AlertTrialService(const ImportMeans &means, AlertImportService &imports, ReceivedAlertsService &received)
        : m_means(means), m_origins(means.database), m_imports(imports), m_received(received)
    {}

    /// Answers report and token.
    Result<AlertTrialStart> start(const Principal &caller, const AlertImportRequest &request);
    [[nodiscard]] Result<AlertTrialReport> report(OrgId orgId);
    /// What was withheld counts as told, so nothing is told anew either way.
    Result<void> setReal(const Principal &caller, bool isReal);
    /// What a real one brought stays, what a running one brought goes.
    Result<void> end(const Principal &caller);

    /// Fails with Unauthenticated.
    [[nodiscard]] Result<OrgId> ownerOf(const QString &token);
    /// @p body is what the old system posts to a webhook.
    Result<void> noteTheirs(OrgId orgId, const JsonValue &body);

private:
    using Edit = std::function<Result<void>(NotificationDocument &, AlertOrigins &)>;
    Result<void> change(const Principal &caller, const Edit &edit);
    Result<void> removeRules(const Principal &caller, const ImportOrigin &origin);

    const ImportMeans &m_means;
    AlertOriginStore m_origins;
    AlertImportService &m_imports;
    ReceivedAlertsService &m_received;
};

} // namespace mdash
