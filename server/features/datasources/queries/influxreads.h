#pragma once

#include "platform/http/request.h"

namespace mdash {

/// Whether the InfluxQL or Flux in @p request only reads. False if in doubt, for example about a keyword in a string.
[[nodiscard]] bool isInfluxRead(const Request &request);

} // namespace mdash
