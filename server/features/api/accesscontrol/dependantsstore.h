#pragma once

#include "api/holdings.h"
#include "platform/storage/database.h"

namespace mdash {

struct DependantsReport;

/// What depends on a thing: in short for whoever is about to delete it, without kinds of which there are none; for teams also in full.
class DependantsStore
{
public:
    explicit DependantsStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<DependantsReport> ofOrganisation(OrgId orgId);
    /// A person or a service account.
    [[nodiscard]] Result<DependantsReport> ofMember(OrgId orgId, UserId userId);
    [[nodiscard]] Result<DependantsReport> ofTeam(OrgId orgId, TeamId teamId);
    [[nodiscard]] Result<DependantsReport> ofDashboard(OrgId orgId, const QString &uid);
    /// Of the dashboards in it, at any depth.
    [[nodiscard]] Result<DependantsReport> ofFolder(OrgId orgId, const QString &uid);

    /// All teams that have members, by name.
    [[nodiscard]] Result<std::vector<TeamRoster>> rosters(OrgId orgId);
    /// On folders first, by title.
    [[nodiscard]] Result<std::vector<TeamGrant>> grantsOf(OrgId orgId, TeamId teamId);

private:
    struct Question
    {
        QString kind;
        QString sql; // a title in the first column
        SqlValues values;
    };
    Result<DependantsReport> answer(const std::vector<Question> &questions);
    /// Of those whose @p column has one of the @p values.
    Result<DependantsReport> ofDashboards(OrgId orgId, const QString &column, const SqlValues &values);

    Database &m_database;
};

} // namespace mdash
