#pragma once

#include "platform/net/egress.h"

namespace mdash {

/// The next request after @p request received @p status and the absolute URL @p location. nullopt if the response is final. As in Go's
/// client, 307 and 308 repeat the request, while 301, 302 and 303 turn it into a GET without a body.
[[nodiscard]] std::optional<EgressRequest> redirectedRequest(const EgressRequest &request, int status, const std::string &location);

} // namespace mdash
