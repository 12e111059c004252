#pragma once

#include "base/json.h"
#include "features/dashboards/content/orgcontent.h"
#include "model/principal.h"
#include "platform/storage/database.h"

namespace mdash {

/// Keeps the rows of another feature in sync with dashboards. One per worker.
class DashboardObserver
{
public:
    virtual ~DashboardObserver() = default;
    /// Called in the transaction of each save. An error rolls it back. @p model is the JSON as received.
    virtual Result<void> saved(Transaction &transaction, const Principal &caller, const DashboardEntry &dashboard, const JsonValue &model,
                               bool isMoved) = 0;
    /// Called after saved() if the dashboard comes from the trash. Returns warnings about what it lacks.
    virtual Result<UserTextList> restored(const Principal &, const JsonValue & /*model*/) { return {}; }
};

} // namespace mdash
