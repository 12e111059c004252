#pragma once

#include "features/signin/accounts/externaluser.h"
#include "platform/storage/database.h"

namespace mdash {

/// The statements that only the account sync needs: team sync and the table identity_conflict.
class SyncStore
{
public:
    explicit SyncStore(Database &database) : m_database(database) {}

    /// Makes other syncs of this user wait until the transaction ends.
    Result<void> lockUser(UserId userId);

    struct TeamChanges
    {
        std::vector<SignInTeam> teams; // those of the groups, and those that were left
        QStringList joined, left; // names
    };
    /// Makes the user a member of the teams of @p groups in the user's organisations. Memberships that were added manually stay.
    Result<TeamChanges> syncTeams(Transaction &transaction, UserId userId, const QStringList &groups, Qt::CaseSensitivity sensitivity);

    Result<void> recordConflict(const ExternalUser &user, UserId existing);
    /// The latest 200 whose subject is still not linked.
    [[nodiscard]] Result<std::vector<IdentityConflict>> conflicts();
    /// Removes the conflict, after linking its subject to its user if @p links is set. Returns that user, or fails with NotFound.
    /// Linking ends the user's sessions, except @p kept.
    Result<UserId> resolveConflict(Transaction &transaction, qint64 id, bool links, SessionId kept);
    Result<qint64> removeOldConflicts();

private:
    Database &m_database;
};

} // namespace mdash
