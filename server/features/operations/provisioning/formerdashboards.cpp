#include "features/operations/provisioning/formerdashboards.h"

#include "base/try.h"
#include "features/operations/provisioning/dashboardplaces.h"

#include <QDir>
#include <QFile>

namespace mdash {

bool FormerDashboards::hasLostItsFile(OrgId orgId, const PlacesStore::Placed &dashboard, bool comparesContent) const
{
    const auto provider = std::ranges::find_if(
        m_providers, [&](const DashboardProvider &each) { return each.orgId == orgId && each.name == dashboard.provider; });
    if (provider == m_providers.end())
        return true;
    QFile file(QDir(provider->path).filePath(dashboard.path));
    if (!comparesContent || !file.open(QIODevice::ReadOnly))
        return !file.exists();
    return checksumOfFile(*provider, file.readAll()) != dashboard.checksum;
}

Result<FormerDashboards::Matches> FormerDashboards::match(OrgId orgId, const File &file)
{
    if (!m_candidates.contains(orgId)) {
        const auto dashboards = TRY(m_places.fromFiles(orgId));
        std::vector<Candidate> &candidates = m_candidates[orgId];
        for (const PlacesStore::Placed &each : dashboards)
            candidates.push_back({each, hasLostItsFile(orgId, each, false)});
    }
    const auto nameOf = [](const QString &path) { return path.section(u'/', -1); };
    const auto likeness = [&](const PlacesStore::Placed &each) {
        return std::tuple(each.checksum == file.checksum, each.path == file.path, each.title == file.title,
                          nameOf(each.path) == nameOf(file.path));
    };
    std::vector<PlacesStore::Placed> alike;
    Matches matches;
    for (const auto &[each, isFileGone] : m_candidates.at(orgId)) {
        const bool isEqual = each.checksum == file.checksum;
        const bool isSimilar = !file.isKnown && (each.title == file.title || nameOf(each.path) == nameOf(file.path));
        if (isEqual ? hasLostItsFile(orgId, each, true) : isFileGone && isSimilar)
            alike.push_back(each);
        else if (isEqual && !file.isKnown)
            matches.possible.push_back(each); // of which the file is a copy
    }
    const auto isSame = [&](const PlacesStore::Placed &each) { return each.checksum == file.checksum || each.title == file.title; };
    if (!matches.possible.empty()) // the file's name alone says less than that
        std::erase_if(alike, std::not_fn(isSame));
    if (alike.empty())
        return matches;
    const auto best = likeness(std::ranges::max(alike, {}, likeness));
    std::erase_if(alike, [&](const PlacesStore::Placed &each) { return likeness(each) != best; });
    matches.possible.insert(matches.possible.end(), alike.begin(), alike.end());
    const auto free = std::ranges::find_if(
        alike, [&](const PlacesStore::Placed &each) { return isSame(each) && !each.provider.isEmpty() && !m_taken.contains(each.id); });
    if (!file.hasUid && free != alike.end()) {
        matches.own = *free;
        m_taken.insert(free->id);
    }
    return matches;
}

} // namespace mdash
