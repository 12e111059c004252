#pragma once

#include "platform/http/request.h"

namespace mdash {

/// Fails with Forbidden unless all InfluxQL and Flux that a server could take from @p request only reads. @p path is decoded.
[[nodiscard]] Result<void> checkInfluxRequestOnlyReads(const Request &request, std::string_view path);

} // namespace mdash
