#pragma once

#include "base/json.h"
#include "features/dashboards/content/orgcontent.h"
#include "platform/storage/database.h"

namespace mdash {

/// Observes the `alert` blocks of a dashboard's panels. The implementing feature registers it with its worker's DashboardsService. Called
/// in the transaction that changes a dashboard which has or had such blocks. One per worker.
class DashboardAlerts
{
public:
    virtual ~DashboardAlerts() = default;
    /// @p json is the dashboard as saved.
    virtual Result<void> follow(Transaction &transaction, OrgId orgId, const DashboardEntry &dashboard, std::string_view json,
                                const QString &by) = 0;
    virtual Result<void> remove(Transaction &transaction, OrgId orgId, DashboardId id, const QString &by) = 0;
};

/// Whether a panel of @p dashboard has an `alert` block. Includes panels in rows of any schema version.
[[nodiscard]] bool hasPanelAlerts(const JsonValue &dashboard);

} // namespace mdash
