#pragma once

#include "features/identity/invitations/invitation.h"
#include "features/identity/people/listpage.h"
#include "platform/storage/database.h"

namespace mdash {

/// Table invitation. Whatever is older than the lifetime is not there.
class InvitationsStore
{
public:
    InvitationsStore(Database &database, std::chrono::milliseconds lifetime) : m_database(database), m_lifetime(lifetime.count()) {}

    /// Also deletes the ones that are too old.
    Result<void> insert(const NewInvitation &offer, const QString &code);
    [[nodiscard]] Result<ListPage<Invitation>> list(OrgId orgId, const ListFilter &filter);
    [[nodiscard]] Result<std::optional<Invitation>> find(const QString &code);
    [[nodiscard]] Result<std::vector<QString>> addresses(OrgId orgId, bool onlyMailed);
    [[nodiscard]] std::chrono::milliseconds validity() const { return std::chrono::milliseconds(m_lifetime); }
    /// The mail server took the link.
    Result<void> noteMailed(const QString &code);
    /// True if it was there: of several who try, one.
    Result<bool> remove(OrgId orgId, const QString &code);
    [[nodiscard]] qint64 lifetimeMs() const { return m_lifetime; }

private:
    Database &m_database;
    qint64 m_lifetime; // ms
};

} // namespace mdash
