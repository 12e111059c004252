#pragma once

#include "features/identity/people/identifiersstore.h"
#include "features/identity/people/namesstore.h"
#include "features/identity/people/user.h"
#include "platform/storage/database.h"

#include <vector>

namespace mdash {

/// Rows of user_account for people, and what they may type to sign in (user_identifier).
class UsersStore
{
public:
    /// Without @p policy it reads no links, so that commands also work before the schema is migrated.
    explicit UsersStore(Database &database, NameIndexCache *kept = nullptr, const CurrentSignInPolicy *policy = nullptr)
        : m_database(database), m_names(database, kept), m_policy(policy)
    {}

    /// People and service accounts.
    [[nodiscard]] Result<std::optional<User>> find(UserId id);
    /// By login or e-mail address, without case; people only.
    [[nodiscard]] Result<std::optional<User>> findByIdentifier(const QString &loginOrEmail);
    /// The same, but without unconfirmed names. Use it wherever a name gives access.
    [[nodiscard]] Result<std::optional<User>> findByConfirmedName(const QString &loginOrEmail);
    /// The same for many names, in their order. An unknown name gives an unset id.
    [[nodiscard]] Result<std::vector<UserId>> idsOfConfirmedNames(QStringList names);
    /// In lower case.
    [[nodiscard]] Result<QStringList> unconfirmedNamesOf(UserId id) { return IdentifiersStore(m_database).unconfirmedOf(id); }

    /// People by login, e-mail address or name, in order of login.
    [[nodiscard]] Result<ListPage<User>> list(const ListFilter &filter);
    /// What a path names by number or by uid. Fails with InvalidInput "id is invalid" if it is neither.
    [[nodiscard]] Result<UserId> idOf(const QString &idOrUid);

    struct NewUser
    {
        UserProfile profile;
        QString passwordHash;
        OrgId orgId;
        OrgRole role = OrgRole::Viewer;
        bool isAdmin = false;
        bool hasChosenLogin = false; // only the address is confirmed
        std::function<Result<void>()> beforeInsert{}; // runs in the same transaction
    };
    /// Makes the user, his identifiers and his membership. Fails with Conflict if login or e-mail is anybody's.
    Result<UserId> insert(const NewUser &user);
    /// The same for callers that have a transaction of their own.
    Result<UserId> insertRows(const NewUser &user);

    // These answer false if there is no such user.
    /// Fails with Conflict if login or e-mail is another one's.
    Result<bool> setProfile(UserId id, const UserProfile &profile, NameAuthor author = NameAuthor::Administrator);
    Result<bool> setActiveOrg(UserId id, OrgId orgId);
    Result<bool> setHelpFlags(UserId id, qint64 flags);
    /// Ends the user's sessions but @p kept, and what he was mailed to set a password, in the same transaction.
    Result<bool> setPassword(UserId id, const QString &hash, SessionId kept);
    /// The same for callers that have a transaction of their own.
    Result<bool> setPassword(Transaction &transaction, UserId id, const QString &hash, SessionId kept);
    /// Replaces the hash of the same password, if it is still @p old.
    Result<void> replacePasswordHash(UserId id, const QString &old, const QString &hash);
    [[nodiscard]] Result<std::optional<QString>> passwordHashOf(UserId id);

    enum class Change { Done, NoUser, LastAdministrator };
    // The check for the last server administrator and the change are one: parallel calls leave one.
    Result<Change> setAdmin(UserId id, bool isAdmin);
    /// Disabling ends the user's sessions.
    Result<Change> setDisabled(UserId id, bool isDisabled);
    /// Removes the user with everything that is his alone.
    Result<Change> remove(UserId id);

    // The same operations as part of the caller's transaction.
    Result<bool> setProfile(Transaction &transaction, UserId id, const UserProfile &profile, NameAuthor author);
    Result<Change> setAdmin(Transaction &transaction, UserId id, bool isAdmin);
    Result<Change> setDisabled(Transaction &transaction, UserId id, bool isDisabled);
    /// Ends the user's sessions except @p kept, and the codes with which one could be started.
    Result<void> signOut(Transaction &transaction, UserId id, const QString &reason, SessionId kept);

private:
    [[nodiscard]] const QString &selectUsers() const;
    [[nodiscard]] User userOf(const Row &row) const;
    Result<std::optional<Change>> wouldNotLeaveAnAdministrator(UserId id);
    Database &m_database;
    NamesStore m_names;
    const CurrentSignInPolicy *m_policy;
};

} // namespace mdash
