#pragma once

#include "features/datasources/datasources/datasourcesservice.h"
#include "features/identity/people/versionvisibility.h"
#include "features/operations/licence/licenceservice.h"
#include "platform/http/router.h"

namespace mdash {

/// What the settings answer says beside the data sources; the same for all callers of a node.
struct FrontendFacts
{
    QString appUrl;  // root_url, ends with '/'
    QString subUrl;  // its path without the last '/'
    std::string compatibilityVersion, productVersion, commit;
    VersionVisibility visibility;
    bool isProduction = true;
    bool allowsOrgCreate = false, autoAssignsOrg = true;
    bool acceptsAnonymous = false, viewersCanEdit = false, editorsCanAdmin = false, hasLive = false;
    Millis minRefreshInterval{5'000};
    QStringList featureToggles;
    std::string capabilities = "{}"; // `dashboardCapabilities` as JSON
    std::function<void(JsonWriter &)> writeSignIn = [](JsonWriter &) {}; // these fields change at run time
};

/// GET /api/frontend/settings.
class FrontendSettingsRoutes
{
public:
    FrontendSettingsRoutes(DataSourcesService &sources, LicenceService &licences, FrontendFacts facts)
        : m_sources(sources), m_licences(licences), m_facts(std::move(facts))
    {}
    void declare(Router &router);

private:
    Result<Response> settings(const Request &request, const Principal &caller);

    DataSourcesService &m_sources;
    LicenceService &m_licences;
    FrontendFacts m_facts;
};

} // namespace mdash
