#pragma once

#include "api/sourcereports.h"
#include "platform/storage/database.h"

namespace mdash {

/// Searches the texts of dashboards, library panels and alert rules.
class SourceUsageStore
{
public:
    struct Candidate
    {
        SourceUser user;
        std::string json, choices; // both empty if neither has one of the words
    };

    explicit SourceUsageStore(Database &database) : m_database(database) {}

    /// The next few dashboards after the uid @p after, with their texts if these have @p uid or @p word.
    [[nodiscard]] Result<std::vector<Candidate>> dashboards(OrgId orgId, const QString &after, const QString &uid, const QString &word);
    /// The next few, each as a dashboard of that one panel.
    [[nodiscard]] Result<std::vector<Candidate>> libraryPanels(OrgId orgId, const QString &after);
    [[nodiscard]] Result<std::vector<SourceUser>> rules(OrgId orgId, const QString &uid, qint64 most);

private:
    Database &m_database;
};

} // namespace mdash
