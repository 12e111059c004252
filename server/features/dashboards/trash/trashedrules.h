#pragma once

#include "model/principal.h"
#include "platform/storage/database.h"

namespace mdash {

/// Restores the alert rules that were deleted with a folder or dashboard. Alerting registers it with its worker's TrashService.
class TrashedRules
{
public:
    virtual ~TrashedRules() = default;
    /// @p folderUid is empty for the panel alerts of a top-level dashboard. Returns a warning for each rule that cannot be restored. Fails
    /// if the rule quota is reached.
    virtual Result<UserTextList> restore(Transaction &transaction, const Principal &caller, const std::vector<qint64> &ruleIds,
                                         const QString &folderUid) = 0;
};

} // namespace mdash
