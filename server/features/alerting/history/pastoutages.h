#pragma once

#include "base/epochtime.h"
#include "platform/storage/database.h"

namespace mdash {

struct PastOutage
{
    enum class Kind {
        Database,
        AllNodes,
        Crash, // a node restarted at `to`; when it had stopped is not recorded, so `from` is zero
    };
    Kind kind = Kind::Database;
    TimePoint from{}, to{};
};

/// The outages that ended after @p since, according to the cluster events.
[[nodiscard]] Result<std::vector<PastOutage>> readPastOutages(Database &database, TimePoint since);

} // namespace mdash
