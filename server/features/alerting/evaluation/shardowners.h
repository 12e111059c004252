#pragma once

#include "api/alertingshards.h"
#include "platform/storage/database.h"

namespace mdash {

/// Reads which node writes the states of which rules.
class ShardHolders
{
public:
    explicit ShardHolders(Database &database) : m_database(database) {}

    /// Everything but the mode.
    [[nodiscard]] Result<AlertShardsAnswer> all();

private:
    Database &m_database;
};

} // namespace mdash
