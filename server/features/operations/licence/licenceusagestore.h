#pragma once

#include "api/licence.h"
#include "platform/storage/database.h"

namespace mdash {

/// How many people use the installation, day by day.
class LicenceUsageStore
{
public:
    explicit LicenceUsageStore(Database &database) : m_database(database) {}

    /// People who are not disabled and were seen in the last 30 days, at the database's time.
    [[nodiscard]] Result<LicenceUsageDay> today();
    /// Keeps today() as this day's figure, and forgets those older than 400 days.
    Result<qint64> record();
    /// Oldest first; the last is today().
    [[nodiscard]] Result<std::vector<LicenceUsageDay>> days();

private:
    Database &m_database;
};

} // namespace mdash
