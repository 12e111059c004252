#pragma once

#include "features/grafanaimport/grafanaimportrun.h"
#include "features/identity/people/identitiesstore.h"
#include "features/identity/people/user.h"

namespace mdash {

/// Imports Grafana's table user_auth, without its tokens.
class LinksImporter
{
public:
    explicit LinksImporter(GrafanaImportRun &run) : m_run(run) {}

    Result<void> read();
    // These take a row of Grafana's table `user`.
    [[nodiscard]] bool hasLinks(const ForeignRow &row) const { return m_links.contains(row.integer("id")); }
    /// Adds the missing links of a user from this or an earlier import.
    Result<void> importFor(const ForeignRow &row);
    /// Reports what the users of each method need to sign in.
    void reportMethods();

private:
    using Link = std::pair<QString, QString>; // method, subject

    Result<ImportOutcome> importLink(const ForeignRow &row, const User &user, const Link &link, const ImportRecordId &id);
    Result<void> reportPassword(const ForeignRow &row, const User &user, const QStringList &methods);

    GrafanaImportRun &m_run;
    IdentitiesStore m_store{m_run.deps.database};
    std::map<qint64, std::set<Link>> m_links; // by Grafana's user id
    std::map<Link, qint64> m_latestUser; // Grafana allows several rows for a subject, and uses the latest
    std::set<QString> m_addedMethods;
};

} // namespace mdash
