#pragma once

#include "base/clock.h"
#include "platform/storage/database.h"

// An operator's decision that nodes give up their copies for what the database holds.
namespace mdash {

struct NewStart
{
    enum class Command { Migrate, Restore };

    Command command;
    QString operatorName;
    // Where the command runs. Both may be empty.
    QString clusterOfCopy;
    Secret secretKey;
};

Result<void> recordNewStart(Database &database, const NewStart &start);
/// Whether a command since @p time is meant for the nodes of @p clusterId. It names or has restored that cluster. Or it names none,
/// and the database has been restored or initialised since then, with their @p secretKey.
[[nodiscard]] Result<bool> hasNewStartFor(Database &database, const QString &clusterId, const Secret &secretKey, TimePoint time);

} // namespace mdash
