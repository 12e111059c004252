#pragma once

#include "base/error.h"

#include <map>
#include <string>
#include <vector>

namespace mdash {

/// What api.txt says of a route. Schemas are JSON Schema as text.
struct ApiOperation
{
    struct Content
    {
        std::string mediaType, schema;
    };

    std::string group, summary;
    std::string query; // schema of an object
    std::vector<Content> bodies;
    std::map<std::string, std::vector<Content>> answers; // by status
};

/// Types and routes in the notation that api.txt explains.
struct ApiDescription
{
    std::map<std::string, std::string> schemas;
    std::map<std::string, ApiOperation> operations; // by "GET " + routeShapeOf()

    /// Fails with Internal that quotes where the text is wrong.
    [[nodiscard]] static Result<ApiDescription> parse(const QString &text);
};

/// @p pattern without the names of its parameters.
[[nodiscard]] std::string routeShapeOf(const std::string &pattern);

} // namespace mdash
