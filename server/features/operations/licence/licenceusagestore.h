#pragma once

#include "api/licence.h"
#include "platform/storage/database.h"

namespace mdash {

/// The daily number of active users.
class LicenceUsageStore
{
public:
    explicit LicenceUsageStore(Database &database) : m_database(database) {}

    /// Counts the users who are not disabled and were seen in the last 30 days, by the database's clock.
    [[nodiscard]] Result<LicenceUsageDay> today();
    /// Stores today() as the current day's figure, and deletes figures older than 400 days.
    Result<qint64> record();
    /// Oldest first. The last entry is today().
    [[nodiscard]] Result<std::vector<LicenceUsageDay>> days();

private:
    Database &m_database;
};

} // namespace mdash
