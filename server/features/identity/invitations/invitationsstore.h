#pragma once

#include "features/identity/invitations/invitation.h"
#include "features/identity/people/listpage.h"
#include "platform/storage/database.h"

namespace mdash {

[[nodiscard]] tl::unexpected<Error> noSuchInvitation();

/// Table invitation. Whatever is older than the lifetime, or whose author has lost the right to invite, is not there.
class InvitationsStore
{
public:
    InvitationsStore(Database &database, std::chrono::milliseconds lifetime) : m_database(database), m_lifetime(lifetime.count()) {}

    /// Replaces the organisation's invitations to the same address, and deletes the ones that are too old.
    Result<void> insert(const NewInvitation &offer, const QString &code);
    [[nodiscard]] Result<ListPage<Invitation>> list(OrgId orgId, const ListFilter &filter);
    [[nodiscard]] Result<std::optional<Invitation>> find(const QString &code);
    [[nodiscard]] Result<std::vector<QString>> addresses(OrgId orgId, bool onlyMailed);
    [[nodiscard]] std::chrono::milliseconds validity() const { return std::chrono::milliseconds(m_lifetime); }
    /// The mail server took the link.
    Result<void> noteMailed(const QString &code);
    /// True if it was there: of several who try, one.
    Result<bool> remove(OrgId orgId, const QString &code);
    /// Ends @p invitation and all others of its organisation to that address. Fails with NotFound if it has ended already.
    Result<void> take(const Invitation &invitation);
    /// Takes the invitation and makes the user a member, unless they are one, in one transaction.
    Result<void> redeem(const Invitation &invitation, UserId userId);
    [[nodiscard]] qint64 lifetimeMs() const { return m_lifetime; }

private:
    Result<qint64> removeAllTo(const NewInvitation &offer);

    Database &m_database;
    qint64 m_lifetime; // ms
};

} // namespace mdash
