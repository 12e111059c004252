#pragma once

#include "base/error.h"

namespace mdash {

/// @p detail, followed by @p reason if there is one. Only server administrators may read why a connection failed: others could scan a
/// network with it. So call this where a response is written, never on what is stored, cached or shared.
[[nodiscard]] inline QString withFailureReason(const QString &detail, const QString &reason, bool isServerAdmin)
{
    return isServerAdmin && !reason.isEmpty() ? detail + QStringLiteral(": ") + reason : detail;
}

/// @p error with its reason moved into its detail, or dropped.
[[nodiscard]] inline Error withFailureReason(Error error, bool isServerAdmin)
{
    error.detail = withFailureReason(error.detail, error.reason, isServerAdmin);
    error.reason.clear();
    return error;
}

} // namespace mdash
