#pragma once

#include "model/principal.h"
#include "platform/storage/database.h"

namespace mdash {

/// Restores the alert rules that were deleted with a folder or dashboard. Alerting gives it to the TrashService of its worker.
class TrashedRules
{
public:
    virtual ~TrashedRules() = default;
    /// @p folderUid is empty for the panel alerts of a dashboard at the top level. Returns a warning for each rule that has to stay
    /// deleted; fails if the quota of rules is reached.
    virtual Result<QStringList> restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                        const QString &folderUid) = 0;
};

} // namespace mdash
