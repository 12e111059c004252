#pragma once

#include "api/sourcereports.h"
#include "features/identity/references/referencetargets.h"
#include "platform/storage/database.h"

namespace mdash {

/// Searches the stored JSON of dashboards, library panels and alert rules.
class SourceUsageStore
{
public:
    struct Candidate
    {
        SourceUser user;
        std::string json, choices; // both empty if neither contains a search term
    };

    explicit SourceUsageStore(Database &database) : m_database(database) {}

    /// The next page of dashboards after the uid @p after. Includes their JSON if it contains @p uid or @p word.
    [[nodiscard]] Result<std::vector<Candidate>> dashboards(OrgId orgId, const QString &after, const QString &uid, const QString &word);
    /// The next page of library panels, each as a dashboard with that one panel.
    [[nodiscard]] Result<std::vector<Candidate>> libraryPanels(OrgId orgId, const QString &after);
    [[nodiscard]] Result<std::vector<SourceUser>> rules(OrgId orgId, const QString &uid, qint64 limit);
    [[nodiscard]] Result<ReferenceTargets::ById> dashboardsById(OrgId orgId, const std::vector<SourceUser> &dashboards);

private:
    Database &m_database;
};

} // namespace mdash
