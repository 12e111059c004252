#pragma once

#include "features/alerting/pictures/picturelinks.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/contentrights/contentrightsservice.h"

namespace mdash {

class Settings;

/// Which panels an alert may show. A rule can name any dashboard, so it shows only those that its authors may see: the one whose panel
/// alert it is, those of its own folder, and those that are open to all editors. Of the thread of its database connection.
class PictureAccess
{
public:
    PictureAccess(Database &database, ContentCatalogue &catalogue, const Settings &settings);

    /// With whose permissions @p picture is drawn.
    [[nodiscard]] Principal viewerOf(const AlertPicture &picture);
    /// False also if the dashboard is gone, or if that cannot be read now.
    [[nodiscard]] bool mayShow(const AlertPicture &picture);

private:
    ContentCatalogue &m_catalogue;
    ContentStore m_content;
    AlertRulesStore m_rules;
    PermissionsStore m_permissionsStore;
    PermissionsService m_permissions;
    ContentRightsService m_rights;
    /// Results of mayShow() by organisation, rule and dashboard, for pictures of one second: a notification has many alerts of a rule.
    std::map<std::tuple<OrgId, QString, QString>, bool> m_known;
    qint64 m_knownAt = 0;
};

} // namespace mdash
