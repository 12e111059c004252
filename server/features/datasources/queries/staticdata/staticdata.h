#pragma once

#include "features/datasources/queries/protocolbackend.h"

namespace mdash {

/// The plugin marcusolsson-static-datasource, whose queries contain their result.
[[nodiscard]] SourceProtocol staticDataProtocol();

} // namespace mdash
