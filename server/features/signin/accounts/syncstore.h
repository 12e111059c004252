#pragma once

#include "features/identity/people/identitiesstore.h"
#include "features/signin/accounts/externaluser.h"
#include "platform/storage/database.h"

namespace mdash {

/// The statements that only the account sync needs.
class SyncStore
{
public:
    explicit SyncStore(Database &database) : m_database(database) {}

    /// Makes other syncs of this user wait until the transaction ends.
    Result<void> lockUser(UserId userId);

    /// The methods to which the user is linked, starting with that of the latest sign-in.
    [[nodiscard]] Result<QStringList> methodsByLatestSignIn(UserId userId);
    Result<void> setSignInMethod(UserId userId, const QString &method);
    Result<void> setMethodOfRoles(UserId userId, const QString &method, const OrgRoles &roles);
    /// Returns whether that is a change.
    Result<bool> setMarkedDisabled(UserId userId, const QString &method, bool isMarked);
    /// Ends the sessions that @p method may have started, or all if it is empty, and returns their number.
    Result<qint64> endSessions(Transaction &transaction, UserId userId, const QString &method);

    Result<void> recordConflict(const ExternalUser &user, UserId existing);
    /// The latest 200 whose subject is still not linked.
    [[nodiscard]] Result<std::vector<IdentityConflict>> conflicts();
    /// Removes the conflict. Returns the link that would resolve it, or nothing if there is no such conflict.
    Result<std::optional<LinkedIdentity>> takeConflict(qint64 id);
    Result<qint64> removeOldConflicts(qint64 limit);

private:
    /// The user's next request with a JWT or proxy headers is synchronised again.
    Result<void> forgetAppliedHeaders(UserId userId);

    Database &m_database;
};

} // namespace mdash
