#pragma once

#include "api/alerting/alertingshards.h"
#include "platform/storage/database.h"

namespace mdash {

/// Reads which node writes the states of which rules.
class ShardOwners
{
public:
    explicit ShardOwners(Database &database) : m_database(database) {}

    /// Fills every field except the mode.
    [[nodiscard]] Result<AlertShardsResponse> all();

private:
    Database &m_database;
};

} // namespace mdash
