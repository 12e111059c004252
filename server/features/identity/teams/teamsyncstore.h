#pragma once

#include "api/signin.h"
#include "platform/storage/database.h"

#include <QSet>

namespace mdash {

/// Keeps the members of teams in line with the groups of teams and users, whichever of them changes. Members who were added by hand stay.
/// Both operations call NamesStore::recordChange() before they compare. Its row lock keeps each from missing the other's change.
class TeamSyncStore
{
public:
    TeamSyncStore(Database &database, Transaction &transaction) : m_database(database), m_transaction(transaction) {}

    struct Changes
    {
        std::vector<SignInTeam> teams; // those of the groups, and those that were left
        QStringList joined, left; // names
    };
    /// Stores @p groups, and makes the user a member of their teams in the user's organisations. The caller has locked the user.
    Result<Changes> syncUser(UserId userId, const QString &method, const QStringList &groups);
    /// Applies the users' stored groups to a team whose groups have changed. Members whose groups have never been stored stay.
    Result<void> syncTeam(TeamId id);

private:
    /// Returns whether they have changed.
    Result<bool> storeGroups(UserId userId, const QString &method, QSet<QString> hashes);

    Database &m_database;
    Transaction &m_transaction;
};

} // namespace mdash
