#pragma once

#include "features/contentrights/contentrightsservice.h"
#include "features/publicdashboards/publicdashboardsstore.h"
#include "platform/crypto/secretbox.h"

namespace mdash {

struct PublicDraft
{
    QString uid, token; // of a new one; empty: made
    PublicSwitches switches;
};

struct PublicDashboardPage
{
    std::vector<PublicDashboard> dashboards;
    qint64 total = 0;
};

/// InvalidInput, Forbidden or NotFound as clients know them: with the messageId `publicdashboards.<kind>` and `statusCode`.
[[nodiscard]] tl::unexpected<Error> publicDashboardError(ErrorCode code, const QString &kind, const QString &sentence);

/// Rules of public dashboards. Who sees a dashboard sees its token; who may change it is the route's to say. One per worker.
class PublicDashboardsService
{
public:
    PublicDashboardsService(Database &database, ContentRightsService &rights, SecretBox &secrets, bool isEnabled)
        : m_store(database), m_rights(rights), m_secrets(secrets), m_isEnabled(isEnabled)
    {}

    [[nodiscard]] Result<PublicDashboardPage> list(const Principal &caller, const QString &text, qint64 limit, qint64 offset);
    /// With @p uid, it must have that.
    [[nodiscard]] Result<PublicDashboard> get(const Principal &caller, const QString &dashboardUid, const QString &uid = {});
    /// For a visitor; fails with Forbidden while it is paused.
    [[nodiscard]] Result<PublicDashboard> open(const QString &token);
    Result<PublicDashboard> create(const Principal &caller, const QString &dashboardUid, const PublicDraft &draft);
    Result<PublicDashboard> change(const Principal &caller, const QString &dashboardUid, const QString &uid,
                                   const PublicSwitches &switches);
    Result<void> remove(const Principal &caller, const QString &dashboardUid, const QString &uid);

private:
    Result<qint64> idOf(const Principal &caller, const QString &dashboardUid);
    Result<PublicDashboard> withToken(PublicDashboard shared);

    PublicDashboardsStore m_store;
    ContentRightsService &m_rights;
    SecretBox &m_secrets;
    bool m_isEnabled;
};

} // namespace mdash
