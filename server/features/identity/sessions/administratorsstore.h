#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Finds out whether anyone can manage the cluster. Disabled users and service accounts do not count.
class AdministratorsStore
{
public:
    explicit AdministratorsStore(Database &database) : m_database(database) {}

    /// The first server administrator by login. Not set if there is none.
    [[nodiscard]] Result<UserId> first();
    [[nodiscard]] Result<UserId> firstOtherThan(UserId id);
    [[nodiscard]] Result<bool> hasAnyUser();

private:
    Result<UserId> firstUser(const QString &restOfQuery, const SqlValues &values = {});

    Database &m_database;
};

} // namespace mdash
