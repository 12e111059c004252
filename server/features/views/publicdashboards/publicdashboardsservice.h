#pragma once

#include "features/dashboards/contentrights/contentpermissionsservice.h"
#include "features/views/publicdashboards/publicdashboardsstore.h"
#include "platform/crypto/secretbox.h"

namespace mdash {

struct PublicDraft
{
    QString uid, token; // for creation; generated if empty
    PublicSwitches switches;
};

struct PublicDashboardPage
{
    std::vector<PublicDashboard> dashboards;
    qint64 total = 0;
};

/// An InvalidInput, Forbidden or NotFound error in the form that clients expect, with the messageId `publicdashboards.<kind>` and
/// `statusCode`.
[[nodiscard]] tl::unexpected<Error> publicDashboardError(ErrorCode code, const QString &kind, const UserText &message);

/// Business logic for public dashboards. Anyone who can view a dashboard sees its token. The routes check write permissions. One per
/// worker.
class PublicDashboardsService
{
public:
    PublicDashboardsService(Database &database, ContentPermissionsService &permissions, SecretBox &secrets, bool isEnabled)
        : m_store(database), m_permissions(permissions), m_secrets(secrets), m_isEnabled(isEnabled)
    {}

    [[nodiscard]] Result<PublicDashboardPage> list(const Principal &caller, const QString &text, qint64 limit, qint64 offset);
    /// If @p uid is given, the public dashboard must have that uid.
    [[nodiscard]] Result<PublicDashboard> get(const Principal &caller, const QString &dashboardUid, const QString &uid = {});
    /// For visitors. Fails with Forbidden while sharing is paused.
    [[nodiscard]] Result<PublicDashboard> open(const QString &token);
    Result<PublicDashboard> create(const Principal &caller, const QString &dashboardUid, const PublicDraft &draft);
    Result<PublicDashboard> change(const Principal &caller, const QString &dashboardUid, const QString &uid,
                                   const PublicSwitches &switches);
    Result<void> remove(const Principal &caller, const QString &dashboardUid, const QString &uid);
    [[nodiscard]] bool isEnabled() const { return m_isEnabled; }

private:
    Result<qint64> idOf(const Principal &caller, const QString &dashboardUid);
    Result<PublicDashboard> withToken(PublicDashboard shared);

    PublicDashboardsStore m_store;
    ContentPermissionsService &m_permissions;
    SecretBox &m_secrets;
    bool m_isEnabled;
};

} // namespace mdash
