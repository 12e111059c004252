#pragma once

#include "base/json.h"
#include "features/content/orgcontent.h"
#include "model/principal.h"
#include "platform/storage/database.h"

namespace mdash {

/// Keeps rows of another feature in step with dashboards. One per worker.
class DashboardObserver
{
public:
    virtual ~DashboardObserver() = default;
    /// In the transaction of each save, which an error undoes. @p model is the JSON as it came.
    virtual Result<void> saved(Transaction &transaction, const Principal &caller, const DashboardEntry &dashboard,
                               const JsonValue &model) = 0;
};

} // namespace mdash
