#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// `admin change-secret-key`: makes @p present the cluster's, and seals anew what was sealed with the @p former one; without
/// it that is lost. Everybody has to sign in again. Fails with Conflict while a node runs, with InvalidInput if @p former is another key.
[[nodiscard]] Result<void> changeSecretKey(Database &database, const Secret &present, const std::optional<Secret> &former);

} // namespace mdash
