#pragma once

#include "base/json.h"
#include "features/content/orgcontent.h"
#include "platform/storage/database.h"

namespace mdash {

/// What follows the `alert` blocks of a dashboard's panels: the feature that has it tells the DashboardsService of its worker. Called
/// within the transaction that changes a dashboard which has such blocks, or had. One per worker.
class DashboardAlerts
{
public:
    virtual ~DashboardAlerts() = default;
    /// @p json is the dashboard as it is saved.
    virtual Result<void> follow(Transaction &transaction, OrgId orgId, const DashboardEntry &dashboard, std::string_view json,
                                const QString &by) = 0;
    virtual Result<void> remove(Transaction &transaction, OrgId orgId, DashboardId id, const QString &by) = 0;
};

/// Whether a panel of @p dashboard has an `alert` block, in rows of any age too.
[[nodiscard]] bool hasPanelAlerts(const JsonValue &dashboard);

} // namespace mdash
