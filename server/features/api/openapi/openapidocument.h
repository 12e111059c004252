#pragma once

#include "features/openapi/apidescription.h"
#include "platform/http/router.h"

namespace mdash {

/// OpenAPI 3.1 of every route of @p router; those that @p description lacks have no schemas. @p subUrl is what their paths follow.
[[nodiscard]] std::string openApiDocument(const Router &router, const ApiDescription &description, const QString &subUrl);

} // namespace mdash
