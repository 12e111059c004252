#pragma once

#include "features/operations/provisioning/placesstore.h"
#include "features/operations/provisioning/provisioningfiles.h"

#include <map>
#include <set>

namespace mdash {

/// Finds the dashboards that a file may have been before it was renamed, as they were when the pass began. One per pass.
class FormerDashboards
{
public:
    FormerDashboards(const PlacesStore &places, std::vector<DashboardProvider> providers)
        : m_places(places), m_providers(std::move(providers))
    {}

    struct File
    {
        QString path, checksum, title;
        bool hasUid = false;
        bool isKnown = false; // a dashboard was provisioned from its path
    };
    struct Matches
    {
        std::optional<PlacesStore::Placed> own; // the file takes it over
        std::vector<PlacesStore::Placed> possible; // the file must not get more readers than any of these
    };
    Result<Matches> match(OrgId orgId, const File &file);

private:
    [[nodiscard]] bool hasLostItsFile(OrgId orgId, const PlacesStore::Placed &dashboard, bool comparesContent) const;

    struct Candidate
    {
        PlacesStore::Placed dashboard;
        bool isFileGone = false;
    };

    PlacesStore m_places;
    const std::vector<DashboardProvider> m_providers;
    std::map<OrgId, std::vector<Candidate>> m_candidates; // read on first use
    std::set<DashboardId> m_taken;
};

} // namespace mdash
