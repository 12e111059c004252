#pragma once

#include "base/epochtime.h"
#include "platform/cluster/outagetimers.h"
#include "platform/storage/database.h"

namespace mdash {

/// After a database outage the stored alert states are stale, until the owners of all shards have stored what they evaluated meanwhile.
/// Nothing must be notified from them in that time. The first node to notice the outage records it for all others.
class OutageRecovery
{
public:
    static constexpr Millis maxDuration = timers::stateRecovery;

    explicit OutageRecovery(Database &database) : m_database(database) {}

    /// Whether the stored states are stale. Starts the recovery if no node has renewed a shard's lease for too long. That time is shorter
    /// if the caller itself @p wasDisconnected, because the owners may otherwise just have died.
    [[nodiscard]] Result<bool> isInProgress(bool wasDisconnected);
    /// Call when the states of all shards of @p owner are current.
    Result<void> finish(const QString &owner);

private:
    Database &m_database;
};

} // namespace mdash
