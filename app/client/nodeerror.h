#pragma once

#include "base/error.h"
#include "client/httpclient.h"

namespace mdash::console {

/// Parses a node's error response: {"message", "messageId"}. Where clients compare the message text, the reason is in "error".
[[nodiscard]] Error errorIn(const NodeOutcome &outcome);
/// Whether a load balancer or proxy responded itself, because no node did.
[[nodiscard]] bool isBalancerError(const NodeOutcome &outcome);
/// Whether a node refused the request without handling it, because it is still starting.
[[nodiscard]] bool isStartingError(const NodeOutcome &outcome);
/// Returns the id of the request in the node's logs, or an empty string if the response has none.
[[nodiscard]] QString requestIdIn(const NodeOutcome &outcome);

} // namespace mdash::console
