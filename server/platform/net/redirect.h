#pragma once

#include "platform/net/egress.h"

namespace mdash {

/// The request that follows when @p request got @p status and the absolute URL @p location; nullopt if that response is final.
/// As in Go's client, 307 and 308 repeat the request, while 301, 302 and 303 make it a GET without a body.
[[nodiscard]] std::optional<EgressRequest> redirectedRequest(const EgressRequest &request, int status, const std::string &location);

} // namespace mdash
