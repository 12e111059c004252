#pragma once

#include "features/identity/organisations/organisationsservice.h"
#include "features/identity/people/usersstore.h"

namespace mdash {

/// Where new users go, and which passwords are accepted.
struct NewUserPolicy
{
    bool autoAssignOrg = true;
    OrgId autoAssignOrgId{1};
    OrgRole autoAssignRole = OrgRole::Viewer;
    bool requiresStrongPasswords = false; // `[auth.basic] password_policy`
};

/// People: who there is, what they are called, and who administrates the server. One per worker.
class UsersService
{
public:
    UsersService(UsersStore &users, OrganisationsStore &organisations, MembersStore &members, const NewUserPolicy &policy)
        : m_users(users), m_organisations(organisations), m_members(members), m_policy(policy)
    {
    }

    /// Fails with NotFound "user not found".
    [[nodiscard]] Result<User> find(UserId id);
    [[nodiscard]] Result<User> findByIdentifier(const QString &loginOrEmail);
    [[nodiscard]] Result<std::optional<User>> findByConfirmedName(const QString &name) { return m_users.findByConfirmedName(name); }
    /// Which of "login" and "email" are unconfirmed.
    [[nodiscard]] Result<QStringList> unconfirmedFieldsOf(const User &user);
    [[nodiscard]] Result<ListPage<User>> list(const ListFilter &filter) { return m_users.list(filter); }
    [[nodiscard]] Result<UserId> idOf(const QString &idOrUid) { return m_users.idOf(idOrUid); }

    /// The profile as it would be stored: trimmed, with the e-mail address as login if there is none. Fails with
    /// InvalidInput if it names neither, or a field is too long.
    [[nodiscard]] static Result<UserProfile> checkedProfile(UserProfile profile);
    /// Fails with InvalidInput @p refusal unless it has at least 4 characters and at most 1024 bytes, and satisfies the policy.
    [[nodiscard]] Result<void> checkPassword(const Secret &password, const UserText &refusal) const;

    /// @p takeInvitation, if set, runs in the same transaction, and the login is then the user's own choice.
    /// @p profile is checked. Without @p orgId the policy says where he goes, without @p role as what. Fails with PreconditionFailed if
    /// login or e-mail is taken, with InvalidInput "organization not found".
    Result<User> create(const UserProfile &profile, const QString &passwordHash, OrgId orgId, std::optional<OrgRole> role = {},
                        const std::function<Result<void>()> &takeInvitation = {});
    /// Fails with Forbidden for an external user.
    [[nodiscard]] Result<void> requireLocalPassword(UserId id);
    /// Fails with Conflict if login or e-mail is another one's, and with Forbidden if it changes those of an external user.
    Result<void> setProfile(UserId id, const UserProfile &profile, NameAuthor author);
    /// Ends the user's sessions but @p kept. Fails as requireLocalPassword().
    Result<void> setPassword(UserId id, const QString &hash, SessionId kept);
    /// The hash of the user's password; nothing if he has none.
    [[nodiscard]] Result<std::optional<QString>> passwordHashOf(UserId id) { return m_users.passwordHashOf(id); }
    Result<void> setHelpFlags(UserId id, qint64 flags);
    /// Fails with Unauthenticated "Not a valid organization" unless he is a member.
    Result<void> setActiveOrg(UserId id, OrgId orgId);

    Result<void> setAdmin(UserId id, bool isAdmin);
    Result<void> setDisabled(UserId id, bool isDisabled);
    Result<void> remove(UserId id);

private:
    struct Place
    {
        OrgId orgId;
        OrgRole role;
    };
    [[nodiscard]] Result<Place> placeFor(OrgId wanted, const UserProfile &profile);
    [[nodiscard]] Result<Place> ownPlace(const UserProfile &profile);

    UsersStore &m_users;
    OrganisationsStore &m_organisations;
    MembersStore &m_members;
    NewUserPolicy m_policy;
};

} // namespace mdash
