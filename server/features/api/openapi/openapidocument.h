#pragma once

#include "features/api/openapi/apidescription.h"
#include "platform/http/router.h"

namespace mdash {

/// The OpenAPI 3.1 document for all routes of @p router. Routes missing from @p description have no schemas. @p subUrl is the path prefix.
[[nodiscard]] std::string openApiDocument(const Router &router, const ApiDescription &description, const QString &subUrl,
                                          const std::string &version);

} // namespace mdash
