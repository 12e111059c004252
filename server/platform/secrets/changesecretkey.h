#pragma once

#include "platform/storage/database.h"

namespace mdash {

/// Implements `admin change-secret-key`. Makes @p present the cluster's key and re-encrypts everything that was encrypted with @p previous.
/// Without the former key, that data is lost. All users must sign in again. Fails with Conflict while a node is running, and with
/// InvalidInput if @p previous is the wrong key. @p alongside runs in the same transaction.
[[nodiscard]] Result<void> changeSecretKey(Database &database, const Secret &present, const std::optional<Secret> &previous,
                                           const std::function<Result<void>()> &alongside);

} // namespace mdash
