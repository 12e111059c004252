#pragma once

#include "features/identity/references/ownedkind.h"
#include "platform/storage/database.h"

namespace mdash {

/// What only the audit log knows about an account, for as long as it keeps its events.
class AccountHistoryStore
{
public:
    explicit AccountHistoryStore(Database &database) : m_database(database) {}

    /// The user's earlier e-mail addresses and logins that no account has now.
    [[nodiscard]] Result<QStringList> formerAddressesOf(UserId user);
    /// The members of the organisation who joined by an invitation that @p inviter had sent to their address.
    [[nodiscard]] Result<OwnedKind::Items> invitedBy(const Principal &inviter);

private:
    Database &m_database;
};

} // namespace mdash
