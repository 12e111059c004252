#pragma once

#include "features/outage/copy/copyfile.h"

namespace mdash {

/// The duplicate of the local copy that outage mode changes. It is never written back.
struct WorkingCopy
{
    CopyHeader header;
    DatabaseOptions database;

    /// Continues with the one of an earlier run if that was made from the copy of @p current, so that a restart keeps the alerts' timers.
    /// @p now is the database's clock.
    [[nodiscard]] static Result<WorkingCopy> open(const OutageFiles &files, const CopyHeader &current, std::function<TimePoint()> now);
    /// Takes over all but the alert states and silences from a local copy that is newer than @p present, while the features use the working
    /// copy. Returns its new header.
    [[nodiscard]] static Result<CopyHeader> refresh(const OutageFiles &files, const CopyHeader &present);
    static void remove(const OutageFiles &files);
};

} // namespace mdash
