#include "features/alerting/images/imageaccess.h"

#include "features/alerting/routing/provenance.h"
#include "platform/config/settings.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

ImageAccess::ImageAccess(Database &database, ContentCatalogue &catalogue, const Settings &settings)
    : m_catalogue(catalogue), m_content(database), m_rules(database), m_permissionsStore(database),
      m_permissions(m_permissionsStore, settings.boolean(u"users"_s, u"editors_can_admin"_s),
                    settings.boolean(u"users"_s, u"viewers_can_edit"_s)),
      m_contentPermissions(m_content, catalogue, m_permissions)
{}

Principal ImageAccess::viewerOf(const AlertImage &image)
{
    const auto rule = m_rules.find(image.orgId, image.ruleUid).value_or(std::nullopt);
    const auto isOwn = m_catalogue.read(m_content, image.orgId, [&](const OrgContent &content) {
        const DashboardEntry *dashboard = content.dashboard(image.dashboardUid);
        if (!rule || !dashboard)
            return false;
        const bool isOfItsPanel = rule->provenance == dashboardProvenance && rule->dashboardUid == dashboard->uid;
        return isOfItsPanel || (!rule->folderUid.isEmpty() && rule->folderUid == dashboard->folderUid);
    });
    return {.kind = Principal::Kind::ApiKey, .orgId = image.orgId, .role = isOwn.value_or(false) ? OrgRole::Admin : OrgRole::Editor};
}

bool ImageAccess::mayShow(const AlertImage &image)
{
    if (std::exchange(m_knownAt, image.at) != image.at)
        m_known.clear();
    const auto [known, isNew] = m_known.try_emplace({image.orgId, image.ruleUid, image.dashboardUid}, false);
    if (isNew)
        known->second =
            m_contentPermissions.dashboard(viewerOf(image), image.dashboardUid).value_or(ContentPermission()).permission >= Right::View;
    return known->second;
}

} // namespace mdash
