#pragma once

#include "base/commontexts.h"
#include "base/error.h"

namespace mdash {

/// Returns @p detail, followed by @p reason if there is one. Only server administrators may see why a connection failed, because others
/// could use it to scan a network. Call this when writing a response, never on data that is stored, cached or shared.
[[nodiscard]] inline UserText withFailureReason(const UserText &detail, const UserText &reason, bool isServerAdmin)
{
    return isServerAdmin && !reason.isEmpty() ? withLabel(detail, reason) : detail;
}

/// Returns @p error with its reason moved into its detail, or dropped.
[[nodiscard]] inline Error withFailureReason(Error error, bool isServerAdmin)
{
    error.detail = withFailureReason(error.detail, error.reason, isServerAdmin);
    error.reason.clear();
    return error;
}

} // namespace mdash
