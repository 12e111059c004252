#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// SQL conditions: the author of the row @p alias of invitation or password_reset still has the right to send it.
[[nodiscard]] QString invitationHasAuthor(const QString &alias);
[[nodiscard]] QString passwordLinkHasAuthor(const QString &alias);

/// Ends invitations and password links when something changes about the people that they concern. Runs in the caller's transaction.
class OpenLinksStore
{
public:
    explicit OpenLinksStore(Database &database) : m_database(database) {}

    /// Call after @p author has lost a right. Their links then stay ended if they get it back.
    Result<void> endOfAuthor(UserId author);
    /// Those to any confirmed name of the user, in one organisation or, without @p orgId, in all.
    Result<void> endInvitationsTo(UserId user, OrgId orgId = {});

private:
    Database &m_database;
};

} // namespace mdash
