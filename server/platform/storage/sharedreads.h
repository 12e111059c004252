#pragma once

#include "platform/storage/sqlvalue.h"

#include <any>
#include <array>
#include <chrono>
#include <memory>
#include <mutex>

namespace mdash {

/// Holds the latest results of some statements, each with the earliest time at which it may have been sent. A request that was already
/// waiting at that time may reuse the result, because it includes every commit that the client can have seen. So this is not a cache and
/// needs no invalidation. Shared by all connections of a node. Thread-safe.
class SharedReads
{
public:
    using Instant = std::chrono::steady_clock::time_point;
    using CachedResult = std::shared_ptr<const std::any>;

    /// Null unless the statement was sent after @p since.
    [[nodiscard]] CachedResult find(const QString &sql, const SqlValues &values, Instant since);
    void put(const QString &sql, const SqlValues &values, Instant requestedAt, std::any result);

private:
    struct Slot
    {
        std::mutex mutex; // guards the members below
        QString sql;
        SqlValues values;
        Instant requestedAt;
        CachedResult result;
    };
    Slot &slotOf(const QString &sql, const SqlValues &values);

    std::array<Slot, 256> m_slots; // a result is useful for a few milliseconds; a collision costs one statement
};

} // namespace mdash
