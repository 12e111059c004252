#pragma once

#include "base/error.h"
#include "client/httpline.h"

namespace mdash::console {

/// How a node explains an answer that is no success: {"message", "messageId"}, and the reason in "error" where clients compare the message.
[[nodiscard]] Error errorIn(const NodeOutcome &outcome);
/// Under which its logs have that request; empty if it does not say.
[[nodiscard]] QString requestIdIn(const NodeOutcome &outcome);

} // namespace mdash::console
