#include "features/alerting/pictures/pictureaccess.h"

#include "features/alerting/routing/provenance.h"
#include "platform/config/settings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

PictureAccess::PictureAccess(Database &database, ContentCatalogue &catalogue, const Settings &settings)
    : m_catalogue(catalogue), m_content(database), m_rules(database), m_permissionsStore(database),
      m_permissions(m_permissionsStore, settings.boolean(u"users"_s, u"editors_can_admin"_s),
                    settings.boolean(u"users"_s, u"viewers_can_edit"_s)),
      m_rights(m_content, catalogue, m_permissions)
{}

Principal PictureAccess::viewerOf(const AlertPicture &picture)
{
    const auto rule = m_rules.find(picture.orgId, picture.ruleUid).value_or(std::nullopt);
    const auto isOwn = m_catalogue.read(m_content, picture.orgId, [&](const OrgContent &content) {
        const DashboardEntry *dashboard = content.dashboard(picture.dashboardUid);
        if (!rule || !dashboard)
            return false;
        const bool isOfItsPanel = rule->provenance == dashboardProvenance && rule->dashboardUid == dashboard->uid;
        return isOfItsPanel || (!rule->folderUid.isEmpty() && rule->folderUid == dashboard->folderUid);
    });
    return {.kind = Principal::Kind::ApiKey, .orgId = picture.orgId, .role = isOwn.value_or(false) ? OrgRole::Admin : OrgRole::Editor};
}

bool PictureAccess::mayShow(const AlertPicture &picture)
{
    if (std::exchange(m_knownAt, picture.at) != picture.at)
        m_known.clear();
    const auto [known, isNew] = m_known.try_emplace({picture.orgId, picture.ruleUid, picture.dashboardUid}, false);
    if (isNew)
        known->second = m_rights.dashboard(viewerOf(picture), picture.dashboardUid).value_or(ContentRight()).right >= Right::View;
    return known->second;
}

} // namespace mdash
