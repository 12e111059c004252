#pragma once

#include "api/sourcereports.h"
#include "features/identity/references/referencetargets.h"
#include "platform/storage/database.h"

namespace mdash {

/// Searches the stored JSON of dashboards, library panels and alert rules.
class SourceUsageStore
{
public:
    enum class Place { Dashboards, TrashedDashboards, LibraryPanels, TrashedLibraryPanels };
    struct Candidate
    {
        qint64 id = 0;
        SourceUser user;
        std::string json, choices; // a library panel comes as a dashboard with that one panel
    };

    explicit SourceUsageStore(Database &database) : m_database(database) {}

    /// The next page after the id @p after.
    [[nodiscard]] Result<std::vector<Candidate>> candidates(OrgId orgId, Place place, qint64 after);
    [[nodiscard]] Result<std::vector<SourceUser>> trashedRules(OrgId orgId, const QString &uid);
    [[nodiscard]] Result<std::vector<SourceUser>> rules(OrgId orgId, const QString &uid, qint64 limit);
    [[nodiscard]] Result<ReferenceTargets::ById> dashboardsById(OrgId orgId, const std::vector<SourceUser> &dashboards);

private:
    Database &m_database;
};

} // namespace mdash
