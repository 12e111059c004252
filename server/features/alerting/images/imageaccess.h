#pragma once

#include "features/alerting/images/imagelinks.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/dashboards/contentrights/contentpermissionsservice.h"

namespace mdash {

class Settings;

/// Decides which panels an alert may show. A rule can link to any dashboard, so only dashboards that its authors may see are allowed: the
/// one that defines it as a panel alert, those in its own folder, and those open to all editors. Use on the thread of its database
/// connection.
class ImageAccess
{
public:
    ImageAccess(Database &database, ContentCatalogue &catalogue, const Settings &settings);

    /// The principal whose permissions are used to render the image.
    [[nodiscard]] Principal viewerOf(const AlertImage &image);
    /// Also false if the dashboard no longer exists or cannot be read now.
    [[nodiscard]] bool mayShow(const AlertImage &image);

private:
    ContentCatalogue &m_catalogue;
    ContentStore m_content;
    AlertRulesStore m_rules;
    PermissionsStore m_permissionsStore;
    PermissionsService m_permissions;
    ContentPermissionsService m_contentPermissions;
    /// Caches mayShow() by organisation, rule and dashboard for the images of one second, because a notification has many alerts of a rule.
    std::map<std::tuple<OrgId, QString, QString>, bool> m_known;
    qint64 m_knownAt = 0;
};

} // namespace mdash
