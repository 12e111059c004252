#pragma once

#include "base/error.h"

#include <map>
#include <string>
#include <vector>

namespace mdash {

/// The description of a route in api.txt. Schemas are JSON Schema text.
struct ApiOperation
{
    struct Content
    {
        std::string mediaType, schema;
    };

    std::string group, summary;
    std::string permission; // empty unless the handler requires more than the router checks
    std::string query; // schema of an object
    std::vector<Content> bodies;
    std::map<std::string, std::vector<Content>> results; // by status
};

/// Types and routes, in the notation explained in api.txt.
struct ApiDescription
{
    std::map<std::string, std::string> schemas;
    std::map<std::string, ApiOperation> operations; // by "GET " + routeShapeOf()

    /// Fails with Internal, quoting the invalid part of the text.
    [[nodiscard]] static Result<ApiDescription> parse(const QString &text);
};

/// Returns @p pattern without its parameter names.
[[nodiscard]] std::string routeShapeOf(const std::string &pattern);

} // namespace mdash
