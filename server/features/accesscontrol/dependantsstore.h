#pragma once

#include "platform/storage/database.h"

namespace mdash {

struct DependantsReport;

/// What depends on a thing that somebody is about to delete. Kinds of which there are none are left out.
class DependantsStore
{
public:
    explicit DependantsStore(Database &database) : m_database(database) {}

    [[nodiscard]] Result<DependantsReport> ofOrganisation(OrgId orgId);
    /// A person or a service account.
    [[nodiscard]] Result<DependantsReport> ofMember(OrgId orgId, UserId userId);
    [[nodiscard]] Result<DependantsReport> ofTeam(OrgId orgId, TeamId teamId);
    [[nodiscard]] Result<DependantsReport> ofDashboard(OrgId orgId, DashboardId id, const QString &uid);

private:
    struct Question
    {
        QString kind;
        QString sql; // a title a row
        SqlValues values;
    };
    Result<DependantsReport> answer(const std::vector<Question> &questions);

    Database &m_database;
};

} // namespace mdash
