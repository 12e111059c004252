#pragma once

#include "base/clock.h"
#include "features/identity/sessions/identity.h"
#include "platform/storage/database.h"

namespace mdash {

/// Finds the user of a request without a session in one statement, and remembers which headers were last applied to them.
class HeaderUsersStore
{
public:
    explicit HeaderUsersStore(Database &database) : m_database(database) {}

    struct Linked
    {
        Identity identity;
        QString syncHash;
        TimePoint syncedAt, now;
    };
    /// If @p wantedOrg is not set, the role is that in the user's active organisation.
    [[nodiscard]] Result<std::optional<Linked>> find(const QString &method, const QString &subject, OrgId wantedOrg);
    Result<void> markSynced(const QString &method, const QString &subject, const QString &syncHash);

private:
    Database &m_database;
};

} // namespace mdash
