#pragma once

#include "base/error.h"

namespace mdash {

/// InvalidInput with a sentence that clients know and compare, and beside it, as `error`, the @p reason that people need: which
/// member, its value, what was expected. Without a reason the sentence stands alone.
[[nodiscard]] tl::unexpected<Error> refuse(UserText sentence, const UserText &reason);
/// refuse() of a body of the wrong shape: "bad request data".
[[nodiscard]] tl::unexpected<Error> badRequestData(const UserText &reason = {});

} // namespace mdash
