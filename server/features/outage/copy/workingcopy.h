#pragma once

#include "features/outage/copy/copyfile.h"

namespace mdash {

/// The duplicate of the local copy that outage mode changes. It is never written back.
struct WorkingCopy
{
    CopyHeader header;
    DatabaseOptions database;

    /// Continues with the one of an earlier run if that was made from the copy of @p current, so that a restart keeps the alerts' timers.
    [[nodiscard]] static Result<WorkingCopy> open(const OutageFiles &files, const CopyHeader &current);
    static void remove(const OutageFiles &files);
};

} // namespace mdash
