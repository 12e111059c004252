#pragma once

#include "client/requestinfo.h"

namespace mdash::console {

/// `node-a · GET /api/users · 500 · request 4bf9…`
[[nodiscard]] QString requestText(const RequestInfo &request);
/// Like requestText(), prefixed with the time. Empty if @p error has no request attached.
[[nodiscard]] QString errorLocation(const Error &error);
/// All details of @p error, one per line, for a support ticket.
[[nodiscard]] QString errorDetails(const Error &error);

} // namespace mdash::console
