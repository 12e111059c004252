#pragma once

#include "base/epochtime.h"
#include "platform/storage/database.h"

#include <set>

namespace mdash {

/// A row of alert_origin. An origin ("import", "trial1", "trial2", …) identifies imported rules, received alerts and the tree that routes
/// them.
struct AlertOrigins
{
    qint64 retainedShadowRun = 0; // number of the last shadow run that was promoted when it ended
    qint64 endedShadowRuns = 0;
    qint64 coveringShadowRun = 0; // number of the last shadow run that covered the whole organisation
    QString shadowState = QStringLiteral("none"); // none, running, or real (promoted)
    QString tokenHash;
    TimePoint startedAt{};
    TimePoint postedAt{}; // when the last alert outside the shadow run was received
    TimePoint lastTick{}; // of the last write of received alerts
    qint64 configVersion = 0; // at that write
    TimePoint now{}; // when the row was read

    [[nodiscard]] bool hasShadowRun() const { return shadowState != u"none"; }
    [[nodiscard]] bool isShadowRunning() const { return shadowState == u"running"; }
    /// Whether the shadow run that imports belong to covers, or covered, the whole organisation.
    [[nodiscard]] bool coversOrganisation() const;
    /// Whether the organisation sends and forwards nothing, wherever its rules and integrations came from.
    [[nodiscard]] bool withholdsAll() const { return isShadowRunning() && coversOrganisation(); }
    /// Whether received alerts were in use when the shadow run started. If so, the run covers only alerts posted to its own URL.
    [[nodiscard]] bool wasReceiving() const;
    /// The origin of the current or the next shadow run.
    [[nodiscard]] QString ofShadow() const;
    [[nodiscard]] QString ofImports() const { return hasShadowRun() ? ofShadow() : ofKept(); }
    [[nodiscard]] QString ofPosts() const { return wasReceiving() ? ofKept() : ofImports(); }
    [[nodiscard]] QString ofKept() const;
};

/// Rows of alert_origin and alert_imported.
class AlertOriginStore
{
public:
    explicit AlertOriginStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<AlertOrigins> find(OrgId orgId);
    /// Call in a transaction. The row stays locked until it ends.
    [[nodiscard]] Result<AlertOrigins> lock(OrgId orgId);
    /// Call after lock().
    Result<void> write(OrgId orgId, const AlertOrigins &origins);
    [[nodiscard]] Result<std::optional<OrgId>> ownerOfToken(const QString &tokenHash);
    /// The names of the organisations that withhold all notifications, sorted.
    [[nodiscard]] Result<std::vector<QString>> withholdingOrganisations();

    [[nodiscard]] Result<std::set<QString>> marks(OrgId orgId);
    Result<void> addMarks(OrgId orgId, const QStringList &marks);

private:
    Result<std::optional<AlertOrigins>> read(OrgId orgId, const QString &locking);

    Database &m_database;
};

} // namespace mdash
