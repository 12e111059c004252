#pragma once

#include "api/accesssummaries.h"
#include "platform/storage/database.h"

namespace mdash {

struct DependantsReport;

/// Summarises what depends on an object, for display before it is deleted. Kinds without dependants are omitted. For teams, it also
/// provides the full lists.
class DependantsStore
{
public:
    explicit DependantsStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<DependantsReport> ofOrganisation(OrgId orgId);
    /// The member is a user or a service account.
    [[nodiscard]] Result<DependantsReport> ofMember(OrgId orgId, UserId userId);
    [[nodiscard]] Result<DependantsReport> ofTeam(OrgId orgId, TeamId teamId);
    [[nodiscard]] Result<DependantsReport> ofDashboard(OrgId orgId, const QString &uid);
    /// Dependants of the dashboards in the folder, at any depth.
    [[nodiscard]] Result<DependantsReport> ofFolder(OrgId orgId, const QString &uid);

    /// All teams that have members, sorted by name.
    [[nodiscard]] Result<std::vector<TeamRoster>> rosters(OrgId orgId);
    /// Folder grants come first. Sorted by title.
    [[nodiscard]] Result<std::vector<TeamGrant>> grantsOf(OrgId orgId, TeamId teamId);

private:
    struct Query
    {
        QString kind;
        QString sql; // selects a title in the first column
        SqlValues values;
    };
    Result<DependantsReport> runQueries(const std::vector<Query> &queries);
    /// Dependants of the dashboards whose @p column has one of the @p values.
    Result<DependantsReport> ofDashboards(OrgId orgId, const QString &column, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash
