#pragma once

#include "client/requestnote.h"

namespace mdash::console {

/// `node-a · GET /api/users · 500 · request 4bf9…`
[[nodiscard]] QString requestText(const RequestNote &request);
/// The same after its time; empty for an error that no request had.
[[nodiscard]] QString errorPlace(const Error &error);
/// All that is known of @p error, a line each, for a ticket.
[[nodiscard]] QString errorDetails(const Error &error);

} // namespace mdash::console
