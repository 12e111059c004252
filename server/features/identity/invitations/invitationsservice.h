#pragma once

#include "features/identity/invitations/invitationsstore.h"
#include "features/identity/users/usersservice.h"

#include <variant>

namespace mdash {

/// Invitations of people who are no users yet. One per worker.
class InvitationsService
{
public:
    InvitationsService(InvitationsStore &store, UsersService &users, const CurrentSignInPolicy &policy, OrganisationsService &organisations)
        : m_store(store), m_users(users), m_policy(policy), m_organisations(organisations)
    {
    }

    /// An invitation, or the user who was added to the organisation at once since he is one already.
    using Outcome = std::variant<Invitation, User>;
    /// Fails with Forbidden if the role is above the caller's, with PreconditionFailed if he is a member already.
    Result<Outcome> invite(const Principal &caller, const QString &loginOrEmail, const QString &name, OrgRole role);
    [[nodiscard]] Result<ListPage<Invitation>> list(OrgId orgId, const ListFilter &filter) { return m_store.list(orgId, filter); }
    /// Fails with NotFound "Invite not found".
    [[nodiscard]] Result<Invitation> find(const QString &code);
    Result<void> noteMailed(const QString &code) { return m_store.noteMailed(code); }
    Result<void> revoke(OrgId orgId, const QString &code);
    /// The account that already has the invited address.
    [[nodiscard]] Result<std::optional<User>> accountOf(const Invitation &invitation);
    /// Makes that account a member.
    Result<void> join(const Invitation &invitation, const User &account) { return m_store.redeem(invitation, account.id); }
    /// The profile of the new user, who gets the invited address. Fails with InvalidInput if @p wanted claims another, or if the password
    /// is too weak.
    [[nodiscard]] Result<UserProfile> checkSignUp(const Invitation &invitation, UserProfile wanted, const Secret &password) const;
    /// Makes the user. @p profile is checked. Fails as find() if another one was faster, and as UsersService::create(); then
    /// the invitation stays.
    Result<User> accept(const Invitation &invitation, const UserProfile &profile, const QString &passwordHash);

private:
    InvitationsStore &m_store;
    UsersService &m_users;
    const CurrentSignInPolicy &m_policy;
    OrganisationsService &m_organisations;
};

} // namespace mdash
