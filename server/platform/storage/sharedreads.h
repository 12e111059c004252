#pragma once

#include "platform/storage/sqlvalue.h"

#include <any>
#include <array>
#include <chrono>
#include <memory>
#include <mutex>

namespace mdash {

/// The newest answers of some statements, with the instant before which none was sent. Whoever was waiting by then may take such an
/// answer as his own: it holds every commit that he can know of. So this is no cache, and nothing has to tell it of changes.
/// One for all connections of a node; thread-safe.
class SharedReads
{
public:
    using Instant = std::chrono::steady_clock::time_point;
    using Answer = std::shared_ptr<const std::any>;

    /// Null unless it was asked after @p since.
    [[nodiscard]] Answer find(const QString &sql, const SqlValues &values, Instant since);
    void put(const QString &sql, const SqlValues &values, Instant askedAt, std::any answer);

private:
    struct Slot
    {
        std::mutex mutex; // guards the rest
        QString sql;
        SqlValues values;
        Instant askedAt;
        Answer answer;
    };
    Slot &slotOf(const QString &sql, const SqlValues &values);

    std::array<Slot, 256> m_slots; // an answer is of use for a few milliseconds; two that meet in a slot cost a statement
};

} // namespace mdash
