#pragma once

#include "features/alerting/import/alertimportservice.h"
#include "features/alerting/received/receivedalertsservice.h"
#include "features/alerting/routing/alertoriginstore.h"

namespace mdash {

struct AlertShadowReport;
struct AlertShadowStart;

/// Manages shadow mode: an import whose notifications are not sent but compared with those of the source system. An organisation has at
/// most one shadow run. Without one, the functions that change it fail with NotFound. One per worker.
class AlertShadowService
{
public:
    AlertShadowService(const ImportDependencies &deps, AlertImportService &imports, ReceivedAlertsService &received)
        : m_deps(deps), m_origins(deps.database), m_imports(imports), m_received(received)
    {}

    /// Returns the report and the token.
    Result<AlertShadowStart> start(const Principal &caller, const AlertImportRequest &request,
                                   AlertImportService::Purpose purpose = AlertImportService::Purpose::NewShadowRun);
    [[nodiscard]] Result<AlertShadowReport> report(OrgId orgId);
    /// The contact points with an integration that is in shadow mode and has delivered no test since it began.
    [[nodiscard]] Result<QStringList> untestedContactPoints(OrgId orgId);
    /// Notifications from shadow mode count as sent, so switching in either direction resends nothing.
    Result<void> setPromoted(const Principal &caller, bool isPromoted);
    /// Keeps the objects of a promoted run, and deletes those of a run that is still in shadow mode.
    Result<void> end(const Principal &caller);

    /// Fails with Unauthenticated.
    [[nodiscard]] Result<OrgId> ownerOf(const QString &token);
    /// @p body is what the old system posts to a webhook.
    Result<void> recordExternal(OrgId orgId, const JsonValue &body);

private:
    using Edit = std::function<Result<void>(NotificationDocument &, AlertOrigins &)>;
    Result<void> change(const Principal &caller, const Edit &edit);
    Result<void> removeRules(const Principal &caller, const ImportOrigin &origin);

    const ImportDependencies &m_deps;
    AlertOriginStore m_origins;
    AlertImportService &m_imports;
    ReceivedAlertsService &m_received;
};

} // namespace mdash
