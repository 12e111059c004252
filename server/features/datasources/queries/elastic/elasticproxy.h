#pragma once

#include "features/datasources/queries/elastic/elasticoptions.h"
#include "platform/http/request.h"

namespace mdash {

/// Fails with Forbidden unless @p request names the indices that it reads, and all are those of the data source. @p path is decoded.
[[nodiscard]] Result<void> checkOnlyOwnIndices(const ElasticOptions &options, const Request &request, std::string_view path);

} // namespace mdash
